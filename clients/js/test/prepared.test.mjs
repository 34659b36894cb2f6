// Prepared keys: on request, from the file beside a key, and in idle time.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, test } from "node:test";

import { bytesOf, scratchFolder, testdata, toWtns } from "../../../test/harness/files.mjs";
import { endCurves, interop } from "../../../test/harness/programs.mjs";
import { addonPath, copyOfKey, inProcess, runScript, verificationKey, withAddon, zkey } from "./native.mjs";
import { modulo, product, reveals, SECRET, witnessOf } from "./product.mjs";
import { load } from "./source.mjs";

const { AddonProver } = await load("provers/node/addon_prover.ts");
const snarkjs = interop("snarkjs");
const addon = withAddon.skip ? undefined : interop(addonPath);
const OFTEN = addon?.proofsBeforePreparing;
const folder = scratchFolder();
const { wasm, r1cs, zkeyBytes } = product;
const text = JSON.stringify;
const ignore = () => {};
after(endCurves);

// `idle` has the preparations in idle time, and `last` the handles of the last proof. `changes` replace functions.
function start(limits = {}, changes = {}) {
  const [idle, last] = [[], {}];
  const watched = {
    ...addon,
    fullProve(key, program, ...rest) {
      Object.assign(last, { key, program });
      return addon.fullProve(key, program, ...rest);
    },
    prove: (key, ...rest) => addon.prove((last.key = key), ...rest),
    prepareInIdleTime(key, stop, memoryBytes, ...files) {
      const ended = (changes.prepareInIdleTime ?? addon.prepareInIdleTime)(key, stop, memoryBytes, ...files);
      idle.push({ stop, memoryBytes, ended });
      return ended;
    },
    requestStop: changes.requestStop ?? addon.requestStop,
    checkCache: changes.checkCache ?? addon.checkCache,
  };
  const defaults = { proofsAtOnce: 2, verificationsAtOnce: 2, cacheBytes: 2 ** 30, autoPrepare: true };
  const native = new AddonProver(watched, { ...defaults, ...limits });
  async function prove(key, count = 1) {
    let made;
    for (let i = 0; i < count; ++i) made = await native.fullProve('{"x": "2", "y": "5"}', wasm, key, ignore);
    return made;
  }
  return { native, idle, last, prove, hasCache: () => addon.checkCache(last.key) };
}

// Its preparations end only when they are stopped.
function startEndless(limits) {
  const running = new Map();
  const prepareInIdleTime = (key, stop) => new Promise((resolve, reject) => running.set(stop, reject));
  const requestStop = (stop) => (running.get(stop)?.(new Error("cancelled")), running.delete(stop));
  return { running, ...start(limits, { prepareInIdleTime, requestStop }) };
}

// A preparation in idle time does not keep the event loop alive.
function endOf({ ended }) {
  const alive = setInterval(ignore, 1000);
  return ended.finally(() => clearInterval(alive));
}

async function assertValid({ proof, publicSignals }) {
  assert.ok(await snarkjs.groth16.verify(...[verificationKey, publicSignals, proof].map((json) => JSON.parse(json))));
}

async function cacheOf(key, options) {
  const saveTo = join(folder, "cache");
  await start().native.prepare(key, { ...options, saveTo });
  return readFileSync(saveTo);
}

test("snarkjs accepts the proofs of a key that was prepared on request", withAddon, async () => {
  for (const [key, options] of [
    [zkey, {}],
    [zkey, { r1cs, wasm }],
    [zkeyBytes, { r1cs: readFileSync(r1cs), wasm: readFileSync(wasm) }],
  ]) {
    const { native, prove, hasCache } = start();
    const progress = [];
    await native.prepare(key, { ...options, onProgress: (fraction) => progress.push(fraction) });
    assert.deepEqual([progress[0], progress.at(-1)], [0, 1]);
    assert.ok(progress.every((fraction, i) => i === 0 || fraction > progress[i - 1]));
    await assertValid(await prove(key));
    assert.equal(hasCache(), true);
  }
});

test("a request names the file that is wrong, and keeps to its memory", withAddon, async () => {
  const { native } = start();
  const key = copyOfKey();
  for (const [options, message] of [
    [{ r1cs: testdata("missing.r1cs") }, /missing\.r1cs/],
    [{ r1cs: testdata("programs/weigh.r1cs") }, /circuit\.zkey: .*another circuit/],
    [{ wasm: testdata("programs/weigh.wasm") }, /circuit\.zkey: .*another circuit/],
    [{ saveTo: join(folder, "missing/cache"), onProgress: assert.fail }, /missing\/cache: ENOENT/],
    [{ saveTo: key }, /circuit\.zkey is a proving key/],
  ]) {
    await assert.rejects(native.prepare(key, options), { code: "native", message });
  }
  const { length } = await cacheOf(zkey, { wasm });
  assert.ok((await cacheOf(zkey, { wasm, memoryBytes: length })).length <= length / 2);
});

test("the addon stops a preparation", withAddon, async () => {
  const [key, stop] = [await addon.loadKey(zkey), addon.newStop()];
  addon.requestStop(stop);
  const asked = addon.prepare(key, stop, 2 ** 30, undefined, undefined, [], ignore);
  await assert.rejects(asked, /cancelled/);
  await assert.rejects(endOf({ ended: addon.prepareInIdleTime(key, stop, 2 ** 30) }), /cancelled/);
  assert.equal(addon.checkCache(key), false);
});

test("a key and its program use the cache beside the key", withAddon, async () => {
  const key = copyOfKey();
  const [plain, later] = [start(), start()];
  const FASTEST = { timing: "fastest" }; // A uniform proof would unroll the program itself.
  await plain.native.fullProve('{"x": "2", "y": "5"}', wasm, key, ignore, FASTEST);
  await start().native.prepare(key, { r1cs, wasm, saveTo: `${key}.prepared` });
  await assertValid(await later.native.fullProve('{"x": "2", "y": "5"}', wasm, key, ignore, FASTEST));
  assert.ok(addon.sizeOf(later.last.program) > addon.sizeOf(plain.last.program));
  await later.prove(key, OFTEN);
  assert.deepEqual([later.hasCache(), later.idle], [true, []]);
});

test("a key that is used often is prepared once, and no file is written", withAddon, async () => {
  const key = copyOfKey();
  const { native, prove, idle, hasCache } = start();
  await prove(key, OFTEN - 1);
  assert.equal(idle.length, 0);
  await native.prove(readFileSync(testdata("product.wtns")), key);
  await endOf(idle[0]);
  await assertValid(await prove(key, 2));
  assert.deepEqual([hasCache(), idle.length, readdirSync(dirname(key))], [true, 1, ["circuit.zkey"]]);
});

/** The cache that a loaded key has now. */
async function cacheIn(key) {
  await addon.saveCache(key, join(folder, "current"));
  return readFileSync(join(folder, "current"));
}
const references = [toWtns(bytesOf(witnessOf(3n ** 90n, 4n).map(modulo)))];

test("a cache from idle time has nothing of any witness that was proved", withAddon, async () => {
  const { native, idle, last } = start();
  const inputs = text({ x: String(SECRET), y: "5" });
  for (let i = 0; i < OFTEN; ++i) await native.fullProve(inputs, wasm, zkey, ignore);
  await endOf(idle[0]);
  const cache = await cacheIn(last.key);
  assert.equal(reveals(cache, SECRET), false);
  assert.ok(cache.equals(await cacheOf(zkey, { wasm })));
});

test("a cache with references wins over one from idle time, in any order", withAddon, async () => {
  const wanted = await cacheOf(zkey, { references });
  assert.ok(reveals(wanted, 3n ** 90n));
  for (const request of [{ references }, { cache: wanted }]) {
    const early = start();
    await early.prove(zkey, OFTEN);
    await endOf(early.idle[0]);
    await early.native.prepare(zkey, request);
    await early.prove(zkey, OFTEN);
    assert.ok((await cacheIn(early.last.key)).equals(wanted));
    assert.equal(early.idle.length, 1);

    // This preparation begins before the request, and gets no time until the request has ended.
    let resume;
    const paused = new Promise((resolve) => (resume = resolve));
    const prepareInIdleTime = (...args) => paused.then(() => addon.prepareInIdleTime(...args));
    const late = start({}, { prepareInIdleTime });
    await late.prove(zkey, OFTEN);
    await late.native.prepare(zkey, request);
    resume();
    await endOf(late.idle[0]).catch(ignore);
    await late.prove(zkey, OFTEN);
    assert.ok((await cacheIn(late.last.key)).equals(wanted));
    assert.equal(late.idle.length, 1);
  }
});

test("a wrong cache beside a key is reported once, and rebuilt in memory", withAddon, async (t) => {
  const warn = t.mock.method(console, "warn", ignore);
  const cache = await cacheOf(zkey);
  const damaged = cache.map((byte, index) => (index === cache.length >> 1 ? byte ^ 1 : byte));
  for (const wrong of [damaged, cache.subarray(0, -1), await cacheOf(testdata("product_0000.zkey"))]) {
    warn.mock.resetCalls();
    const key = copyOfKey();
    writeFileSync(`${key}.prepared`, wrong);
    const { native, prove, idle, hasCache } = start();
    await assertValid(await prove(key));
    await native.release();
    await prove(key, OFTEN);
    await endOf(idle[0]);
    assert.deepEqual([hasCache(), warn.mock.callCount(), readFileSync(`${key}.prepared`)], [true, 1, wrong]);
    assert.ok(warn.mock.calls[0].arguments[0].startsWith(`zkp-network: ${key}.prepared: `));
  }
});

test("a key whose caches are refuted is not prepared again and again", withAddon, async (t) => {
  const warn = t.mock.method(console, "warn", ignore);
  const { prove, idle } = start({}, { checkCache: () => new Error("gave an invalid proof") });
  await prove(zkey, OFTEN);
  await endOf(idle[0]);
  await prove(zkey, OFTEN + 1);
  assert.deepEqual([idle.length, warn.mock.callCount()], [1, 1]);
});

test("a preparation in idle time has only memory that loaded files leave", withAddon, async () => {
  const witness = readFileSync(testdata("product.wtns"));
  const measured = start();
  await measured.native.prove(witness, zkey);
  const keyBytes = addon.sizeOf(measured.last.key);
  const often = async ({ native }) => {
    for (let i = 0; i < OFTEN; ++i) await native.prove(witness, zkey);
  };

  const tight = startEndless({ cacheBytes: 2 * keyBytes });
  await often(tight);
  assert.deepEqual(tight.idle, []);

  const roomy = startEndless({ cacheBytes: 4 * keyBytes });
  await often(roomy);
  assert.equal(roomy.idle[0].memoryBytes, Math.floor(1.5 * keyBytes));
  await roomy.native.prove(witness, copyOfKey());
  assert.equal(roomy.running.size, 1);
  await roomy.native.prove(witness, copyOfKey());
  assert.equal(roomy.running.size, 0);
});

test("one key at a time is prepared, until it is freed or asked for", withAddon, async () => {
  const { native, prove, idle, running } = startEndless();
  await prove(zkey, OFTEN);
  await prove(zkeyBytes, OFTEN);
  assert.deepEqual([idle.length, running.size], [1, 1]);
  await native.prepare(zkey, {});
  assert.equal(running.size, 0);
  await prove(zkeyBytes);
  assert.deepEqual([idle.length, running.size], [2, 1]);
  await native.release();
  assert.equal(running.size, 0);
});

test("prepareKey() saves a cache, unless it is aborted", inProcess, () => {
  const key = copyOfKey();
  const script = `
    const controller = new AbortController();
    const files = { r1cs: ${text(r1cs)}, wasm: { type: "file", fileName: ${text(wasm)} } };
    const prepare = (options) => zkp.prepareKey(${text(key)}, { ...files, ...options }).catch((error) => error.message);
    const onProgress = () => controller.abort(new Error("enough"));
    const aborted = { signal: controller.signal, onProgress, saveTo: ${text(`${key}.aborted`)} };
    console.log(await prepare(aborted), await prepare(aborted));
    console.log(await prepare({ onProgress() { throw new Error("thrown"); } }), await prepare({ memoryBytes: 0.5 }));
    console.log(await prepare({ saveTo: require("url").pathToFileURL(${text(`${key}.prepared`)}) }));`;
  const stdout = "enough enough\nthrown memoryBytes is 0.5, want a whole number of at least 1\ntrue\n";
  assert.deepEqual(runScript(script), { status: 0, stdout, stderr: "" });
  assert.deepEqual(readdirSync(dirname(key)), ["circuit.zkey", "circuit.zkey.prepared"]);
});

test("prepareKey() does nothing where proofs are made elsewhere, and cannot save without a prover", withAddon, () => {
  const saveTo = join(folder, "elsewhere.prepared");
  const script = `
    console.log(await zkp.prepareKey("missing.zkey"));
    const saved = zkp.prepareKey(${text(zkey)}, { saveTo: ${text(saveTo)} });
    console.log(await saved.catch(({ code, message }) => code + ": " + message));`;
  const { stdout } = runScript(`delete globalThis.WebAssembly; ${script}`, { env: { ZKP_WASM: "true" } });
  assert.match(stdout, /^false\nno_prover: .*ZKP_WASM is set.*zkp zkey prepare/);
  assert.equal(existsSync(saveTo), false);
  assert.equal(runScript(`zkp.configure({ url: "http://127.0.0.1:0" }); ${script}`).stdout, "false\ntrue\n");
  assert.equal(existsSync(saveTo), true);
});
