# Scrapes a cluster. Replace the addresses. zkp_url is the address of the gateways for people: alerts link to its /docs.
# Beside this file: alerts.yaml, ca.crt (the CA of the gateways' HTTPS certificate) and api-key, made with
# `zkp keys create --project monitoring --role read --all-metrics` and readable only for Prometheus. In a project of its
# own, the key opens no tasks.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
  external_labels: {zkp_url: "https://gateway-1:8080"}

rule_files: [alerts.yaml]

alerting:
  alertmanagers:
    - static_configs: [{targets: ["localhost:9093"]}]

scrape_configs:
  - job_name: zkp-gateway
    scheme: https
    tls_config: {ca_file: ca.crt}
    authorization: {credentials_file: api-key}
    static_configs: [{targets: ["gateway-1:8080"]}]

  # The pages of coordinators and workers have neither TLS nor a login. Let only Prometheus reach them.
  - job_name: zkp-coordinator
    static_configs: [{targets: ["coordinator-1:8090", "coordinator-2:8090", "coordinator-3:8090"]}]

  - job_name: zkp-worker
    static_configs: [{targets: ["worker-1:8100", "worker-2:8100"]}]
