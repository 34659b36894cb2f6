# The pages of the site, by their names there, in the order of the navigation.
navigation:
  Start:
    index: docs/guides/start.md
    circuits: docs/guides/circuits.md
    keys: docs/guides/keys.md
    ceremony: docs/guides/ceremony.md
    verifiers: docs/guides/verifiers.md
  Your application:
    from-snarkjs: docs/guides/from-snarkjs.md
    from-rapidsnark: docs/guides/from-rapidsnark.md
    from-arkworks: docs/guides/from-arkworks.md
    javascript: clients/js/README.md
    python: clients/python/README.md
    go: clients/go/README.md
    rust: clients/rust/README.md
    gnark: clients/gnark/README.md
    library: docs/guides/library.md
    http: docs/guides/http.md
    api: api/openapi.yaml
    errors: docs/guides/errors.md
    limits: docs/guides/limits.md
  Your cluster:
    production: docs/PRODUCTION_DEPLOYMENT.md
    kubernetes: docs/guides/kubernetes.md
    troubleshooting: docs/guides/troubleshooting.md
    upgrade: docs/guides/upgrade.md
  How it works:
    security: docs/SECURITY.md
    private-proving: docs/PRIVATE_PROVING.md
    prepared-keys: docs/PREPARED_KEYS.md
    performance: docs/PERFORMANCE.md
    architecture: docs/ARCHITECTURE.md
    raft: docs/RAFT_INTEGRATION_GUIDE.md

# Addresses that a release has served, and where they lead.
moved:
  api-keys: docs/PRODUCTION_DEPLOYMENT.md#api-keys
  audit: docs/guides/keys.md#audit
  backup: docs/guides/troubleshooting.md#backups
  browsers: clients/js/README.md#in-browsers
  certificates: docs/PRODUCTION_DEPLOYMENT.md#certificates
  chains: docs/guides/verifiers.md#other-chains
  circom: docs/guides/circuits.md
  cluster: docs/PRODUCTION_DEPLOYMENT.md#try-a-cluster
  commands: docs/guides/start.md#the-command-line
  coordinators: docs/guides/troubleshooting.md#coordinators
  curves: docs/guides/circuits.md#curves
  failures: docs/guides/troubleshooting.md#what-survives-a-failure
  files: docs/guides/circuits.md#inputs
  from-release-1: docs/guides/upgrade.md#from-release-1
  install: docs/guides/start.md
  large-circuits: docs/guides/circuits.md#large-circuits
  object-storage: docs/PRODUCTION_DEPLOYMENT.md#object-storage
  operations: docs/guides/troubleshooting.md#monitoring
  platforms: docs/guides/start.md#platforms
  plonk: docs/guides/circuits.md#plonk-and-fflonk
  private-proving-protocol: docs/PRIVATE_PROVING.md
  projects: docs/PRODUCTION_DEPLOYMENT.md#projects
  quick-start: docs/guides/start.md
  reverse-proxy: docs/PRODUCTION_DEPLOYMENT.md#reverse-proxy
  sizing: docs/PRODUCTION_DEPLOYMENT.md#sizing
  solidity: docs/guides/verifiers.md#solidity
  standby: docs/PRODUCTION_DEPLOYMENT.md#standby
  systemd: docs/PRODUCTION_DEPLOYMENT.md#install-with-systemd
  witness-programs: docs/guides/circuits.md#witness-programs
