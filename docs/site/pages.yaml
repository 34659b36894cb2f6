# The pages of the site, by their names there, in the order of the navigation.
navigation:
  Start:
    index: docs/README.md
    quick-start: docs/guides/quick-start.md
    install: docs/guides/install.md
    circom: docs/guides/circom.md
    ceremony: docs/guides/ceremony.md
    plonk: docs/PLONK.md
    witness-programs: docs/guides/witness-programs.md
    troubleshooting: docs/guides/troubleshooting.md
  Your application:
    javascript: clients/js/README.md
    browsers: docs/guides/browsers.md
    platforms: docs/guides/platforms.md
    library: docs/guides/library.md
    http: docs/guides/http.md
    solidity: docs/guides/solidity.md
    private-proving: docs/guides/private-proving.md
    from-snarkjs: docs/guides/from-snarkjs.md
    from-rapidsnark: docs/guides/from-rapidsnark.md
    prepared-keys: docs/PREPARED_KEYS.md
    files: docs/guides/files.md
    commands: docs/guides/commands.md
    api: api/openapi.yaml
  Your cluster:
    cluster: docs/guides/cluster.md
    production: docs/PRODUCTION_DEPLOYMENT.md
    systemd: docs/guides/systemd.md
    kubernetes: docs/guides/kubernetes.md
    certificates: docs/guides/certificates.md
    api-keys: docs/guides/api-keys.md
    projects: docs/guides/projects.md
    standby: docs/guides/standby.md
    reverse-proxy: docs/guides/reverse-proxy.md
    operations: docs/guides/operations.md
    sizing: docs/guides/sizing.md
    upgrade: docs/guides/upgrade.md
    from-release-1: docs/guides/from-release-1.md
    backup: docs/guides/backup.md
    coordinators: docs/guides/coordinators.md
  How it works:
    architecture: docs/ARCHITECTURE.md
    failures: docs/FAILURES.md
    raft: docs/RAFT_INTEGRATION_GUIDE.md
    security: docs/SECURITY.md
    private-proving-protocol: docs/PRIVATE_PROVING.md
    performance: docs/PERFORMANCE.md
