// The rules with which package managers give a package another snarkjs than it has declared.
import { join } from "node:path";

import intersects from "semver/ranges/intersects.js";
import validRange from "semver/ranges/valid.js";

import type { Manifest } from "../node/packages.js";
import type { Installed } from "./installed.js";
import type { Project } from "./project.js";
import { textOf } from "./text_file.js";
import { readYaml } from "./yaml_file.js";

export type Overrides = Record<string, unknown>;

export interface Rule {
  /** The keys that lead to it. Only npm and Bun nest rules. */
  path: string[];
  /** A range or an address. */
  value: unknown;
}

// Also "snarkjs@0.7", "library>snarkjs" and "library/snarkjs", but not "@scope/snarkjs".
const SELECTS_SNARKJS = /^(?!(?:.*[>/])?@[^/>]+\/snarkjs(?:@|$))(?:(?<parents>.*)[>/])?snarkjs(?:@(?<range>[^/]*))?$/;
// The last package in a key such as "a>@scope/b@1" or "**/b".
const LAST_PACKAGE = /(?<name>(?:@[^/@>]+\/)?[^/@>*]+)(?:@(?<range>[^/]*))?$/;

/** The file that has the project's overrides, and the keys that lead to them. */
export function locateOverrides({ manager, root }: Project): { file: "package.json" | "pnpm-workspace.yaml"; keys: string[] } {
  const { overrides, resolutions } = root.manifest as Manifest & Record<string, unknown>;
  // Bun ignores resolutions as soon as there are overrides.
  if (manager === "yarn" || (manager === "bun" && resolutions && !overrides)) return { file: "package.json", keys: ["resolutions"] };
  if (manager !== "pnpm") return { file: "package.json", keys: ["overrides"] };
  // pnpm 9 reads overrides only in package.json, and pnpm 11 only in pnpm-workspace.yaml. pnpm 10 does not merge them.
  const installedBy = readYaml(join(root.folder, "node_modules/.modules.yaml")).packageManager;
  const major = Number(/^pnpm@(\d+)/.exec(String(installedBy))?.[1] ?? Infinity);
  const inYaml = major > 10 || (major === 10 && "overrides" in readYaml(join(root.folder, "pnpm-workspace.yaml")));
  return inYaml ? { file: "pnpm-workspace.yaml", keys: ["overrides"] } : { file: "package.json", keys: ["pnpm", "overrides"] };
}

export function readOverrides(project: Project): Overrides {
  const { file, keys } = locateOverrides(project);
  const document = file === "package.json" ? project.root.manifest : readYaml(join(project.root.folder, file));
  return keys.reduce((table, key) => (table[key] ?? {}) as Overrides, document as Overrides);
}

export function rulesForSnarkjs(table: Overrides, above: string[] = []): Rule[] {
  return Object.entries(table).flatMap(([key, value]) => {
    const path = [...above, key];
    if (SELECTS_SNARKJS.test(key)) return [{ path, value }];
    return value && typeof value === "object" ? rulesForSnarkjs(value as Overrides, path) : [];
  });
}

/** Whether a version can be in both. What is absent or no range excludes nothing. */
function overlap(...specs: (string | undefined)[]): boolean {
  const [first, second] = specs.map((spec) => validRange(spec?.replace(/^npm:/, "") ?? "*") ?? "*");
  return intersects(first, second);
}

/** Whether a key such as "library" or "library@1" means this package. */
export function selects(key: string, one: Installed): boolean {
  const { name, range } = LAST_PACKAGE.exec(key.replace(/\/\*\*$/, ""))?.groups ?? {};
  return name !== undefined && [one.name, one.manifest.name].includes(name) && overlap(range, one.manifest.version);
}

/** The values of the rules that apply to the package's snarkjs: those that name the package, then the general ones. */
export function overridesOf(one: Installed, table: Overrides): { narrow: string[]; general: string[] } {
  const result = { narrow: [] as string[], general: [] as string[] };
  for (const { path, value } of rulesForSnarkjs(table)) {
    const { parents = path.at(-2) ?? "**", range } = SELECTS_SNARKJS.exec(path.at(-1)!)!.groups!;
    if (typeof value !== "string" || !overlap(range, one.declared.snarkjs)) continue;
    if (parents === "**") result.general.push(value);
    else if (selects(parents, one)) result.narrow.push(value);
  }
  return result;
}

export const isYarn1 = ({ manager, root }: Project): boolean =>
  manager === "yarn" && !textOf(join(root.folder, "yarn.lock")).includes("\n__metadata:");

/** The path of a rule for the snarkjs of one package. Where it can, it names the version, so that an upgrade ends the rule. */
export function pathOfRule(project: Project, one: Installed, table: Overrides): string[] {
  const { name, version } = one.manifest;
  // npm takes the first rule that selects a package, and refuses one whose version differs from that of a direct dependency.
  if (project.manager === "npm") return [Object.keys(table).find((key) => selects(key, one)) ?? one.name, "snarkjs"];
  if (project.manager !== "yarn") return [`${name}@${version}>snarkjs`];
  if (isYarn1(project)) return [`**/${one.name}/snarkjs`];
  const isFromRegistry = textOf(join(project.root.folder, "yarn.lock")).includes(`resolution: "${name}@npm:${version}"`);
  return [isFromRegistry ? `${name}@npm:${version}/snarkjs` : `${name}/snarkjs`];
}

const dotted = (name: string, path: string[]): string => [name, ...path].join(".");

function remove(table: Overrides, [key, ...rest]: string[]): void {
  if (rest.length > 0) remove(table[key] as Overrides, rest);
  if (rest.length === 0 || Object.keys(table[key] as Overrides).length === 0) delete table[key];
}

/** Sets a value in nested tables. `name` is that of the outermost, for the description of the change. */
export function setRule(table: Overrides, name: string, { path, value }: Rule): string[] {
  for (const key of path.slice(0, -1)) {
    // Beside nested rules, npm has the package's own version under a dot.
    if (typeof table[key] === "string") table[key] = { ".": table[key] };
    table = (table[key] ??= {}) as Overrides;
  }
  const before = table[path.at(-1)!];
  table[path.at(-1)!] = value;
  return before === value ? [] : [`set ${dotted(name, path)} to ${value}${before ? ` (was ${JSON.stringify(before)})` : ""}`];
}

/** Makes `narrow` and `general` the only rules for snarkjs. Returns the changes. */
export function setRules(table: Overrides, name: string, narrow: Rule[], general: string): string[] {
  const rules = [...narrow, { path: ["snarkjs"], value: general }];
  const changes: string[] = [];
  for (const { path, value } of rulesForSnarkjs(table)) {
    if (rules.some((rule) => dotted(name, rule.path) === dotted(name, path))) continue;
    remove(table, path);
    changes.push(`remove ${dotted(name, path)} (was ${JSON.stringify(value)})`);
  }
  changes.push(...rules.flatMap((rule) => setRule(table, name, rule)));
  // Yarn takes the first rule that matches, so the general one goes to the end.
  if (narrow.length > 0) {
    delete table.snarkjs;
    table.snarkjs = general;
  }
  return changes;
}
