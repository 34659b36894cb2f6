// The patches for snarkjs that pnpm, Bun or patch-package apply at each installation. Yarn names its patches in a
// dependency or a resolution, where they count as forks.
import { basename, join } from "node:path";

import satisfies from "semver/functions/satisfies.js";

import { filesIn, getsRealSnarkjs, pathFrom, type Installed } from "./installed.js";
import type { Project } from "./project.js";
import { readYaml } from "./yaml_file.js";

export interface Patch {
  /** The patch's file, and where it is listed. */
  label: string;
  /** The packages that get the patched snarkjs. */
  users: Installed[];
  /** Whether it is for the folder of the project's own snarkjs, so that no package can keep it. */
  isForOwn: boolean;
}

type Settings = { patchedDependencies?: Record<string, string>; pnpm?: Settings };

// The names of patch-package are such as "snarkjs+0.7.5.patch" and "@scope+library++snarkjs+0.7.5.patch".
const PATCH_FILE = /^(?<parents>.*\+\+)?snarkjs\+.*\.patch$/;

/** The patches that apply to a real snarkjs that is installed. */
export function findPatches(project: Project, installed: Installed[]): Patch[] {
  const { manager, root, workspaces } = project;
  const real = installed.filter(getsRealSnarkjs);
  const manifest = root.manifest as Settings;
  const settings: [string, Settings | undefined][] = [["package.json", manager === "pnpm" ? manifest.pnpm : manifest]];
  if (manager === "pnpm") settings.push(["pnpm-workspace.yaml", readYaml(join(root.folder, "pnpm-workspace.yaml"))]);

  const patches: Patch[] = [];
  for (const [file, setting] of settings) {
    for (const [key, path] of Object.entries(setting?.patchedDependencies ?? {})) {
      const [isSnarkjs, range = "*"] = /^snarkjs(?:@(.+))?$/.exec(key) ?? [];
      const users = real.filter(({ snarkjs }) => isSnarkjs && satisfies(snarkjs!.manifest.version ?? "", range));
      patches.push({ label: `${path} (patchedDependencies in ${file})`, users, isForOwn: false });
    }
  }
  for (const { folder } of [root, ...workspaces]) {
    for (const path of filesIn(project, folder, PATCH_FILE)) {
      const { parents = "" } = PATCH_FILE.exec(basename(path))!.groups!;
      const above = parents.replaceAll("++", "/node_modules/").replaceAll("+", "/");
      const users = real.filter(({ snarkjs }) => snarkjs!.folder === join(folder, "node_modules", above, "snarkjs"));
      patches.push({ label: pathFrom(root.folder, path), users, isForOwn: parents === "" });
    }
  }
  return patches.filter(({ users }) => users.length > 0);
}
