// Proofs and verification in Node's own process, beside `zkp bench` and snarkjs.
//
//   ZKP=build/release/bin/zkp node test/perf/node.mjs [--rounds 7] [--proofs 5000] [--memory FOLDER] [FOLDER...]
//
// A folder has circuit.wasm, circuit.zkey, input.json, and perhaps circuit.r1cs. The default circuits are Semaphore of
// depth 20 and SHA-256. Shows the memory during --proofs proofs of a tiny circuit, or of --memory.
// Then prints medians of the rounds, in which everything runs in turn, and their ratios. Needs
// clients/js/dist/zkp.node. Run nothing else meanwhile.
import assert from "node:assert/strict";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { setImmediate } from "node:timers/promises";
import { parseArgs } from "node:util";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

import { groth16, prepareKey, where, zKey } from "../../clients/js/dist/node.js";
import { product } from "../../clients/js/test/product.mjs";
import { interop } from "../harness/programs.mjs";
import { check, file, runChecks, zkpJson, zkpOk } from "../interop/tools.mjs";
import { circuitIn } from "./circuits.mjs";
import { median } from "./in_turn.mjs";

const snarkjs = interop("snarkjs");
const { values: options, positionals: folders } = parseArgs({
  options: { rounds: { type: "string" }, proofs: { type: "string" }, memory: { type: "string" } },
  allowPositionals: true,
});
const rounds = Number(options.rounds ?? 7);
const proofs = Number(options.proofs ?? 5000);
const RUNS = 3; // of each kind in a round
const BURSTS = 3;
process.env.ZKP_AUTO_PREPARE = "false"; // only one row is of a prepared key

async function medianMs(runs, call) {
  const times = [];
  for (let run = 0; run < runs; run += 1) {
    const begin = performance.now();
    await call();
    times.push(performance.now() - begin);
  }
  return median(times);
}

async function burstOf50(call) {
  const begin = performance.now();
  const calls = Array.from({ length: 50 }, call);
  await Promise.race(calls);
  const first = performance.now() - begin;
  await Promise.all(calls);
  return { first, each: (performance.now() - begin) / calls.length };
}

async function measure({ name, inputs, wasm, zkey: original, r1cs }) {
  // Two keys, and no cache beside them.
  const [zkey, prepared] = [file("plain.zkey"), file("prepared.zkey")];
  for (const copy of [zkey, prepared]) copyFileSync(original, copy);
  const [input, wtns] = [file("input.json"), file("witness.wtns")];
  writeFileSync(input, JSON.stringify(inputs));
  zkpOk("wtns", "calculate", wasm, input, wtns);
  const witness = zkpJson("bench", "witness", wasm, input);
  const witnessMs = witness.is_used ? witness.unrolled_ms : witness.interpreted_ms;
  const key = await zKey.exportVerificationKey(zkey);
  const inMemory = [wasm, zkey].map((path) => readFileSync(path));

  let made;
  const prove = async () => (made = await groth16.fullProve(inputs, wasm, zkey));
  const verifyWith = (library) => async () => assert.ok(await library.verify(key, made.publicSignals, made.proof));
  const times = { first: [await medianMs(1, prove)], next: [await medianMs(5, prove)] };
  const note = (what, ms) => (times[what] ??= []).push(ms);
  note("prepare", await medianMs(1, () => prepareKey(prepared, { r1cs })));
  for (let round = 0; round < rounds; round += 1) {
    note("bench", witnessMs + 1000 * zkpJson("bench", "groth16", zkey, wtns, "--runs", String(RUNS)).seconds);
    note("paths", await medianMs(RUNS, prove));
    note("bytes", await medianMs(RUNS, () => groth16.fullProve(inputs, ...inMemory)));
    note("prepared", await medianMs(RUNS, async () => (made = await groth16.fullProve(inputs, wasm, prepared))));
    note("snarkjs", await medianMs(RUNS, verifyWith(snarkjs.groth16)));
    note("verify", await medianMs(RUNS, verifyWith(groth16)));
    if (round < rounds - BURSTS) continue;
    const { first, each } = await burstOf50(prove);
    note("burst", first);
    note("each", each);
  }

  console.log(`\n| ${name}, ${witness.wires} wires | ms | ratio | goal |\n|---|---|---|---|`);
  for (const [label, what, base, goal = ""] of [
    ["witness plus proof in `zkp bench`", "bench", "bench"],
    ["first `fullProve`", "first", "bench"],
    ["the next five", "next", "bench"],
    ["repeated, with paths", "paths", "bench", 1.1],
    ["repeated, with bytes", "bytes", "bench", 1.1],
    ["repeated, with a prepared key", "prepared", "bench"],
    [`\`prepareKey\`, ${r1cs ? "with" : "without"} the .r1cs`, "prepare", "bench"],
    ["first of 50 at once", "burst", "bench", 3],
    ["all 50, per proof", "each", "bench"],
    ["`verify` of snarkjs", "snarkjs", "snarkjs"],
    ["`verify`", "verify", "snarkjs"],
  ]) {
    const ratio = median(times[what]) / median(times[base]);
    const verdict = goal && `${goal}: ${ratio <= goal ? "met" : "MISSED"}`;
    console.log(`| ${label} | ${median(times[what]).toFixed(1)} | ${ratio.toFixed(2)} | ${verdict} |`);
  }
}

// Every other proof is from bytes that are read anew, and every tenth is verified.
async function watchMemory({ name, inputs, wasm, zkey }) {
  setFlagsFromString("--expose-gc");
  const collectGarbage = runInNewContext("gc");
  const key = await zKey.exportVerificationKey(zkey);
  console.log(`\n| proofs of ${name} | resident memory after a garbage collection, MiB |\n|---|---|`);
  for (let done = 1; done <= proofs; done += 1) {
    const files = [wasm, zkey].map((path) => (done % 2 === 0 ? readFileSync(path) : path));
    const { proof, publicSignals } = await groth16.fullProve(inputs, ...files);
    if (done % 10 === 0) assert.ok(await groth16.verify(key, publicSignals, proof));
    if (done % Math.ceil(proofs / 10) !== 0) continue;
    collectGarbage();
    await setImmediate();
    console.log(`| ${done} | ${(process.memoryUsage.rss() / 2 ** 20).toFixed(1)} |`);
  }
}

await runChecks("node", async () => {
  const place = await where();
  assert.ok(["native", "wasm"].includes(place.place), `proofs are not made in this process: ${JSON.stringify(place)}`);
  // First, so that a leak cannot hide in memory that larger circuits have left free.
  const zkey = product.wasm.replace(/wasm$/, "zkey");
  const tiny = { name: "product", inputs: { x: 2, y: 5 }, wasm: product.wasm, zkey };
  const watched = options.memory ? await circuitIn(options.memory) : tiny;
  await check(`sampled proofs of ${watched.name} are valid`, () => watchMemory(watched));
  for (const folder of folders.length > 0 ? folders : ["semaphore", "sha256"].map(file)) {
    await check(`snarkjs accepts proofs of ${basename(folder)}`, async () => measure(await circuitIn(folder)));
  }
});
