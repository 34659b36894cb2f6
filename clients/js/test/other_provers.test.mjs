// Each prover takes a witness graph in place of a .wasm, and a key of arkworks in place of a .zkey.
import assert from "node:assert/strict";
import { test } from "node:test";

import { testdata } from "../../../test/harness/files.mjs";
import { PROVERS, succeeding } from "./native.mjs";

const pathOf = (name) => JSON.stringify(testdata(name));
const graph = pathOf("graphs/product.wcd");

const outputOf = (script, env) => succeeding(script, { env }).stdout.trim();

for (const [prover, needs, env] of PROVERS) {
  test(`${prover} proves with each kind of key of arkworks, and exports its verification key`, needs, () => {
    const cases = ["own.arkzkey", "circom.arkzkey", "product.arks.zkey"].flatMap((name) => [
      `[${graph}, ${pathOf(`arkworks/${name}`)}]`,
      `[${pathOf("bls12381/product.wasm")}, ${pathOf(`bls12381/arkworks/${name}`)}]`,
    ]);
    const script = `for (const [wasm, key] of [${cases}]) {
      const { proof, publicSignals } = await zkp.groth16.fullProve({ x: 5, y: 7 }, wasm, key);
      console.log(publicSignals[0], await zkp.groth16.verify(await zkp.zKey.exportVerificationKey(key), publicSignals, proof));
    }`;
    assert.deepEqual(outputOf(script, env).split("\n"), Array(cases.length).fill("178 true"));
  });

  test(`${prover} calculates a witness with a graph, and names a missing input`, needs, () => {
    const script = `const witness = { type: "mem" };
      await zkp.wtns.calculate({ x: 5, y: 7 }, ${graph}, witness);
      console.log(String(await zkp.wtns.exportJson(witness)));
      await zkp.groth16.fullProve({ x: 5 }, ${graph}, ${pathOf("product.zkey")}).catch((error) => console.log(error.reason, error.message));`;
    assert.match(outputOf(script, env), /^1,178,5,7,35\nwrong_input .*\by\b/s);
  });
}
