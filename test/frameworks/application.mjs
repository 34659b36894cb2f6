// An application from one of the folders here, installed from npm and switched as the guide says.
// With ZKP_SNARKJS=real, it keeps the real snarkjs.
import { cpSync } from "node:fs";
import { join } from "node:path";

import { top } from "../harness/files.mjs";
import { Project } from "../projects/project.mjs";

export const isReal = process.env.ZKP_SNARKJS === "real";
/** The options of a test that snarkjs does not pass. */
export const onlyOurs = { skip: isReal && "snarkjs does not do this" };

/** @param {import("node:test").TestContext} test @param {string} name */
export async function installApplication(test, name) {
  const project = new Project(test, "npm-11");
  cpSync(join(top, "test/frameworks", name), project.folder, { recursive: true });
  project.copyCircuit();
  Object.assign(project.env, {
    npm_config_ignore_scripts: "true",
    npm_config_prefer_offline: "true",
    NEXT_TELEMETRY_DISABLED: "1",
    DENO_NO_UPDATE_CHECK: "1",
    DO_NOT_TRACK: "1",
  });
  await project.run("npm ci");
  const steps = project.steps().filter((step) => !step.endsWith(" check")); // its status depends on the libraries
  if (!isReal) await project.run(steps.join("\n"));
  return project;
}
