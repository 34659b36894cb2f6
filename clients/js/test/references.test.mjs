// Prepared keys with references, and caches that were made elsewhere, in the addon and in
// WebAssembly. prepared.test.mjs has the preparation in idle time.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { gzipSync } from "node:zlib";

import { scratchFolder, testdata } from "../../../test/harness/files.mjs";
import { compileInto, endCurves, interop } from "../../../test/harness/programs.mjs";
import { groth16, prepareKey } from "../dist/node.js";
import { copyOfKey, program, withAddon, withProgram, withWasm } from "./native.mjs";
import { product, reveals, SECRET } from "./product.mjs";

const snarkjs = interop("snarkjs");
after(endCurves);

const folder = scratchFolder();
const path = (name) => join(folder, name);
const [r1cs, wasm, zkey] = ["padded.r1cs", "padded_js/padded.wasm", "padded.zkey"].map(path);
const zkp = (...args) => execFileSync(program, args, { cwd: folder, stdio: "pipe" }).toString();
const MEMORY_MB = 64;
const memoryBytes = MEMORY_MB * 2 ** 20;

const batch = (...used) => ({ items: Array.from({ length: 16 }, (_, i) => String(used[i] ?? 0)) });
const MADE_UP = 7n ** 80n;
const [FIRST, SECOND] = [batch(MADE_UP), batch(2, 3)];
const [LIKE, UNLIKE] = [batch(SECRET), batch(...Array.from({ length: 16 }, (_, i) => 20 + i))];

if (!withProgram.skip) {
  compileInto(folder, interop.resolve("./circuits/padded.circom"));
  zkp("groth16", "setup", r1cs, zkey);
  for (const [name, inputs] of Object.entries({ first: FIRST, second: SECOND })) {
    writeFileSync(path(`${name}.json`), JSON.stringify(inputs));
    zkp("wtns", "calculate", wasm, `${name}.json`, `${name}.wtns`);
  }
}

/** Returns the cache of `zkp zkey prepare`, and what it prints. */
function byCommand(...options) {
  const output = `${copyOfKey(zkey)}.prepared`;
  const text = zkp("zkey", "prepare", zkey, "--memory-mb", MEMORY_MB, "-o", output, ...options);
  return { output, text, cache: readFileSync(output) };
}

async function cacheOf(key, options) {
  assert.equal(await prepareKey(key, { memoryBytes, ...options, saveTo: path("cache") }), true);
  return readFileSync(path("cache"));
}

/** A cache that gives an invalid proof is dropped with a warning, so none may be printed. */
async function assertProves(context, key) {
  const warn = context.mock.method(console, "warn", () => {});
  const verificationKey = await snarkjs.zKey.exportVerificationKey(zkey);
  for (const inputs of [FIRST, LIKE, UNLIKE]) {
    const { proof, publicSignals } = await groth16.fullProve(inputs, wasm, key, null, null, { timing: "fastest" });
    assert.ok(await snarkjs.groth16.verify(verificationKey, publicSignals, proof));
  }
  assert.deepEqual(warn.mock.calls, []);
  warn.mock.restore();
}

function testBoth(name, body) {
  for (const [place, needs] of Object.entries({ "the addon": withAddon, WebAssembly: withWasm })) {
    test(`${name}, with ${place}`, { skip: needs.skip || withProgram.skip }, (context) => {
      process.env.ZKP_WASM = String(place === "WebAssembly");
      return body(context);
    });
  }
}

testBoth("references give valid proofs, and the cache and saving of the command", async (t) => {
  const references = ["--reference", "first.json", "--reference", "second.wtns"];
  const { cache, text } = byCommand("--r1cs", r1cs, "--wasm", wasm, ...references);
  const [key, savings, progress] = [copyOfKey(zkey), [], []];
  const made = await cacheOf(key, {
    r1cs,
    wasm,
    references: [FIRST, path("second.wtns")],
    onSaving: (saving) => savings.push(saving),
    onProgress: (fraction) => progress.push(fraction),
  });
  assert.ok(made.equals(cache));
  assert.ok(savings.length === 1 && savings[0] > 0.3 && savings[0] < 1, String(savings));
  assert.match(text, new RegExp(`saves about ${Math.round(100 * savings[0])} %`));
  assert.ok(progress.every((fraction, i) => i === 0 || fraction >= progress[i - 1]));
  await assertProves(t, key);
});

testBoth("a reference has any form that fullProve() or prove() takes", async () => {
  const { cache } = byCommand("--wasm", wasm, "--reference", "first.json");
  const witness = readFileSync(path("first.wtns"));
  const inputs = { items: FIRST.items.map(BigInt) };
  for (const reference of [inputs, path("first.json"), { type: "mem", data: gzipSync(witness) }]) {
    const making = cacheOf(copyOfKey(zkey), { wasm, references: [reference] });
    inputs.items[0] = SECRET;
    assert.ok((await making).equals(cache));
  }
  const withoutProgram = await cacheOf(copyOfKey(zkey), { references: [witness] });
  assert.ok(withoutProgram.equals(byCommand("--reference", "first.wtns").cache));
  assert.ok(witness.equals(readFileSync(path("first.wtns"))), "the caller's bytes are unchanged");
});

testBoth("a cache reveals its reference, and nothing of a witness that was proved", async () => {
  const key = copyOfKey(zkey);
  for (let i = 0; i < 3; ++i) await groth16.fullProve(LIKE, wasm, key);
  const plain = await cacheOf(key, { r1cs, wasm, onSaving: assert.fail });
  await groth16.fullProve(LIKE, wasm, key);
  const cache = await cacheOf(key, { r1cs, wasm, references: [FIRST] });
  assert.ok(reveals(cache, MADE_UP));
  assert.deepEqual([reveals(plain, SECRET), reveals(cache, SECRET)], [false, false]);
});

testBoth("an error names the reference at fault, and comes before the work", async () => {
  const witness = readFileSync(path("first.wtns"));
  const withoutOne = Buffer.from(witness);
  withoutOne[76] = 2;
  const key = copyOfKey(zkey);
  const prepare = (options) => prepareKey(key, { ...options, onProgress: assert.fail });
  for (const [reference, reason, subject] of [
    [{ items: [1] }, "wrong_input", "inputs"],
    [{ items: ["one"] }, "wrong_input", "inputs"],
    [batch(13), "unsatisfied", "inputs"],
    [Buffer.from("{"), "wrong_input", "inputs"],
    [r1cs, "wrong_file", "inputs"],
    [path("absent.json"), "missing_file", "inputs"],
    [path("absent.wtns"), "missing_file", "wtns"],
    [testdata("product.wtns"), "mismatch", "wtns"],
    [witness.subarray(0, 200), "damaged_file", "wtns"],
    [withoutOne, "malformed", "wtns"],
  ]) {
    const expected = { message: /references\[1\]: /, reason, subject };
    await assert.rejects(prepare({ wasm, references: [FIRST, reference] }), expected);
  }
  await assert.rejects(prepare({ references: [witness, FIRST] }), {
    code: "native",
    message: /references\[1\]: .*\.wasm/,
    reason: "wrong_arguments",
    subject: "wasm",
  });
  const other = { wasm: product.wasm, references: [FIRST] };
  await assert.rejects(prepare(other), { reason: "mismatch", subject: "wasm" });
});

testBoth("a key uses the command's cache, from a path or from bytes", async (t) => {
  const { output, cache } = byCommand("--r1cs", r1cs, "--wasm", wasm, "--reference", "first.json");
  for (const [key, given] of [
    [copyOfKey(zkey), output],
    [readFileSync(zkey), gzipSync(cache)],
  ]) {
    const progress = [];
    const onProgress = (fraction) => progress.push(fraction);
    assert.equal(await prepareKey(key, { cache: given, wasm, onProgress }), true);
    assert.equal(progress.at(-1), 1);
    await assertProves(t, key);
  }
  for (const [key, given, reason, message] of [
    [zkey, cache.subarray(0, -1), "unusable_cache", /^the cache in memory: it is damaged/],
    [testdata("product.zkey"), output, "unusable_cache", /\.prepared: it is of another key/],
    [zkey, path("absent"), "missing_file", /absent/],
  ]) {
    await assert.rejects(prepareKey(key, { cache: given }), { reason, subject: "cache", message });
  }
});

test("an option of the wrong type is named, wherever proofs are made", async () => {
  for (const [options, message] of [
    [{ references: FIRST }, /^expected an array in references, got Object$/],
    [{ references: "first.json" }, /^expected an array in references, got String$/],
    [{ references: [FIRST, null] }, /^references\[1\]: expected .* inputs, or a file, got Null$/],
    [{ references: [Promise.resolve(FIRST)] }, /^references\[0\]: .* got Promise$/],
    [{ references: [{ type: "mem" }] }, /^references\[0\]: .* without its content$/],
    [{ cache: true }, /^cache: expected a path, .* got Boolean$/],
    [{ onSaving: 1 }, /^expected a function in onSaving, got Number$/],
  ]) {
    await assert.rejects(prepareKey("absent.zkey", options), { name: "TypeError", message });
  }
  await assert.rejects(prepareKey("absent.zkey", { cache: "absent", references: [] }), {
    code: "invalid_argument",
    reason: "wrong_arguments",
  });
});
