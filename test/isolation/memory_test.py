"""What a gateway holds for its clients stays within its limit of memory."""

import json
import re
import resource
import socket
import statistics
import time
from collections import Counter
from pathlib import Path

from harness import dev
from harness.operated import TINY, Operated
from memory_cap import memory_cap

LIMIT_MIB = 64
READERS = 2000
# Each quotation mark takes two bytes in JSON.
LABELS = {f"label-{number}": '"' * 256 for number in range(16)}


def status_field(pid, name):
    return int(re.search(rf"{name}:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())[1])


def unsent_bytes(port):
    """What the kernel holds for the clients of this port."""
    rows = [line.split() for line in Path("/proc/net/tcp").read_text().splitlines()[1:]]
    return sum(int(row[4].partition(":")[0], 16) for row in rows if row[1].endswith(f":{port:04X}"))


class Memory(Operated):
    def setUp(self):
        hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))

    def ask_without_reading(self, path, key):
        reader = self.enterContext(socket.socket())
        reader.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
        reader.connect(("127.0.0.1", self.cluster.port("api-gateway")))
        reader.sendall(f"GET /api/v1/{path} HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {key}\r\n\r\n".encode())
        return reader

    def latency_ms(self, api):
        def once():
            began = time.monotonic()
            self.assertEqual(api.call("POST", "/api/v1/proof?wait=60s", json.dumps(TINY).encode())["status"], "completed")
            return 1000 * (time.monotonic() - began)

        return statistics.median(once() for _ in range(20))

    def expect_limit_to_hold(self, path, readers, limit_mib=LIMIT_MIB):
        self.up(ZKP_MAX_MEMORY_MIB=str(limit_mib), ZKP_MAX_BODY_KIB="256", ZKP_MAX_WITNESS_MIB="1")
        keys, other = [self.project("shop") for _ in range(8)], self.project("bank")
        for _ in range(10):
            keys[0].call("POST", "/api/v1/proofs?wait=60s", json.dumps({"tasks": [TINY | {"labels": LABELS}] * 20}).encode())
        usual_ms = [self.latency_ms(api) for api in (keys[0], other)]
        pid = self.cluster.pid("api-gateway")
        before_kib = status_field(pid, "VmRSS")
        with memory_cap(pid, limit_mib):
            sockets = [self.ask_without_reading(path, keys[number % len(keys)].key) for number in range(readers)]
            first_ms = self.latency_ms(other)
            statuses = Counter(int(reader.recv(12, socket.MSG_PEEK | socket.MSG_WAITALL)[9:]) for reader in sockets)
            later_ms = [self.latency_ms(api) for api in (keys[0], other)]
            added_mib = (status_field(pid, "VmHWM") - before_kib) / 1024
            kernel_mib = unsent_bytes(self.cluster.port("api-gateway")) / 2**20
            print(f"\n{path}: {dict(statuses)}; {added_mib:.0f} MiB in the gateway and {kernel_mib:.0f} in the kernel, of {limit_mib}")
            print(
                f"a proof takes {later_ms[0]:.0f} ms in the same project and {later_ms[1]:.0f} in another ({first_ms:.0f} as they connect)"
            )
            print(f"it took {usual_ms[0]:.0f} and {usual_ms[1]:.0f} ms")
            self.assertLess(added_mib + kernel_mib, limit_mib)
            self.assertLessEqual(set(statuses), {200, 503})
        return statuses

    def test_readers_of_the_stream_who_never_read(self):
        self.assertGreater(self.expect_limit_to_hold("results/events", READERS)[200], 100)

    def test_the_default_limit_has_room_for_all_those_readers(self):
        self.assertGreater(self.expect_limit_to_hold("results/events", READERS, 384)[200], 0.9 * READERS)

    def test_readers_of_a_large_list_who_never_read(self):
        self.assertIn(503, self.expect_limit_to_hold("proof?limit=200", 150, 128))


def test_no_error_repeats_a_large_input(tmp_path):
    large = "k" * 2_000_000
    requests = [
        ("proof", TINY | {"labels": {large: "1"}}),
        ("proof", TINY | {large: 1}),
        ("proof", TINY | {"options": {large: 1}}),
        ("proof", {"circuit_type": large}),
        ("proof", {"circuit_type": "addition", "inputs": {large: 1}}),
        ("proof", {"upload_id": large}),
        ("proofs", {"tasks": [TINY | {"labels": {large: "1"}}]}),
        ("proofs/wait", {"task_ids": [large], large: 1}),
        ("verify", {"circuit_type": "test/1", "proof": {large: 1, "protocol": large}, "public_signals": [large[:9999]]}),
        ("webhooks", {large[:60_000]: 1}),
    ]
    with dev(tmp_path / "data") as service:
        api = service.api()
        bodies = [(path, json.dumps(body)) for path, body in requests]
        bodies += [("proof", f'{{"{large}": 1, "{large}": 2}}'), ("proof", f'{{"a": 1{"1" * 2_000_000}x}}'), ("proof", f'{{"{large}')]
        for path, body in bodies:
            status, text = api.send("POST", f"/api/v1/{path}", body.encode())
            assert status >= 400 or '"refused":1' in text, path
            assert len(text) < 10_000, (path, text[:200])
        assert len(service.log.read_text()) < 100_000


def test_zkp_dev_needs_little_address_space(tmp_path):
    with dev(tmp_path / "data") as service:
        api, pid = service.api(), service.process.pid
        assert api.result_of(api.submit(TINY))["status"] == "completed"
        assert status_field(pid, "Threads") < 100
        resource.prlimit(pid, resource.RLIMIT_DATA, (2_000_000_000,) * 2)
        assert api.send("POST", "/api/v1/proof", json.dumps(TINY | {"public_inputs": [1] * 1_600_000}).encode())[0] == 422
        assert api.is_ready()
