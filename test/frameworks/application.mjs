// An application from one of the folders here, installed from npm and switched as the guide says.
// With ZKP_SNARKJS=real, it keeps the real snarkjs.
import { Project } from "../projects/project.mjs";

export const isReal = process.env.ZKP_SNARKJS === "real";
/** The options of a test that snarkjs does not pass. */
export const onlyOurs = { skip: isReal && "snarkjs does not do this" };

/** @param {import("node:test").TestContext} test @param {string} name */
export async function installApplication(test, name) {
  const project = new Project(test, "npm-11");
  Object.assign(project.env, { NEXT_TELEMETRY_DISABLED: "1", DENO_NO_UPDATE_CHECK: "1" });
  await project.install(`../frameworks/${name}`);
  project.copyCircuit();
  const steps = project.steps().filter((step) => !step.endsWith(" check")); // its status depends on the libraries
  if (!isReal) await project.run(steps.join("\n"));
  return project;
}
