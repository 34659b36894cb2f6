// The part of run.mjs that depends on the CPU: files, witnesses, keys and proofs of `zkp` for ARM64, checked by snarkjs.
//
//   ZKP=PROGRAM node test/interop/arm64.mjs     PROGRAM runs it in QEMU; `scripts/ci unit arm64` writes it
import { strict as assert } from "node:assert";
import * as snarkjs from "snarkjs";
import { testdata } from "../harness/files.mjs";
import { check, file, readJson, runChecks, zkpOk } from "./tools.mjs";
import { checkCircuit } from "./witness.mjs";

await runChecks("arm64", async () => {
  await check("snarkjs verifies the proof of a witness and a key that circom and snarkjs made", async () => {
    zkpOk("groth16", "prove", testdata("product.zkey"), testdata("product.wtns"), file("proof.json"), file("public.json"));
    const verificationKey = await snarkjs.zKey.exportVerificationKey(testdata("product.zkey"));
    assert.ok(await snarkjs.groth16.verify(verificationKey, readJson("public.json"), readJson("proof.json")));
  });
  await checkCircuit("poseidon");
});
