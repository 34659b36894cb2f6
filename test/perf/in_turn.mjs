// Runs programs in turn, and compares the medians of their times and peak memory. Needs GNU time.
import { execFileSync, execSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { scratchFolder } from "../harness/files.mjs";
import { compileTextInto, snarkjsCommand, zkpProgram } from "../harness/programs.mjs";

export const zkp = [zkpProgram];
export const snarkjs = snarkjsCommand;

/** For parseArgs. --alone leaves snarkjs out, and --folder keeps circuits and powers for the next run. */
export const usualOptions = /** @type {const} */ ({
  rounds: { type: "string", default: "3" },
  alone: { type: "boolean", default: false },
  folder: { type: "string" },
});

let folder = "";
/** @param {string} name */
export const file = (name) => join(folder, name);

/** Chooses the folder of file(). Without `kept`, it is a temporary one. @param {string} [kept] */
export function useFolder(kept) {
  folder = kept ? resolve(kept) : scratchFolder();
  mkdirSync(folder, { recursive: true });
}

/** @type {(command: string[]) => string} */
export const run = ([program, ...args]) =>
  execFileSync(program, args, { encoding: "utf8", stdio: ["ignore", "pipe", "pipe"], maxBuffer: 1 << 28 });

/** Makes NAME.r1cs, and returns its path. @type {(name: string, source: string, ...flags: string[]) => string} */
export function compile(name, source, ...flags) {
  if (!existsSync(file(`${name}.r1cs`))) compileTextInto(folder, name, source, ...flags);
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

/** Returns the output of a command, its CPU time and real time in milliseconds, and its peak memory. @param {string[]} command */
export function timed(command) {
  // The shell measures the times, because GNU time has only hundredths of a second, and Node is slow to start a program.
  const shell = ["bash", "-c", 'TIMEFORMAT="%3R %3U %3S"; { time "$@" 2>&3; } 3>&2 2>"$0"', file("time")];
  const output = run(["/usr/bin/time", "-f", "%M", "-a", "-o", file("time"), ...shell, ...command]);
  const [real, user, system, kib] = readFileSync(file("time"), "utf8").replaceAll(",", ".").split(/\s/).map(Number);
  return { output, cpuMs: 1000 * (user + system), ms: 1000 * real, mib: kib / 1024 };
}

/** Runs a command of the shell that gets a circuit's folder, and prints the milliseconds of a proof. */
export const timedPeer = (command, circuit) => ({
  ms: Number(execSync(`${command} "$FOLDER"`, { env: { ...process.env, FOLDER: circuit } })),
});

/** @param {number[]} values */
export const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1];

/**
 * Calls the functions in turn, and in the opposite order in every other round. Each returns some figures.
 * Returns, for the name of each function, a list of the values of each figure.
 */
export function inTurn(rounds, programs) {
  const entries = Object.entries(programs).filter(([, measure]) => measure);
  const results = Object.fromEntries(entries.map(([name]) => [name, {}]));
  for (let round = 0; round < Number(rounds); round += 1) {
    for (const [name, measure] of round % 2 ? [...entries].reverse() : entries) {
      for (const [figure, value] of Object.entries(measure())) (results[name][figure] ??= []).push(value);
    }
  }
  return results;
}

/** The median, followed by the range. @param {number[]} values */
export function described(values) {
  const shown = (value) => value.toFixed(value < 100 ? 1 : 0);
  return `${shown(median(values))} (${shown(Math.min(...values))} to ${shown(Math.max(...values))})`;
}

const LABELS = { ms: "ms", cpuMs: "ms of CPU", mib: "MiB", loadMs: "ms for loading", firstMs: "ms for the first proof" };

/** Prints a line for each program of inTurn(), with the ratios of its medians to those of the first program. */
export function report(title, results) {
  const [[first, base]] = Object.entries(results);
  for (const [name, figures] of Object.entries(results)) {
    const ratio = (figure) =>
      name !== first && base[figure] ? `, ${(median(figures[figure]) / median(base[figure])).toFixed(2)} times ${first}` : "";
    const known = Object.keys(LABELS).filter((figure) => figures[figure]?.[0] >= 0);
    console.log(
      `${title}, ${name}: ${known.map((figure) => `${described(figures[figure])} ${LABELS[figure]}${ratio(figure)}`).join("; ")}`,
    );
  }
  return results;
}

/** `ours` and `theirs` are the arguments of zkp and of snarkjs. */
export const compare = (title, ours, theirs, { rounds, alone }) =>
  report(title, inTurn(rounds, { zkp: () => timed([...zkp, ...ours]), snarkjs: !alone && (() => timed([...snarkjs, ...theirs])) }));
