"""The fixtures of all Python tests. pytest puts this folder on the import path, so tests can import `harness`."""

import contextlib
import itertools
import os
import re
import signal
import threading

import pytest
from harness import TOP, Cluster, PortTaken


@contextlib.contextmanager
def cluster_for(request, suffix="", **options):
    """If a test fails meanwhile, the cluster's logs are kept in build/ci/cluster-logs."""
    if request.node.get_closest_marker("stored_ports"):
        options.setdefault("ports", "stored")
    failures = request.session.testsfailed
    try:
        cluster = Cluster(**options)
    except PortTaken as reason:
        (pytest.fail if os.environ.get("CI") else pytest.skip)(str(reason))
    with cluster:
        yield cluster
        if request.session.testsfailed > failures:
            logs = TOP / "build/ci/cluster-logs" / (re.sub(r"\W+", "-", request.node.nodeid)[:200] + suffix)
            cluster.copy_logs(logs)
            print(f"The logs of the cluster are in {logs}")


@pytest.fixture
def cluster(request):
    """A cluster for one test. Nothing runs until the test calls `cluster.up()`."""
    with cluster_for(request) as made:
        yield made


@pytest.fixture(scope="module")
def module_cluster(request):
    """Like `cluster`, but the tests of a file share it. `--dist loadfile` keeps them in one process."""
    with cluster_for(request) as made:
        yield made


@pytest.fixture
def make_cluster(request):
    """A function with the arguments of Cluster, for a test that needs a further cluster or that of a release."""
    numbers = itertools.count(1)
    with contextlib.ExitStack() as clusters:
        yield lambda **options: clusters.enter_context(cluster_for(request, f"-{next(numbers)}", **options))


def pytest_configure():
    """SIGTERM ends a run as Ctrl-C does, so that fixtures end their processes. Only the main thread may set a handler, and
    a worker of pytest-xdist sometimes runs its tests in another thread."""
    if threading.current_thread() is threading.main_thread():
        signal.signal(signal.SIGTERM, signal.default_int_handler)


def pytest_terminal_summary(terminalreporter):
    """Prints the lines that run_pytest in scripts/lib/job.sh passes on."""
    reports = terminalreporter.stats
    skipped = reports.get("skipped", [])
    for report in skipped:
        terminalreporter.line(f"SKIPPED: {report.nodeid}: {report.longrepr[2].removeprefix('Skipped: ')}")
    for report in reports.get("passed", []):
        for name, value in report.user_properties:  # from the fixture record_property
            terminalreporter.line(f"MEASURED: {name}: {value}")
    tests = {report.nodeid for outcome in ("passed", "failed", "error", "skipped") for report in reports.get(outcome, [])}
    terminalreporter.line(f"{len(tests)} tests ran, {len(skipped)} of them skipped")
