"""Kubernetes' autoscaler starts and ends the pods of pools for real tasks. The tests share a network."""

import json
import math
import os
import re
import signal
from contextlib import contextmanager

import pytest
from harness import Api, run
from harness.operated import circuit_files, vote
from kube import measured, until, without_new_pods, zkp
from metrics import adapter, query, start_prometheus, value_of

TREE = {"circuit_type": "merkle_tree", "public_inputs": ["1"], "private_inputs": ["2"] * 63}


def demand(pool):
    return value_of(f'max(zkp_pool_demand_seconds{{pool="{pool}"}})')


@pytest.fixture(scope="module")
def api(module_network, start, tmp_path_factory):
    pools = {"small": {"memory": "32Mi"}, "large": {"memory": "512Mi", "slots": 1}}
    worker = {"minReplicas": 0, "maxReplicas": 4, "scaleDownSeconds": 0}
    module_network.create()
    module_network.install({"trial": True, "autoscaler": {"kind": "hpa"}, "worker": worker, "pools": pools})
    create_key = ["zkp", "keys", "create", "--project=monitoring", "--role=read", "--all-metrics"]
    folder = tmp_path_factory.mktemp("metrics")
    start_prometheus(start, folder, module_network.kubectl("exec", "deployment/api-gateway", "--", *create_key).strip())
    api = module_network.api()
    zkp(api, "circuit", "add", "vote", *circuit_files("vote"))
    with adapter(folder):
        yield api


@pytest.fixture
def network(module_network, api):
    """Each test begins and ends with empty pools."""

    def are_pools_empty():
        return value_of("max(zkp_pool_demand_seconds)") == 0 and not module_network.pods("worker") + module_network.pods("worker-large")

    until("all pools are empty", are_pools_empty)
    yield module_network
    until("all pools are empty again", are_pools_empty)


@contextmanager
def frozen(*patterns):
    """The node has its own processes, so these are the test's."""
    processes = [int(process) for process in run("pgrep", *patterns).split()]
    try:
        for process in processes:
            os.kill(process, signal.SIGSTOP)
        yield
    finally:
        for process in processes:
            os.kill(process, signal.SIGCONT)


def worker_of(api, task):
    """The worker of the first attempt, whose proof the task must have."""
    until(f"{task} ends", lambda: "completed_at" in api.get(f"/api/v1/proof/{task}"))
    attempt = api.get(f"/api/v1/proof/{task}")["history"][0]
    assert attempt["outcome"] == "completed"
    return attempt["worker_id"]


def test_idle_pools_are_no_problem(network, api):
    until("the leader knows it", lambda: value_of('max(zkp_workers{state="active"})') == 0)
    until("Prometheus finds the pods", lambda: value_of("sum(zkp:coordinator_up) + sum(zkp:gateway_up)") == 5)
    until("no alert is due", lambda: not query('ALERTS{severity="critical"}'))
    assert [problem for problem in api.get("/api/v1/cluster")["problems"] if problem["severity"] == "error"] == []
    assert Api(api.url).send("GET", "/metrics")[0] == 401


def test_small_tasks_wake_only_the_small_pool_even_without_a_leader(network, api):
    with frozen("--full", "^zkp-coordinator"), without_new_pods():
        tasks = [api.submit(vote(1)) for _ in range(3)]
        until("all are counted", lambda: value_of('min(zkp_pool_tasks{pool="small"})') == 3)
        assert demand("small") > 0 and demand("large") == 0
    assert not any("large" in worker_of(api, task) for task in tasks)


@pytest.mark.parametrize("purpose", ["its key", "a later proof"])
def test_a_large_circuit_wakes_only_the_large_pool(network, api, purpose):
    with measured(f"a pool starts from zero for {purpose}"):
        task = api.submit(TREE)
        until("the large pool has work", lambda: demand("large"))
        assert demand("small") == 0
        assert worker_of(api, task).startswith("worker-large-")


def test_a_pool_grows_with_its_seconds_of_work(network, api):
    tasks = []
    with without_new_pods():
        while demand("large") < 70:
            batch = api.call("POST", "/api/v1/proofs", json.dumps({"tasks": [TREE] * max(10, len(tasks) // 4)}).encode())
            tasks.extend(result["task"]["task_id"] for result in batch["results"])
            until("all are counted", lambda: value_of('min(zkp_pool_tasks{pool="large"})') == len(tasks))
        wanted = math.ceil(demand("large") / 60)
        until(f"there are {wanted} workers", lambda: network.get("deployment/worker-large")["spec"]["replicas"] == wanted)
        for task in tasks:
            api.call("DELETE", f"/api/v1/proof/{task}")


def test_a_removed_worker_finishes_its_proof_and_stays_until_a_leader_has_it(network, api):
    task = api.submit(vote(10_000_000))
    until("it runs", lambda: api.status_of(task) == "running")
    name = api.get(f"/api/v1/proof/{task}")["history"][0]["worker_id"]
    worker = Api(f"http://{network.get('pod', name)['status']['podIP']}:8100")

    def count_loads():
        return len(re.findall(r"^zkp_worker_loads_total\S* 1$", worker.send("GET", "/metrics")[1], re.MULTILINE))

    until("it needs no more files", lambda: count_loads() == 2)
    with frozen("--full", "^zkp-coordinator"):
        network.kubectl("delete", "pod", name, "--wait=false")
        until("it drains", lambda: worker.get("/health")["draining"])
        until("the proof is made", lambda: worker.get("/health")["unacknowledged_results"] == 1)
    assert worker_of(api, task) == name
