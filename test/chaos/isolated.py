"""Faults of the network and of disks. They need the namespaces that `scripts/ci faults chaos` makes as root."""

import os
import shutil
import subprocess

import cluster

AVAILABLE = "CHAOS_DISK_SIZE" in os.environ


def partition(coordinator, action):
    """Nobody reaches the coordinator, but it still reaches the others. `action`: add or del."""
    for kind in ("raft", "grpc"):
        port = str(cluster.script.port(coordinator, kind))
        subprocess.run(["ip", "rule", action, "priority", "1", "dport", port, "blackhole"], check=True)


def set_disk(node, is_full):
    folder = cluster.script.folder / node

    def resize():  # fails if the node has just written more
        size = max(shutil.disk_usage(folder).used, 1) if is_full else os.environ["CHAOS_DISK_SIZE"]
        return subprocess.run(["mount", "-o", f"remount,size={size}", folder], capture_output=True, check=False).returncode == 0

    cluster.seconds_until(10, f"the disk of {node} has its size", resize)
