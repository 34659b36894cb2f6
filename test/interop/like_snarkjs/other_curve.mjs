// BLS12-381, wherever the client makes its proofs.
import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import * as snarkjs from "snarkjs";
import { R, testdata } from "../../harness/files.mjs";
import { check } from "../tools.mjs";
import { inEach, printed, product, productJson, witnessOf } from "./places.mjs";

const data = (name) => testdata(`bls12381/${name}`);
const [r1cs, wasm, ptau] = ["r1cs", "wasm", "ptau"].map((kind) => data(`product.${kind}`));
const SYSTEMS = {
  groth16: { zkey: data("product.zkey"), key: productJson("bls12381/verification_key.json") },
  plonk: { zkey: data("product_plonk.zkey"), key: productJson("bls12381/plonk_verification_key.json") },
};
// The prime of BN254 would change both.
const inputs = { x: R + 5n, y: -1 };

const warningsOf = (body) => printed("warn", body);

async function assertProves(zkp, witness) {
  for (const [system, { zkey, key }] of Object.entries(SYSTEMS)) {
    const { proof, publicSignals } = await snarkjs[system].prove(zkey, witness);
    const assertValid = async (made) => assert.ok(await snarkjs[system].verify(key, publicSignals, made.proof));
    for (const form of [zkey, gzipSync(readFileSync(zkey))]) {
      assert.deepEqual(await warningsOf(async () => assertValid(await zkp[system].fullProve(inputs, wasm, form))), []);
      await assertValid(await zkp[system].prove(form, witness));
      assert.deepEqual(await zkp.zKey.exportVerificationKey(form), key);
    }
    assert.equal(await zkp[system].verify(key, publicSignals, proof), true);
    assert.equal(await zkp[system].verify(key, ["1"], proof), false);
    // The curves take turns.
    assert.equal((await zkp.groth16.fullProve({ x: 5, y: 7 }, product.wasm, product.zkey)).proof.curve, "bn128");
  }
}

async function assertMakesKeys({ curves, groth16, powersOfTau, r1cs: r1csFunctions, wtns, zKey }, witness) {
  const [first, second, prepared, start, zkey] = Array.from({ length: 5 }, () => ({ type: "mem" }));
  await powersOfTau.newAccumulator(await curves.getCurveFromName("bls12381"), 2, first);
  await powersOfTau.contribute(first, second, "test", "entropy");
  await powersOfTau.preparePhase2(second, prepared);
  await zKey.newZKey(r1cs, prepared, start);
  await zKey.contribute(start, zkey, "test", "entropy");
  assert.equal(await zKey.verifyFromR1cs(r1cs, prepared, zkey), true);
  assert.equal(await powersOfTau.verify(ptau), true);
  assert.equal(await wtns.check(r1cs, witness), true);
  assert.equal((await r1csFunctions.info(r1cs)).curve.name, "bls12381");
  const { proof, publicSignals } = await groth16.prove(zkey, witness);
  assert.ok(await snarkjs.groth16.verify(await snarkjs.zKey.exportVerificationKey(zkey), publicSignals, proof));
}

export async function checkOtherCurve(provers, withSnarkjs) {
  const { server, ...local } = provers;
  const witness = await witnessOf(snarkjs, inputs, wasm);
  await check("BLS12-381: witnesses, proofs and verdicts are those of snarkjs", () =>
    inEach({ ...local, server }, async (zkp) => {
      assert.deepEqual(await warningsOf(async () => assert.deepEqual(await witnessOf(zkp, inputs, wasm), witness)), []);
      assert.equal((await warningsOf(() => witnessOf(zkp, { x: 1n << 255n, y: 1 }, wasm, { reduceInputs: true }))).length, 1);
      await assertProves(zkp, witness);
    }),
  );
  await check("BLS12-381: a ceremony needs no snarkjs", () => inEach(local, (zkp) => assertMakesKeys(zkp, witness)));
  await check("BLS12-381: a mixture gets an error that names both curves", () =>
    inEach(local, async ({ groth16 }) => {
      for (const call of [
        () => groth16.fullProve(inputs, wasm, product.zkey),
        () => groth16.prove(SYSTEMS.groth16.zkey, testdata("product.wtns")),
      ]) {
        await assert.rejects(call, { message: /BN254.*BLS12-381|BLS12-381.*BN254/ });
      }
    }),
  );
  await globalThis.curve_bls12381.terminate();
  await check("BLS12-381: the global curve can be terminated after a proof, and snarkjs can still build it", async () => {
    await withSnarkjs.use(({ groth16 }) => groth16.prove(SYSTEMS.groth16.zkey, witness));
    await globalThis.curve_bls12381.terminate();
    await withSnarkjs.use(({ groth16 }) => groth16.prove(SYSTEMS.groth16.zkey, witness));
    const curve = await snarkjs.curves.getCurveFromName("bls12381");
    assert.ok(curve.G1.isValid(curve.G1.g));
    await curve.terminate();
  });
}
