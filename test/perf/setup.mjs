// `groth16 setup` beside that of snarkjs.
//
//   node test/perf/setup.mjs [--power N] [--rounds N] [--alone] [--memory-mb N] [--folder DIR] [CIRCUIT...]
//
// Circuits: merkle (Poseidon, compiled with --O1), merkle-O2 and sha256, by default all. Each nearly fills a domain of 2^power
// points. The programs run in turn, and their keys are compared; --alone leaves snarkjs out. Prints medians of CPU time (user and
// system) and of peak memory. --folder keeps circuits and powers for the next run. Needs GNU time, and beside zkp the program that
// writes the powers: cmake --build build/release --target prover_systems_groth16_powers_bench
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    power: { type: "string", default: "15" },
    rounds: { type: "string", default: "3" },
    alone: { type: "boolean", default: false },
    "memory-mb": { type: "string" },
    folder: { type: "string" },
  },
});
const power = Number(options.power);
const zkp = process.env.ZKP ?? "build/release/bin/zkp";
const here = dirname(fileURLToPath(import.meta.url));
const modules = join(here, "../interop/node_modules");
const folder = options.folder ? resolve(options.folder) : mkdtempSync(join(tmpdir(), "zkp-setup-"));

/** @type {(program: string, args: string[], cwd?: string) => string} */
const run = (program, args, cwd) => execFileSync(program, args, { cwd, encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] });

/** How many parts with so many constraints fit into the domain. @param {number} constraints */
const fitting = (constraints) => Math.max(1, Math.floor(2 ** power / constraints));
/** @param {number} depth */
const merkle = (depth) => readFileSync(join(here, "circuits/merkle.circom"), "utf8").replace("Path(20)", `Path(${depth})`);
/** @param {number} blocks */
const sha256 = (blocks) =>
  `pragma circom 2.0.0; include "circomlib/circuits/sha256/sha256.circom"; component main = Sha256(${512 * blocks - 72});`;
/** @type {Record<string, {source: string, level: string}>} */
const circuits = {
  merkle: { source: merkle(fitting(525)), level: "--O1" },
  "merkle-O2": { source: merkle(fitting(245)), level: "--O2" },
  sha256: { source: sha256(fitting(31_700)), level: "--O1" },
};

/** @param {string} name */
function r1csOf(name) {
  const stem = join(folder, `${name}-${power}`);
  if (!existsSync(`${stem}.r1cs`)) {
    writeFileSync(`${stem}.circom`, circuits[name].source);
    const compiler = join(modules, "circom2/cli.js");
    run(process.execPath, [compiler, `${stem}.circom`, "--r1cs", circuits[name].level, "-o", folder, "-l", modules], modules);
  }
  return `${stem}.r1cs`;
}

/** @param {string[]} command */
function measure(command) {
  run("/usr/bin/time", ["-f", "%U %S %M", "-o", join(folder, "time"), ...command]);
  const [user, system, kib] = readFileSync(join(folder, "time"), "utf8").split(" ").map(Number);
  return { seconds: user + system, mib: kib / 1024 };
}

/** @param {number[]} values */
const median = (values) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)];
/** @param {{seconds: number, mib: number}[]} runs */
const medians = (runs) => ({ seconds: median(runs.map(({ seconds }) => seconds)), mib: median(runs.map(({ mib }) => mib)) });

/** @param {string} name @param {string} ptau */
function compare(name, ptau) {
  const r1cs = r1csOf(name);
  const [ourKey, theirKey] = ["ours.zkey", "theirs.zkey"].map((key) => join(folder, key));
  const limit = options["memory-mb"] ? ["--memory-mb", options["memory-mb"]] : [];
  const ourRuns = [];
  const theirRuns = [];
  for (let round = 0; round < Number(options.rounds); round += 1) {
    ourRuns.push(measure([zkp, "groth16", "setup", r1cs, ptau, ourKey, ...limit]));
    if (options.alone) continue;
    theirRuns.push(measure([process.execPath, join(modules, "snarkjs/build/cli.cjs"), "groth16", "setup", r1cs, ptau, theirKey]));
    run("cmp", [ourKey, theirKey]);
  }
  if (ourRuns.some(({ mib }) => mib > Number(options["memory-mb"] ?? 1024))) throw new Error(`${name}: zkp took too much memory`);
  const constraints = run(zkp, ["r1cs", "info", r1cs]).match(/Constraints: (\d+)/)?.[1];
  const ours = medians(ourRuns);
  let line = `${name}, ${constraints} constraints: zkp ${ours.seconds.toFixed(2)} s, ${ours.mib.toFixed(0)} MiB`;
  if (!options.alone) {
    const { seconds, mib } = medians(theirRuns);
    line += `; snarkjs ${seconds.toFixed(1)} s, ${mib.toFixed(0)} MiB; ${(seconds / ours.seconds).toFixed(1)} times the time`;
  }
  console.log(line);
}

try {
  const names = positionals.length > 0 ? positionals : Object.keys(circuits);
  if (!names.every((name) => name in circuits)) throw new Error(`the circuits are ${Object.keys(circuits).join(", ")}`);
  mkdirSync(folder, { recursive: true });
  const ptau = join(folder, `${power}.ptau`);
  if (!existsSync(ptau)) run(join(dirname(zkp), "prover_systems_groth16_powers_bench"), [String(power), ptau]);
  for (const name of names) compare(name, ptau);
} finally {
  if (!options.folder) rmSync(folder, { recursive: true });
}
