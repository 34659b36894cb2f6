"""Jumps of one machine's clock, which libfaketime makes for single programs."""

import datetime
import json
from pathlib import Path

from harness import COORDINATORS, wait_until
from harness.operated import Operated, vote

LIBRARY = next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"), None)
MINUTE, YEAR = 60, 365 * 86400
JUMPS = [MINUTE, -MINUTE, YEAR, -YEAR]
ENDLESS = 10**9  # rounds


def age_of(time):
    return (datetime.datetime.now(datetime.UTC) - datetime.datetime.fromisoformat(time)).total_seconds()


class Clocks(Operated):
    def setUp(self):
        if LIBRARY is None:
            self.skipTest("libfaketime is not installed")
        self.up()
        self.register(self.api)
        self.started = datetime.datetime.now(datetime.UTC)
        self.proofs = [self.completes(self.accepted(vote()))["task_id"]]
        self.cancelled = 0
        upload = {"kind": "zkey", "size_bytes": 10, "sha256": "0" * 64}
        self.upload = self.api.call("POST", "/api/v1/uploads", json.dumps(upload).encode())["upload_id"]

    def give_own_clock(self, *nodes):
        """Restarts the nodes with one clock, and returns a function that sets how many seconds it is ahead."""
        # The folder is one that the sandbox of a worker can read.
        file = self.cluster.folder / nodes[0] / "clock"
        file.parent.mkdir(exist_ok=True)

        def set_ahead(seconds):
            file.with_suffix(".new").write_text(f"{seconds:+}")
            file.with_suffix(".new").replace(file)

        set_ahead(0)
        for node in nodes:
            self.cluster("stop", node)
            faked = {"FAKETIME_TIMESTAMP_FILE": str(file), "FAKETIME_NO_CACHE": "1", "FAKETIME_DONT_FAKE_MONOTONIC": "1"}
            self.cluster("start", node, LD_PRELOAD=str(LIBRARY), FAKETIME_FORCE_MONOTONIC_FIX="0", NO_FAKE_STAT="1", **faked)
        self.up()
        return set_ahead

    def wait_for_marks(self):
        """Returns when the leader has seen the clocks as they are now."""
        for _ in range(2):
            before = self.sql("SELECT marked_at FROM clock_mark")
            wait_until("the leader marks the time", lambda before=before: self.sql("SELECT marked_at FROM clock_mark") != before)

    def survives(self, set_ahead, jumps=JUMPS):
        """In each jump, one task with a deadline is running and is cancelled, and another is submitted and completes."""
        for seconds in jumps:
            running = self.accepted(vote(ENDLESS, deadline_s=50))
            wait_until("the task runs", lambda running=running: self.api.status_of(running) == "running")
            set_ahead(seconds)
            self.wait_for_marks()
            cancelled = self.api.call("DELETE", f"/api/v1/proof/{running}")
            self.cancelled += 1
            completed = self.completes(self.accepted(vote(deadline_s=50)))
            self.proofs.append(completed["task_id"])
            for time in (cancelled["completed_at"], completed["created_at"], completed["completed_at"]):
                self.assertLess(abs(age_of(time)), 45, f"a jump of {seconds} s")
            set_ahead(0)
        self.check_nothing_is_lost()

    def check_nothing_is_lost(self):
        for task in self.proofs:
            self.completes(task)
        self.assertEqual(self.api.send("GET", f"/api/v1/uploads/{self.upload}")[0], 200)
        total = self.api.get("/api/v1/usage")["total"]
        self.assertEqual((total["proofs"], total["cancelled"], total["failed"]), (len(self.proofs), self.cancelled, 0))
        self.assertLess(total["worker_seconds"], age_of(self.started.isoformat()))

    def test_the_database_jumps(self):
        self.survives(self.give_own_clock("postgres"))
        logs = "".join(self.cluster("logs", node) for node in COORDINATORS)
        self.assertRegex(logs, r"The database's clock is 3153\d{4} s ahead of the network's time")

    def test_a_new_leader_and_gateway_start_while_the_database_is_a_year_off(self):
        set_ahead = self.give_own_clock("postgres")
        for seconds in (YEAR, -YEAR):
            self.each("stop", "api-gateway", *COORDINATORS)
            set_ahead(seconds)
            self.up()
            self.survives(set_ahead, [seconds])

    def test_the_gateway_jumps(self):
        self.survives(self.give_own_clock("api-gateway"))

    def test_the_leader_jumps(self):
        self.survives(self.give_own_clock(*COORDINATORS))

    def test_the_workers_jump(self):
        self.cluster("remove", "worker-2")
        self.survives(self.give_own_clock("worker-1"))

    def test_all_but_the_workers_jump_together(self):
        self.survives(self.give_own_clock("postgres", "api-gateway", *COORDINATORS))
