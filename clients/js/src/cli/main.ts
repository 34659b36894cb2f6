#!/usr/bin/env node
// The command `zkp-network`.
import { parseArgs } from "node:util";

import { SYSTEMS } from "../base/systems.js";
import { findCommands } from "../provers/node/command.js";
import { check } from "./check.js";
import { endAs, run, type Ending } from "./child.js";
import { findProject } from "./project/project.js";
import { switchProject } from "./switch.js";

const FILE_COMMANDS = [
  "init",
  "build",
  "test",
  "prove",
  "verify",
  ...Object.keys(SYSTEMS),
  "zkey",
  "wtns",
  "powersoftau",
  "r1cs",
  "file",
  "audit",
  "export",
];

const USAGE = `Replaces snarkjs in the project of the current folder, which has a lock file of npm, pnpm, Yarn or Bun.

  zkp-network switch [--dry-run]   changes package.json and the overrides. Install afterwards
    --replace PACKAGE              gives it zkp-network, although it needs an old snarkjs or a fork
    --keep PACKAGE                 leaves it its own snarkjs. Both options can be repeated, and are remembered
  zkp-network check [--json]       says where proofs are made, who gets which snarkjs, and what is left to do

Exit status of check: 0 snarkjs is replaced, 1 it is not, 3 it is, but some packages have copies or keep their own.
2 is an error.

It also has the commands of zkp for files, on any system. zkp-network COMMAND --help explains them:

  ${FILE_COMMANDS.join(", ")}`;

async function runFileCommand(args: string[]): Promise<Ending> {
  const zkp = await findCommands();
  if (!zkp) throw new Error("the program zkp is not installed, and this package was built without WebAssembly");
  return run(zkp, args);
}

function parseSwitch(args: string[]): Parameters<typeof switchProject>[1] {
  const names = { type: "string", multiple: true } as const;
  const { values } = parseArgs({ args, options: { "dry-run": { type: "boolean" }, replace: names, keep: names } });
  return { isDryRun: values["dry-run"] ?? false, replace: values.replace ?? [], keep: values.keep ?? [] };
}

async function main(args: string[]): Promise<Ending> {
  if (FILE_COMMANDS.includes(args[args[0] === "help" ? 1 : 0])) return runFileCommand(args);
  if (args[0] === "help" || args.includes("--help") || args.includes("-h")) {
    console.log(USAGE);
    return 0;
  }
  if (args[0] === "switch") {
    const options = parseSwitch(args.slice(1));
    switchProject(findProject(process.cwd()), options);
    return 0;
  }
  const line = args.join(" ");
  if (line === "check" || line === "check --json") return check(findProject(process.cwd()), args.length > 1);
  throw new Error(`want switch, check or a command for files, got ${line ? `'${line}'` : "nothing"}\n\n${USAGE}`);
}

main(process.argv.slice(2)).then(endAs, (error: Error) => {
  console.error(`zkp-network: ${error.message}`);
  endAs(2);
});
