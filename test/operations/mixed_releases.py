"""Three proof systems in a cluster that has real programs of release 2, which knows Groth16 only."""

import json
from datetime import datetime
from typing import Any

from harness import COORDINATORS, TOP, program, run, wait_until
from harness.operated import Operated, vote
from harness.verifier import verdicts_of_snarkjs
from proof_systems import SYSTEMS, files_of

OLD, NEW = "worker-1", ["worker-2", "worker-3"]
OLD_PROGRAMS = program("", TOP / "build/releases/2")


class MixedReleases(Operated):
    def setUp(self) -> None:
        super().setUp()
        self.up(ZKP_HEARTBEAT_MS="60000")  # a frozen worker stays active
        self.each("stop", OLD, NEW[0])
        self.cluster("start", OLD, OLD_PROGRAMS)
        for system in SYSTEMS:
            self.zkp_ok(self.api, "circuit", "add", system, *files_of(system))

    def mix(self, times: int) -> list[str]:
        return [self.accepted(vote(name=system)) for system in times * SYSTEMS]

    def state(self) -> Any:
        return self.api.get("/api/v1/cluster")

    def systems_of_workers(self) -> dict[str, set[str]]:
        return {each["id"]: set(each["proof_systems"]) for each in self.state()["workers"] if each["state"] == "active"}

    def has_worker(self, task: str) -> bool:
        return bool(self.api.status_of(task) != "pending")

    def expect_verified(self, tasks: list[str]) -> list[Any]:
        ended = [self.completes(task) for task in tasks]
        for task in ended:
            self.assertEqual(task["result"]["proof"]["protocol"], task["circuit_type"])
            self.assertEqual(task["result"]["public_signals"], ["6", "2"])
            self.assertLessEqual({each["outcome"] for each in task["history"]}, {"completed", "released", "superseded"})
        claims = [(self.api.get(task["verification_key"]), task["result"]) for task in ended]
        self.assertEqual(verdicts_of_snarkjs(claims), [True] * len(tasks))
        return ended

    def test_a_mix_is_proved_while_the_leader_is_killed(self) -> None:
        wait_until("the old worker is alone", lambda: self.systems_of_workers() == {OLD: {"groth16"}})
        tasks = self.mix(2)
        for task in tasks[::3]:
            self.assertEqual(self.completes(task)["worker_id"], OLD)
        for task in tasks[1:3]:
            self.assertEqual(self.waits_for(task, "needs_proof_system")["attempts"], 0)
        self.assertIn("task_needs_proof_system", [problem["code"] for problem in self.state()["problems"]])

        self.cluster("start", NEW[0])
        self.cluster("add", "worker")
        everybody = {OLD: {"groth16"}, **{worker: {*SYSTEMS, "groth16/bls12-381", "plonk/bls12-381"} for worker in NEW}}
        wait_until("all workers are active", lambda: self.systems_of_workers() == everybody)
        for task in tasks:
            self.completes(task)

        # Frozen workers keep their tasks, so that proofs of each system are under way when the leader dies.
        leader, term = self.leader(), self.state()["term"]
        for worker in everybody:
            self.cluster("kill", worker, "STOP")
        interrupted = self.mix(1)
        wait_until("each system has a task at a worker", lambda: all(map(self.has_worker, interrupted)))
        tasks += interrupted + self.mix(4)
        self.cluster("kill", leader)
        for worker in everybody:
            self.cluster("kill", worker, "CONT")
        tasks += self.mix(4)
        for task in tasks:
            self.completes(task)
        self.assertGreater(self.state()["term"], term)

        self.each("stop", *NEW)
        tasks.append(self.accepted(vote(name="groth16")))
        ended = self.expect_verified(tasks)
        self.assertEqual(ended[-1]["worker_id"], OLD)
        given = {task["circuit_type"] for task in ended for each in task["history"] if each.get("worker_id") == OLD}
        self.assertEqual(given, {"groth16"})

    def test_tasks_outlast_coordinators_of_release_2(self) -> None:
        self.cluster("start", NEW[0])
        wait_until("the new worker is active", lambda: NEW[0] in self.systems_of_workers())
        self.cluster("kill", NEW[0], "STOP")
        interrupted = self.accepted(vote(name="plonk"))
        wait_until("the worker has the task", lambda: self.has_worker(interrupted))
        self.each("kill", *COORDINATORS)
        self.cluster("kill", NEW[0], "CONT")
        for coordinator in COORDINATORS:
            self.cluster("start", coordinator, OLD_PROGRAMS)

        waiting = [interrupted, self.accepted(vote(name="fflonk"))]
        wait_until("both workers are back", lambda: len(self.systems_of_workers()) == 2)
        self.completes(self.accepted(vote(name="groth16")))
        for task in waiting:
            self.waits_for(task, "needs_proof_system")

        for coordinator in COORDINATORS:
            self.cluster("stop", coordinator)
            self.cluster("start", coordinator, program(""))
        self.expect_verified(waiting)

    def test_a_gateway_and_a_client_of_release_2_deliver_the_proofs(self) -> None:
        self.cluster("start", NEW[0])
        self.cluster("stop", "api-gateway")
        self.cluster("start", "api-gateway", OLD_PROGRAMS)
        tasks = self.mix(1)
        self.expect_verified(tasks)
        access = {"ZKP_URL": self.api.url, "ZKP_API_KEY": self.api.key}
        run(OLD_PROGRAMS / "zkp", "proof", "wait", tasks[1], "--output", self.folder / "proof", settings=access)
        self.assertIn('"plonk"', (self.folder / "proof/proof.json").read_text())

    def test_release_2_counts_usage_and_respects_a_deletion(self) -> None:
        self.each("stop", *COORDINATORS)
        for coordinator in COORDINATORS:
            self.cluster("start", coordinator, OLD_PROGRAMS)
        batch = self.api.call("POST", "/api/v1/proofs", json.dumps({"tasks": [vote(name="groth16")] * 5}).encode())
        ended = [self.completes(result["task"]["task_id"]) for result in batch["results"]]
        attempts = [each for task in ended for each in task["history"] if "started_at" in each]
        times = [datetime.fromisoformat(each["ended_at"]) - datetime.fromisoformat(each["started_at"]) for each in attempts]

        self.assertEqual(self.api.call("DELETE", "/api/v1/circuits/groth16")["deleted"], ["groth16@1"])
        total = self.api.get("/api/v1/usage")["total"]
        self.assertEqual(total["proofs"], 5)
        self.assertAlmostEqual(total["worker_seconds"], sum(time.total_seconds() for time in times), places=2)
        claims = [(self.api.get(task["verification_key"]), task["result"]) for task in ended]
        self.assertEqual(verdicts_of_snarkjs(claims), [True] * 5)

        self.cluster("stop", "api-gateway")
        self.cluster("start", "api-gateway", OLD_PROGRAMS)
        self.assertEqual(self.api.send("POST", "/api/v1/proof", json.dumps(vote(name="groth16@1")).encode())[0], 404)
        self.zkp(self.api, "circuit", "add", "groth16", *files_of("groth16"))
        self.assertEqual(self.completes(self.accepted(vote(name="groth16")))["circuit"], "groth16@2")
