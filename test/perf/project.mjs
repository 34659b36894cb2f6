// The time from an edit of a circuit with 13,000 constraints to its new key, contract and passed tests, in turn with circomkit.
//
//   node test/perf/project.mjs [--rounds 5] [--circomkit FOLDER] [--folder FOLDER]
//
// Needs circom in the PATH. --circomkit names a folder in which npm has installed it. It runs in one process, with powers of
// tau that are there already. Its time leaves out the compiler, and the start of Node.
import { existsSync, mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";

import { toJson, top, writeFiles } from "../harness/files.mjs";
import { endCurves } from "../harness/programs.mjs";
import { merkleInputs, merkleSource } from "./circuits.mjs";
import { file, report, run, timed, useFolder, usualOptions, zkp } from "./in_turn.mjs";

const { values: options } = parseArgs({ options: { ...usualOptions, circomkit: { type: "string" } } });
const DEPTH = 25;
const inputs = merkleInputs(DEPTH);
const TESTS = `inputs = "../input.json"
[[test]]
name = "a path is accepted"
[[test]]
name = "another leaf is accepted"
change = { leaf = 8 }
[[test]]
name = "a side is a bit"
change = { "sides[3]" = 2 }
fails = true
[[test]]
name = "the root cannot be chosen"
forge = { root = 1 }
`;

let edits = 0;
function edit() {
  const source = merkleSource(DEPTH).replace("node[0] <== leaf", `node[0] <== leaf + ${(edits += 1)}`);
  writeFiles(file("."), { "circuits/path.circom": source.replace(/^component main.*/m, ""), "whole.circom": source });
}

async function withCircomkit(kit) {
  await kit.compile("path");
  const begin = performance.now();
  await kit.setup("path", file("powers.ptau"));
  await kit.contract("path");
  const setupMs = performance.now() - begin;
  const tester = await kit.WitnessTester("path", { file: "path", template: "Path", params: [DEPTH] });
  const again = performance.now();
  await tester.expectPass(inputs);
  await tester.expectPass({ ...inputs, leaf: 8 });
  await tester.expectFail({ ...inputs, sides: inputs.sides.with(3, 2) });
  await tester.expectConstraintFail(await tester.editWitness(await tester.calculateWitness(inputs), { "main.root": 1n }));
  return setupMs + performance.now() - again;
}

function openCircomkit(packages) {
  run([...zkp, "powersoftau", "new", "bn128", "14", "0.ptau"]);
  run([...zkp, "powersoftau", "contribute", "0.ptau", "0.ptau", "-e=text"]);
  run([...zkp, "powersoftau", "prepare", "phase2", "0.ptau", "powers.ptau"]);
  writeFiles(file("."), { "circuits.json": { path: { file: "path", template: "Path", params: [DEPTH] } } });
  const { Circomkit } = createRequire(packages)("circomkit");
  return new Circomkit({ optimization: 1, verbose: false, logLevel: "silent" });
}

const packages = options.circomkit && resolve(options.circomkit, "package.json");
useFolder(options.folder);
process.chdir(file("."));
if (!existsSync("node_modules")) symlinkSync(join(top, "test/interop/node_modules"), "node_modules");
process.env.ZKP_CIRCOM = "circom";
writeFiles(".", {
  "zkp.toml": `[circuits.path]\ntemplate = "Path"\nparameters = [${DEPTH}]\n`,
  "tests/path.toml": TESTS,
  "input.json": toJson(inputs),
});
mkdirSync("plain", { recursive: true });

const kit = packages && openCircomkit(packages);
const ms = { circom: [], whole: [], after: [], unchanged: [], circomkit: [] };
for (let round = 0; round < Number(options.rounds); round += 1) {
  edit();
  ms.circom.push(timed(["circom", "whole.circom", "--r1cs", "--wasm", "--sym", "--O1", "-l", "node_modules", "-o", "plain"]).ms);
  ms.whole.push(timed([...zkp, "test"]).ms);
  ms.after.push(ms.whole.at(-1) - ms.circom.at(-1));
  ms.unchanged.push(timed([...zkp, "build"]).ms);
  if (kit) ms.circomkit.push(await withCircomkit(kit));
}
await endCurves();
if (!readFileSync("plain/whole.r1cs").equals(readFileSync("zkp-build/path/path.r1cs"))) throw new Error("the circuits differ");
console.log(run([...zkp, "build"]).trim());
report("after an edit", { circom: { ms: ms.circom }, "zkp test": { ms: ms.whole } });
report("after the compiler", { zkp: { ms: ms.after }, ...(kit && { circomkit: { ms: ms.circomkit } }) });
report("without changes", { "zkp build": { ms: ms.unchanged } });
