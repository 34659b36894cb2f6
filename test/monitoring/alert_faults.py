"""For each alert the fault that it is meant for. A fault is a context: it begins, and is repaired at the end."""

import concurrent.futures
import contextlib
import json
import os
import shutil

import pytest
from harness import COORDINATORS, program, repeatedly, run, wait_until
from harness.sickness import FOREVER_S, crashing, slow_disk


def status_of(api, *request):
    """0 if nobody answers."""
    try:
        return api.send(*request)[0]
    except OSError:
        return 0


def prove(api, number=7):
    """Submits a small task and waits for it. Returns the status of the response."""
    return status_of(api, "POST", "/api/v1/proof?wait=60s", json.dumps({"circuit_type": "test", "public_inputs": [str(number)]}).encode())


@contextlib.contextmanager
def stopped(cluster, *nodes):
    """These nodes do not run."""
    for node in nodes:
        cluster("stop", node)
    try:
        yield
    finally:
        for node in nodes:
            cluster("start", node)


@contextlib.contextmanager
def with_settings(cluster, *nodes, **settings):
    """These nodes run with other settings."""
    for node in nodes:
        cluster("stop", node)
        cluster("start", node, **settings)
        wait_until(f"{node} answers", lambda node=node: status_of(cluster.api(node), "GET", "/health") == 200)
    try:
        yield
    finally:
        for node in nodes:
            cluster("stop", node)
            cluster("start", node)


def followers(cluster):
    """The coordinators that do not lead."""
    return [name for name in COORDINATORS if not cluster.api(name).get("/health")["raft"]["is_leader"]]


def one_coordinator_is_down(cluster):
    return stopped(cluster, followers(cluster)[0])


@contextlib.contextmanager
def a_coordinator_is_removed(cluster):
    """It keeps running."""
    node = followers(cluster)[0]
    cluster("zkp", "cluster", "remove", node)
    try:
        yield
    finally:
        cluster("heal", node)


def two_coordinators_are_down(cluster):
    return stopped(cluster, *followers(cluster))


@contextlib.contextmanager
def the_database_stutters(cluster):
    """It answers for a moment, and then hangs for a moment."""

    def stutter(ended):
        cluster("kill", "postgres", "STOP")
        ended.wait(0.6)
        cluster("kill", "postgres", "CONT")
        ended.wait(0.2)

    with repeatedly(stutter):
        yield


@contextlib.contextmanager
def the_gateway_loses_the_database(cluster):
    """And clients ask it for their tasks. Everybody may read its metrics, because it soon rejects all API keys."""
    api = cluster.api()

    def ask(ended):
        status_of(api, "GET", "/api/v1/proof")
        ended.wait(0.2)

    with with_settings(cluster, "api-gateway", ZKP_OPEN_METRICS="true"), stopped(cluster, "proxy-api-gateway"), repeatedly(ask):
        yield


@contextlib.contextmanager
def too_many_tasks(cluster):
    """The workers are busy for a while."""
    inputs = {"circuit_type": "merkle_tree", "public_inputs": ["1"] * 255, "private_inputs": ["1"]}
    api = cluster.api()
    tasks = [api.submit(inputs) for _ in range(400)]
    try:
        yield
    finally:
        for task in reversed(tasks):
            api.send("DELETE", f"/api/v1/proof/{task}")


@contextlib.contextmanager
def all_workers_are_too_small(cluster):
    """No worker has the memory for any proof."""
    api = cluster.api()
    with with_settings(cluster, "worker-1", "worker-2", ZKP_MEMORY_MIB="1"), repeatedly(lambda _: prove(api)):
        yield


@contextlib.contextmanager
def no_worker_runs(cluster):
    """And there are no pools that could start one."""
    with with_settings(cluster, "api-gateway", ZKP_POOLS=""), stopped(cluster, "worker-1", "worker-2"):
        yield


@contextlib.contextmanager
def all_pools_are_too_small(cluster):
    """And so are the workers."""
    with with_settings(cluster, "api-gateway", "worker-1", "worker-2", ZKP_POOLS="tiny=1", ZKP_MEMORY_MIB="1"):
        cluster.api().submit({"circuit_type": "test", "public_inputs": ["7"]})
        yield


@contextlib.contextmanager
def a_worker_lies(cluster):
    """Two points of every proof change places."""
    api, lying = cluster.api(), cluster.scratch / "lying"
    shutil.copytree(program(""), lying, ignore=shutil.ignore_patterns("*_test", "*_bench", "*_fuzz"))
    worker = (lying / "zkp-worker").read_bytes()
    for old, new in ((b"pi_a", b"pi_x"), (b"pi_c", b"pi_a"), (b"pi_x", b"pi_c")):
        worker = worker.replace(old, new)
    (lying / "zkp-worker").write_bytes(worker)
    cluster("stop", "worker-1")
    cluster("start", "worker-1", lying)
    try:
        # So many at once that not all go to the worker that has the key in memory.
        with concurrent.futures.ThreadPoolExecutor(16) as clients, repeatedly(lambda _: list(clients.map(prove, [api] * 16, range(16)))):
            yield
    finally:
        cluster("stop", "worker-1")
        cluster("start", "worker-1", program(""))
        cluster("zkp", "worker", "release", "worker-1")


@contextlib.contextmanager
def a_worker_is_killed(cluster):
    """And nothing restarts it."""
    cluster("kill", "worker-1")
    try:
        yield
    finally:
        cluster("start", "worker-1")
        cluster("zkp", "worker", "release", "worker-1")


@contextlib.contextmanager
def a_worker_keeps_crashing(cluster):
    """The operator releases it after the repair."""
    try:
        with crashing(cluster, "worker-1"):
            yield
    finally:
        cluster("zkp", "worker", "release", "worker-1")


@contextlib.contextmanager
def a_worker_lacks_the_key_of_inputs(cluster):
    """The other worker proves the tasks that it declines."""
    api, key = cluster.api(), cluster.scratch / "other.pem"
    run("openssl", "genpkey", "-algorithm", "X25519", "-out", key)
    with (
        with_settings(cluster, "worker-1", ZKP_INPUTS_PRIVATE_KEYS=str(key)),
        concurrent.futures.ThreadPoolExecutor(16) as clients,
        repeatedly(lambda _: list(clients.map(prove, [api] * 16, range(16)))),
    ):
        yield


@contextlib.contextmanager
def a_receiver_refuses(cluster):
    """It answers 500 for one task."""
    cluster.receiver.status = 500
    try:
        cluster.api().submit({"circuit_type": "test", "public_inputs": ["7"], "labels": {"hook": "yes"}})
        yield
    finally:
        cluster.receiver.status = 200
        cluster.api().call("POST", f"/api/v1/webhooks/{cluster.receiver.webhook}/resume", b"")


@contextlib.contextmanager
def a_disk_is_nearly_full(cluster):
    """The data folder of a worker is on a small disk of its own."""
    if os.geteuid() != 0:
        pytest.skip("only root can mount a disk")
    folder = cluster.folder / "worker-1"
    cluster("stop", "worker-1")
    run("mount", "-t", "tmpfs", "-o", "size=64m,mode=700", "tmpfs", folder)
    try:
        (folder / "ballast").write_bytes(bytes(60 << 20))
        cluster("start", "worker-1")
        yield
    finally:
        cluster("stop", "worker-1")
        run("umount", folder)
        cluster("start", "worker-1")


@contextlib.contextmanager
def a_certificate_expires(cluster):
    """In three days."""

    def renew(days):
        run(program("zkp"), "certs", "renew", cluster.folder / "certificates", "worker-1", "--days", str(days))

    renew(3)
    try:
        yield
    finally:
        renew(365)


@contextlib.contextmanager
def the_key_of_prometheus_sees_only_its_project(cluster):
    """A gateway reads the rights of a key only once."""
    cluster.sql("UPDATE api_keys SET sees_all_metrics = false")
    with with_settings(cluster, "api-gateway"):
        try:
            yield
        finally:
            cluster.sql("UPDATE api_keys SET sees_all_metrics = true")


FAULTS = {
    "ZkpCoordinatorDown": one_coordinator_is_down,
    "ZkpCoordinatorWithoutVote": a_coordinator_is_removed,
    "ZkpNoLeader": two_coordinators_are_down,
    "ZkpGatewayDown": lambda cluster: stopped(cluster, "api-gateway"),
    "ZkpGatewayOpen": lambda cluster: with_settings(cluster, "api-gateway", ZKP_NO_API_KEYS="true"),
    "ZkpMetricsIncomplete": the_key_of_prometheus_sees_only_its_project,
    "ZkpNoWorker": no_worker_runs,
    "ZkpDatabaseUnreachable": lambda cluster: stopped(cluster, "postgres"),
    "ZkpDatabaseSlow": the_database_stutters,
    "ZkpGatewayErrors": the_gateway_loses_the_database,
    "ZkpTasksWaitTooLong": too_many_tasks,
    "ZkpTaskFitsNoPool": all_pools_are_too_small,
    "ZkpTasksFail": all_workers_are_too_small,
    "ZkpWorkerQuarantined": a_worker_lies,
    "ZkpWorkerLost": a_worker_is_killed,
    "ZkpWorkerUnreliable": a_worker_keeps_crashing,
    "ZkpWorkerStalled": lambda cluster: slow_disk(cluster, "worker-1", FOREVER_S),
    "ZkpWorkerSlow": lambda cluster: slow_disk(cluster, "worker-1", 1.5),
    "ZkpWorkerDeclining": a_worker_lacks_the_key_of_inputs,
    "ZkpWebhookFailing": a_receiver_refuses,
    "ZkpDiskNearlyFull": a_disk_is_nearly_full,
    "ZkpCertificateExpires": a_certificate_expires,
}
