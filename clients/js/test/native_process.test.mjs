// Which prover a process finds, and how it lives and ends with it.
import assert from "node:assert/strict";
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { scratchFolder, testdata, writeFiles } from "../../../test/harness/files.mjs";
import { addonPath, dist, inProcess, runScript, slowWasm, withAddon, withWasm, zkey } from "./native.mjs";
import { product } from "./product.mjs";

const folder = scratchFolder();
const text = JSON.stringify;
const AT_ONCE = withAddon.skip ? 1 : 2; // WebAssembly calculates one witness at a time

const write = (path, content) => writeFiles(folder, { [path]: content });

// Text for scripts. logged(n) waits for n lines of log(), which tell that witnesses are under way.
const quick = `zkp.groth16.fullProve({ x: 2, y: 5 }, ${text(product.wasm)}, ${text(zkey)})`;
const endless = (x) => `zkp.groth16.fullProve({ x: ${x}, y: -1 }, ${text(slowWasm())}, ${text(zkey)})`;
const logged = (count) => `new Promise((resolve) => { let left = ${count}; console.log = () => --left === 0 && resolve(); })`;
const inWorker = (script) => {
  const code = `const zkp = require(${text(join(dist, "cjs/node.js"))});
    const { parentPort } = require("worker_threads"); (async () => { ${script} })()`;
  return `new (require("worker_threads").Worker)(${text(code)}, { eval: true })`;
};
const once = 'require("events").once';
const ended = (status, stdout = "") => ({ status, stdout, stderr: "" });

test("a process waits for its proofs, and then ends by itself", inProcess, () => {
  const script = `for (let i = 0; i < 3; ++i) ${quick}.then(({ publicSignals }) => console.log(publicSignals[0]));`;
  assert.deepEqual(runScript(script), ended(0, "23\n23\n23\n"));
});

test("a process exits while a program is unrolled", inProcess, () => {
  assert.deepEqual(runScript(`await ${quick}; await ${quick}; process.exit(3);`), ended(3));
});

for (const [when, x] of [
  ["calculates", 1],
  ["waits for its lines to be printed", 1e9],
]) {
  const begin = () => `${endless(x)}; ${endless(x)}; await ${logged(AT_ONCE)};`;
  test(`a process exits while a witness ${when}`, inProcess, () => {
    assert.deepEqual(runScript(`${begin()} process.exit(3);`), ended(3));
    assert.deepEqual(runScript(`${endless(x)}; console.log = () => process.exit(4);`), ended(4));
    assert.equal(runScript(`${begin()} throw new Error("uncaught");`).status, 1);
  });

  test(`a worker ends while a witness ${when}`, inProcess, () => {
    const worker = inWorker(`await ${quick}; await ${quick}; ${begin()} parentPort.postMessage(0);`);
    const script = `
      for (let round = 0; round < 3; ++round) {
        const worker = ${worker};
        await ${once}(worker, "message");
        await worker.terminate();
      }
      console.log((await ${once}(${inWorker(`${begin()} process.exit(5);`)}, "exit")).join());
      await ${once}(${worker}, "message");
      process.exit(3);`;
    assert.deepEqual(runScript(script), ended(3, "5\n"));
  });
}

// Text for scripts. `calls` gets the key and promise of each preparation in idle time, and `often` starts one.
const watchIdleTime = `
  const addon = require(${text(addonPath)});
  const { prepareInIdleTime } = addon;
  const calls = [];
  addon.prepareInIdleTime = (key, ...rest) => {
    calls.push({ key, ended: prepareInIdleTime(key, ...rest) });
    return calls.at(-1).ended;
  };
  const prove = () => zkp.groth16.prove(${text(zkey)}, ${text(testdata("product.wtns"))});
  const often = async () => { for (let i = 0; i < addon.proofsBeforePreparing; ++i) await prove(); };`;
// While `busy` lives, the process has no idle time.
const startBusy = () => `
  const busy = ${inWorker(`${endless(1)}; await ${logged(1)}; parentPort.postMessage(0);`)};
  await ${once}(busy, "message");`;

test("a preparation has the lowest priority, and waits for idle time", withAddon, () => {
  const script = `${watchIdleTime} ${startBusy()}
    await often();
    await often();
    console.log(addon.checkCache(calls[0].key));
    const alive = setInterval(() => {}, 1000);
    await busy.terminate();
    await calls[0].ended;
    clearInterval(alive);
    const threads = require("fs").readdirSync("/proc/self/task").map(Number);
    const isLowest = (thread) => { try { return require("os").getPriority(thread) === 19; } catch {} };
    console.log(addon.checkCache(calls[0].key), threads.some(isLowest));`;
  assert.deepEqual(runScript(script), ended(0, "false\ntrue true\n"));
});

test("a process or worker ends during a preparation", withAddon, () => {
  const begin = `${watchIdleTime} ${startBusy()} busy.unref(); await often();`;
  assert.deepEqual(runScript(`${begin} console.log(calls.length);`), ended(0, "1\n"));
  assert.deepEqual(runScript(`${begin} process.exit(2 + calls.length);`), ended(3));
  const worker = inWorker(`${watchIdleTime} await often(); process.exitCode = 4 + calls.length;`);
  assert.deepEqual(runScript(`${startBusy()} process.exit((await ${once}(${worker}, "exit"))[0]);`), ended(5));
  assert.deepEqual(runScript(`zkp.prepareKey(${text(zkey)}, { onProgress: () => process.exit(6) });`), ended(6));
});

test("ZKP_AUTO_PREPARE=false leaves keys as they are", withAddon, () => {
  const script = `${watchIdleTime} await often().then(() => console.log(calls.length), (e) => console.log(e.message));`;
  const outputWith = (value) => runScript(script, { env: { ZKP_AUTO_PREPARE: value } }).stdout;
  assert.equal(outputWith("false"), "0\n");
  assert.equal(outputWith("off"), "ZKP_AUTO_PREPARE is 'off', want true or false\n");
});

test("workers prove side by side, and end by themselves", inProcess, () => {
  const worker = inWorker(`await ${quick}; parentPort.postMessage((await ${quick}).publicSignals[0]);`);
  const script = `
    const results = await Promise.all([1, 2, 3].map(() => ${once}(${worker}, "message")));
    console.log(results.join(), (await ${quick}).publicSignals[0]);`;
  assert.deepEqual(runScript(script), ended(0, "23,23,23 23\n"));
});

test("files and verifications do not wait for proofs", inProcess, () => {
  const files = ["verification_key.json", "public.json", "proof.json"].map(testdata);
  const script = `
    for (let i = 0; i < 10; ++i) ${endless(1)};
    await ${logged(AT_ONCE)};
    const read = async (path) => JSON.parse(await require("fs/promises").readFile(path, "utf8"));
    process.exit((await zkp.groth16.verify(...(await Promise.all(${text(files)}.map(read))))) ? 3 : 4);`;
  assert.deepEqual(runScript(script, { env: { UV_THREADPOOL_SIZE: "1" } }), ended(3));
});

test("a wrong limit is named", () => {
  for (const [name, value] of [
    ["ZKP_CACHE_MB", "1GB"],
    ["ZKP_PROOFS_AT_ONCE", "0"],
  ]) {
    const { stdout } = runScript(`await ${quick}.catch((error) => console.log(error.message));`, { env: { [name]: value } });
    assert.match(stdout, new RegExp(`^${name} is '${value}', want a whole number`));
  }
});

test("the addon proves if it loads, and else WebAssembly, but never a program", withAddon.skip ? withAddon : withWasm, () => {
  cpSync(join(dist, "cjs"), join(folder, "app/cjs"), { recursive: true });
  const installed = `app/node_modules/@zkp-network/${process.platform}-${process.arch}`;
  write(`${installed}/package.json`, "{}");
  write(`${installed}/bin/zkp`, "#!/bin/sh\nexit 1");
  const env = { ZKP_PROGRAM: join(folder, installed, "bin/zkp") };
  const script = `await ${quick}; console.log(JSON.stringify(await zkp.where()));`;
  const placeNow = () => JSON.parse(runScript(script, { main: join(folder, "app/cjs/node.js"), env }).stdout);
  write(`${installed}/lib/node/zkp.node`, "for another system");
  const { place, reason } = placeNow();
  assert.equal(place, "wasm");
  assert.match(reason, /zkp\.node does not load/);
  write(`${installed}/lib/node/zkp.node`, readFileSync(addonPath));
  assert.deepEqual(placeNow(), { place: "native" });
});
