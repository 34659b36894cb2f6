"""Each mode of scripts/deploy brings a cluster to the next version, and takes a broken version back."""

import signal

import pytest
from deploying import Deployments
from harness import COORDINATORS
from versions import plant, version_of


@pytest.fixture
def deployments(cluster):
    started = Deployments(cluster)
    # The next version's migration adds something that the present one does not know.
    cluster.sql("ALTER TABLE tasks ADD COLUMN next_version text NOT NULL DEFAULT ''; UPDATE schema_version SET version = version + 1")
    return started


def test_rolling(deployments, cluster):
    deployments.move_to("rolling", deployments.next_version())
    assert any("Another coordinator has taken over" in cluster("logs", node) for node in COORDINATORS)


def test_blue_green(deployments):
    deployments.move_to("blue-green", deployments.next_version())


def test_canary(deployments):
    old, folder = version_of(deployments.present), deployments.next_version()
    answers = deployments.move_to("canary 50", folder)
    assert old in answers[answers.index(version_of(folder)) :], "the gateways did not answer by turns"


def test_an_interrupted_rolling_upgrade_is_taken_back(deployments):
    deployments.take_back("rolling", deployments.next_version(), "interrupted", (signal.SIGTERM, "is drained"))


def test_a_killed_rolling_upgrade_is_repeated(deployments):
    folder = deployments.next_version()
    with deployments.under_load():
        assert deployments.deploy("rolling", folder, (signal.SIGKILL, "restarts as"))[0] == -signal.SIGKILL
        assert deployments.deploy("rolling", folder)[0] == 0
    deployments.expect_only(folder)


FAULTS = {
    "worker-exits": ("rolling", "worker-.* has ended; it printed last: cannot start"),
    "coordinator-exits": ("rolling", "coordinator-. has ended; it printed last: cannot start"),
    "gateway-refusing": ("rolling", "smoke test of a gateway"),
    "worker-lies": ("blue-green", "quarantined"),
    "gateway-unready": ("blue-green", "smoke test of a gateway.* 503"),
    "worker-silent": ("canary 50", "registers"),
    "worker-dies": ("canary 50", "has ended"),
    "worker-fails": ("canary 50", "attempts fail"),
}


@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: f"{FAULTS[fault][0].replace('-', '_')}-{fault}")
def test_a_broken_version_is_taken_back(deployments, fault):
    mode, reason = FAULTS[fault]
    folder = deployments.next_version()
    plant(fault, folder)
    deployments.take_back(mode, folder, reason)
