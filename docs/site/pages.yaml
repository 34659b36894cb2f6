# The pages of the site, by their names there, in the order of the navigation.
navigation:
  Start:
    index: docs/guides/start.md
    circuits: docs/guides/circuits.md
    projects: docs/guides/projects.md
    checking-circuits: docs/guides/checking-circuits.md
    keys: docs/guides/keys.md
    ceremony: docs/guides/ceremony.md
    verifiers: docs/guides/verifiers.md
    dashboard: docs/guides/dashboard.md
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
