// What the functions of snarkjs ask of the native prover. test/interop/like_snarkjs has the results of the real one.
import assert from "node:assert/strict";
import { mock, test } from "node:test";

import { jsonIn } from "../../../test/harness/files.mjs";
import { product } from "./product.mjs";
import { load } from "./source.mjs";

const native = {
  fullProve: mock.fn(async () => ({ proof: "{}", publicSignals: '["1"]' })),
  calculateWitness: mock.fn(async () => Buffer.from("wtns")),
  verify: mock.fn(async () => true),
  call: mock.fn(async () => new Uint8Array()),
  release: mock.fn(async () => {}),
};
globalThis.nativeOfTest = native;
const { configure, curves, groth16, wtns } = await load("node/index.ts", {
  "node/platform.ts": [
    ["  findNative,", "  findNative: async () => globalThis.nativeOfTest,"],
    ["  findLibrary,", "  findLibrary: async () => globalThis.nativeOfTest,"],
  ],
});

test("witnesses and verdicts are native, also if a server is configured", async (context) => {
  configure({ url: "http://127.0.0.1:0" });
  context.after(() => configure({}));
  const witness = { type: "mem" };
  await wtns.calculate({ x: 0x10n }, "any.wasm", witness);
  assert.deepEqual(native.calculateWitness.mock.calls[0].arguments.slice(0, 2), ['{"x":"16"}', "any.wasm"]);
  assert.deepEqual(witness.data, new TextEncoder().encode("wtns"));

  const key = jsonIn(product.verification_key);
  const forged = { pi_a: [1n, "0x2"], pi_b: key.vk_beta_2, pi_c: [1, 2] };
  assert.equal(await groth16.verify(key, [7], forged), true);
  const [, signals, proof] = native.verify.mock.calls[0].arguments;
  assert.deepEqual([signals, JSON.parse(proof).pi_a], ['["7"]', ["1", "2"]]);
});

test("only the native prover reads the files of a proof that succeeds", async () => {
  const { publicSignals } = await groth16.fullProve({ x: 1 }, "missing.wasm", "missing.zkey");
  assert.deepEqual(publicSignals, ["1"]);
});

test("terminate() frees the loaded circuits, unless a proof follows soon", async (t) => {
  const timers = new Set();
  t.mock.method(globalThis, "setTimeout", (action) => (timers.add(action), action));
  t.mock.method(globalThis, "clearTimeout", (action) => timers.delete(action));
  await groth16.fullProve({ x: 1 }, "a.wasm", "a.zkey");
  await globalThis.curve_bn128.terminate();
  await groth16.fullProve({ x: 1 }, "a.wasm", "a.zkey");
  assert.deepEqual([timers.size, native.release.mock.callCount()], [0, 0]);
  await (await curves.getCurveFromName("bn128")).terminate();
  for (const action of timers) await action();
  assert.equal(native.release.mock.callCount(), 1);
});
