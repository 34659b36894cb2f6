// verifyStrict() takes one spelling of a signal, and no request makes it throw.
import assert from "node:assert/strict";
import { test } from "node:test";

import { jsonIn, R, testdata } from "../../../test/harness/files.mjs";
import { withAddon } from "./native.mjs";

const { verifyStrict } = await import("../dist/node.js");
const read = (name) => jsonIn(testdata(`${name}.json`));

for (const kind of ["", "plonk_", "fflonk_", "bls12381/"]) {
  test(`verifyStrict gives a verdict for anything, with ${kind}verification_key.json`, withAddon, async () => {
    const [key, proof] = [read(`${kind}verification_key`), read(`${kind}proof`)];
    assert.equal(await verifyStrict(key, ["178"], proof), true);
    const spellings = ["179", "0178", "0xb2", "+178", "178\n", " 178", String(R + 178n), 178, 178n, ["178"], null];
    for (const signals of [...spellings.map((signal) => [signal]), [], ["178", "0"], '["178"]', { 0: "178", length: 1 }, undefined]) {
      assert.equal(await verifyStrict(key, signals, proof), false);
    }
    const deep = (levels) => JSON.parse("[".repeat(levels) + "]".repeat(levels));
    const parts = [null, "\ud800", [{ valueOf: 1, toString: 1 }, 1], ["9".repeat(1e6), "1"], deep(100), deep(1e5)];
    const changed = parts.map((part) => ({ ...proof, [Object.keys(proof)[0]]: part }));
    for (const other of [...changed, undefined, null, 1, [], {}, testdata(`${kind}proof.json`)]) {
      assert.equal(await verifyStrict(key, ["178"], other), false);
    }
  });
}

test("verifyStrict refuses an unsafe key", withAddon, async () => {
  const [key, proof] = [read("verification_key"), read("proof")];
  const unsafe = { ...key, vk_delta_2: key.vk_gamma_2 };
  await assert.rejects(verifyStrict(unsafe, ["178"], proof), { reason: "unsafe_key" });
  assert.equal(await verifyStrict(unsafe, ["178"], proof, { allowInsecureSetup: true }), false);
  await assert.rejects(verifyStrict("key.json", ["178"], proof), { subject: "verification_key" });
});
