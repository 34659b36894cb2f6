// The client's source proves with one module for BN254, which takes much less time to build than the whole package.
//
//   node test/one_module.mjs MODULE.wasm
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import { endCurves, interop } from "../../../test/harness/programs.mjs";
import { verificationKey, zkey } from "./native.mjs";
import { product } from "./product.mjs";
import { load } from "./source.mjs";

test("snarkjs accepts the module's proof, and the module rejects other signals", async (context) => {
  context.after(endCurves);
  process.env.ZKP_WASM = "true";
  const packed = gzipSync(readFileSync(process.argv[2])).toString("base64");
  const { groth16 } = await load("node/index.ts", {
    "provers/wasm/module.ts": [
      ["if (whyMissing) return whyMissing;", ""],
      ["host.compile(packed)", `(globalThis.compiledModule = host.compile("${packed}"))`],
    ],
  });
  const key = JSON.parse(verificationKey);
  const { proof, publicSignals } = await groth16.fullProve({ x: 5, y: 7 }, product.wasm, zkey);
  assert.ok(await globalThis.compiledModule, "another prover has made the proof");
  assert.deepEqual(publicSignals, ["178"]);
  assert.ok(await interop("snarkjs").groth16.verify(key, publicSignals, proof));
  assert.ok(await groth16.verify(key, publicSignals, proof));
  assert.ok(!(await groth16.verify(key, ["179"], proof)));
  const fastest = await groth16.fullProve({ x: 5, y: 7 }, product.wasm, zkey, null, null, { timing: "fastest" });
  assert.ok(await interop("snarkjs").groth16.verify(key, publicSignals, fastest.proof));
});
