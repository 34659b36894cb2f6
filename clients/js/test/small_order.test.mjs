// With points of small order in a BLS12-381 key, a proof's success must not depend on the private inputs.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { scratchFolder, sectionsOf, testdata, toBytes } from "../../../test/harness/files.mjs";
import { runScript, withAddon, withWasm } from "./native.mjs";

const Q = 0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaabn;

/** Writes (0, 2), which has the order 3, in place of each point at infinity in A and B1. */
function keyWithSmallOrders() {
  const [key, path] = [readFileSync(testdata("bls12381/product.zkey")), join(scratchFolder(), "key.zkey")];
  for (const points of [5, 6].map((id) => sectionsOf(key).get(id))) {
    for (let at = 0; at < points.length; at += 96) {
      if (!points.subarray(at, at + 96).some(Boolean)) points.set(toBytes((2n << 384n) % Q, 48), at + 48);
    }
  }
  writeFileSync(path, key);
  return path;
}

for (const [name, needs, env, outcome] of [
  ["the addon refuses such a key", withAddon, {}, "malformed"],
  ["WebAssembly proves all inputs with such a key", withWasm, { ZKP_WASM: "true" }, "true"],
]) {
  test(name, needs, () => {
    const files = JSON.stringify([testdata("bls12381/product.wasm"), keyWithSmallOrders()]);
    const script = `const key = ${readFileSync(testdata("bls12381/verification_key.json"))};
      const verify = ({ proof, publicSignals }) => zkp.groth16.verify(key, publicSignals, proof);
      for (let y = 0; y < 6; ++y) console.log(await zkp.groth16.fullProve({ x: 1, y }, ...${files}).then(verify, (error) => error.reason));`;
    assert.equal(runScript(script, { env }).stdout, `${outcome}\n`.repeat(6));
  });
}
