// What the addon loads, keeps and frees. in_process.test.mjs has what it shares with WebAssembly.
import assert from "node:assert/strict";
import fs, { readFileSync, renameSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { test } from "node:test";

import { scratchFolder, testdata } from "../../../test/harness/files.mjs";
import { interop } from "../../../test/harness/programs.mjs";
import { addonPath, otherKey, slowWasm, verificationKey, withAddon, zkey } from "./native.mjs";
import { product } from "./product.mjs";
import { load } from "./source.mjs";

const { AddonProver } = await load("provers/node/addon_prover.ts");
const bytes = await load("provers/node/bytes.ts");
const addon = withAddon.skip ? undefined : interop(addonPath);
const folder = scratchFolder();
const { wasm, zkeyBytes } = product;
const INPUTS = '{"x": "2", "y": "5"}';
const ignore = () => {};

// Counts the calls of the addon, and knows the handles that are not freed. `hooks` run after a function has succeeded.
function start(limits = {}, hooks = {}) {
  const calls = {};
  const held = new Set();
  const watched = { ...addon, free: (handle) => (assert.ok(held.delete(handle)), addon.free(handle)) };
  const hold = (handle) => (held.add(handle), handle);
  watched.allocate = (size) => hold(addon.allocate(size));
  for (const name of ["loadKey", "loadProgram", "loadVerifier", "calculateWitness", "timingWarning"]) {
    calls[name] = 0;
    watched[name] = async (...args) => {
      calls[name] += 1;
      const handle = hold(await addon[name](...args));
      hooks[name]?.();
      return handle;
    };
  }
  const defaults = { proofsAtOnce: 2, verificationsAtOnce: 2, cacheBytes: 2 ** 30 };
  const native = new AddonProver(watched, { ...defaults, ...limits });
  const prove = (key) => native.fullProve(INPUTS, wasm, key, ignore);
  const isValid = ({ proof, publicSignals }) => native.verify(verificationKey, publicSignals, proof);
  return { native, calls, held, prove, usesProductKey: async (key) => isValid(await prove(key)) };
}
const times = (count, call) => Promise.all(Array.from({ length: count }, (_, index) => call(index)));

test("verifies a proof of snarkjs with one load of the key, and keeps 64 keys", withAddon, async () => {
  const { native, calls, held } = start();
  const [signals, proof] = ["public.json", "proof.json"].map((name) => readFileSync(testdata(name), "utf8"));
  assert.deepEqual(await times(5, () => native.verify(verificationKey, signals, proof)), Array(5).fill(true));
  for (const wrong of [
    ['["1"]', proof],
    ["[]", proof],
    [signals, "{}"],
    [signals, "not JSON"],
  ]) {
    assert.equal(await native.verify(verificationKey, ...wrong), false);
  }
  assert.equal(calls.loadVerifier, 1);
  await assert.rejects(native.verify("{}", signals, proof), { code: "native", message: /verification key/ });
  await times(70, (index) => native.verify(verificationKey + " ".repeat(index), signals, proof));
  assert.equal(held.size, 64);
});

test("errors name the file once, leave nothing behind, and are not cached", withAddon, async () => {
  const { native, held, prove } = start();
  const late = join(folder, "late.zkey");
  const refuses = (call, name, reason) =>
    assert.rejects(call, (error) => {
      assert.deepEqual([error.name, error.code], ["ZkpError", "native"]);
      assert.equal(error.message.split(name).length, 2, error.message);
      assert.match(error.message, reason);
      return true;
    });
  await refuses(prove(late), late, /no such file/i);
  await refuses(prove(folder), folder, /want a regular file/);
  await refuses(prove(`${zkey}\0`), zkey, /zero byte/);
  await refuses(prove(product.r1cs), product.r1cs, /want a proving key/);
  await refuses(prove(zkeyBytes.subarray(0, 1000)), "the .zkey in memory", /section/);
  await refuses(prove(new Uint8Array()), "the .zkey in memory", /empty/);
  await refuses(native.fullProve(INPUTS, zkeyBytes, zkey, ignore), "the .wasm in memory", /want a witness program/);
  await refuses(native.fullProve('{"x": "2"}', wasm, zkey, ignore), wasm, /input/);
  await refuses(native.fullProve('{"x": "0", "y": "13"}', slowWasm(), zkey, ignore), slowWasm(), /Assert Failed/);
  const witness = await native.calculateWitness(INPUTS, wasm, ignore);
  witness[witness.length - 32] ^= 1;
  await refuses(native.prove(witness, zkey), zkey, /satisf|verify/);
  writeFileSync(late, zkeyBytes);
  await prove(late);
  await native.release();
  assert.equal(held.size, 0);
});

test("50 calls share one load, also of a key that is larger than the cache", withAddon, async () => {
  for (const cacheBytes of [2 ** 30, 0]) {
    for (const key of [() => zkey, () => zkeyBytes, () => readFileSync(zkey)]) {
      const { native, calls, held } = start({ cacheBytes });
      const made = await times(50, (y) => native.fullProve(`{"x": 1, "y": ${y}}`, wasm, key(), ignore));
      made.forEach(({ publicSignals }, y) => assert.deepEqual(JSON.parse(publicSignals), [`${y + 3}`]));
      assert.deepEqual([calls.loadKey, calls.loadProgram, held.size > 0], [1, 1, cacheBytes > 0]);
    }
  }
});

test("release() lets calls finish, and later ones load again", withAddon, async () => {
  const { native, calls, held, prove, usesProductKey } = start();
  let released;
  await native.fullProve('{"x": 1000, "y": 1}', slowWasm(), zkeyBytes, () => (released ??= native.release()));
  await released;
  assert.equal(held.size, 0);
  assert.equal(await usesProductKey(zkeyBytes), true);
  await prove(zkeyBytes);
  assert.equal(calls.loadKey, 2);
});

const changes = {
  "is overwritten, with its size and time restored"(path) {
    writeFileSync(path, otherKey);
    utimesSync(path, 1, 1);
  },
  "is replaced by rename"(path) {
    writeFileSync(`${path}.new`, otherKey);
    utimesSync(`${path}.new`, 1, 1);
    renameSync(`${path}.new`, path);
  },
  "is a link that gets another target"(path) {
    writeFileSync(`${path}.new`, otherKey);
    symlinkSync(`${path}.new`, `${path}.link`);
    renameSync(`${path}.link`, path);
  },
};
for (const [how, change] of Object.entries(changes)) {
  const pathOf = (when) => {
    const path = join(folder, `${how} ${when}`);
    writeFileSync(how.includes("link") ? `${path}.old` : path, zkeyBytes);
    if (how.includes("link")) symlinkSync(`${path}.old`, path);
    utimesSync(path, 1, 1);
    return path;
  };
  test(`notices a key that ${how}, and frees the old one`, withAddon, async () => {
    const { calls, held, usesProductKey } = start();
    const path = pathOf("later");
    assert.deepEqual([await usesProductKey(path), await usesProductKey(path)], [true, true]);
    const before = held.size;
    change(path);
    assert.deepEqual([await usesProductKey(path), await usesProductKey(path)], [false, false]);
    assert.deepEqual([calls.loadKey, held.size], [2, before]);
  });
  test(`notices a key that ${how} while it is loaded`, withAddon, async () => {
    const path = pathOf("meanwhile");
    const { calls, usesProductKey } = start({}, { loadKey: () => calls.loadKey === 1 && change(path) });
    assert.deepEqual([await usesProductKey(path), await usesProductKey(path)], [true, false]);
  });
}

test("notices a change on a file system that counts whole seconds", withAddon, async (t) => {
  const { stat } = fs.promises;
  t.after(() => ((fs.promises.stat = stat), syncBuiltinESMExports()));
  fs.promises.stat = async (...args) => {
    const file = await stat(...args);
    const ctimeMs = file.ctimeMs - (file.ctimeMs % 2000n);
    return Object.assign(file, { ctimeMs, ctimeNs: ctimeMs * 1_000_000n, mtimeNs: 0n });
  };
  syncBuiltinESMExports();
  const { usesProductKey } = start();
  const path = join(folder, "coarse.zkey");
  for (const key of [zkeyBytes, otherKey]) {
    writeFileSync(path, key);
    assert.equal(await usesProductKey(path), key === zkeyBytes);
  }
});

test("notices bytes that have changed, and keeps both versions", withAddon, async () => {
  const { calls, usesProductKey } = start();
  const array = new Uint8Array(zkeyBytes.length);
  for (const key of [zkeyBytes, otherKey, zkeyBytes, otherKey]) {
    array.set(key);
    assert.equal(await usesProductKey(array), key === zkeyBytes);
  }
  assert.equal(calls.loadKey, 2);
});

test("a proof does not depend on arrays that are wiped and transferred meanwhile", withAddon, async () => {
  const { native } = start();
  const arrays = [slowWasm(), zkey].map((path) => new Uint8Array(readFileSync(path)));
  const take = (line) => {
    if (line === "line 0") for (const array of arrays) structuredClone(array.fill(0), { transfer: [array.buffer] });
  };
  const { proof, publicSignals } = await native.fullProve('{"x": 1000, "y": 1}', ...arrays, take);
  assert.equal(await native.verify(verificationKey, publicSignals, proof), true);
  await assert.rejects(native.fullProve(INPUTS, ...arrays, ignore), { code: "native" });
});

test("large arrays are copied and compared while the event loop runs", withAddon, async () => {
  const array = new Uint8Array(9 * 2 ** 20 + 1).map((_, index) => index % 251);
  const copy = await bytes.copyIn(addon, array);
  assert.equal(await bytes.equals(addon, copy, array), true);
  for (const index of [0, 4 * 2 ** 20 - 1, 4 * 2 ** 20, array.length - 1]) {
    array[index] ^= 1;
    assert.equal(await bytes.equals(addon, copy, array), false);
    array[index] ^= 1;
  }
  assert.equal(Buffer.compare(await bytes.moveOut(addon, copy), array), 0);
  setImmediate(() => structuredClone(array, { transfer: [array.buffer] }));
  await assert.rejects(bytes.copyIn(addon, array), /transferred or resized/);
});

test("the addon refuses wrong handles and pieces", withAddon, async () => {
  const [key, program] = await Promise.all([addon.loadKey(zkey), addon.loadProgram(wasm)]);
  for (const wrong of [program, {}, Object.create(key), undefined, 1]) {
    assert.throws(() => addon.fullProve(wrong, program, INPUTS, ignore), TypeError);
  }
  assert.throws(() => addon.fullProve(key, program, 1, ignore), /want a string/);
  assert.throws(() => addon.fullProve(key, program, INPUTS), /want a function/);
  for (const offset of [-1, 1, 5, 2 ** 60]) {
    assert.throws(() => addon.copyIn(addon.allocate(4), offset, new Uint8Array(4)), TypeError);
  }
  assert.throws(() => addon.copyOut(addon.allocate(4), 0, new Uint32Array(4)), /want a Uint8Array/);
  const underWay = addon.fullProve(key, program, INPUTS, ignore);
  await Promise.all([key, program, key].map((handle) => addon.free(handle)));
  assert.deepEqual(JSON.parse((await underWay).publicSignals), ["23"]);
  assert.throws(() => addon.fullProve(key, program, INPUTS, ignore), /freed/);
});
