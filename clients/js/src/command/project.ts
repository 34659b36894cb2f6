import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

import { readPackage, type Package } from "../node/packages.js";

export type Manager = "npm" | "pnpm" | "yarn";

/** What one lock file covers. */
export interface Project {
  manager: Manager;
  root: Package;
  workspaces: Package[];
}

// If one manager has two, it uses the first.
export const LOCK_FILES: Record<Manager, string[]> = {
  npm: ["npm-shrinkwrap.json", "package-lock.json"],
  pnpm: ["pnpm-lock.yaml"],
  yarn: ["yarn.lock"],
};
const MANAGERS = Object.keys(LOCK_FILES) as Manager[];

export const textOf = (path: string): string => (existsSync(path) ? readFileSync(path, "utf8") : "");

/** The lines below a key at the top of a YAML file. */
export function yamlBlock(text: string, key: string): string | undefined {
  return new RegExp(`^${key}:[ \\t]*(?:#.*)?\\r?\\n((?:(?:[ \\t#-].*)?(?:\\r?\\n|$))*)`, "m").exec(text)?.[1];
}

function managersIn(folder: string): Manager[] {
  return MANAGERS.filter((manager) => LOCK_FILES[manager].some((name) => existsSync(join(folder, name))));
}

function managerOf({ folder, manifest }: Package): Manager {
  const candidates = managersIn(folder);
  if (candidates.length === 1) return candidates[0];
  for (const hint of [(manifest as { packageManager?: string }).packageManager, process.env.npm_config_user_agent]) {
    const named = candidates.find((manager) => hint?.startsWith(manager));
    if (named) return named;
  }
  throw new Error(`${folder} has lock files of ${candidates.join(" and ")}: set packageManager in package.json`);
}

function workspacePatterns(manager: Manager, { folder, manifest }: Package): string[] {
  if (manager === "pnpm") {
    const yaml = textOf(join(folder, "pnpm-workspace.yaml"));
    const list = yamlBlock(yaml, "packages") ?? /^packages:\s*\[(.*?)\]/ms.exec(yaml)?.[1].replaceAll(",", "\n") ?? "";
    return [...list.matchAll(/^[ \t]*(?:- +)?["']?([^\s"'#]+)/gm)].map((match) => match[1]);
  }
  const { workspaces } = manifest as { workspaces?: string[] | { packages?: string[] } };
  return Array.isArray(workspaces) ? workspaces : (workspaces?.packages ?? []);
}

// The folders that match a pattern with *, ** and {a,b}, whose parts were separated by slashes.
function expand(folder: string, [part, ...rest]: string[]): string[] {
  if (!existsSync(folder)) return [];
  if (part === undefined) return [folder];
  if (!/[*{]/.test(part)) return expand(join(folder, part), rest);
  const names = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== "node_modules" && !entry.name.startsWith("."))
    .map(({ name }) => name);
  if (part === "**") {
    return [...expand(folder, rest), ...names.flatMap((name) => expand(join(folder, name), [part, ...rest]))];
  }
  const source = part
    .replace(/[.+?^$()|[\]\\]/g, "\\$&")
    .replaceAll("*", ".*")
    .replace(/\{(.*?)\}/g, (_, choices: string) => `(${choices.replaceAll(",", "|")})`);
  return names.filter((name) => RegExp(`^${source}$`).test(name)).flatMap((name) => expand(join(folder, name), rest));
}

function workspacesOf(manager: Manager, root: Package): Package[] {
  const folders = new Set<string>();
  for (const pattern of workspacePatterns(manager, root)) {
    for (const folder of expand(root.folder, pattern.replace(/^!/, "").split("/"))) {
      if (pattern.startsWith("!")) folders.delete(folder);
      else folders.add(folder);
    }
  }
  folders.delete(root.folder);
  return [...folders].filter((folder) => existsSync(join(folder, "package.json"))).map(readPackage);
}

/** The project of the nearest lock file. */
export function findProject(start: string): Project {
  let folder = start;
  while (managersIn(folder).length === 0) {
    if (folder === dirname(folder)) throw new Error(`there is no lock file of npm, pnpm or Yarn in ${start} or above`);
    folder = dirname(folder);
  }
  const root = readPackage(folder);
  const manager = managerOf(root);
  return { manager, root, workspaces: workspacesOf(manager, root) };
}
