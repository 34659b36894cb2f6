// What private proving costs, beside an ordinary proof and beside snarkjs, for a circuit of field elements and one of
// bits.
//
//   ZKP=build/release/bin/zkp node test/perf/private_proving.mjs [ROUNDS]
//
// Prints medians of the rounds (5), in which everything runs in turn. The operators share this machine, so compare
// their CPU times. "own" is the client's time without the time in which it waits for the operators. Run nothing else
// meanwhile.
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { Client, provePrivately, wtns } from "../../clients/js/dist/node.js";
import { hasBrowser, withWebsite } from "../interop/browser.mjs";
import { proveInPage, startOperators, writeConfiguration } from "../interop/operators.mjs";
import { circuitPath, compileCircuit, file, here, runChecks } from "../interop/tools.mjs";

const snarkjs = createRequire(join(here, "tools.mjs"))("snarkjs");
const rounds = Number(process.argv[2] ?? 5);
const circuits = {
  squares: { change: ["Squares(1000)", "Squares(60000)"], inputs: { a: "123456789012345678901234567890", b: 11 } },
  sha256: { change: ["Sha256(64)", "Sha256(512)"], inputs: { in: Array.from({ length: 512 }, (_, i) => (i * i) % 2) } },
};

const median = (values) => [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];
const cpuOf = ({ child }) => {
  const fields = readFileSync(`/proc/${child.pid}/stat`, "utf8").split(") ")[1].split(" ");
  return (Number(fields[11]) + Number(fields[12])) * 10; // ms: the kernel counts hundredths of a second
};

// Runs `prove` with a fetch() that notes when the client waits for operators, and how much it sends. Also runs in
// pages.
async function watch(prove) {
  const realFetch = globalThis.fetch;
  let begin,
    end,
    bytes = 0;
  globalThis.fetch = async (url, init) => {
    if (!String(url).includes("/api/v1/proof")) return realFetch(url, init);
    begin ??= performance.now();
    for (const part of init?.body instanceof FormData ? init.body.values() : []) bytes += part.size;
    const response = await realFetch(url, init);
    end = performance.now();
    return response;
  };
  const start = performance.now();
  try {
    await prove();
    const total = performance.now() - start;
    return { total, own: total - (end - begin), bytes };
  } finally {
    globalThis.fetch = realFetch;
  }
}

async function measure(name, operators, files, page) {
  const { change, inputs } = circuits[name];
  writeFileSync(file(`${name}.circom`), readFileSync(circuitPath(name), "utf8").replace(...change));
  compileCircuit(file(`${name}.circom`));
  writeConfiguration(operators, name, inputs);
  const config = file(`${name}_operators.json`);
  const [wasm, zkey] = [file(`${name}_js/${name}.wasm`), file(`${name}.zkey`)];
  const witness = { type: "mem" };
  await wtns.calculate(inputs, wasm, witness);
  const [ada] = operators;
  const ordinary = new Client({ url: ada.url });

  const figures = {};
  const note = (what, value) => (figures[what] ??= []).push(value);
  for (let round = 0; round <= rounds; ++round) {
    if (round === 1) for (const what in figures) delete figures[what]; // the first one loads keys
    let before = cpuOf(ada);
    await ordinary.proveWitness(name, witness.data);
    note("operator: CPU of an ordinary proof, ms", cpuOf(ada) - before);
    before = cpuOf(ada);
    const inNode = await watch(() => provePrivately(config, name, inputs));
    note("operator: CPU of a share, ms", cpuOf(ada) - before);
    note("Node: total, ms", inNode.total);
    note("Node: own, ms", inNode.own);
    note("bytes sent", inNode.bytes);
    if (hasBrowser()) {
      const inPage = await proveInPage(name, inputs, operators, files, page, watch);
      if (inPage.error) throw new Error(inPage.error);
      note("Chromium: total, ms", inPage.total);
      note("Chromium: own, ms", inPage.own);
    }
    const start = performance.now();
    await snarkjs.groth16.fullProve(inputs, wasm, zkey);
    note("snarkjs in Node, on its own, ms", performance.now() - start);
  }
  return Object.fromEntries(Object.entries(figures).map(([what, values]) => [what, Math.round(median(values))]));
}

await runChecks("private proving", async () => {
  const script = readFileSync(join(here, "../../clients/js/dist/snarkjs.min.js"));
  const files = { "snarkjs.min.js": script };
  await withWebsite(files, ["none"], async (_, visit, origin) => {
    const operators = await startOperators(origin);
    try {
      const table = {};
      for (const name of Object.keys(circuits)) table[name] = await measure(name, operators, files, { visit, origin });
      console.table(
        Object.fromEntries(
          Object.keys(table.squares).map((what) => [
            what,
            { squares: table.squares[what], sha256: table.sha256[what] },
          ]),
        ),
      );
    } finally {
      for (const { child } of operators) child.kill();
    }
  });
});
