"""PLONK and FFLONK in `zkp dev`, as the commands of `zkp` show them."""

import json
from pathlib import Path
from typing import Any

from harness import dev, run
from harness.operated import ZKP, Operated, compiled, vote
from harness.verifier import verdict_of_snarkjs
from proof_systems import files_of, key_of, powers

UNIVERSAL = ["plonk", "fflonk"]


class ProofSystems(Operated):
    def setUp(self) -> None:
        super().setUp()
        self.service = self.enterContext(dev(self.folder / "dev"))
        self.api = self.service.api()
        self.inputs = self.write("inputs.json", vote()["inputs"])

    def write(self, name: str, value: Any) -> Path:
        path: Path = self.folder / name
        path.write_text(json.dumps(value))
        return path

    def succeeds(self, *command: str | Path) -> Any:
        return run(ZKP, *command, settings={"ZKP_URL": self.api.url})

    def fails(self, message: str, *command: str | Path) -> None:
        result = self.zkp(self.api, *command)
        self.assertNotEqual(result.returncode, 0, result.stdout)
        self.assertIn(message, result.stderr)

    def test_from_registration_to_the_receipt(self) -> None:
        for system in UNIVERSAL:
            added = self.succeeds("circuit", "add", system, *files_of(system), "--inputs", self.inputs)
            self.assertRegex(added, rf"Proof system +{system}\nCurve +bn128\nKey +contributed")
            self.assertRegex(self.succeeds("circuit", "list"), rf"{system}@1 +available +{system} ")

            out = self.folder / system
            task = json.loads(self.succeeds("proof", "submit", system, "--inputs", self.inputs, "--output", out, "--json"))
            path, proof, public = f"/api/v1/proof/{task['task_id']}", out / "proof.json", out / "public.json"
            self.assertEqual(task["result"]["public_signals"], ["6", "2"])
            self.assertRegex(self.succeeds("proof", "status", task["task_id"]), rf"Proof system +{system}\n")
            self.succeeds(system, "verify", out / "verification_key.json", public, proof)
            self.assertTrue(verdict_of_snarkjs(self.api.get(task["verification_key"]), task["result"]))

            calldata = self.succeeds("zkey", "export", "soliditycalldata", public, proof)
            self.assertEqual(self.succeeds("proof", "wait", task["task_id"], "--calldata"), calldata)
            self.assertEqual(self.api.send("GET", f"{path}/calldata"), (200, calldata))

            for signals, verified in ((["6", "2"], True), (["6", "3"], False)):
                claim = {"circuit_type": system, "proof": task["result"]["proof"], "public_signals": signals}
                verdict = self.api.call("POST", "/api/v1/verify", json.dumps(claim).encode())
                self.assertEqual((verdict["verified"], verdict["proof_system"]), (verified, system))

            receipt = ["receipt", "verify", out / "receipt.jws", "--ca", self.folder / "dev/ca.crt", "--public", public]
            self.assertIn("proof.json is what the worker signed", self.succeeds(*receipt, "--proof", proof))
            another = self.completes(self.api.submit(vote(name=system)))["result"]["proof"]
            self.fails("the receipt is not for this file", *receipt, "--proof", self.write("another.json", another))

    def test_a_key_is_checked_against_its_powers_of_tau(self) -> None:
        for system in UNIVERSAL:
            add = ["circuit", "add", system, *files_of(system), "--ptau"]
            self.fails("these powers of tau", *add, powers("second"))
            self.assertEqual(self.api.send("GET", f"/api/v1/circuits/{system}")[0], 404)
            self.succeeds(*add, powers())

    def test_a_key_from_powers_without_a_contribution_is_insecure(self) -> None:
        self.succeeds("powersoftau", "new", "bn128", "7", self.folder / "new.ptau")
        for system in UNIVERSAL:
            key = self.folder / f"{system}.zkey"
            self.succeeds(system, "setup", compiled() / "vote.r1cs", self.folder / "new.ptau", key)
            add = ["circuit", "add", system, "--wasm", compiled() / "vote_js/vote.wasm", "--zkey", key]
            self.fails("anyone can forge proofs", *add)
            self.assertRegex(self.succeeds(*add, "--allow-insecure-setup"), r"Key +insecure")

    def test_private_proving_refuses_the_key_before_it_asks_an_operator(self) -> None:
        entry = json.loads(self.succeeds("operator", "--data-dir", self.folder / "dev", "--name", "-", "--url", self.api.url))
        entries = [{**entry, "name": letter, "inputs_key": 42 * letter + "A="} for letter in "BCD"]
        for system in UNIVERSAL:
            self.succeeds("zkey", "export", "verificationkey", key_of(system), self.folder / f"{system}.json")
            circuit = {"wasm": "none", "r1cs": str(compiled() / "vote.r1cs"), "zkey": "sha256:" + 64 * "0"}
            circuit["verification_key"] = f"{system}.json"
            operators = self.write("operators.json", {"operators": entries, "circuits": {"vote": circuit}})
            refusal = f"private proving needs a key for groth16, but this one is for {system}"
            self.fails(refusal, "proof", "submit", "vote", "--inputs", self.inputs, "--private", operators)
            self.fails(refusal, "operator", "check", operators, "vote", "--zkey", key_of(system))
