"""One of two workers crashes, freezes, hangs or is slow. The tests print latencies, and assert none."""

import socket
import statistics
import threading
import time
from typing import Any

from harness import wait_until
from harness.operated import Operated, relay
from harness.sickness import FOREVER_S, crashing, freezing, slow_cpu, slow_disk

TASK = {"circuit_type": "merkle_tree", "public_inputs": ["1"] * 3, "private_inputs": ["1"]}
SAMPLE = 20


class SickWorker(Operated):
    """worker-1 becomes sick. It has the key and the first name, so the leader prefers it until then."""

    def prove(self) -> tuple[str, float]:
        """The worker that has proved a task, and the task's latency in ms."""
        start = time.monotonic()
        result = self.completes(self.api.submit(TASK))
        return result["worker_id"], 1000 * (time.monotonic() - start)

    def workers(self) -> dict[str, Any]:
        return {worker["id"]: worker for worker in self.api.get("/api/v1/cluster")["workers"]}

    def measure_healthy(self) -> None:
        wait_until("both workers are there", lambda: [worker["state"] for worker in self.workers().values()] == ["active"] * 2)
        self.prove()
        self.healthy_ms = statistics.median(self.prove()[1] for _ in range(SAMPLE))

    def expect_named_and_avoided(self, condition: str) -> None:
        wait_until(f"worker-1 is {condition}", lambda: self.prove() and self.workers()["worker-1"]["condition"] == condition)
        self.assertRegex(self.zkp(self.api, "doctor").stdout, rf"(?s)worker-1 .*#worker_{condition}")
        metrics = self.cluster.api(self.leader()).send("GET", "/metrics")[1]
        self.assertIn(f'zkp_worker_condition{{worker="worker-1",condition="{condition}"}} 1', metrics)
        workers, latencies = zip(*(self.prove() for _ in range(SAMPLE)), strict=True)
        print(f"\n{self.id()}: the median is {statistics.median(latencies):.0f} ms, and was {self.healthy_ms:.0f} ms")
        self.assertLess(workers.count("worker-1"), SAMPLE / 3)
        self.assertEqual(self.sql("SELECT sum(failures + losses) FROM tasks"), "0")

    def expect_recovery(self) -> None:
        wait_until("worker-1 is healthy", lambda: self.prove() and self.workers()["worker-1"]["condition"] == "healthy")

    def test_a_disk_hangs(self) -> None:
        self.up()
        self.measure_healthy()
        with slow_disk(self.cluster, "worker-1", FOREVER_S):
            self.assertTrue(self.cluster.api("worker-1").is_ready())
            self.expect_named_and_avoided("stalled")
        self.expect_recovery()

    def test_a_download_hangs_on_the_disk(self) -> None:
        self.up(ZKP_DRAIN_GRACE_S="1")
        self.cluster("stop", "worker-1")
        self.prove()
        self.cluster("start", "worker-1")
        self.cluster("stop", "worker-2")
        wait_until("worker-1 is ready", self.cluster.api("worker-1").is_ready)
        with slow_disk(self.cluster, "worker-1", FOREVER_S):
            task = self.api.submit({**TASK, "options": {"max_attempts": 1}})
            wait_until("worker-1 is stalled", lambda: self.workers()["worker-1"]["attempts"]["stalled"])
            self.assertEqual(self.sql(f"SELECT attempt FROM tasks WHERE id = '{task}'"), "1", "a lone worker keeps its task")
            self.cluster("start", "worker-2")
            self.assertEqual(self.completes(task)["worker_id"], "worker-2")
            self.assertEqual(self.sql(f"SELECT outcome FROM attempts WHERE task_id = '{task}' AND attempt = 1"), "declined")
            self.assertEqual(self.workers()["worker-1"]["used"], 1)
            self.cluster("kill", "worker-1", "TERM")
            log = self.cluster.folder / "logs/worker-1.log"
            wait_until("worker-1 gives up its thread", lambda: "The process ends without it" in log.read_text(), timeout_s=300)

    def test_a_disk_is_slow(self) -> None:
        self.up()
        self.measure_healthy()
        with slow_disk(self.cluster, "worker-1", 1.5):
            self.expect_named_and_avoided("slow")
        self.expect_recovery()

    def test_a_cpu_is_slow(self) -> None:
        self.up()
        self.measure_healthy()
        with slow_cpu(self.cluster, "worker-1"):
            self.expect_named_and_avoided("slow")
        self.expect_recovery()

    def test_a_link_is_slow(self) -> None:
        self.up()
        self.cluster("stop", "worker-1")
        leader, is_slow = ("127.0.0.1", self.port_of_leader()), threading.Event()
        port = self.enterContext(relay(lambda _: socket.create_connection(leader), lambda _: time.sleep(0.3 * is_slow.is_set())))
        self.worker("--slots", "2", "--threads", "1", port=port)
        self.measure_healthy()
        is_slow.set()
        self.expect_named_and_avoided("slow")
        is_slow.clear()
        self.expect_recovery()

    def expect_no_harm_from(self, fault: Any) -> None:
        self.up()
        self.measure_healthy()
        tasks = []

        def is_named() -> bool:
            tasks.extend(self.api.submit({**TASK, "options": {"max_attempts": 1}}) for _ in range(5))
            return self.workers()["worker-1"]["recent_faults"] >= 3

        with fault(self.cluster, "worker-1"):
            wait_until("worker-1 has three faults", is_named, timeout_s=300)
            self.assertRegex(self.zkp(self.api, "doctor").stdout, r"(?s)worker-1 .*#worker_unreliable")
            metrics = self.cluster.api(self.leader()).send("GET", "/metrics")[1]
            self.assertIn('zkp_worker_condition{worker="worker-1",condition="unreliable"} 1', metrics)
            for task in tasks:
                self.completes(task)
            self.assertEqual({self.prove()[0] for _ in range(SAMPLE)}, {"worker-2"})
        wait_until("worker-1 is back", lambda: self.workers()["worker-1"]["state"] == "active")
        self.cluster("zkp", "worker", "release", "worker-1")
        self.assertEqual(self.workers()["worker-1"]["condition"], "healthy")

    def test_a_worker_keeps_crashing(self) -> None:
        self.expect_no_harm_from(crashing)

    def test_a_worker_keeps_freezing(self) -> None:
        self.expect_no_harm_from(freezing)
