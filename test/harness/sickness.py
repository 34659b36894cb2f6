"""Ways to make a worker of a test's own cluster sick."""

import contextlib
import os
import shutil
import signal
import subprocess
import threading
from collections.abc import Iterator

import pytest

from .cluster import ClusterScript
from .commands import repeatedly

FOREVER_S = 3600


@contextlib.contextmanager
def slow_disk(cluster: ClusterScript, node: str, delay_s: float) -> Iterator[None]:
    """Each fsync of the node takes this long."""
    if os.geteuid() != 0 or not shutil.which("strace"):
        pytest.skip("this needs strace, and root to attach it")
    delay = f"--inject=fsync:delay_enter={round(delay_s * 1e6)}"
    command = ["strace", "--follow-forks", "--trace=fsync", delay, "--output=/dev/null", f"--attach={cluster.pid(node)}"]
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as strace:
        try:
            assert strace.stderr
            said = strace.stderr.readline()
            assert "attached" in said, said
            yield
        finally:
            strace.kill()  # After SIGTERM it would wait for ever for a process that is ending.


@contextlib.contextmanager
def slow_cpu(cluster: ClusterScript, node: str) -> Iterator[None]:
    """The node runs for a tenth of the time."""
    pid = cluster.pid(node)

    def throttle(ended: threading.Event) -> None:
        if not ended.wait(0.01):
            os.kill(pid, signal.SIGSTOP)
            ended.wait(0.09)
            os.kill(pid, signal.SIGCONT)

    with repeatedly(throttle):
        yield


@contextlib.contextmanager
def crashing(cluster: ClusterScript, node: str) -> Iterator[None]:
    """The node is killed and started again, over and over."""

    def crash(ended: threading.Event) -> None:
        cluster("kill", node)
        cluster("start", node)
        ended.wait(1)

    with repeatedly(crash):
        yield


@contextlib.contextmanager
def freezing(cluster: ClusterScript, node: str) -> Iterator[None]:
    """The node stands still for more than a lease, runs for a few seconds, and so on."""
    pid = cluster.pid(node)

    def freeze(ended: threading.Event) -> None:
        os.kill(pid, signal.SIGSTOP)
        ended.wait(8)
        os.kill(pid, signal.SIGCONT)
        ended.wait(3)

    with repeatedly(freeze):
        yield
