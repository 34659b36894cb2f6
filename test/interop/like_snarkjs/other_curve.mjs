// BLS12-381 goes to snarkjs, wherever the client makes its other proofs.
import { strict as assert } from "node:assert";
import { readFileSync, writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import * as snarkjs from "snarkjs";
import { R } from "../spelled.mjs";
import { check, compileCircuit, file } from "../tools.mjs";
import { inEach, printed, productData, witnessOf } from "./places.mjs";

// With snarkjs behind it, the client makes the key.
async function makeFiles({ curves, powersOfTau, zKey }) {
  writeFileSync(file("bls.circom"), readFileSync(productData("product.circom")));
  compileCircuit(file("bls.circom"), "--prime", "bls12381");
  const [first, second] = [{ type: "mem" }, { type: "mem" }];
  const [r1cs, wasm, ptau, zkey] = ["bls.r1cs", "bls_js/bls.wasm", "bls.ptau", "bls.zkey"].map(file);
  await powersOfTau.newAccumulator(await curves.getCurveFromName("bls12381"), 3, first);
  await powersOfTau.contribute(first, second, "test", "entropy");
  await powersOfTau.preparePhase2(second, ptau);
  await zKey.newZKey(r1cs, ptau, zkey);
  return { r1cs, wasm, ptau, zkey };
}

export async function checkOtherCurve(alone, withSnarkjs) {
  const { r1cs, wasm, ptau, zkey } = await withSnarkjs.program.use(makeFiles);
  // The prime of BN254 would change both.
  const inputs = { x: R + 5n, y: -1 };
  const witness = await witnessOf(snarkjs, inputs, wasm);
  const key = await snarkjs.zKey.exportVerificationKey(zkey);
  const { proof, publicSignals } = await snarkjs.groth16.prove(zkey, witness);
  const assertSilent = async (body) => assert.deepEqual(await printed("warn", body), []);

  await check("other curves: witnesses and call data need no snarkjs", () =>
    inEach(alone, async (zkp) => {
      await assertSilent(async () => assert.deepEqual(await witnessOf(zkp, inputs, wasm), witness));
      assert.deepEqual(await zkp.wtns.exportJson(witness), await snarkjs.wtns.exportJson(witness));
      assert.equal(
        await zkp.groth16.exportSolidityCallData(proof, publicSignals),
        await snarkjs.groth16.exportSolidityCallData(proof, publicSignals),
      );
    }),
  );
  await check("other curves: without snarkjs, the error says how to install it", () =>
    inEach(alone, async (zkp) => {
      for (const call of [
        () => zkp.groth16.fullProve(inputs, wasm, zkey),
        () => zkp.groth16.prove(zkey, witness),
        () => zkp.groth16.verify(key, publicSignals, proof),
        () => zkp.curves.getCurveFromName("bls12381"),
        () => zkp.zKey.exportVerificationKey(zkey),
        () => zkp.zKey.contribute(zkey, { type: "mem" }),
        () => zkp.zKey.exportJson(zkey),
        () => zkp.zKey.verifyFromR1cs(r1cs, ptau, zkey),
        () => zkp.powersOfTau.verify(ptau),
        () => zkp.plonk.setup(r1cs, ptau, { type: "mem" }),
        () => zkp.r1cs.info(r1cs),
        () => zkp.wtns.check(r1cs, witness),
      ]) {
        await assertSilent(() => assert.rejects(call, { code: "no_prover", message: /snarkjs-original@npm:snarkjs/ }));
      }
    }),
  );
  await check("other curves: with snarkjs, all functions work", () =>
    inEach(withSnarkjs, async (zkp) => {
      const assertValid = async (made) => {
        assert.deepEqual(made.publicSignals, publicSignals);
        assert.ok(await snarkjs.groth16.verify(key, publicSignals, made.proof));
      };
      for (const form of [zkey, gzipSync(readFileSync(zkey))]) {
        await assertSilent(async () => assertValid(await zkp.groth16.fullProve(inputs, wasm, form)));
        await assertValid(await zkp.groth16.prove(form, witness));
        assert.deepEqual(await zkp.zKey.exportVerificationKey(form), key);
      }
      assert.equal(await zkp.groth16.verify(key, publicSignals, proof), true);
      assert.equal(await zkp.groth16.verify(key, ["1"], proof), false);
      assert.equal(await zkp.wtns.check(r1cs, witness), true);
      assert.equal((await zkp.r1cs.info(r1cs)).curve.name, "bls12381");
    }),
  );
  await globalThis.curve_bls12381?.terminate();
}
