// Whole processes that make one Groth16 proof with default settings, beside rapidsnark's `prover` and snarkjs.
//
//   node test/perf/processes.mjs [--rounds N] [--alone] [--rapidsnark PROVER] FOLDER...
//
// FOLDER has circuit.zkey, circuit.wasm, input.json and perhaps circuit.r1cs, or is made as circuits.mjs says. A "first" run has an
// empty cache folder, and a "later" one has what the runs before have left. rapidsnark and `prove` get the witness for free.
// --alone leaves out snarkjs, except that it verifies a proof of each program. Prints medians, ranges and ratios. Needs GNU time.
import { mkdirSync, rmSync, symlinkSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";

import { circuitIn } from "./circuits.mjs";
import { file, inTurn, report, run, snarkjs, timed, useFolder, usualOptions, zkp } from "./in_turn.mjs";

const { values: options, positionals: folders } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: "string", default: "11" }, alone: usualOptions.alone, rapidsnark: { type: "string" } },
});

/** Returns the path of a key in a new folder, in which only these files lie beside it. */
function keyWith(name, zkey, ...others) {
  mkdirSync(file(name));
  for (const path of [zkey, ...others]) symlinkSync(path, join(file(name), path.slice(path.lastIndexOf("circuit."))));
  return join(file(name), "circuit.zkey");
}

for (const folder of folders) {
  const { name, wasm, zkey, r1cs } = await circuitIn(resolve(folder));
  const input = resolve(folder, "input.json");
  useFolder();
  const [witness, key] = [file("witness.wtns"), file("key.json")];
  run([...zkp, "wtns", "calculate", wasm, input, witness]);
  run([...zkp, "zkey", "export", "verificationkey", zkey, key]);
  const alone = keyWith("alone", zkey);
  const fullProve = ["groth16", "fullprove", input, wasm, alone];
  const commands = {
    rapidsnark: options.rapidsnark && [options.rapidsnark, zkey, witness],
    "fullprove, first": [...zkp, ...fullProve],
    "fullprove, later": [...zkp, ...fullProve],
    "prove, first": [...zkp, "groth16", "prove", alone, witness],
    "prove, later": [...zkp, "groth16", "prove", alone, witness],
    "prove with the .r1cs, later": r1cs && [...zkp, "groth16", "prove", keyWith("both", zkey, r1cs), witness],
    snarkjs: !options.alone && [...snarkjs, ...fullProve],
  };
  const outputsOf = (title) => [file(`${title} proof.json`), file(`${title} public.json`)];
  const measure = (title) => () => {
    process.env.XDG_CACHE_HOME = file(`${title} cache`);
    if (title.endsWith("first")) rmSync(process.env.XDG_CACHE_HOME, { recursive: true, force: true });
    return timed([...commands[title], ...outputsOf(title)]);
  };
  const titles = Object.keys(commands).filter((title) => commands[title]);
  const programs = Object.fromEntries(titles.map((title) => [title, measure(title)]));
  inTurn(1, programs); // This brings the files into memory, and fills the caches.
  report(name, inTurn(options.rounds, programs));
  for (const title of titles) run([...snarkjs, "groth16", "verify", key, ...outputsOf(title).reverse()]);
}
