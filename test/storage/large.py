"""Registers and proves a circuit with 2^22 constraints, cuts each transfer once, and measures the cluster meanwhile."""

import contextlib
import json
import socket
import statistics
import subprocess
import threading
import time
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from harness import COORDINATORS, ENVIRONMENT, TOP, WORKERS, memory_mib, repeatedly, snarkjs, wait_until
from harness.operated import TINY, ZKP, relay
from stored import MIB, Stored

FILES = TOP / "build/large-circuit"


def make_files() -> None:
    """They take 3 GB and a few minutes, so they are kept."""
    if (FILES / "large.zkey").exists():
        return
    FILES.mkdir(exist_ok=True)
    (FILES / "large.circom").write_bytes(Path(__file__).with_suffix(".circom").read_bytes())
    (FILES / "input.json").write_text('{"a": "3"}')
    for command in (
        ["node", TOP / "test/interop/node_modules/circom2/cli.js", "large.circom", "--O0", "--r1cs", "--wasm"],
        [ZKP, "wtns", "calculate", "large_js/large.wasm", "input.json", "large.wtns"],
        [ZKP, "groth16", "setup", "large.r1cs", "large.zkey"],
    ):
        subprocess.run(command, cwd=FILES, check=True)


class Link:
    """Passes connections on, and breaks all of them when a number of bytes has passed."""

    def __init__(self, port: int) -> None:
        self.port, self.passed, self.cuts = port, 0, 0
        self.cut_at: list[int] = []
        self.clients: list[socket.socket] = []
        self.lock = threading.Lock()

    def connect(self, client: socket.socket) -> socket.socket:
        self.clients.append(client)
        return socket.create_connection(("127.0.0.1", self.port))

    def count(self, size: int) -> None:
        with self.lock:
            self.passed += size
            if not self.cut_at or self.passed < self.cut_at[0]:
                return
            self.cut_at.pop(0)
            self.cuts += 1
            for client in self.clients:
                with contextlib.suppress(OSError):
                    client.shutdown(socket.SHUT_RDWR)


class Large(Stored):
    def zkp_through(self, port: int, *command: Any) -> None:
        settings = {**ENVIRONMENT, "ZKP_URL": f"http://127.0.0.1:{port}", "ZKP_API_KEY": self.api.key}
        subprocess.run([ZKP, *command], env=settings, cwd=FILES, check=True, stdout=subprocess.DEVNULL)

    @contextlib.contextmanager
    def phase(self, name: str) -> Iterator[None]:
        """Meanwhile, submits a small task each second."""
        latencies, began = self.latencies[name], time.monotonic()

        def submit_small_task(ended: threading.Event) -> None:
            if not ended.wait(1):
                sent = time.monotonic()
                task = self.api.call("POST", "/api/v1/proof?wait=60s", json.dumps(TINY).encode())
                latencies.append(time.monotonic() - sent if task["status"] == "completed" else float("inf"))

        with repeatedly(submit_small_task):
            yield
        median, most = 1000 * statistics.median(latencies), 1000 * max(latencies)
        print(f"{name}: {time.monotonic() - began:.0f} s; {len(latencies)} small tasks took {median:.0f} ms, at most {most:.0f} ms")

    def test_a_circuit_with_four_million_constraints(self) -> None:
        make_files()
        key_bytes, witness_bytes = (FILES / "large.zkey").stat().st_size, (FILES / "large.wtns").stat().st_size
        circuit_bytes = key_bytes + sum((FILES / name).stat().st_size for name in ("large.r1cs", "large_js/large.wasm"))
        up, down = Link(self.cluster.port("api-gateway")), Link(self.cluster.port("s3"))
        up_port, down_port = (self.enterContext(relay(link.connect, link.count)) for link in (up, down))
        self.cluster("storage")
        self.up(ZKP_UPLOAD_DIR=str(self.folder))
        self.restart(*WORKERS, ZKP_CLUSTER_S3_URL=f"http://127.0.0.1:{down_port}/zkp")
        self.completes(self.accepted())
        self.latencies: dict[str, list[float]] = defaultdict(list)
        with self.phase("idle"):
            wait_until("some small tasks have ended", lambda: len(self.latencies["idle"]) == 8)
        log_began = self.sql("SELECT pg_current_wal_lsn()")

        up.cut_at = [circuit_bytes - key_bytes // 2, circuit_bytes + witness_bytes // 2]
        down.cut_at = [key_bytes // 2, key_bytes + witness_bytes // 2]
        with self.phase("registration"):
            files = ["--wasm", "large_js/large.wasm", "--zkey", "large.zkey", "--r1cs", "large.r1cs"]
            self.zkp_through(up_port, "circuit", "add", "large", *files)
        proof = self.folder / "proof"
        with self.phase("proof"):
            self.zkp_through(up_port, "proof", "submit", "large", "--witness", "large.wtns", "--output", proof)

        log_mb = float(self.sql(f"SELECT pg_current_wal_lsn() - '{log_began}'")) / 1e6
        peaks = {node: round(memory_mib(self.cluster.pid(node), "VmHWM")) for node in ["api-gateway", *COORDINATORS]}
        again = [(up.passed - circuit_bytes - witness_bytes) / MIB, (down.passed - key_bytes - witness_bytes) / MIB]
        print(f"PostgreSQL's log, with the small tasks: {log_mb:.1f} MB. Peak memory in MiB: {peaks}")
        print(f"After {up.cuts} cuts, {again[0]:.0f} MiB more were uploaded; after {down.cuts}, {again[1]:.0f} MiB more downloaded")
        self.assertIn("OK", snarkjs("groth16", "verify", *(proof / f"{name}.json" for name in ("verification_key", "public", "proof"))))
        self.assertEqual((up.cuts, down.cuts), (2, 2))
        self.assertLess(max(again), 64)
        self.assertLess(max(peaks.values()), 150)
        self.assertLess(log_mb, 10)
        self.assertLess(max(max(each) for each in self.latencies.values()), float("inf"))

        self.api.call("DELETE", "/api/v1/circuits/large")
        wait_until("only the small circuit's two files are left", lambda: self.sql("SELECT count(*) FROM artifacts") == "2")
        self.expect_nothing_left_behind()
