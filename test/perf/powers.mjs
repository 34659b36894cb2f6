// The powers of tau of zkp and of snarkjs: CPU time and peak memory.
//
//   node test/perf/powers.mjs [--power N] [--rounds N] [--alone] [--memory-mb N] [contribute] [prepare] [verify]
//
// The programs run in turn on the same file, and snarkjs' prepared file must equal ours. Without a command: contribute
// and prepare. --alone: only zkp, for sizes that take snarkjs hours. Prints medians. Needs GNU time.
import { strict as assert } from "node:assert";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    power: { type: "string", default: "13" },
    rounds: { type: "string", default: "3" },
    alone: { type: "boolean", default: false },
    "memory-mb": { type: "string" },
  },
});
const zkp = process.env.ZKP ?? "build/release/bin/zkp";
const snarkjs = fileURLToPath(new URL("../interop/node_modules/.bin/snarkjs", import.meta.url));
const work = mkdtempSync(join(tmpdir(), "zkp-powers-"));
const [input, times] = ["input.ptau", "times"].map((name) => join(work, name));

/** @type {Record<string, (output: string) => string[]>} */
const commands = {
  contribute: (output) => ["contribute", input, output, "-e=benchmark"],
  prepare: (output) => ["prepare", "phase2", input, output],
  verify: () => ["verify", input],
};

/** @type {(program: string, ...args: string[]) => void} */
const run = (program, ...args) => void execFileSync(program, args, { stdio: ["ignore", "ignore", "pipe"] });
/** @param {number[]} values */
const median = (values) => [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];

/** @type {(program: string, args: string[]) => {cpu: number, wall: number, mib: number}} */
function timed(program, args) {
  run("/usr/bin/time", "-f", "%U %S %e %M", "-o", times, program, "powersoftau", ...args);
  const [user, system, wall, kib] = readFileSync(times, "utf8").split(" ").map(Number);
  return { cpu: user + system, wall, mib: kib / 1024 };
}

/** @param {string} name */
function compare(name) {
  assert.ok(name in commands, `there is no command ${name}`);
  const [ourFile, theirFile] = ["ours.ptau", "theirs.ptau"].map((file) => join(work, file));
  const limit = options["memory-mb"] ? ["--memory-mb", options["memory-mb"]] : [];
  const [ours, theirs] = [[], []];
  for (let round = 0; round < Number(options.rounds); round += 1) {
    ours.push(timed(zkp, [...commands[name](ourFile), ...limit]));
    if (!options.alone) theirs.push(timed(snarkjs, commands[name](theirFile)));
  }
  const report = (/** @type {string} */ program, /** @type {ReturnType<typeof timed>[]} */ results) => {
    const [cpu, wall, mib] = ["cpu", "wall", "mib"].map((key) => median(results.map((result) => result[key])));
    console.log(`${name}, 2^${options.power}, ${program}: ${cpu.toFixed(2)} s of CPU, ${wall.toFixed(2)} s, ${mib.toFixed(0)} MiB`);
    return cpu;
  };
  const ourCpu = report("zkp", ours);
  if (options.alone) return;
  const theirCpu = report("snarkjs", theirs);
  console.log(`${name}, 2^${options.power}: snarkjs takes ${(theirCpu / ourCpu).toFixed(1)} times the CPU time of zkp`);
  if (name === "prepare") assert.ok(readFileSync(ourFile).equals(readFileSync(theirFile)), "the prepared files differ");
}

try {
  run(zkp, "powersoftau", "new", "bn128", options.power, input);
  run(zkp, "powersoftau", "contribute", input, input);
  for (const name of positionals.length > 0 ? positionals : ["contribute", "prepare"]) compare(name);
} finally {
  rmSync(work, { recursive: true });
}
