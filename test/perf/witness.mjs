// Compares the ways to calculate a witness: snarkjs' calculator in node, and zkp, interpreted and unrolled.
//
//   node test/perf/witness.mjs ZKP RUNS FOLDER... [--engine OTHER_ZKP]
//
// Each folder has a circuit.wasm and an input.json. "first" is the first witness in a new process, without the start of the
// process; the others are medians of RUNS further ones. --engine: a zkp before decision 12, which used SpiderMonkey.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";

const require = createRequire(new URL("../interop/", import.meta.url));
const buildCalculator = require("circom_runtime").WitnessCalculatorBuilder;

const args = process.argv.slice(2);
const engineAt = args.indexOf("--engine");
const engine = engineAt < 0 ? null : args.splice(engineAt, 2)[1];
const [zkp, runs, ...folders] = args;
if (folders.length === 0) {
  console.error("usage: node test/perf/witness.mjs ZKP RUNS FOLDER... [--engine OTHER_ZKP]");
  process.exit(2);
}

const median = (values) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)];

async function measureNode(wasm, input) {
  const times = [];
  let calculator;
  for (let run = 0; run <= Number(runs); run += 1) {
    const begin = performance.now();
    calculator ??= await buildCalculator(wasm);
    await (calculator.calculateWTNSBin ?? calculator.calculateBinWitness).call(calculator, input, 0); // circom 2, or 0.5
    times.push(performance.now() - begin);
  }
  return { first: times[0], warm: median(times.slice(1)) };
}

const bench = (program, count, files) =>
  JSON.parse(execFileSync(program, ["bench", "witness", ...files, "--runs", String(count), "--json"]));

console.log("| circuit | wires | node first / warm | engine first / warm | interpreted | unrolled | warm engine / unrolled |");
console.log("|---|---|---|---|---|---|---|");
for (const folder of folders) {
  const files = ["circuit.wasm", "input.json"].map((file) => path.join(folder, file));
  const node = await measureNode(readFileSync(files[0]), JSON.parse(readFileSync(files[1], "utf8")));
  const own = bench(zkp, runs, files);
  let warm = node.warm;
  let before = "-";
  if (engine) {
    const cold = bench(engine, 1, files);
    const other = bench(engine, runs, files);
    before = `${(cold.compile_ms + cold.run_ms).toFixed(0)} / ${other.run_ms.toFixed(1)}`;
    warm = Math.min(warm, other.run_ms);
  }
  const unrolled = own.unrolled_ms ?? NaN;
  console.log(
    `| ${path.basename(folder)} | ${own.wires} | ${node.first.toFixed(0)} / ${node.warm.toFixed(1)} | ${before} | ` +
      `${own.interpreted_ms.toFixed(1)} | ${unrolled.toFixed(2)} | ${(warm / unrolled).toFixed(0)} |`,
  );
}
process.exit(0);
