# Alerts for Prometheus. docs/guides/troubleshooting.md explains each of them.
groups:
  - name: zkp
    rules:
      # By the jobs of prometheus.yml, or by the labels of pods that Prometheus has found through their annotations.
      - record: zkp:coordinator_up
        expr: >-
          up{job="zkp-coordinator"} or up{app_kubernetes_io_part_of="zkp-network", app_kubernetes_io_name="coordinator"}
      - record: zkp:gateway_up
        expr: >-
          up{job="zkp-gateway"} or up{app_kubernetes_io_part_of="zkp-network", app_kubernetes_io_name="api-gateway"}

      - alert: ZkpNoLeader
        expr: (count(zkp:coordinator_up == 1) or vector(0)) unless on () (zkp_raft_is_leader == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No coordinator leads, so no task is proved. Coordinators that answer: {{ $value }}"
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpnoleader"

      # Without the database, gateways reject Prometheus' API key. ZkpDatabaseUnreachable fires then.
      - alert: ZkpGatewayDown
        expr: (count(zkp:gateway_up) or vector(0)) unless on () (zkp:gateway_up == 1 or zkp_able_to_act == 0)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No gateway answers, so clients cannot use the network. Gateways: {{ $value }}"
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpgatewaydown"

      # Only a leader that can use the database knows the workers. Pools have five minutes to start one for a task.
      - alert: ZkpNoWorker
        expr: >-
          sum(zkp_workers{state="active"} and on (instance) (zkp_raft_is_leader == 1 and zkp_able_to_act == 1)) == 0
          unless on () max(min by (pool) (min_over_time(zkp_pool_tasks[5m]))) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            No worker can take tasks.{{ with query "max(zkp_tasks{status='pending'})" }} Tasks that wait: {{
            . | first | value }}{{ end }}
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpnoworker"

      - alert: ZkpDatabaseUnreachable
        expr: count(zkp_able_to_act == 0) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Coordinators that cannot use the database: {{ $value }}"
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpdatabaseunreachable"

      - alert: ZkpGatewayOpen
        expr: zkp_gateway_open == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The gateway {{ $labels.instance }} needs no API keys
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpgatewayopen"

      # A key without --all-metrics gets only the usage of its project.
      - alert: ZkpMetricsIncomplete
        expr: zkp:gateway_up == 1 unless on (instance) zkp_build_info
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The gateway {{ $labels.instance }} shows Prometheus only the metrics of one project
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpmetricsincomplete"

      - alert: ZkpTasksWaitTooLong
        expr: max(zkp_scheduler_oldest_pending_seconds) > 5 * 60
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: A task has waited for {{ $value | humanizeDuration }}
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkptaskswaittoolong"

      - alert: ZkpTaskFitsNoPool
        expr: max(zkp_tasks_without_pool) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            Tasks that need more memory than any pool has: {{ $value }}.{{
            with query "max(zkp_largest_task_memory_bytes)" }} The largest needs {{
            . | first | value | humanize1024 }}B{{ end }}
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkptaskfitsnopool"

      # Not the failures that are due to the client's inputs.
      - alert: ZkpTasksFail
        expr: >-
          sum(increase(zkp_tasks_ended_total{outcome=~"attempts_exhausted|deadline_exceeded|internal|out_of_memory"}[10m]))
          / sum(increase(zkp_tasks_ended_total[10m])) > 0.05
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The network failed {{ $value | humanizePercentage }} of the tasks that ended in the last 10 minutes
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkptasksfail"

      - alert: ZkpWorkerQuarantined
        expr: max(zkp_workers{state="quarantined"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Workers that get no tasks, because they sent a wrong proof or key: {{ $value }}"
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpworkerquarantined"

      - alert: ZkpWorkerLost
        expr: max by (worker) (zkp_worker_condition{condition="lost"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The worker {{ $labels.worker }} has crashed, frozen or been cut off, and has not come back
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpworkerlost"

      - alert: ZkpWorkerUnreliable
        expr: max by (worker) (zkp_worker_condition{condition="unreliable"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The worker {{ $labels.worker }} keeps crashing, freezing or failing good tasks
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpworkerunreliable"

      - alert: ZkpWorkerStalled
        expr: max by (worker) (zkp_worker_condition{condition="stalled"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The worker {{ $labels.worker }} answers, but its work or its disk has stalled
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpworkerstalled"

      - alert: ZkpWorkerSlow
        expr: max by (worker) (zkp_worker_condition{condition="slow"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The worker {{ $labels.worker }} is much slower than the others, or has a slow disk
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpworkerslow"

      - alert: ZkpWorkerDeclining
        expr: max by (worker) (zkp_worker_condition{condition="declining"})
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The worker {{ $labels.worker }} keeps declining tasks
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpworkerdeclining"

      - alert: ZkpWebhookFailing
        expr: min by (project, webhook) (zkp_webhook_has_problem) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The webhook {{ $labels.webhook }} of the project {{ $labels.project }} fails, or has stopped
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpwebhookfailing"

      - alert: ZkpGatewayErrors
        expr: >-
          sum(rate(zkp_http_requests_total{route=~"/api/.*", status=~"5.."}[5m]))
          / sum(rate(zkp_http_requests_total{route=~"/api/.*"}[5m])) > 0.05
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the API's responses are errors of the server"
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpgatewayerrors"

      - alert: ZkpDatabaseSlow
        expr: histogram_quantile(0.9, sum by (le) (rate(zkp_store_latency_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: One in ten small queries to the database takes longer than {{ $value | humanizeDuration }}
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpdatabaseslow"

      - alert: ZkpCoordinatorDown
        expr: zkp:coordinator_up == 0 and on () (zkp_raft_is_leader == 1)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            The coordinator {{ $labels.instance }} does not answer.{{
            with query "count(zkp:coordinator_up == 1)" }} Others that do: {{ . | first | value }}{{ end }}
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpcoordinatordown"

      # Without a leader, no coordinator has caught up with one. ZkpNoLeader fires then.
      - alert: ZkpCoordinatorWithoutVote
        expr: zkp_raft_is_voter == 0 and on () (zkp_raft_is_leader == 1)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The coordinator {{ $labels.instance }} runs, but does not count towards the majority
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpcoordinatorwithoutvote"

      - alert: ZkpDiskNearlyFull
        expr: zkp_data_available_bytes / zkp_data_size_bytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the disk of {{ $labels.instance }} is free"
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpdisknearlyfull"

      - alert: ZkpCertificateExpires
        expr: (zkp_certificate_expiry_timestamp_seconds - time()) / 86400 < 14
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.file }} of {{ $labels.instance }} expires in {{ $value | printf `%.1f` }} days"
          runbook_url: "{{ $externalLabels.zkp_url }}/docs/troubleshooting.html#zkpcertificateexpires"
