"""The timing of a circuit reaches its proofs and its cache."""

import json
import re
from pathlib import Path
from typing import Any

from harness import Api, attempt, program
from harness.operated import TINY, vote
from proof_systems import SYSTEMS, files_of
from references import WithReferences

LEAK = "the time of the witness program can reveal its inputs"  # It has a loop whose length is an input.
NOTICE = "the time of a single proof can reveal private inputs"


def timing_of(cache: Path) -> str:
    """Reads the timing from the bytes of a cache, whose layout is in src/prover/engine/prepared.cpp."""
    content = cache.read_bytes()
    steps_bytes = int.from_bytes(content[64:72], "little")
    return {1: "fastest", 2: "uniform"}[content[192 + (steps_bytes + 63) // 64 * 64]]


class Timings(WithReferences):
    def with_role(self, role: str) -> Api:
        return Api(self.api.url, self.api.call("POST", "/api/v1/api-keys", json.dumps({"role": role, "label": role}).encode())["key"])

    def proof_of(self, task: dict[str, Any]) -> tuple[str, bool]:
        ended = self.completes(self.api.submit(task))
        return ended["timing"], ended["key_prepared"]

    def test_circuits_with_one_key_have_the_proofs_and_caches_of_their_timings(self) -> None:
        self.up_without_workers()
        with self.worker("--prepare-after", "1") as worker:
            for timing, options in ("fastest", ["--timing", "fastest"]), ("uniform", []):
                told = self.zkp(self.api, "circuit", "add", timing, *files_of("groth16"), *options)
                self.assertRegex(told.stdout, f"Timing +{timing}")
                self.assertEqual((told.stderr.count(NOTICE), told.stderr.count(LEAK)), (timing == "fastest", timing == "uniform"))
                before = set(self.caches())
                self.assertEqual(self.proof_of(vote(name=timing)), (timing, False))
                self.assertTrue(worker.says(f"is prepared.*the timing {timing}"))
                self.assertEqual([timing_of(cache) for cache in set(self.caches()) - before], [timing])
            for system in SYSTEMS:
                self.zkp_ok(self.api, "circuit", "add", system, *files_of(system))
                self.assertEqual(self.proof_of(vote(name=system)), ("uniform", system == "groth16"))
            self.assertEqual(worker.log.read_text().count(LEAK), 1)
            self.assertEqual(self.proof_of(TINY), ("uniform", False))

        with self.worker(ZKP_TIMING="fastest"):
            self.assertEqual(self.proof_of(vote(name="uniform")), ("uniform", True))
            self.assertEqual(self.proof_of(vote(name="fastest")), ("fastest", True))
            self.assertEqual(self.proof_of(TINY), ("fastest", False))
        self.assertIn("want the timing", attempt(program("zkp-worker"), settings={"ZKP_TIMING": "unifrom"}).stderr)

    def test_a_task_says_whether_its_witness_was_uniform_and_other_keys_see_its_times_only_then(self) -> None:
        data = Path(__file__).parents[1] / "data"
        product = ["--wasm", data / "product.wasm", "--zkey", data / "product.zkey"]
        self.up_without_workers()
        self.zkp_ok(self.api, "circuit", "add", "vote", *files_of("groth16"))
        self.zkp_ok(self.api, "circuit", "add", "product", *product)
        submitter, reader = self.with_role("submit"), self.with_role("read")
        with self.worker():
            for task, varies in (vote(), True), ({"circuit_type": "product", "inputs": {"x": "6", "y": "7"}}, False):
                ended = self.completes(submitter.submit(task))
                self.assertEqual(ended["witness_time_varies"], varies)
                path = f"/api/v1/proof/{ended['task_id']}"
                self.assertEqual("in the template" in reader.get(path).get("witness_time_warning", ""), varies)
                self.assertEqual(["prove_ms" in api.get(path) for api in (submitter, reader)], [True, not varies])
            inputs = self.folder / "inputs.json"
            inputs.write_text(json.dumps({"tasks": [vote(), {"circuit_type": "product", "inputs": {"x": 6, "y": 7}}]}))
            told = self.zkp(self.api, "proof", "batch", inputs, "--timing", "uniform", "--wait")
            self.assertEqual(re.findall(r"(\w+)@1\W+the time of its witness", told.stderr), ["vote"], told.stderr)
        inputs.write_text('{"x": 6, "y": 7}')
        self.zkp_ok(self.api, "proof", "submit", "product", "--inputs", inputs, ZKP_TIMING="uniform")
        self.zkp_ok(self.api, "circuit", "add", "product", *product, "--timing", "fastest")
        refused = self.zkp(self.api, "proof", "submit", "product", "--inputs", inputs, ZKP_TIMING="uniform")
        self.assertIn("the task needs uniform timing, but product@1", refused.stderr)
        inputs.write_text('{"tasks": [{"circuit_type": "product", "inputs": {"x": 6, "y": 7}}]}')
        self.assertIn("refused 1 of 1 tasks", self.zkp(self.api, "proof", "batch", inputs, "--timing", "uniform").stderr)
