"""What an attacker can do who controls a worker. test/escape/attempts.cpp lists the attempts."""

import re

import pytest
from network_of_processes import Processes


def test_a_compromised_worker_reaches_nothing_but_its_coordinators(network):
    # A worker logs what the kernel lacks. A container has to make up for that.
    if isinstance(network, Processes) and (missing := re.search("Sandbox: .*", network.log("worker-1"))):
        pytest.skip(missing[0])
    network.stop("worker-1")
    output = network.run_compromised_worker()
    assert "escape: 0 attempts succeeded" in output.splitlines(), output
    network.start("worker-1")
    network.wait_for_workers()
