// Groth16 in a browser, from inputs to proof, in turn with snarkjs' build for browsers.
//
//   node test/perf/browser.mjs [--circuits semaphore,sha256,large] [--rounds 5] [--later 3] [--isolation both|on|off]
//     [--only zkp|snarkjs] [--prepared semaphore] [--firefox] [--flag=ARGUMENT]... [--client FOLDER] [--folder FOLDER] [--mbit 20]
//
// Each round starts a browser with an empty profile for each prover, and waits until it is quiet. The first proof is timed
// in the page, from before the library's import, and loads all files from a server on this machine. --later proofs follow,
// and for the circuits in --prepared as many with a prepared key. snarkjs verifies all proofs. Prints medians and their ratios.
//
// With --mbit, all files come with gzip over a link of that speed, and zkp gets the pinned files of `zkp export --for web`.
// --flag goes to the browser. --client is in the place of clients/js/dist. --folder keeps the circuits for the next run, in
// folders with circuit.wasm, circuit.zkey, input.json and perhaps circuit.r1cs; --circuits can name any that are there.
// If such a folder has circuit.zkey.prepared, the prepared proofs use that cache, whatever
// --prepared says. So `--folder ~/circuits --circuits vote` measures your files in ~/circuits/vote.
// Needs `scripts/ci clients browsers` to have run, Linux, and a machine that does nothing else.
import assert from "node:assert/strict";
import { existsSync, globSync, readFileSync } from "node:fs";
import { availableParallelism, cpus } from "node:os";
import { dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";

import { Browser, versionOf } from "../browsers/browser.mjs";
import { gzipped, ISOLATION, Site } from "../browsers/site.mjs";
import { top } from "../harness/files.mjs";
import { endCurves, interop } from "../harness/programs.mjs";
import { circuitIn } from "./circuits.mjs";
import { described, file, median, run, useFolder, zkp } from "./in_turn.mjs";
import { becomeQuiet, watch } from "./process_group.mjs";

const { values: options } = parseArgs({
  options: {
    circuits: { type: "string", default: "semaphore,sha256,large" },
    rounds: { type: "string", default: "5" },
    later: { type: "string", default: "3" },
    isolation: { type: "string", default: "both" },
    only: { type: "string" },
    prepared: { type: "string", default: "semaphore" },
    firefox: { type: "boolean", default: false },
    flag: { type: "string", multiple: true, default: [] },
    client: { type: "string", default: join(top, "clients/js/dist") },
    folder: { type: "string" },
    mbit: { type: "string" },
  },
});
const snarkjs = interop("snarkjs");
const LIBRARIES = { zkp: "/zkp/browser.js", snarkjs: "/snarkjs/snarkjs.min.js" };
const folders = { "/zkp/": resolve(options.client), "/snarkjs/": dirname(interop.resolve("snarkjs")) };
const kind = options.firefox ? "firefox" : "chromium";
const provers = Object.keys(LIBRARIES).filter((name) => name === (options.only ?? name));
const isolations = { both: [false, true], on: [true], off: [false] }[options.isolation];
assert.ok(provers.length > 0 && isolations, "want --only zkp|snarkjs and --isolation both|on|off");
assert.ok(versionOf(kind), `${kind} is not installed`);

// In the page. A timer that is late shows for how long the page's thread was blocked.
async function prove(url, inputs, { wasm = "/circuit.wasm", zkey = "/circuit.zkey" }) {
  const [begin, TIMER_MS] = [performance.now(), 10];
  let [last, blockedMs] = [begin, 0];
  function tick() {
    blockedMs = Math.max(blockedMs, performance.now() - last - TIMER_MS);
    last = performance.now();
  }
  const timer = setInterval(tick, TIMER_MS);
  globalThis.library ??= url.endsWith(".min.js")
    ? await new Promise((loaded, onerror) => {
        const onload = () => loaded(globalThis.snarkjs);
        document.head.append(Object.assign(document.createElement("script"), { src: url, onload, onerror }));
      })
    : await import(location.origin + url);
  const result = await globalThis.library.groth16.fullProve(inputs, wasm, zkey);
  const ms = performance.now() - begin;
  tick();
  clearInterval(timer);
  return { result, ms, blockedMs };
}

// In the page. A warning would say that the key has dropped its cache.
async function prepare(files) {
  globalThis.warnings = [];
  console.warn = (text) => globalThis.warnings.push(text);
  const begin = performance.now();
  const all = { wasm: "/circuit.wasm", ...files };
  if (!(await globalThis.library.prepareKey("/circuit.zkey", all))) throw new Error("not prepared");
  return performance.now() - begin;
}

/** One browser's figures. */
async function measure(prover, circuit, isIsolated) {
  const site = await Site.start({ ...folders, "/": circuit.folder }, isIsolated ? ISOLATION : {});
  site.linkMbit = options.mbit && Number(options.mbit);
  const browser = await Browser.create(kind, options.flag);
  const results = [];
  async function proveOnce() {
    const { result, ...times } = await browser.run(prove, LIBRARIES[prover], circuit.inputs, prover === "zkp" ? circuit.webFiles : {});
    results.push(result);
    return times;
  }
  async function proveAgain(name, used) {
    const [times, before] = [[], used()];
    while (times.length < Number(options.later)) times.push((await proveOnce()).ms);
    const { cpuMs, mib } = used();
    return { [`${name}Ms`]: median(times), [`${name}CpuMs`]: (cpuMs - before.cpuMs) / times.length, [`${name}Mib`]: mib };
  }
  try {
    await browser.open(site.put("/page.html", `<!doctype html>${browser.tag}`));
    assert.equal(await browser.run(() => crossOriginIsolated), isIsolated);
    await becomeQuiet(browser.processGroup);
    const used = watch(browser.processGroup);
    const figures = { ...(await proveOnce()), ...used() };
    figures.loadedMb = site.requests.reduce((sum, { bytes }) => sum + bytes / 1e6, 0);
    if (Number(options.later) > 0) Object.assign(figures, await proveAgain("later", used));
    if (Number(options.later) > 0 && prover === "zkp" && circuit.preparation) {
      figures.prepareMs = await browser.run(prepare, circuit.preparation);
      figures.firstPreparedMs = (await proveOnce()).ms;
      Object.assign(figures, await proveAgain("prepared", used));
      const warnings = await browser.run(() => globalThis.warnings);
      assert.deepEqual(
        warnings.filter((text) => text.includes("prepareKey")),
        [],
      );
    }
    return { figures, results };
  } finally {
    await browser.close();
    site.close();
  }
}

// A label, our figure, and that of snarkjs if it is another one.
const ROWS = [
  ["first proof, ms", "ms"],
  ["its CPU time, ms", "cpuMs"],
  ["its peak memory, MiB", "mib"],
  ["the same with mapped files, MiB", "residentMib"],
  ["longest block of the page, ms", "blockedMs"],
  ["loaded, MB", "loadedMb"],
  ["later proofs, ms", "laterMs"],
  ["their CPU time, ms", "laterCpuMs"],
  ["peak memory after them, MiB", "laterMib"],
  ["`prepareKey`, ms", "prepareMs"],
  ["the proof after it, ms", "firstPreparedMs"],
  ["prepared, against later proofs, ms", "preparedMs", "laterMs"],
  ["prepared, against the first proof, ms", "preparedMs", "ms"],
  ["their CPU time, against later proofs, ms", "preparedCpuMs", "laterCpuMs"],
  ["peak memory after them, MiB", "preparedMib", "laterMib"],
];

function print(title, runs) {
  const valuesOf = (prover, name) => (runs[prover] ?? []).map((run) => run[name]).filter((value) => value !== undefined);
  const cell = (values) => (values.length > 0 ? described(values) : "");
  console.log(`\n| ${title} | zkp | snarkjs | snarkjs / zkp |\n|---|---|---|---|`);
  for (const [label, ourName, theirName = ourName] of ROWS) {
    const [ours, theirs] = [valuesOf("zkp", ourName), valuesOf("snarkjs", theirName)];
    if (ours.length === 0 && (theirs.length === 0 || ourName !== theirName)) continue;
    const ratio = median(theirs) / median(ours);
    console.log(`| ${label} | ${cell(ours)} | ${cell(theirs)} | ${Number.isFinite(ratio) ? ratio.toFixed(2) : ""} |`);
  }
}

/** The options of prepareKey(), or nothing if the circuit is not to be prepared. */
function preparationOf(name, folder) {
  if (existsSync(join(folder, "circuit.zkey.prepared"))) return { cache: "/circuit.zkey.prepared", timing: "fastest" };
  if (!options.prepared.split(",").includes(name)) return undefined;
  return existsSync(join(folder, "circuit.r1cs")) ? { r1cs: "/circuit.r1cs" } : {};
}

/** Also packs all files that pages load, so that no proof waits for that. */
function exportForWeb({ name, folder, zkey, wasm }) {
  const files = JSON.parse(run([...zkp, "export", "--for", "web", zkey, wasm, "--output", folder]));
  for (const place of [folder, ...Object.values(folders)]) {
    for (const each of globSync("*.{js,wasm,zkey}", { cwd: place })) gzipped(join(place, each));
  }
  const sizes = [readFileSync(zkey), gzipped(zkey), readFileSync(join(folder, files.zkey.url))].map(({ length }) => length);
  console.log(`\n${name}: the .zkey has ${sizes[0]} bytes, ${sizes[1]} with gzip, and the compact key ${sizes[2]}`);
  return files;
}

async function compare({ name, folder, zkey, wasm, inputs }) {
  const webFiles = options.mbit ? exportForWeb({ name, folder, zkey, wasm }) : {};
  const circuit = { folder, inputs, webFiles, preparation: !options.mbit && preparationOf(name, folder) };
  const key = await snarkjs.zKey.exportVerificationKey(zkey);
  let expectedSignals;
  for (const isIsolated of isolations) {
    const runs = {};
    for (let round = 0; round < Number(options.rounds); round += 1) {
      for (const prover of round % 2 ? [...provers].reverse() : provers) {
        const { figures, results } = await measure(prover, circuit, isIsolated);
        (runs[prover] ??= []).push(figures);
        for (const { proof, publicSignals } of results) {
          assert.deepEqual(publicSignals, (expectedSignals ??= publicSignals));
          assert.ok(await snarkjs.groth16.verify(key, publicSignals, proof), `snarkjs refuses a proof of ${prover}`);
        }
      }
    }
    print(`${name}, ${isIsolated ? "isolated" : "not isolated"}`, runs);
  }
}

console.log(`${versionOf(kind)}, ${availableParallelism()} cores of ${cpus()[0].model}, medians of ${options.rounds} rounds`);
for (const name of provers.includes("zkp") ? ["browser.js", "zkp-wasm.js", "zkp-wasm-relaxed.js"] : []) {
  const bytes = readFileSync(join(options.client, name));
  console.log(`${name}: ${Math.round(bytes.length / 1000)} kB, ${Math.round(gzipSync(bytes).length / 1000)} kB with gzip`);
}
useFolder(options.folder);
try {
  for (const name of options.circuits.split(",")) await compare(await circuitIn(file(name)));
} finally {
  await endCurves();
}
