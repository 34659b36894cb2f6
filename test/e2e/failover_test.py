"""What a cluster survives. Each accepted task completes, and only once."""

import contextlib
import http.client
import json
import time
from urllib.parse import urlsplit

import pytest
from harness import COORDINATORS, TIMEOUT_S, WORKERS, wait_until
from running_network import long_task, tiny_task

PROMISED_ELECTION_S = 10


def assert_nothing_in_flight(network):
    unfinished = "SELECT count(*) FROM tasks WHERE status IN ('pending', 'assigned', 'running')"
    wait_until("no task is in flight", lambda: network.sql(unfinished) == "0")


@pytest.mark.parametrize(("fault", "remedy"), [("stop", "start"), ("kill", "start"), ("freeze", "thaw"), ("disconnect", "connect")])
def test_another_coordinator_replaces_a_lost_leader(network, fault, remedy, record_property):
    if not hasattr(network, fault):
        pytest.skip("these processes share one network; --docker cuts a leader off, and so does test/chaos")
    leader = network.wait_for_leader()
    others = [node for node in COORDINATORS if node != leader]
    tasks = [*network.submit_tiny_tasks(10), network.submit(long_task())]

    start = time.monotonic()
    getattr(network, fault)(leader)
    wait_until("another coordinator leads", lambda: network.leaders(among=others), pause_s=0.05)
    seconds = time.monotonic() - start
    record_property(f"a new leader after '{fault}'", f"{seconds * 1000:.0f} ms")
    assert seconds < PROMISED_ELECTION_S
    network.assert_completed_once(*tasks, *network.submit_tiny_tasks(5))

    getattr(network, remedy)(leader)
    network.wait_for_role(leader, "follower")
    network.wait_for_leader()
    network.wait_for_coordinators()
    assert_nothing_in_flight(network)


def test_all_coordinators_restart_in_either_order(network):
    """Containers get their addresses in the order of their start, so in one of the rounds they get each other's."""
    tasks = []
    for order in (COORDINATORS[::-1], COORDINATORS):
        tasks += network.submit_tiny_tasks(5)
        network.stop(*order)
        network.start(*order)
        network.wait_for_leader()
        network.wait_for_coordinators()
    network.assert_completed_once(*tasks, *network.submit_tiny_tasks(5))
    assert_nothing_in_flight(network)


def test_the_task_of_a_killed_worker_completes_without_a_failure(network):
    task, worker = network.freeze_workers_in_mid_proof(long_task())
    network.kill(worker)
    network.thaw(*(other for other in WORKERS if other != worker))
    network.assert_completed_once(task)
    assert network.sql(f"SELECT failures FROM tasks WHERE id = '{task}'") == "0"

    network.start(worker)
    network.wait_for_workers()
    assert_nothing_in_flight(network)


def test_clients_are_told_to_retry_until_a_crashed_database_is_back(network):
    tasks = network.submit_tiny_tasks(10)
    network.kill("postgres", signal="QUIT")  # It ends at once, and recovers at its next start.
    wait_until("PostgreSQL ends", lambda: not network.is_running("postgres"))
    with contextlib.closing(http.client.HTTPConnection(urlsplit(network.api.url).netloc, timeout=TIMEOUT_S)) as client:
        headers = {"Authorization": f"Bearer {network.api.key}", "Content-Type": "application/json"}
        client.request("POST", "/api/v1/proof", json.dumps(tiny_task()), headers)
        response = client.getresponse()
        assert response.status == 503
        assert "Retry-After" in response.headers

    network.start("postgres")
    network.assert_completed_once(*tasks, *network.submit_tiny_tasks(5))
    network.wait_for_leader()
    assert_nothing_in_flight(network)
