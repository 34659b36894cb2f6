"""A limit of memory that the kernel enforces, as for a container. It needs root."""

import contextlib
import os
import signal
from pathlib import Path

import pytest
from harness import wait_until


def own_group():
    """Returns the folder of this process' memory cgroup, and whether that is of version 1."""
    groups = dict(line.split(":", 2)[1:] for line in Path("/proc/self/cgroup").read_text().splitlines())
    if "memory" in groups:
        return Path(f"/sys/fs/cgroup/memory{groups['memory']}"), True
    return Path(f"/sys/fs/cgroup{groups['']}").parent, False  # A group with processes can have no children with limits.


@contextlib.contextmanager
def memory_cap(pid, mib):
    """The kernel kills the process if it takes more from now on. The end of the context kills it too."""
    parent, is_version_1 = own_group()
    group = parent / f"zkp-{pid}"
    try:
        group.mkdir()
        (group / ("memory.limit_in_bytes" if is_version_1 else "memory.max")).write_text(str(mib << 20))
        (group / "cgroup.procs").write_text(str(pid))
    except OSError as error:
        with contextlib.suppress(OSError):
            group.rmdir()
        pytest.skip(f"this user cannot limit memory with a cgroup: {error}")
    try:
        yield
    finally:
        with contextlib.suppress(OSError):
            os.kill(pid, signal.SIGKILL)
        wait_until("the cgroup is empty", lambda: not (group / "cgroup.procs").read_text())
        group.rmdir()
