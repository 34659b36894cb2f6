// BLS12-381, PLONK and FFLONK go to snarkjs, wherever the client makes its other proofs.
import { strict as assert } from "node:assert";
import { readFileSync, writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import * as snarkjs from "snarkjs";
import { R } from "../spelled.mjs";
import { check, compileCircuit, file } from "../tools.mjs";
import { inEach, printed, product, productData, witnessOf } from "./places.mjs";

async function powersOfTau(curveName, power) {
  const [first, second, last] = [1, 2, 3].map(() => ({ type: "mem" }));
  await snarkjs.powersOfTau.newAccumulator(await snarkjs.curves.getCurveFromName(curveName), power, first);
  await snarkjs.powersOfTau.contribute(first, second, "test", "entropy");
  await snarkjs.powersOfTau.preparePhase2(second, last);
  return last;
}

async function makeFiles() {
  writeFileSync(file("bls.circom"), readFileSync(productData("product.circom")));
  compileCircuit(file("bls.circom"), "--prime", "bls12381");
  const [zkey, plonk, fflonk] = ["bls", "plonk", "fflonk"].map((name) => file(`${name}.zkey`));
  await snarkjs.zKey.newZKey(file("bls.r1cs"), await powersOfTau("bls12381", 3), zkey);
  const powers = await powersOfTau("bn128", 7);
  await snarkjs.plonk.setup(productData("product.r1cs"), powers, plonk);
  await snarkjs.fflonk.setup(productData("product.r1cs"), powers, fflonk);
  return { wasm: file("bls_js/bls.wasm"), zkey, plonk, fflonk };
}

export async function checkOtherCurve(alone, withSnarkjs) {
  const { wasm, zkey, plonk, fflonk } = await makeFiles();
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
        ...[zkey, plonk, fflonk].map((path) => () => zkp.zKey.exportVerificationKey(path)),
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
      for (const path of [plonk, fflonk]) {
        assert.deepEqual(await zkp.zKey.exportVerificationKey(path), await snarkjs.zKey.exportVerificationKey(path));
        await assert.rejects(zkp.groth16.fullProve({ x: 1, y: 2 }, product.wasm, path), /PLONK|FFLONK|not groth16/);
      }
    }),
  );
  await globalThis.curve_bls12381?.terminate();
}
