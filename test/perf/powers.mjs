// The powers of tau of zkp beside those of snarkjs.
//
//   node test/perf/powers.mjs [--power N] [--rounds N] [--alone] [--memory-mb N] [--folder DIR] [contribute] [prepare] [verify]
//
// Without a command: contribute and prepare. The input has a contribution, because the first one is faster. The two prepared
// files must be equal.
import { parseArgs } from "node:util";

import { compare, file, run, useFolder, usualOptions, zkp } from "./in_turn.mjs";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { ...usualOptions, power: { type: "string", default: "13" }, "memory-mb": { type: "string" } },
});
const limit = options["memory-mb"] ? ["--memory-mb", options["memory-mb"]] : [];

/** @type {Record<string, (input: string, output: string) => string[]>} */
const commands = {
  contribute: (input, output) => ["powersoftau", "contribute", input, output, "-e=benchmark"],
  prepare: (input, output) => ["powersoftau", "prepare", "phase2", input, output],
  verify: (input) => ["powersoftau", "verify", input],
};
const names = positionals.length > 0 ? positionals : ["contribute", "prepare"];
if (!names.every((name) => name in commands)) throw new Error(`the commands are ${Object.keys(commands).join(", ")}`);

useFolder(options.folder);
const [input, ours, theirs] = ["input.ptau", "ours.ptau", "theirs.ptau"].map(file);
run(["rm", "-f", input]);
run([...zkp, "powersoftau", "new", "bn128", options.power, input]);
run([...zkp, "powersoftau", "contribute", input, input]);
for (const name of names) {
  run(["rm", "-f", ours, theirs]);
  compare(`${name}, 2^${options.power}`, [...commands[name](input, ours), ...limit], commands[name](input, theirs), options);
  if (name === "prepare" && !options.alone) run(["cmp", ours, theirs]);
}
