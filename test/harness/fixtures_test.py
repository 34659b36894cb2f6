"""The fixtures of conftest.py give out ports without conflicts, and clean up however a test ends."""

import shutil
import signal
import socket
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from harness import TOP, Cluster, Service, wait_until

# The listener is the node that starts fastest.
HANGING_TEST = """
import signal

def test_hangs(cluster):
    cluster("start", "listener")
    print("started", cluster.scratch, (cluster.folder / "pids/listener").read_text(), flush=True)
    signal.pause()
"""


def runs(process):
    try:
        return "State:\tZ" not in Path(f"/proc/{process}/status").read_text()
    except OSError:
        return False


@pytest.mark.parametrize("end", [signal.SIGALRM, signal.SIGINT, signal.SIGTERM, signal.SIGKILL], ids=lambda end: end.name)
def test_a_cluster_is_cleaned_up(tmp_path, end):
    """SIGALRM is how pytest-timeout ends a test."""
    name = f"hanging_{tmp_path.stat().st_ino}"
    (tmp_path / f"{name}.py").write_text(HANGING_TEST)
    command = ["env", "--default-signal=INT", sys.executable, "-B", "-m", "pytest", "-p", "conftest", "--timeout=600", "--capture=no"]
    # Otherwise pytest's root folder would be one that also contains the checkout, if there is one.
    command += ["--rootdir", tmp_path, "-p", "no:cacheprovider"]
    with Service(tmp_path / "log", *command, tmp_path / f"{name}.py", settings={"PYTHONPATH": str(TOP / "test")}) as inner:
        started = inner.says(r"started (\S+) (\d+)\n")
        assert started, inner.log.read_text()
        assert runs(started[2])
        inner.process.send_signal(end)
        assert inner.process.wait() != 0
    wait_until("the folder is deleted", lambda: not Path(started[1]).exists())
    assert not runs(started[2])
    if end == signal.SIGALRM:
        (kept,) = TOP.glob(f"build/ci/cluster-logs/*{name}*")
        assert (kept / "listener.log").exists()
        shutil.rmtree(kept)


def test_clusters_that_are_made_at_once_get_different_ports(make_cluster):
    with ThreadPoolExecutor(8) as pool:
        clusters = list(pool.map(lambda _: make_cluster(), range(8)))
    assert len({cluster.port("api-gateway") for cluster in clusters}) == 8


def test_stored_data_needs_only_the_ports_of_its_coordinators(cluster):
    cluster.settings["ZKP_CLUSTER_DEFAULT_COORDINATORS"] = "true"
    assert [cluster.port("coordinator-2", kind) for kind in ("raft", "grpc", "http")] == [7001, 9091, 8091]
    assert min(cluster.port(node) for node in ("api-gateway", "worker-1", "s3")) >= 10000


def test_ports_on_which_a_program_listens_are_left_out():
    with Cluster() as first:
        program = socket.create_server(("127.0.0.1", first.port("worker-2")))
    with program, Cluster() as second:
        assert second.port("worker-2") != program.getsockname()[1]
