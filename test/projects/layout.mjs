// Projects whose node_modules a test lays out itself, without a package manager.
import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";

import { packages, Project } from "./project.mjs";

export const SPEC = "file:vendor/client.tgz";
export const zkpNetwork = "node node_modules/zkp-network/dist/cjs/command.cjs";

export function unpack(project, pattern, name) {
  const folder = project.path(`node_modules/${name}`);
  mkdirSync(folder, { recursive: true });
  const tarball = readdirSync(packages).find((file) => file.endsWith(".tgz") && pattern.test(file));
  execFileSync("tar", ["-xzf", join(packages, tarball), "-C", folder, "--strip-components=1"]);
}

/** Makes a project that has the client under these names. */
export function projectWith(t, names, files = {}) {
  const project = new Project(t, "npm-11");
  for (const name of names) unpack(project, /^zkp-network-\d/, name);
  project.write(files);
  return project;
}

/** The files of an installed library. */
export const library = (name, manifest, code = "") => ({
  [`node_modules/${name}/package.json`]: { name, version: "1.0.0", ...manifest },
  [`node_modules/${name}/index.js`]: code,
});

export const check = async (project, status) => JSON.parse((await project.run(`${zkpNetwork} check --json`, status)).stdout);
