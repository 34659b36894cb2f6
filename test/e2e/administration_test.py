"""What the operators of a cluster do with `zkp cluster` and `zkp worker`."""

import re

from harness import COORDINATORS, wait_until


def operate(network, *command):
    result = network.zkp(*command)
    assert result.returncode == 0, result.stderr
    return result.stdout


def test_the_status_names_the_leader(network):
    leader = network.wait_for_leader()
    assert re.search(rf"^{leader} +leader", operate(network, "cluster", "status"), re.MULTILINE)


def test_an_operator_of_another_ca_is_refused_and_logged(network):
    result = network.zkp_as_stranger("worker", "list")
    assert result.returncode != 0
    assert "was not signed by the CA of this cluster" in result.stderr
    reason = "Rejected: zkp://operator/operator: the certificate was not signed by the CA"
    wait_until("a coordinator logs the reason", lambda: any(reason in network.log(node) for node in COORDINATORS))


def test_workers_follow_a_transfer_of_leadership(network):
    successor = "coordinator-2" if network.wait_for_leader() == "coordinator-1" else "coordinator-1"
    # On a busy machine, the election can take longer than the command waits.
    wait_until("the transfer succeeds", lambda: network.zkp("cluster", "transfer", successor).returncode == 0)
    network.wait_for_role(successor, "leader")
    network.wait_for_workers()


def test_a_drained_worker_ends_and_the_other_one_does_the_work(network):
    operate(network, "worker", "drain", "worker-2")
    wait_until("worker-2 ends", lambda: not network.is_running("worker-2"))
    network.assert_completed_once(*network.submit_tiny_tasks(5))
    network.start("worker-2")
    network.wait_for_workers()


def test_an_unknown_worker_cannot_be_drained(network):
    result = network.zkp("worker", "drain", "worker-9")
    assert result.returncode != 0
    assert "worker-9" in result.stderr


def test_a_coordinator_that_has_lost_its_data_joins_again_and_votes(network):
    network.heal("coordinator-3")
    network.wait_for_role("coordinator-3", "follower")
    network.wait_for_leader()

    network.stop("coordinator-1")  # Now the majority needs coordinator-3.
    network.assert_completed_once(*network.submit_tiny_tasks(5))
    network.start("coordinator-1")
    network.wait_for_role("coordinator-1", "follower")
