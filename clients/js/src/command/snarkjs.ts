#!/usr/bin/env node
// The command `snarkjs`: zkp, and the real snarkjs for other curves.
import { join } from "node:path";

import { ZKP_LACKS } from "../errors.js";
import { findCommands } from "../node/command.js";
import { findPackage, isOurs, type Package } from "../node/packages.js";
import { locateSnarkjs, ORIGINAL } from "../node/snarkjs.js";
import { endAs, run, type Ending } from "./child.js";

function runSnarkjs({ folder, manifest: { bin } }: Package, args: string[]): Promise<Ending> {
  const script = typeof bin === "string" ? bin : (bin?.snarkjs ?? "cli.js");
  return run(process.execPath, [...process.execArgv, join(folder, script), ...args]);
}

// With this variable, zkp prints what snarkjs prints. Only its error comes on standard error, so that it can be held back here.
const AS_SNARKJS = { ZKP_SNARKJS_COMMAND: "true" };
const ERROR_ENTRY = "\x1b[31;22m[ERROR]";

async function main(args: string[]): Promise<Ending> {
  // In a project that has not replaced snarkjs, this command has only won a clash of names.
  const ofProject = findPackage("snarkjs", join(process.cwd(), "package.json"));
  if (ofProject && !isOurs(ofProject)) return runSnarkjs(ofProject, args);

  let lack = "the program zkp is not installed, and this package was built without WebAssembly";
  const zkp = await findCommands();
  if (zkp) {
    lack = "";
    const error: string[] = [];
    const onError = (line: string) => {
      if (ZKP_LACKS.test(line)) lack = line;
      else if (error.length > 0 || line.startsWith(ERROR_ENTRY)) error.push(line);
      else console.error(line);
    };
    const ending = await run(zkp, args, { onError, variables: AS_SNARKJS });
    const hasData = args.some((word) => /^(-|\/dev\/stdout)$|\/fd\/1$/.test(word));
    if (error.length > 0) console[hasData ? "error" : "log"](error.join("\n"));
    if (!lack || ending === 0 || typeof ending === "string") return ending;
  }
  const real = locateSnarkjs();
  if (real) return runSnarkjs(real, args);
  console.error(`${lack}\nThis \`snarkjs\` is zkp-network's. For the real one, install ${ORIGINAL}@npm:snarkjs@0.7`);
  return 1;
}

main(process.argv.slice(2)).then(endAs, (error: Error) => {
  console.error(`snarkjs: ${error.message}`);
  endAs(1);
});
