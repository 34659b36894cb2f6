"""The fixtures of the tests in this folder, and the option that says which cluster they use."""

import os
import socket

import pytest
from network_of_containers import Containers
from network_of_processes import Processes


def pytest_addoption(parser):
    parser.addoption(
        "--cluster",
        choices=["new", "processes", "docker"],
        default="new",
        help="new: a temporary cluster for each file. processes: the one of scripts/cluster. docker: the one of the compose file",
    )


@pytest.fixture(scope="session")
def existing_network(pytestconfig):
    """The cluster that --cluster names. It is started if necessary, and keeps running."""
    if pytestconfig.getoption("cluster") == "docker":
        return Containers()
    return Processes({name: value for name, value in os.environ.items() if name.startswith("ZKP_")})


@pytest.fixture(scope="module")
def module_network(request):
    """The running cluster that the tests of a file share."""
    if request.config.getoption("cluster") == "new":
        network = Processes(request.getfixturevalue("module_cluster").settings)
    else:
        network = request.getfixturevalue("existing_network")
    network.wait_for_coordinators()
    network.wait_for_workers()
    return network


@pytest.fixture
def network(request, module_network):
    """That cluster, for a test that causes faults. The next test finds all nodes working, even if this one fails."""
    failures = request.session.testsfailed
    yield module_network
    if request.session.testsfailed > failures:
        module_network.repair()
    module_network.wait_for_coordinators()
    module_network.wait_for_workers()


@pytest.fixture
def closed_port():
    """A port that refuses connections. Nobody else gets it, but a server of the test can listen on it."""
    with socket.socket() as reservation:
        reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reservation.bind(("127.0.0.1", 0))
        yield reservation.getsockname()[1]
