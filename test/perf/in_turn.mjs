// Runs zkp and snarkjs in turn, and compares the medians of their CPU time and peak memory. Needs GNU time.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const here = dirname(fileURLToPath(import.meta.url));
const modules = join(here, "../interop/node_modules");
export const zkp = [process.env.ZKP ?? "build/release/bin/zkp"];
export const snarkjs = [process.execPath, join(modules, "snarkjs/build/cli.cjs")];

/** For parseArgs. --alone leaves snarkjs out, and --folder keeps circuits and powers for the next run. */
export const usualOptions = /** @type {const} */ ({
  rounds: { type: "string", default: "3" },
  alone: { type: "boolean", default: false },
  folder: { type: "string" },
});

let folder = "";
/** @param {string} name */
export const file = (name) => join(folder, name);

/** @type {(kept: string | undefined, work: () => void) => void} */
export function inFolder(kept, work) {
  folder = kept ? resolve(kept) : mkdtempSync(join(tmpdir(), "zkp-in-turn-"));
  mkdirSync(folder, { recursive: true });
  try {
    work();
  } finally {
    if (!kept) rmSync(folder, { recursive: true });
  }
}

/** @type {(command: string[], cwd?: string) => string} */
export const run = ([program, ...args], cwd) =>
  execFileSync(program, args, { cwd, encoding: "utf8", stdio: ["ignore", "pipe", "pipe"], maxBuffer: 1 << 28 });

/** @param {number} depth */
export const merkleSource = (depth) => readFileSync(join(here, "circuits/merkle.circom"), "utf8").replace("Path(20)", `Path(${depth})`);

/** Makes NAME.r1cs, and returns its path. @type {(name: string, source: string, ...flags: string[]) => string} */
export function compile(name, source, ...flags) {
  if (!existsSync(file(`${name}.r1cs`))) {
    writeFileSync(file(`${name}.circom`), source);
    const compiler = [process.execPath, join(modules, "circom2/cli.js")];
    run([...compiler, file(`${name}.circom`), "--r1cs", ...flags, "-o", folder, "-l", modules], modules);
  }
  return file(`${name}.r1cs`);
}

/**
 * Powers of a known tau, which take much less time than a ceremony. Needs this program beside zkp:
 * cmake --build build/release --target prover_systems_groth16_powers_bench
 * @type {(power: number, ...flags: string[]) => string}
 */
export function knownPowers(power, ...flags) {
  const path = file(`${power}${flags.join("")}.ptau`);
  if (!existsSync(path)) run([join(dirname(zkp[0]), "prover_systems_groth16_powers_bench"), String(power), path, ...flags]);
  return path;
}

/** @param {string[]} command */
function measure(command) {
  run(["/usr/bin/time", "-f", "%U %S %e %M", "-o", file("time"), ...command]);
  const [user, system, wall, kib] = readFileSync(file("time"), "utf8").split(" ").map(Number);
  return [user + system, wall, kib / 1024];
}

/** @param {number[]} values */
export const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1];
/** @param {number[][]} runs */
const medians = (runs) => runs[0].map((_, i) => median(runs.map((one) => one[i])));
/** @param {number[]} figures */
const described = ([cpu, wall, mib]) => `${cpu.toFixed(2)} s of CPU, ${wall.toFixed(2)} s, ${mib.toFixed(0)} MiB`;

/**
 * Prints one line. `ours` and `theirs` are the arguments of the two programs.
 * @type {(title: string, ours: string[], theirs: string[], options: {rounds: string, alone: boolean}) => void}
 */
export function compare(title, ours, theirs, { rounds, alone }) {
  /** @type {number[][][]} */
  const [ourRuns, theirRuns] = [[], []];
  for (let round = 0; round < Number(rounds); round += 1) {
    ourRuns.push(measure([...zkp, ...ours]));
    if (!alone) theirRuns.push(measure([...snarkjs, ...theirs]));
  }
  const us = medians(ourRuns);
  if (alone) return console.log(`${title}: zkp ${described(us)}`);
  const them = medians(theirRuns);
  const ratios = `${(them[0] / us[0]).toFixed(1)} times the CPU time, ${(them[2] / us[2]).toFixed(1)} times the memory`;
  console.log(`${title}: zkp ${described(us)}; snarkjs ${described(them)}; ${ratios}`);
}
