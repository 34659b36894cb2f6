// What has to change in the files of a project, so that its package manager installs this package as snarkjs.
import { isAbsolute, join, resolve } from "node:path";

import { DEPENDENCY_KINDS, findPackage, isOurs, type Manifest, type Package } from "../../provers/node/packages.js";
import { dependsOnSnarkjs, pathFrom, type Installed } from "./installed.js";
import { editNpmLock } from "./npm_lock.js";
import { isRuleFor, locateOverrides, findOverrides, rulePath, readOverrides, rulesForAbsentPackages } from "./overrides.js";
import { setRule, setRules, type Overrides, type Rule } from "./overrides.js";
import { lockFilePath, type Project } from "./project.js";
import { keptBy, needsRule, type Choices, type Facts, type Request } from "./requests.js";
import { editJson, type Edit } from "./text_file.js";
import { editYaml } from "./yaml_file.js";

type RootManifest = Manifest & { "zkp-network"?: Partial<Choices> };

/** How the project has installed this package. */
export interface PackageSource {
  kind: (typeof DEPENDENCY_KINDS)[number];
  name: string;
  /** The dependency specifier that installs this package under any name. A path in it is relative to the root. */
  spec: string;
}

export interface Plan extends Facts {
  source: PackageSource;
  requests: Request[];
}

export function findSource({ root }: Project): PackageSource | undefined {
  for (const name of ["zkp-network", "snarkjs"]) {
    const kind = DEPENDENCY_KINDS.find((kind) => root.manifest[kind]?.[name]);
    const installed = findPackage(name, join(root.folder, "package.json"));
    if (!kind || !installed || !isOurs(installed)) continue;
    const spec = root.manifest[kind]![name];
    if (isAbsolute(spec) || spec.startsWith(".")) return { kind, name, spec: `file:${spec}` };
    return { kind, name, spec: /[:/]/.test(spec) ? spec : `npm:zkp-network@${spec}` };
  }
  return undefined;
}

/** The choices that earlier runs of `switch` have recorded. */
export function readChoices({ root }: Project): Choices {
  const { replace = [], keep = [] } = (root.manifest as RootManifest)["zkp-network"] ?? {};
  if (Array.isArray(replace) && Array.isArray(keep)) return { replace, keep };
  throw new Error(`${join(root.folder, "package.json")}: want lists of names in zkp-network.replace and zkp-network.keep`);
}

function recordChoices(manifest: RootManifest, { project, choices, requests }: Plan): string[] {
  const overridden = requests.filter(({ wasOverridden }) => wasOverridden).map(({ by }) => by.name);
  const wanted = { replace: [...new Set([...choices.replace, ...overridden])], keep: choices.keep };
  return (["replace", "keep"] as const).flatMap((list) => {
    if (wanted[list].join() === readChoices(project)[list].join()) return [];
    (manifest["zkp-network"] ??= {})[list] = wanted[list];
    return [`set zkp-network.${list} to ${JSON.stringify(wanted[list])}`];
  });
}

function setDependency(manifest: Manifest, spec: string, otherwise?: PackageSource["kind"]): string[] {
  const kinds = DEPENDENCY_KINDS.filter((kind) => manifest[kind]?.snarkjs !== undefined);
  if (kinds.length === 0 && otherwise) kinds.push(otherwise);
  return kinds.flatMap((kind) => setRule((manifest[kind] ??= {}), kind, { path: ["snarkjs"], value: spec }));
}

/** The rules that leave installed packages their own snarkjs. */
function narrowRules({ project, requests }: Plan): Rule[] {
  const table = readOverrides(project);
  const rule = (one: Installed, value: unknown): Rule => ({ path: rulePath(project, one, table), value });
  const kept = requests.filter(needsRule);
  if (project.manager !== "npm") return kept.map(({ by, wants }) => rule(by, wants));
  // With "*", npm installs what the package declares, also after an upgrade. The rule also holds for all packages below
  // it, so those need a rule of their own. The loop visits what is added while it runs.
  const below = new Set(keptBy(requests));
  for (const one of below) for (const dependency of one.dependencies) below.add(dependency);
  const isReplaced = (one: Installed) => dependsOnSnarkjs(one) && !one.isOwn && !kept.some(({ by }) => by.name === one.name);
  // The rules for the dependencies of snarkjs go with it.
  const withNested = (one: Installed, spec: string): unknown => {
    const { narrow, wide } = findOverrides(project, one, table);
    const value = [...narrow, ...wide][0]?.value;
    return typeof value === "object" ? { ...value, ".": spec } : spec;
  };
  return [
    ...kept.map(({ by, wants }) => rule(by, withNested(by, wants === by.declared.snarkjs ? "*" : wants))),
    ...[...below].filter(isReplaced).map((one) => rule(one, "$snarkjs")),
  ];
}

function editManifest({ folder }: Package, change: (manifest: RootManifest) => string[]): Edit {
  return editJson(join(folder, "package.json"), change);
}

/** `keeping` has the rules that leave packages their own snarkjs. */
function onlyForNpm({ project, source, installed, requests }: Plan, keeping: Rule[]): Edit[] {
  const { root, workspaces } = project;
  const specIn = ({ folder }: Package): string =>
    source.spec.replace(/^file:(?![/~])(.*)/, (_, path) => `file:${pathFrom(folder, resolve(root.folder, path))}`);
  const kept = keptBy(requests);
  const replaced = installed.filter((one) => dependsOnSnarkjs(one) && !kept.includes(one));
  return [
    // npm 10 does not override the dependencies of workspaces.
    ...workspaces.map((workspace) => editManifest(workspace, (manifest) => setDependency(manifest, specIn(workspace)))),
    editNpmLock(lockFilePath(project), source.name, {
      isKept: (name, version) => keeping.some((rule) => isRuleFor(rule, name, version)),
      replaced: replaced.map(({ folder }) => pathFrom(root.folder, folder)),
    }),
  ];
}

/** Returns the edits that have not been made yet, and writes nothing. REQUIRES: no request has an obstacle. */
export function missingEdits(plan: Plan): Edit[] {
  const { project, source, installed, choices } = plan;
  const { file, keys } = locateOverrides(project);
  // Only through a direct dependency does npm look for a relative path in the right place.
  const general = project.manager === "npm" ? "$snarkjs" : source.spec;
  const absent = rulesForAbsentPackages(project, installed, choices.keep);
  const wanted = narrowRules(plan);
  const narrow = [...absent.filter(({ path }) => !wanted.some((rule) => rule.path.join() === path.join())), ...wanted];
  const keeping = narrow.filter(({ value }) => value !== general);
  const override = (table: Overrides): string[] => setRules(table, keys.join("."), narrow, general);
  const tableIn = (manifest: Overrides) => keys.reduce((table, key) => (table[key] ??= {}) as Overrides, manifest);
  const edits = [
    editManifest(project.root, (manifest) => [
      ...setDependency(manifest, source.spec, source.kind),
      ...(file === "package.json" ? override(tableIn(manifest)) : []),
      ...recordChoices(manifest, plan),
    ]),
    ...(file === "package.json" ? [] : [editYaml(join(project.root.folder, file), keys[0], override)]),
    ...(project.manager === "npm" ? onlyForNpm(plan, keeping) : []),
  ];
  return edits.filter(({ changes }) => changes.length > 0);
}
