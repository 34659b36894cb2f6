"""A uniform circuit beside the real programs of release 4, which know no timing."""

import json

from harness import COORDINATORS, TOP, program
from harness.operated import Operated, circuit_files, vote

OLD_PROGRAMS = program("", TOP / "build/releases/4")


class TimingWithRelease4(Operated):
    def expect_passed_over(self, task: str) -> None:
        self.completes(self.accepted(vote(name="plain")))
        self.assertEqual(self.waits_for(task, "needs_proof_system")["attempts"], 0)

    def test_a_uniform_task_needs_a_new_leader_and_a_new_worker(self) -> None:
        self.up_without_workers()
        self.register(self.api, "plain")
        self.zkp_ok(self.api, "circuit", "add", "vote", *circuit_files("first"), "--timing", "uniform")

        self.restart("api-gateway", programs=OLD_PROGRAMS)
        refused = self.zkp(self.api, "circuit", "add", "other", *circuit_files("first"), "--timing", "uniform")
        self.assertIn("there is no part timing", refused.stderr)
        self.assertEqual(self.api.send("GET", "/api/v1/circuits/other")[0], 404)
        refused = self.zkp(self.api, "proof", "submit", "vote", ZKP_TIMING="uniform")
        self.assertIn("gateways up to release 4 have no timing", refused.stderr)
        batch = self.folder / "batch.json"
        batch.write_text(json.dumps({"tasks": [vote()]}))
        self.assertIn("have no timing", self.zkp(self.api, "proof", "batch", batch, ZKP_TIMING="uniform").stderr)
        self.register(self.api, key="second")
        task = self.accepted(vote(name="vote@2"))
        self.restart("api-gateway", programs=program(""))

        self.cluster("start", "worker-1", OLD_PROGRAMS)
        self.expect_passed_over(task)
        self.cluster("stop", "worker-1")
        self.restart(*COORDINATORS, programs=OLD_PROGRAMS)
        self.cluster("start", "worker-2")
        self.expect_passed_over(task)
        self.restart(*COORDINATORS, programs=program(""))
        self.assertEqual(self.completes(task)["timing"], "uniform")
