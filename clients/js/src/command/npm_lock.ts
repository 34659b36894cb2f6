// npm keeps what its lock file has, whatever the overrides say. It finds anew what is missing there.
import { dirname } from "node:path";

import { isOurs } from "../node/packages.js";
import { pathFrom, type Installed } from "./installed.js";
import { editJson, type Edit } from "./text_file.js";

type Entries = Record<string, { resolved?: string; integrity?: string; inBundle?: boolean }>;

const isIn = (folder: string, path: string): boolean => `${path}/`.startsWith(`${folder}/`);

/**
 * Takes the real snarkjs out of the lock file, except for the packages that keep it. If they have shared it with others,
 * it moves into their own folders, so that its version stays. `ourName` is that under which this package is installed.
 */
export function editNpmLock(lock: string, ourName: string, { kept, replaced }: Record<"kept" | "replaced", Installed[]>): Edit {
  const keyOf = (folder: string): string => pathFrom(dirname(lock), folder);
  const shared = ["node_modules/snarkjs", ...replaced.flatMap(({ snarkjs }) => (snarkjs ? [keyOf(snarkjs.folder)] : []))];

  return editJson<{ packages?: Entries }>(lock, ({ packages }) => {
    if (!packages) throw new Error(`${lock} has the format of npm 6: run \`npm install --lockfile-version 3\` first`);
    const changes: string[] = [];
    const staying = new Set<string>();
    for (const { folder, snarkjs } of kept) {
      if (!snarkjs || isOurs(snarkjs)) continue;
      const [from, to] = [keyOf(snarkjs.folder), `${keyOf(folder)}/node_modules/snarkjs`];
      staying.add(shared.includes(from) ? to : from);
      if (!shared.includes(from) || !packages[from] || packages[to]) continue;
      for (const path of Object.keys(packages).filter((path) => isIn(from, path))) packages[to + path.slice(from.length)] = packages[path];
      changes.push(`copy ${from} to ${to}`);
    }

    const ours = packages[`node_modules/${ourName}`];
    const stale = Object.keys(packages).filter((path) => {
      const { resolved, integrity, inBundle } = packages[path];
      const isWanted = staying.has(path) || (resolved === ours?.resolved && integrity === ours?.integrity);
      return /(^|\/)node_modules\/snarkjs$/.test(path) && !inBundle && !isWanted;
    });
    for (const path of Object.keys(packages)) {
      if (stale.some((folder) => isIn(folder, path))) delete packages[path];
    }
    return [...changes, ...stale.map((path) => `remove ${path}`)];
  });
}
