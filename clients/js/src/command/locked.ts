// Which versions of a package a lock file has, whether they are installed or not.
import { readFileSync } from "node:fs";

import { npmEntriesOf } from "./npm_lock.js";
import { lockFileOf, type Project } from "./project.js";
import { textOf } from "./text_file.js";

// These capture the version in the entry of a package. They do not match overrides, which some lock files repeat.
const ENTRIES = {
  pnpm: (name: string) => String.raw`^  ['"]?/?${name}@([^\s('"]+)\S*:\r?$`,
  yarn: (name: string) => String.raw`^(?:\S.*, )?"?(?:\S+@npm:)?${name}@.*:\r?\n +version:? "?([^"\s]+)`,
  bun: (name: string) => String.raw`: \["${name}@([^"]+)"`,
};

/** A version is an address if the package is from no registry, and "*" if the lock file does not show it. */
export function lockedVersions(project: Project, name: string): string[] {
  const path = lockFileOf(project);
  // Bun's binary format has nothing between its strings, so a longer name counts too.
  if (path.endsWith(".lockb")) return readFileSync(path).includes(name) ? ["*"] : [];
  if (project.manager === "npm") {
    const { packages = {} } = JSON.parse(textOf(path).replace(/^\uFEFF/, ""));
    return npmEntriesOf(packages).flatMap((entry) => (entry.name === name ? [entry.version] : []));
  }
  const entry = RegExp(ENTRIES[project.manager](name.replace(/[^\w@/-]/g, "\\$&")), "gm");
  return [...textOf(path).matchAll(entry)].map(([, version]) => version);
}
