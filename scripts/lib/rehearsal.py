"""Tests the programs of a folder in a cluster of their own, which shares nothing with the one that serves.

This runs as a process of its own, so that it still removes that cluster if scripts/deploy is killed.
"""

import os
import random
import socket
import sys
import tempfile

from deployment import TOP, Failed, run

# The ports are below those that the kernel gives to outgoing connections. A cluster takes a hundred.
FIRST_PORTS = range(30_000, 32_700, 100)
# Settings with these names could lead to the real database, bucket or collector of traces.
SETTINGS = ("ZKP_", "AWS_", "OTEL_")


def are_free(ports: range) -> bool:
    try:
        for port in ports:
            socket.create_server(("127.0.0.1", port)).close()
    except OSError:
        return False
    return True


def rehearse(programs: str) -> None:
    """Raises unless a new cluster with the programs of this folder passes the smoke test."""
    port = next((first for first in random.sample(FIRST_PORTS, len(FIRST_PORTS)) if are_free(range(first, first + 100))), None)
    if port is None:
        raise Failed(f"no 100 ports in a row are free between {FIRST_PORTS.start} and {FIRST_PORTS.stop}")
    with tempfile.TemporaryDirectory(prefix="zkp-", dir="/var/tmp") as folder:
        os.chmod(folder, 0o755)  # PostgreSQL may run as another user.
        settings = {name: value for name, value in os.environ.items() if not name.startswith(SETTINGS)}
        settings |= {"ZKP_CLUSTER_DIR": f"{folder}/cluster", "ZKP_CLUSTER_PORT": str(port), "ZKP_BIN_DIR": programs}
        cluster = f"{TOP}/scripts/cluster"
        try:
            run(cluster, "up", env=settings)
            settings["ZKP_API_KEY"] = run(cluster, "key", env=settings).strip()
            run(f"{TOP}/test/e2e/smoke.sh", f"http://127.0.0.1:{port}", env=settings)
        finally:
            run(cluster, "down", "--now", env=settings)


if __name__ == "__main__":
    try:
        rehearse(sys.argv[1])
    except Failed as error:
        sys.exit(str(error))
