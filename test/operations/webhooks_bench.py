"""Measures what webhooks cost, and how long a good event waits: scripts/ci faults operations --webhooks"""

import contextlib
import json
import os
import threading
import time
from pathlib import Path

from harness import wait_until
from harness.operated import TINY, Operated
from harness.server import Handler, Server

REFUSED = 1000
ROUNDS = 5


class Receiver(Handler):
    """A task's label `answer` says what it gets: a status, a reset, or nothing."""

    protocol_version = "HTTP/1.1"

    def do_POST(self):
        answer = json.loads(self.read_body())["data"].get("labels", {}).get("answer", "200")
        if answer == "200":
            self.server.arrivals.append(time.monotonic())
        if answer == "nothing":
            self.server.ended.wait()
        if answer.isdigit():
            self.answer(int(answer))
        else:
            self.close_connection = True


class RoomyServer(Server):
    request_queue_size = 1024


class Webhooks(Operated):
    def setUp(self):
        self.receiver = self.enterContext(RoomyServer(Receiver))
        self.receiver.arrivals, self.receiver.ended = [], threading.Event()
        self.addCleanup(self.receiver.ended.set)
        programs = os.environ.get("BENCH_PROGRAMS", self.cluster.settings["ZKP_BIN_DIR"])
        self.up(ZKP_WEBHOOK_DESTINATIONS=self.receiver.url, ZKP_BIN_DIR=programs)
        self.completes(self.accepted())

    def add_webhook(self, api, name):
        return api.call("POST", "/api/v1/webhooks", json.dumps({"url": f"{self.receiver.url}/{name}"}).encode())["webhook_id"]

    def test_a_good_event_behind_refused_ones(self):
        api = self.project("shop")
        for answer in ("502", "500", "429", "reset", "nothing"):
            webhook = self.add_webhook(api, answer)
            batch = {"tasks": [TINY | {"labels": {"answer": answer}}] * REFUSED}
            api.call("POST", "/api/v1/proofs", json.dumps(batch).encode())
            wait_until(
                "the batch ends", lambda: not any(api.get("/api/v1/cluster")["tasks"][s] for s in ("pending", "assigned", "running"))
            )
            self.receiver.arrivals.clear()
            began = time.monotonic()
            api.submit(TINY)
            wait_until("the good event arrives", lambda: self.receiver.arrivals, timeout_s=60)
            print(f"\nbehind {REFUSED} events with the answer {answer}: {self.receiver.arrivals[0] - began:.2f} s")
            api.call("DELETE", f"/api/v1/webhooks/{webhook}")

    def database_costs(self):
        """The writing transactions and the milliseconds of CPU so far."""
        main = self.cluster.pid("postgres")
        ticks = 0
        for pid in [*Path(f"/proc/{main}/task/{main}/children").read_text().split(), main]:
            with contextlib.suppress(OSError):  # The time of a child that has just ended counts for the main process.
                ticks += sum(map(int, Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:15]))
        return int(self.sql("SELECT pg_snapshot_xmax(pg_current_snapshot())")), 1000 * ticks / os.sysconf("SC_CLK_TCK")

    def costs_of_rounds(self, projects, deliveries):
        """In each round, each project finishes one task. The rounds are so far apart that the webhooks fall idle."""
        before = self.database_costs()
        for number in range(1, ROUNDS + 1):
            for api, task in [(api, api.submit(TINY)) for api in projects]:
                api.result_of(task)
            wait_until("all is delivered", lambda number=number: len(self.receiver.arrivals) >= number * deliveries)
            time.sleep(4)
        return [now - then for now, then in zip(self.database_costs(), before, strict=True)]

    def measure_costs(self, project_count):
        projects = [self.project(f"p{number}") for number in range(project_count)]
        without = self.costs_of_rounds(projects, 0)
        for api in projects:
            for number in range(300 // project_count):
                self.add_webhook(api, number)
        more = [(a - b) / (300 * ROUNDS) for a, b in zip(self.costs_of_rounds(projects, 300), without, strict=True)]
        print(f"\n300 webhooks in {project_count} projects, for each delivery: {more[0]:.2f} writing transactions, {more[1]:.2f} ms of CPU")
        self.assertLessEqual(more[0], 0.5)

    def test_the_costs_with_ten_webhooks_in_each_project(self):
        self.measure_costs(30)

    def test_the_costs_with_one_webhook_in_each_project(self):
        self.measure_costs(300)
