// Compares the ways to calculate a witness: snarkjs' calculator in node, and zkp, interpreted and unrolled.
//
//   node test/perf/witness.mjs ZKP RUNS FOLDER...
//
// Each folder has a circuit.wasm and an input.json. "first" is the first witness in a new process, without the start of the
// process; the others are medians of RUNS further ones.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { interop } from "../harness/programs.mjs";
import { median } from "./in_turn.mjs";

const buildCalculator = interop("circom_runtime").WitnessCalculatorBuilder;

const [zkp, runs, ...folders] = process.argv.slice(2);
if (folders.length === 0) {
  console.error("usage: node test/perf/witness.mjs ZKP RUNS FOLDER...");
  process.exit(2);
}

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

console.log("| circuit | wires | node first / warm | interpreted | unrolled | warm node / unrolled |");
console.log("|---|---|---|---|---|---|");
for (const folder of folders) {
  const files = ["circuit.wasm", "input.json"].map((file) => path.join(folder, file));
  const node = await measureNode(readFileSync(files[0]), JSON.parse(readFileSync(files[1], "utf8")));
  const own = JSON.parse(execFileSync(zkp, ["bench", "witness", ...files, "--runs", runs, "--json"]));
  const unrolled = own.unrolled_ms ?? NaN;
  console.log(
    `| ${path.basename(folder)} | ${own.wires} | ${node.first.toFixed(0)} / ${node.warm.toFixed(1)} | ` +
      `${own.interpreted_ms.toFixed(1)} | ${unrolled.toFixed(2)} | ${(node.warm / unrolled).toFixed(0)} |`,
  );
}
process.exit(0);
