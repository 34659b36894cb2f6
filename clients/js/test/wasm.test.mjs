// The WebAssembly module in Node's worker threads. in_process.test.mjs has what it shares with the addon.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readdirSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import os from "node:os";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { gzipSync } from "node:zlib";

import { brokenWitness, jsonIn, scratchFolder, testdata } from "../../../test/harness/files.mjs";
import { interop } from "../../../test/harness/programs.mjs";
import { copyOfKey, dist, slowWasm, succeeding, withWasm, zkey } from "./native.mjs";
import { product } from "./product.mjs";
import { load } from "./source.mjs";

const CORES = 3;
process.env.ZKP_WASM = "true";
os.availableParallelism = () => CORES;

const zkp = createRequire(import.meta.url)(join(dist, "cjs/node.js"));
const { groth16, prepareKey } = zkp;
const snarkjs = interop("snarkjs");
after(async () => (await snarkjs.curves.getCurveFromName("bn128")).terminate());

const { wasm, r1cs, zkeyBytes } = product;
const folder = scratchFolder();
const inputs = { x: 2, y: 5 };
const ENDLESS = { x: 1, y: -1 };
const text = JSON.stringify;

const prove = (key = zkey, options) => groth16.fullProve(inputs, wasm, key, undefined, undefined, options);

async function assertValid({ proof, publicSignals }, key = zkey) {
  assert.deepEqual(publicSignals, ["23"]);
  const verificationKey = await snarkjs.zKey.exportVerificationKey(key);
  assert.equal(await snarkjs[proof.protocol].verify(verificationKey, publicSignals, proof), true);
}

/** Resolves when the witness program runs, with the promise of its proof. */
async function startEndless(context, options) {
  let proof;
  await new Promise((resolve, reject) => {
    context.mock.method(console, "log", resolve);
    proof = groth16.fullProve(ENDLESS, slowWasm(), zkey, undefined, undefined, options);
    proof.catch(reject);
  });
  return { proof };
}

/** Runs a script in a process of its own, with `prove(key, options)`, and its workers in `workers`. Returns the JSON that it prints. */
function inScript(script, env) {
  const prologue = `require("os").availableParallelism = () => ${CORES};
    const workers = [];
    process.on("worker", (worker) => workers.push(worker));
    const print = (value) => console.log(JSON.stringify(value));
    const prove = (key = ${text(zkey)}, options) =>
      zkp.groth16.fullProve(${text(inputs)}, ${text(wasm)}, key, undefined, undefined, options);`;
  return JSON.parse(succeeding(prologue + script, { env: { ZKP_WASM: "true", ...env } }).stdout);
}

/** Returns code for inScript() that makes each later web worker run this first. */
const inEachWorker = (code) => `const threads = require("worker_threads");
  threads.Worker = class extends threads.Worker {
    constructor(script, options) { super(${text(code)} + script, options); }
  };`;

for (const [system, key] of Object.entries({
  groth16: zkey,
  plonk: testdata("product_plonk.zkey"),
  fflonk: testdata("product_fflonk.zkey"),
})) {
  test(`snarkjs accepts ${system} proofs, made with and without executors`, withWasm, async () => {
    const made = await zkp[system].fullProve(inputs, wasm, key);
    await assertValid(made, key);
    const witness = { type: "mem" };
    await zkp.wtns.calculate(inputs, wasm, witness);
    await assertValid(await zkp[system].prove(key, witness, undefined, { singleThread: true }), key);
    const verificationKey = await snarkjs.zKey.exportVerificationKey(key);
    assert.equal(await zkp[system].verify(verificationKey, ["23"], made.proof), true);
    assert.equal(await zkp[system].verify(verificationKey, ["24"], made.proof), false);
  });
}

test("workers start when they are needed, and do not keep the process alive", withWasm, () => {
  const seen = inScript(`
    const place = await zkp.where();
    const counts = [workers.length];
    for (const options of [{ singleThread: true }, undefined, undefined]) {
      await prove(undefined, options);
      counts.push(workers.length);
    }
    print({ place, counts });`);
  const place = { place: "wasm", threads: CORES, reason: "ZKP_WASM is set" };
  assert.deepEqual(seen, { place, counts: [0, 1, 1 + CORES, 1 + CORES] });
});

test("terminate() ends the workers, and so does a key that may not stay", withWasm, () => {
  const ended = `Promise.all(workers.splice(0).map((worker) => worker.threadId < 0 || require("events").once(worker, "exit")))`;
  const script = (end) => `const alive = setInterval(() => {}, 1000);
    await prove();
    ${end};
    await ${ended};
    clearInterval(alive);
    print((await prove()).publicSignals);`;
  const terminate = `const { setTimeout } = globalThis;
    globalThis.setTimeout = (action) => setTimeout(action, 0);
    await curve_bn128.terminate()`;
  assert.deepEqual(inScript(script(terminate)), ["23"]);
  assert.deepEqual(inScript(script(""), { ZKP_CACHE_MB: "0" }), ["23"]);
});

test("progress grows to 1, and an error of the listener is that of the call", withWasm, async () => {
  const seen = [];
  await prove(copyOfKey(), { onProgress: (fraction) => seen.push(fraction) });
  assert.ok(seen.length > 2 && seen[0] >= 0 && seen.at(-1) === 1, text(seen));
  assert.ok(seen.slice(1).every((fraction, index) => fraction > seen[index]));
  await assert.rejects(prove(zkey, { onProgress: () => assert.fail("the listener") }), /the listener/);
});

test("a cancellation ends its call alone, whether that runs or waits", withWasm, async (context) => {
  const [running, waiting] = [new AbortController(), new AbortController()];
  const { proof } = await startEndless(context, { signal: running.signal });
  const [unwanted, wanted] = [prove(zkey, { signal: waiting.signal }), prove()];
  waiting.abort(new Error("the second"));
  await assert.rejects(unwanted, /the second/);

  const [key, signals, old] = ["verification_key", "public", "proof"].map((name) => jsonIn(testdata(`${name}.json`)));
  assert.equal(await groth16.verify(key, signals, old), true, "a verification does not wait");
  const verdict = groth16.verify(key, signals, old);
  running.abort(new Error("the first"));
  await assert.rejects(proof, /the first/);
  assert.equal(await verdict, true);
  await assertValid(await wanted);
  await assert.rejects(prove(zkey, { signal: AbortSignal.abort() }), { name: "AbortError" });
});

test("a worker that ends gives an error, and the next call works", withWasm, async (context) => {
  const stop = new AbortController();
  const first = await startEndless(context, { signal: stop.signal });
  stop.abort(); // so that the next workers are new
  await assert.rejects(first.proof);
  const started = once(process, "worker");
  const { proof } = await startEndless(context);
  const [worker] = await started;
  const failed = assert.rejects(proof, { name: "ZkpError", code: "crashed" });
  await worker.terminate();
  await failed;
  await assertValid(await prove());
});

test("a wrong witness does not disturb the proofs behind it", withWasm, async () => {
  const wrong = brokenWitness(testdata("product.wtns"));
  const [refused, made] = await Promise.allSettled([groth16.prove(zkey, wrong), prove()]);
  assert.match(refused.reason.message, /^the witness for .*product\.zkey: /);
  await assertValid(made.value);
});

test("blinding comes from crypto.getRandomValues, and from nothing else", withWasm, () => {
  const proofsWith = (byte) =>
    inScript(`${inEachWorker(`require("crypto").webcrypto.getRandomValues = (bytes) => bytes.fill(${byte});`)}
      print([(await prove()).proof, (await prove()).proof]);`);
  const [ones, twos] = [proofsWith(1), proofsWith(2)];
  assert.deepEqual(ones[0], ones[1]);
  for (const point of ["pi_a", "pi_b", "pi_c"]) assert.notDeepEqual(ones[0][point], twos[0][point]);
});

test("without crypto.getRandomValues there is no proof", withWasm, () => {
  const remove = `Object.defineProperty(globalThis, "crypto", { value: {} });`;
  const keys = [zkey, testdata("product_plonk.zkey"), testdata("product_fflonk.zkey")];
  for (const prologue of [remove, inEachWorker(remove)]) {
    const errors = inScript(`${prologue}
      const attempts = await Promise.allSettled(${text(keys)}.map((key) => prove(key)));
      print(attempts.map(({ reason }) => reason.code + ": " + reason.message));`);
    for (const error of errors) assert.match(error, /^no_prover: .*secure random numbers.*crypto\.getRandomValues/);
  }
});

test("a key that is too large names the sizes and the network, and the next call works", withWasm, () => {
  const [huge, large, packed] = [copyOfKey(), copyOfKey(), join(folder, "large.zkey.gz")];
  truncateSync(large, 100e6);
  writeFileSync(packed, gzipSync(readFileSync(large), { level: 1 }));
  truncateSync(huge, 700e6);
  const { errors, next } = inScript(`require("os").totalmem = () => 1.2e9;
    require("v8").setFlagsFromString("--wasm-max-mem-pages=1000");
    const errors = [];
    for (const key of ${text([huge, large, packed])}) {
      await prove();
      errors.push(await prove(key).catch(({ name, code, message }) => [name, code, message].join(" ")));
    }
    print({ errors, next: (await prove()).publicSignals });`);
  assert.match(errors[0], /circuit\.zkey \(700 MB\) is too large for this device: the limit is 600 MB/);
  assert.match(errors[1], /circuit\.zkey \(100 MB\) is too large .* has \d+ MB of memory, and cannot get a block of 100 MB/);
  assert.match(errors[2], /large\.zkey\.gz .*is too large .* cannot get a block of \d\d MB/);
  for (const error of errors) assert.match(error, /^ZkpError too_large .*configure\(\{url\}\).*provePrivately/);
  assert.deepEqual(next, ["23"]);
});

test("a key in memory is known by its content, also if it is compressed", withWasm, async () => {
  const other = testdata("product_0000.zkey");
  await assertValid(await prove(zkeyBytes));
  await assertValid(await prove(gzipSync(gzipSync(zkeyBytes))));
  await assertValid(await prove(Buffer.concat([gzipSync(zkeyBytes.subarray(0, 999)), gzipSync(zkeyBytes.subarray(999))])));
  const changed = zkeyBytes.slice().fill(0xff, 900, 1100);
  await assert.rejects(prove(changed), /the \.zkey in memory|product\.wasm/);
  await assertValid(await prove(readFileSync(other)), other);
  await assert.rejects(prove(gzipSync(zkeyBytes).subarray(0, 1000)), /gzip, but damaged or incomplete/);
});

test("prepareKey() saves a cache, which the key then finds beside it", withWasm, async (context) => {
  const warn = context.mock.method(console, "warn", () => {});
  const [key, next, damaged] = [copyOfKey(), copyOfKey(), copyOfKey()];
  const seen = [];
  const options = { r1cs, wasm, saveTo: `${next}.prepared`, onProgress: (fraction) => seen.push(fraction) };
  assert.equal(await prepareKey(key, options), true);
  assert.equal(seen.at(-1), 1);
  assert.deepEqual(readdirSync(dirname(next)).sort(), ["circuit.zkey", "circuit.zkey.prepared"]);
  for (const prepared of [key, next]) {
    for (const singleThread of [false, true, false]) await assertValid(await prove(prepared, { singleThread }));
  }
  assert.equal(warn.mock.callCount(), 0);

  writeFileSync(`${damaged}.prepared`, readFileSync(`${next}.prepared`).subarray(0, -1));
  await assertValid(await prove(damaged));
  assert.match(warn.mock.calls[0].arguments[0], /circuit\.zkey\.prepared: .* It is ignored/);
  assert.doesNotMatch(warn.mock.calls[0].arguments[0], /in memory/);

  await assert.rejects(prepareKey(key, { saveTo: next }), /is a \.zkey file, which a cache does not replace/);
  await assert.rejects(prepareKey(key, { saveTo: join(folder, "none/cache") }), /none.cache/);
  await assert.rejects(prepareKey(testdata("product_plonk.zkey")), /Groth16/);
});

test("a package without the module, or an engine without SIMD, says so", async (context) => {
  const built = 'import { whyMissing } from "#dist/built.js";';
  const withReason = (reason) => load("node/index.ts", { "provers/wasm/module.ts": [[built, `const whyMissing = ${text(reason)};`]] });
  const [missing, whole] = [await withReason("it was left out"), await withReason("")];
  await assert.rejects(missing.groth16.fullProve(inputs, wasm, zkey), { code: "no_prover", message: /it was left out/ });
  assert.equal((await whole.where()).place, "wasm");
  context.mock.method(WebAssembly, "validate", () => false);
  assert.match((await whole.where()).reason, /no WebAssembly SIMD/);
});
