"""A cluster comes up with all its parts."""

import time

import pytest
from harness import COORDINATORS, WORKERS, wait_until
from running_network import NODES


@pytest.mark.parametrize("node", NODES)
def test_the_node_is_healthy(network, node):
    wait_until(f"{node} is healthy", lambda: network.is_healthy(node))


@pytest.mark.parametrize("node", COORDINATORS)
def test_the_coordinator_reports_its_health_and_its_id(network, node):
    assert network.api_of(node).get("/health")["coordinator_id"] == node


@pytest.mark.parametrize("path", ["/health", "/ready"])
def test_the_gateway_is_healthy_and_ready(network, path):
    status, text = network.api.send("GET", path)
    assert status == 200, text


def test_one_coordinator_leads_and_two_follow_it(network):
    leader = network.wait_for_leader()
    states = [network.health(node)["raft"] for node in COORDINATORS]
    assert sorted(state["state"] for state in states) == ["follower", "follower", "leader"]
    assert {state["leader_id"] for state in states} == {leader}


def test_both_workers_are_active(network):
    workers = network.api.get("/api/v1/cluster")["workers"]
    assert sorted(worker["id"] for worker in workers if worker["state"] == "active") == WORKERS


def test_the_term_is_stable(network):
    terms = {network.health(node)["raft"]["term"] for node in COORDINATORS}
    time.sleep(3)  # There is no signal to wait for: nothing may happen during several election timeouts.
    assert terms == {network.health(network.wait_for_leader())["raft"]["term"]}


def test_the_database_has_the_table_of_tasks(network):
    columns = network.sql("SELECT attname FROM pg_attribute WHERE attrelid = 'tasks'::regclass").split()
    assert {"id", "status", "circuit_type", "created_at"} <= set(columns)
