// Two builds of zkp in turn on one core, on both curves and with each backend that this CPU has. Prints the median of the
// ratios of their times: above 1, this build is slower than OTHER_ZKP.
//
//   node test/perf/builds.mjs [--seconds N] [--only PATTERN] [--folder DIR] OTHER_ZKP
import { spawnSync } from "node:child_process";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";

import { toJson } from "../harness/files.mjs";
import { merkleInputs, merkleSource } from "./circuits.mjs";
import { compile, file, run, useFolder, usualOptions, zkp } from "./in_turn.mjs";

const { values: options, positionals: other } = parseArgs({
  allowPositionals: true,
  options: { folder: usualOptions.folder, seconds: { type: "string", default: "10" }, only: { type: "string", default: "" } },
});
if (other.length !== 1) throw new Error("name the other build's zkp");
if (!(Number(options.seconds) > 0)) throw new Error("--seconds wants a positive number");

/** Runs a command whose last argument is its result, unless that exists. @type {(...args: string[]) => string} */
function made(...args) {
  const result = args[args.length - 1];
  if (!existsSync(result)) run([...zkp, ...args]);
  return result;
}

/** Returns the files of a Merkle path. @type {(curve: string, depth: number) => {r1cs: string, calculate: string[], witness: string}} */
function circuit(curve, depth) {
  const name = `${curve}-path${depth}`;
  const r1cs = compile(name, merkleSource(depth), "--O1", "--prime", curve);
  writeFileSync(file(`${name}.json`), toJson(merkleInputs(depth)));
  const calculate = ["wtns", "calculate", file(`${name}_js/${name}.wasm`), file(`${name}.json`)];
  return { r1cs, calculate, witness: made(...calculate, file(`${name}.wtns`)) };
}

/** Returns the arguments of each command that is measured, by its title. @type {(curve: string) => Record<string, string[]>} */
function commands(curve) {
  const named = (/** @type {string} */ name) => file(`${curve}-${name}`);
  const powers = (/** @type {string} */ power) => made("powersoftau", "new", curve, power, named(`${power}.ptau`));
  const contributed = made("powersoftau", "contribute", "-e=text", powers("13"), named("contributed.ptau"));
  const ptau = made("powersoftau", "prepare", "phase2", contributed, named("prepared.ptau"));
  const [small, large] = [circuit(curve, 1), circuit(curve, 7)];
  /** @type {Record<string, string[]>} */
  const all = {
    witness: [...large.calculate, file("result")],
    "powersoftau contribute": ["powersoftau", "contribute", "-e=text", powers("9"), file("result")],
  };
  for (const system of curve === "bn128" ? ["groth16", "plonk", "fflonk"] : ["groth16", "plonk"]) {
    const { r1cs, witness } = system === "groth16" ? large : small;
    let zkey = made(system, "setup", r1cs, ptau, named(`${system}.zkey`));
    if (system === "groth16") {
      all["zkey contribute"] = ["zkey", "contribute", "-e=text", zkey, file("result")];
      zkey = made("zkey", "contribute", "-e=text", zkey, named("contributed.zkey"));
    }
    const key = made("zkey", "export", "verificationkey", zkey, named(`${system}-key.json`));
    const proof = named(`${system}-proof.json`);
    const signals = made(system, "prove", zkey, witness, proof, named(`${system}-public.json`));
    all[`${system} prove`] = [system, "prove", zkey, witness, file("result"), signals];
    all[`${system} verify`] = [system, "verify", key, signals, proof];
  }
  return all;
}

/** @param {string[]} command */
function milliseconds(command) {
  rmSync(file("result"), { force: true });
  const start = performance.now();
  run(command);
  return performance.now() - start;
}

/** @type {(args: string[], backend: string) => number} */
function ratio(args, backend) {
  process.env.ZKP_KERNELS = backend;
  const ratios = [];
  const end = performance.now() + 1000 * Number(options.seconds);
  // Each build runs first in one of the two pairs, so a drift of the machine's speed favours neither.
  while (performance.now() < end) {
    const [ours, theirs, theirsAgain, oursAgain] = [zkp, other, other, zkp].map((program) => milliseconds([...program, ...args]));
    ratios.push(ours / theirs, oursAgain / theirsAgain);
  }
  ratios.sort((a, b) => a - b);
  return (ratios[ratios.length / 2 - 1] + ratios[ratios.length / 2]) / 2;
}

useFolder(options.folder);
const backends = ["portable", "adx", "avx2fma", "avx512f", "avx512ifma", "arm64"].filter(
  (backend) => spawnSync(zkp[0], ["bench", "field", "--runs", "1"], { env: { ...process.env, ZKP_KERNELS: backend } }).status === 0,
);
const rows = ["bn128", "bls12381"].flatMap((curve) =>
  Object.entries(commands(curve)).map(([title, args]) => ({ title: `${curve} ${title}`, args })),
);
run(["taskset", "--cpu-list", "--pid", "0", String(process.pid)]);
for (const { title, args } of rows) {
  const chosen = backends.filter((backend) => new RegExp(options.only).test(`${title} ${backend}`));
  if (chosen.length > 0) console.log(`${title}: ${chosen.map((backend) => `${backend} ${ratio(args, backend).toFixed(3)}`).join(", ")}`);
}
