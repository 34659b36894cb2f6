"""Pods are deleted and evicted under load. The tests share a network, and each leaves it whole."""

import re
import shutil
from pathlib import Path

import pytest
from harness import attempt, run
from kube import guide_block, is_ready, name_of, shell, until, without_new_pods
from load import Load


@pytest.fixture(scope="module")
def api(module_network):
    module_network.create()
    module_network.install({"trial": True})
    return module_network.api()


@pytest.fixture
def network(module_network, api):
    module_network.wait_until_settled()
    return module_network


def test_the_leader_is_deleted(network, api):
    with Load(api, "the leader is deleted"):
        network.kubectl("delete", "pod", api.get("/api/v1/cluster")["leader_id"])
        network.wait_until_settled()


def test_each_pod_is_evicted_in_turn(network, api):
    with Load(api, "each pod is evicted in turn"):
        for pod in [name_of(pod) for name in ("coordinator", "api-gateway", "worker", "toolbox") for pod in network.pods(name)]:
            until(f"{pod} may be evicted", lambda pod=pod: network.evict(pod))
        network.wait_until_settled()


def test_all_coordinators_are_deleted(network, api):
    with Load(api, "all coordinators are deleted") as load:
        for _ in range(3):
            network.kubectl("delete", "pods", "--selector=app.kubernetes.io/name=coordinator")
            load.wait_for_a_new_proof()
            network.wait_until_settled()


def test_a_coordinator_loses_its_volume(network, api):
    with Load(api, "a coordinator loses its volume"):
        volume = network.get("pv", network.get("pvc/data-coordinator-2")["spec"]["volumeName"])
        shutil.rmtree(Path(volume["spec"]["local"]["path"]) / "coordinator")
        network.kubectl("delete", "pod", "coordinator-2")
        until("it runs again", lambda: (network.get("pod/coordinator-2") or {}).get("status", {}).get("phase") == "Running")
        shell(guide_block("Replace a coordinator's volume"))
        network.wait_until_settled()
    assert "stand-by" not in network.kubectl("exec", "deployment/toolbox", "--", "zkp", "cluster", "status")


def test_a_coordinator_without_a_vote_protects_the_others(network, api):
    toolbox = ["exec", "deployment/toolbox", "--", "zkp", "cluster"]
    member = "coordinator-1=" + "/".join(f"coordinator-1.coordinator:{port}" for port in (7000, 9090, 8090))
    with Load(api, "a coordinator has no vote"):
        network.kubectl(*toolbox, "remove", "coordinator-1")
        with without_new_pods():
            network.kubectl("delete", "pod", "coordinator-1")
            assert attempt("kubectl", "--namespace=zkp", *toolbox, "add", member).returncode, "it stays a stand-by"
        until("it follows the leader", lambda: re.search("coordinator-1 +follower .* standby", network.kubectl(*toolbox, "status")))
        events = f"--field-selector=involvedObject.uid={network.get('pod/coordinator-1')['metadata']['uid']}"
        until("a probe finds it not ready", lambda: "statuscode: 503" in network.kubectl("get", "events", events))
        until("the budget counts two", lambda: network.get("pdb/coordinator")["status"]["currentHealthy"] == 2)
        assert not network.evict("coordinator-3")

        refusal = network.helm("upgrade", "--set=coordinator.env.ZKP_POLL_MS=1000")
        assert "coordinator-1 is not ready" in refusal.stderr
        assert network.helm("upgrade", "--set=gateway.replicas=2").returncode == 0, "this replaces no coordinator"
        network.kubectl(*toolbox, "add", member)
        network.wait_until_settled()


def test_workers_that_are_not_ready_keep_no_node_from_draining(network, api):
    def wait_for_healthy_workers(count):
        until(f"the budget counts {count} workers", lambda: network.get("pdb/worker")["status"]["currentHealthy"] == count)

    network.kubectl("scale", "deployment/worker", "--replicas=3")
    wait_for_healthy_workers(3)
    with without_new_pods():
        network.kubectl("scale", "deployment/worker", "--replicas=4")
        until("the budget expects a fourth", lambda: network.get("pdb/worker")["status"]["expectedPods"] == 4)
        assert network.evict(name_of(next(filter(is_ready, network.pods("worker"))))), "one that is missing protects all others"
        network.kubectl("delete", "pods", "--selector=app.kubernetes.io/name=coordinator")
        wait_for_healthy_workers(0)
        assert all(network.evict(name_of(pod)) for pod in network.pods("worker"))
        network.kubectl("scale", "deployment/worker", "--replicas=1")


def test_the_certificates_are_renewed_and_then_replaced(network, api, workspace):
    def assert_that_pods_have_the_folder():
        for pod, folder in {"coordinator-1": "coordinator-1", "deployment/worker": "worker-any"}.items():
            assert (
                network.kubectl("exec", pod, "--", "cat", "/run/zkp/node.crt")
                == (workspace / "certificates" / folder / "node.crt").read_text()
            )

    upload, restart = guide_block("Certificates", 1), guide_block("Restart after a Secret has changed")
    with Load(api, "the certificates are renewed"):
        shell(guide_block("Certificates") + "zkp certs renew certificates --days 3650\n" + upload + restart, workspace)
        network.wait_until_settled()
    assert_that_pods_have_the_folder()
    assert (workspace / "certificates.tar.gz").stat().st_mode & 0o077 == 0

    new_ca = "rm -r certificates; zkp certs init certificates --workers 0; zkp certs issue certificates worker 'worker-*'\n"
    shell(new_ca + upload + restart.splitlines()[0] + "\nkubectl -n zkp delete pods -l $OURS", workspace)
    network.wait_until_settled()
    assert_that_pods_have_the_folder()
    assert api.result_of(api.submit({"circuit_type": "test", "public_inputs": ["1"]}))["status"] == "completed"


def test_workers_are_updated_on_a_full_node(network, api):
    memory_mib = int(run("kubectl", "get", "node/node", "--output=jsonpath={.status.allocatable.memory}").removesuffix("Ki")) >> 10
    # Two of these fit, and a third does not.
    worker = {"replicas": 2, "memory": f"{memory_mib * 7 // 20}Mi", "keyDisk": "1Gi", "volume": "ephemeral"}
    network.upgrade({"worker": worker}, "--force-conflicts")  # An earlier test has set the replicas with kubectl.
    network.wait_until_settled()
    old = {name_of(pod) for pod in network.pods("worker")}
    with Load(api, "workers are updated on a full node"):
        network.upgrade({"worker": {"env": {"ZKP_PREPARE_AFTER": 0}}})
        network.wait_until_settled()
    assert len({name_of(pod) for pod in network.pods("worker") if is_ready(pod)} - old) == 2
