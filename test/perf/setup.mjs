// `groth16 setup` beside that of snarkjs.
//
//   node test/perf/setup.mjs [--power N] [--rounds N] [--alone] [--memory-mb N] [--folder DIR] [CIRCUIT...]
//
// Circuits: merkle (Poseidon, compiled with --O1), merkle-O2 and sha256, by default all. Each nearly fills a domain of 2^power
// points. The two keys must be equal.
import { parseArgs } from "node:util";

import { circomlib, merkleFilling, merkleSource } from "./circuits.mjs";
import { compare, compile, file, knownPowers, run, useFolder, usualOptions, zkp } from "./in_turn.mjs";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { ...usualOptions, power: { type: "string", default: "15" }, "memory-mb": { type: "string" } },
});
const power = Number(options.power);
const limit = options["memory-mb"] ? ["--memory-mb", options["memory-mb"]] : [];

/** How many parts with so many constraints fit into the domain. @param {number} constraints */
const fitting = (constraints) => Math.max(1, Math.floor(2 ** power / constraints));
/** @param {number} blocks */
const sha256 = (blocks) => circomlib("sha256/sha256", `= Sha256(${512 * blocks - 72})`);
/** @type {Record<string, {source: string, level: string}>} */
const circuits = {
  merkle: { source: merkleFilling(power), level: "--O1" },
  "merkle-O2": { source: merkleSource(fitting(245)), level: "--O2" },
  sha256: { source: sha256(fitting(31_700)), level: "--O1" },
};

const names = positionals.length > 0 ? positionals : Object.keys(circuits);
if (!names.every((name) => name in circuits)) throw new Error(`the circuits are ${Object.keys(circuits).join(", ")}`);

useFolder(options.folder);
const ptau = knownPowers(power);
for (const name of names) {
  const r1cs = compile(`${name}-${power}`, circuits[name].source, circuits[name].level);
  const constraints = run([...zkp, "r1cs", "info", r1cs]).match(/Constraints: (\d+)/)?.[1];
  const [ourKey, theirKey] = ["ours.zkey", "theirs.zkey"].map(file);
  const setup = ["groth16", "setup", r1cs, ptau];
  compare(`${name}, ${constraints} constraints`, [...setup, ourKey, ...limit], [...setup, theirKey], options);
  if (!options.alone) run(["cmp", ourKey, theirKey]);
}
