# For `promtool test rules`: what the cluster of faults.py cannot show.
rule_files: [../../deployments/monitoring/alerts.yaml]

tests:
  - name: pods that Prometheus has found through their annotations
    interval: 1m
    input_series:
      - series: up{job="pods", app_kubernetes_io_part_of="zkp-network", app_kubernetes_io_name="api-gateway"}
        values: 1+0x5 0+0x5
      - series: up{job="pods", app_kubernetes_io_part_of="zkp-network", app_kubernetes_io_name="coordinator"}
        values: 1+0x5 0+0x5
      - series: up{job="pods", app_kubernetes_io_name="api-gateway"}
        values: 1+0x11
      - series: zkp_raft_is_leader
        values: 1+0x11
      - {series: zkp_build_info, values: 1+0x11}
    promql_expr_test:
      - {eval_time: 5m, expr: count(ALERTS), exp_samples: []}
      - eval_time: 10m
        expr: &firing count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ZkpGatewayDown"}', value: 1}
          - {labels: '{alertname="ZkpCoordinatorDown"}', value: 1}

  - name: a coordinator without a vote, but not a short restart
    interval: 1m
    input_series:
      - {series: 'up{job="zkp-gateway"}', values: 1+0x10}
      - {series: zkp_build_info, values: 1+0x10}
      - {series: zkp_raft_is_leader, values: 1+0x10}
      - {series: 'zkp_raft_is_voter{instance="coordinator-2"}', values: 1 0 0 1 1 0+0x5}
    promql_expr_test:
      - {eval_time: 2m, expr: *firing, exp_samples: []}
      - eval_time: 8m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ZkpCoordinatorWithoutVote"}', value: 1}

  - name: idle pools have no worker, and five minutes to start one
    interval: 1m
    input_series:
      - {series: 'up{job="zkp-gateway"}', values: 1+0x30}
      - {series: zkp_build_info, values: 1+0x30}
      - {series: zkp_raft_is_leader, values: 1+0x30}
      - {series: zkp_able_to_act, values: 1+0x30}
      - {series: 'zkp_workers{state="active"}', values: 0+0x30}
      - {series: 'zkp_pool_tasks{pool="small"}', values: 0+0x30}
      - {series: 'zkp_pool_tasks{pool="large"}', values: 0+0x10 1+0x19}
    promql_expr_test:
      - {eval_time: 10m, expr: count(ALERTS), exp_samples: []}
      - {eval_time: 15m, expr: *firing, exp_samples: []}
      - eval_time: 18m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ZkpNoWorker"}', value: 1}

  - name: an unwell worker is named
    interval: 1m
    input_series:
      - {series: 'up{job="zkp-gateway"}', values: 1+0x5}
      - {series: zkp_build_info, values: 1+0x5}
      - {series: zkp_raft_is_leader, values: 1+0x5}
      - {series: 'zkp_worker_condition{worker="a", condition="healthy"}', values: 1+0x5}
      - {series: 'zkp_worker_condition{worker="b", condition="stalled"}', values: 1+0x5}
      - {series: 'zkp_worker_condition{worker="c", condition="slow"}', values: 1+0x5}
      - {series: 'zkp_worker_condition{worker="d", condition="declining"}', values: 1+0x5}
      - {series: 'zkp_worker_condition{worker="e", condition="unreliable"}', values: 1+0x5}
      - {series: 'zkp_worker_condition{worker="f", condition="lost"}', values: 1+0x5}
    promql_expr_test:
      - eval_time: 3m
        expr: count by (alertname, worker) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="ZkpWorkerStalled", worker="b"}', value: 1}
          - {labels: '{alertname="ZkpWorkerSlow", worker="c"}', value: 1}
          - {labels: '{alertname="ZkpWorkerDeclining", worker="d"}', value: 1}
          - {labels: '{alertname="ZkpWorkerUnreliable", worker="e"}', value: 1}
          - {labels: '{alertname="ZkpWorkerLost", worker="f"}', value: 1}
