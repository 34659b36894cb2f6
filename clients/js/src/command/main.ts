#!/usr/bin/env node
// The command `zkp-network`.
import { writeFileSync } from "node:fs";
import { relative } from "node:path";

import { findCommands } from "../node/command.js";
import { check, describe, statusOf } from "./check.js";
import { endAs, run, type Ending } from "./child.js";
import { missingEdits } from "./edits.js";
import { findProject, type Project } from "./project.js";

const FILE_COMMANDS = ["groth16", "plonk", "fflonk", "zkey", "wtns", "powersoftau", "r1cs", "file", "audit"];

const USAGE = `Replaces snarkjs in the project of the current folder, which has a lock file of npm, pnpm or Yarn.

  zkp-network switch [--dry-run]   changes package.json and the overrides. Install afterwards
  zkp-network check [--json]       says where proofs are made, who gets which snarkjs, and what is left to do

Exit status of check: 0 snarkjs is replaced, 1 it is not, 3 it is but for copies inside of other files. 2 is an error.

It also has the commands of zkp for files, on any system. zkp-network COMMAND --help explains them:

  ${FILE_COMMANDS.join(", ")}`;

async function runFileCommand(args: string[]): Promise<Ending> {
  const zkp = await findCommands();
  if (!zkp) throw new Error("the program zkp is not installed, and this package was built without WebAssembly");
  return run(zkp, args);
}

function switchProject(project: Project, isDryRun: boolean): number {
  // With such an override, each later command of these versions would fail with "Invalid comparator".
  const oldNpm = /^npm\/([0-8]\.\d+|9\.[0-2])\./.exec(process.env.npm_config_user_agent ?? "");
  if (project.manager === "npm" && oldNpm) {
    throw new Error(`npm ${oldNpm[1]} cannot override a package with a file. Use npm 10 or later for this project`);
  }
  const edits = missingEdits(project);
  for (const { path, text, changes } of edits) {
    if (!isDryRun) writeFileSync(path, text);
    for (const change of changes) console.log(`${relative(".", path)}: ${change}`);
  }
  if (edits.length === 0) console.log("Nothing has to change.");
  else console.log(isDryRun ? "Nothing was written." : `Now run: ${project.manager} install`);
  return 0;
}

async function main(args: string[]): Promise<Ending> {
  if (FILE_COMMANDS.includes(args[0])) return runFileCommand(args);
  if (args.includes("--help") || args.includes("-h")) {
    console.log(USAGE);
    return 0;
  }
  const line = args.join(" ");
  if (line === "switch" || line === "switch --dry-run") return switchProject(findProject(process.cwd()), args.length > 1);
  if (line === "check" || line === "check --json") {
    const report = await check(findProject(process.cwd()));
    console.log(args.length > 1 ? JSON.stringify(report, null, 2) : describe(report));
    return statusOf(report);
  }
  throw new Error(`want switch, check or a command for files, got ${line ? `'${line}'` : "nothing"}\n\n${USAGE}`);
}

main(process.argv.slice(2)).then(endAs, (error: Error) => {
  console.error(`zkp-network: ${error.message}`);
  endAs(2);
});
