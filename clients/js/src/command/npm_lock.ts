// npm keeps what its lock file has, whatever the overrides say. It finds anew what is missing there.
import { posix } from "node:path";

import { editJson, type Edit } from "./text_file.js";

type Entries = Record<string, { resolved?: string; integrity?: string; inBundle?: boolean }>;

const isIn = (folder: string, path: string): boolean => `${path}/`.startsWith(`${folder}/`);

/** The path of the snarkjs that the package at this path gets. */
function snarkjsOf(packages: Entries, folder: string): string | undefined {
  const path = posix.join(folder, "node_modules/snarkjs");
  return packages[path] ? path : folder === "." ? undefined : snarkjsOf(packages, posix.dirname(folder));
}

/**
 * Takes the real snarkjs out of the lock file, except for the packages with the names in `kept`, whether they are
 * installed or not. If they have shared it with the packages at the paths in `replaced`, it moves into their own folders,
 * so that its version stays. `ourName` is that under which this package is installed.
 */
export function editNpmLock(lock: string, ourName: string, { kept, replaced }: Record<"kept" | "replaced", string[]>): Edit {
  return editJson<{ packages?: Entries }>(lock, ({ packages }) => {
    if (!packages) throw new Error(`${lock} has the format of npm 6: run \`npm install --lockfile-version 3\` first`);
    const ours = packages[`node_modules/${ourName}`];
    const isOurs = (path: string): boolean =>
      packages[path].resolved === ours?.resolved && packages[path].integrity === ours?.integrity;
    const pathsIn = (folder: string): string[] => Object.keys(packages).filter((path) => isIn(folder, path));
    const pathsOf = (name: string): string[] =>
      Object.keys(packages).filter((path) => `/${path}`.endsWith(`/node_modules/${name}`));

    const shared = [".", ...replaced].map((folder) => snarkjsOf(packages, folder));
    const changes: string[] = [];
    const staying = new Set<string>();
    for (const folder of kept.flatMap(pathsOf)) {
      const [from, to] = [snarkjsOf(packages, folder), `${folder}/node_modules/snarkjs`];
      if (!from || isOurs(from)) continue;
      staying.add(shared.includes(from) ? to : from);
      if (!shared.includes(from) || from === to) continue;
      for (const path of pathsIn(from)) packages[to + path.slice(from.length)] = packages[path];
      changes.push(`copy ${from} to ${to}`);
    }

    const stale = pathsOf("snarkjs").filter((path) => !packages[path].inBundle && !staying.has(path) && !isOurs(path));
    for (const path of stale.flatMap(pathsIn)) delete packages[path];
    return [...changes, ...stale.map((path) => `remove ${path}`)];
  });
}
