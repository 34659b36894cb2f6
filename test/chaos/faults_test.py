"""A cluster under load survives random faults, and its history is sound. `scripts/ci faults chaos` sets the variables."""

import os
import shlex

import pytest
from harness import COORDINATORS, run

pytestmark = pytest.mark.timeout(0)  # Each round has limits of its own.
ARGUMENTS = shlex.split(os.environ.get("CHAOS_ARGUMENTS", "--rounds 10"))


@pytest.fixture
def with_proxies(cluster):
    """Its database loses the answer to one commit in 50."""
    cluster("proxies", "50")
    cluster.up()
    return cluster


@pytest.fixture
def with_standby(cluster):
    """In the job's namespaces, each node has a disk of its own that can be filled."""
    size = os.environ.get("CHAOS_DISK_SIZE")
    disks = [cluster.folder / node for node in ["postgres", "postgres-2", *COORDINATORS, "worker-1", "worker-2"] if size]
    for disk in disks:
        run("mount", "--mkdir", "-t", "tmpfs", "-o", f"size={size}", "none", disk)
    cluster("standby")
    yield cluster
    cluster("down")
    for disk in disks:
        run("umount", "--lazy", disk)


def test_each_task_ends_once_although_answers_are_lost(with_proxies, record_property):
    tasks, rate = os.environ.get("CHAOS_TASKS", "500"), os.environ.get("CHAOS_RATE", "100")
    record_property("chaos", with_proxies.drive("test/chaos/lost_answers", "--tasks", tasks, "--rate", rate).splitlines()[-1])


def test_faults_with_cuts_from_the_database(with_proxies):
    mute_leader = ["--only", "mute leader", "--rounds", "1", "--seconds-per-round", "1", "--snarkjs-most", "0"]
    for arguments in (mute_leader, ARGUMENTS):
        with_proxies.drive("test/chaos/run", "--cuts", *arguments)


def test_faults_with_a_standby(with_standby):
    with_standby.up()
    with_standby.drive("test/chaos/run", "--standby", "--seconds-per-round", "0", *ARGUMENTS)
