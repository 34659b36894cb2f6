// What private proving costs, beside an ordinary proof and beside snarkjs, for a circuit of field elements and one of
// bits.
//
//   ZKP=build/release/bin/zkp node test/perf/private_proving.mjs [ROUNDS]
//
// Prints medians of the rounds (5), in which everything runs in turn. The operators share this machine, so compare
// their CPU times. "own" is the client's time without the time in which it waits for the operators. Run nothing else
// meanwhile.
import { readFileSync } from "node:fs";
import { Client, provePrivately, wtns } from "../../clients/js/dist/node.js";
import { interop } from "../harness/programs.mjs";
import { hasBrowser, withWebsite } from "../interop/browser.mjs";
import { configureOperators, proveInPage, withOperators } from "../interop/operators.mjs";
import { file, runChecks } from "../interop/tools.mjs";
import { circuitIn } from "./circuits.mjs";
import { median } from "./in_turn.mjs";

const snarkjs = interop("snarkjs");
const rounds = Number(process.argv[2] ?? 5);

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

async function measure(name, operators, site) {
  const { inputs, wasm, zkey, r1cs } = await circuitIn(file(name));
  const config = configureOperators(operators, name, { wasm, zkey, r1cs });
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
      const inPage = await proveInPage(name, inputs, operators, site, watch);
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

async function measureAll(operators, site) {
  const [squares, sha256] = [await measure("squares", operators, site), await measure("sha256", operators, site)];
  console.table(Object.fromEntries(Object.keys(squares).map((what) => [what, { squares: squares[what], sha256: sha256[what] }])));
}

await runChecks("private proving", () => withWebsite((site) => withOperators(site.origin, (operators) => measureAll(operators, site))));
