"""Both curves in a cluster that has a real worker and a real coordinator of release 3, which knows only BN254."""

from harness import COORDINATORS, TOP, program, wait_until
from harness.operated import Operated
from harness.verifier import verdicts_of_snarkjs

OLD_WORKER, NEW_WORKER = "worker-1", "worker-2"
OLD_COORDINATOR = COORDINATORS[0]
OLD_PROGRAMS = program("", TOP / "build/releases/3")
FOLDERS = {"bn128": TOP / "test/data", "bls12381": TOP / "test/data/bls12381"}


class CurvesWithRelease3(Operated):
    def setUp(self):
        super().setUp()
        self.up(ZKP_HEARTBEAT_MS="60000")  # A frozen worker stays active.
        for node in (OLD_WORKER, OLD_COORDINATOR):
            self.cluster("stop", node)
            self.cluster("start", node, OLD_PROGRAMS)
        for curve, folder in FOLDERS.items():
            self.zkp_ok(self.api, "circuit", "add", curve, "--wasm", folder / "product.wasm", "--zkey", folder / "product.zkey")

    def mix(self, times):
        """Returns tasks of BN254 at the even places, and those of BLS12-381 at the odd ones."""
        return [self.accepted({"circuit_type": curve, "inputs": {"x": "5", "y": "7"}}) for curve in times * list(FOLDERS)]

    def restart_leaders_until(self, is_wanted):
        while not is_wanted(leader := self.leader()):
            self.cluster("kill", leader)
            wait_until("there is another leader", lambda: self.leader() != leader)
            self.cluster("start", leader, OLD_PROGRAMS if leader == OLD_COORDINATOR else program(""))

    def expect_verified(self, tasks):
        ended = [self.completes(task) for task in tasks]
        for task in ended:
            self.assertEqual(task["result"]["proof"]["curve"], task["circuit_type"])
            self.assertEqual(task["result"]["public_signals"], ["178"])
        claims = [(self.api.get(task["verification_key"]), task["result"]) for task in ended]
        self.assertEqual(verdicts_of_snarkjs(claims), [True] * len(tasks))
        given = {task["circuit_type"] for task in ended for each in task["history"] if each.get("worker_id") == OLD_WORKER}
        self.assertEqual(given, {"bn128"})

    def test_a_mix_is_proved_while_each_kind_of_leader_is_killed(self):
        self.restart_leaders_until(lambda leader: leader != OLD_COORDINATOR)
        self.cluster("stop", NEW_WORKER)
        tasks = self.mix(1)
        self.assertEqual(self.completes(tasks[0])["worker_id"], OLD_WORKER)
        self.assertEqual(self.waits_for(tasks[1], "needs_proof_system")["attempts"], 0)
        self.cluster("start", NEW_WORKER)
        self.completes(tasks[1])

        # Frozen workers keep their tasks, so that proofs of both curves are under way when the leader dies.
        for worker in (OLD_WORKER, NEW_WORKER):
            self.cluster("kill", worker, "STOP")
        interrupted = self.mix(1)
        wait_until("each curve has a task at a worker", lambda: all(self.api.status_of(task) != "pending" for task in interrupted))
        tasks += interrupted + self.mix(4)
        self.restart_leaders_until(lambda leader: leader == OLD_COORDINATOR)
        for worker in (OLD_WORKER, NEW_WORKER):
            self.cluster("kill", worker, "CONT")

        # The old leader completes what it knows, and loses nothing else.
        tasks += self.mix(4)
        for task in tasks[::2]:
            self.completes(task)
        self.cluster("kill", OLD_COORDINATOR)
        self.expect_verified(tasks + self.mix(4))
