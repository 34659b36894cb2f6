// What has to change in the files of a project, so that its package manager installs this package as snarkjs.
import { existsSync } from "node:fs";
import { isAbsolute, join, relative, resolve, sep } from "node:path";

import { DEPENDENCY_KINDS, findPackage, isOurs, type Manifest, type Package } from "../node/packages.js";
import { LOCK_FILES, textOf, yamlBlock, type Project } from "./project.js";

export interface Edit {
  path: string;
  /** The whole new file. */
  text: string;
  /** For people. */
  changes: string[];
}

type Overrides = Record<string, unknown>;
type RootManifest = Manifest & { overrides?: Overrides; resolutions?: Overrides; pnpm?: { overrides?: Overrides } };

/** How the project has installed this package. */
interface Source {
  kind: (typeof DEPENDENCY_KINDS)[number];
  name: string;
  /** What gives this package under any name. A path in it is relative to the root. */
  spec: string;
}

// Also "snarkjs@0.7", "library>snarkjs" and "library/snarkjs", but not "@scope/snarkjs".
const SELECTS_SNARKJS = /^(?!(?:.*[>/])?@[^/>]+\/snarkjs(?:@|$))(?:.*[>/])?snarkjs(?:@[^/]*)?$/;

export function findSource({ root }: Project): Source | undefined {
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

// `change` changes the document, and says what it has done. Indentation and line ends stay.
function editJson<Document>(path: string, change: (document: Document) => string[]): Edit {
  const before = textOf(path).replace(/^\uFEFF/, "");
  const document = JSON.parse(before);
  const changes = change(document);
  const text = JSON.stringify(document, null, /^[ \t]+(?=")/m.exec(before)?.[0] ?? "") + /\s*$/.exec(before)![0];
  return { path, changes, text: before.includes("\r\n") ? text.replace(/\r?\n/g, "\r\n") : text };
}

function setSnarkjs(table: Overrides, name: string, value: string): string[] {
  const before = table.snarkjs;
  table.snarkjs = value;
  return before === value ? [] : [`set ${name}.snarkjs to ${value}${before ? ` (was ${JSON.stringify(before)})` : ""}`];
}

// Narrower rules for snarkjs would win over ours. npm nests them.
function removeNarrower(table: Overrides, name: string, isTop = true): string[] {
  return Object.entries(table).flatMap(([key, value]) => {
    if (isTop && key === "snarkjs") return [];
    if (!SELECTS_SNARKJS.test(key)) {
      return value && typeof value === "object" ? removeNarrower(value as Overrides, `${name}.${key}`, false) : [];
    }
    delete table[key];
    return [`remove ${name}.${key} (was ${JSON.stringify(value)})`];
  });
}

function override(table: Overrides, name: string, value: string): string[] {
  return [...removeNarrower(table, name), ...setSnarkjs(table, name, value)];
}

function setDependency(manifest: Manifest, spec: string, otherwise?: Source["kind"]): string[] {
  const kinds = DEPENDENCY_KINDS.filter((kind) => manifest[kind]?.snarkjs !== undefined);
  if (kinds.length === 0 && otherwise) kinds.push(otherwise);
  return kinds.flatMap((kind) => setSnarkjs((manifest[kind] ??= {}), kind, spec));
}

function editManifest({ folder }: Package, change: (manifest: RootManifest) => string[]): Edit {
  return editJson(join(folder, "package.json"), change);
}

interface NpmLockEntry {
  resolved?: string;
  integrity?: string;
  inBundle?: boolean;
}

// npm keeps what its lock file has, whatever the overrides say. It finds anew what is missing there.
function forgetSnarkjs(packages: Record<string, NpmLockEntry>, source: Source): string[] {
  const wanted = packages[`node_modules/${source.name}`];
  const stale = Object.keys(packages).filter((path) => {
    const { resolved, integrity, inBundle } = packages[path];
    const isWanted = resolved === wanted?.resolved && integrity === wanted?.integrity;
    return /(^|\/)node_modules\/snarkjs$/.test(path) && !inBundle && !isWanted;
  });
  for (const path of Object.keys(packages)) {
    if (stale.some((folder) => `${path}/`.startsWith(`${folder}/`))) delete packages[path];
  }
  return stale.map((path) => `remove ${path}`);
}

const pathFrom = (folder: string, path: string): string => relative(folder, path).replaceAll(sep, "/");

function forNpm({ root, workspaces }: Project, source: Source): Edit[] {
  const lock = LOCK_FILES.npm.map((name) => join(root.folder, name)).find(existsSync)!;
  const specIn = ({ folder }: Package): string =>
    source.spec.replace(/^file:(?![/~])(.*)/, (_, path) => `file:${pathFrom(folder, resolve(root.folder, path))}`);
  return [
    // Only with a direct dependency does npm look for a relative path in the right place.
    editManifest(root, (manifest) => [
      ...setDependency(manifest, source.spec, source.kind),
      ...override((manifest.overrides ??= {}), "overrides", "$snarkjs"),
    ]),
    // npm 10 does not override the dependencies of workspaces.
    ...workspaces.map((workspace) => editManifest(workspace, (manifest) => setDependency(manifest, specIn(workspace)))),
    editJson<{ packages?: Record<string, NpmLockEntry> }>(lock, ({ packages }) => {
      if (packages) return forgetSnarkjs(packages, source);
      throw new Error(`${lock} has the format of npm 6: run \`npm install --lockfile-version 3\` first`);
    }),
  ];
}

function overrideInYaml(path: string, spec: string): Edit {
  const rule = `snarkjs: ${JSON.stringify(spec)}`;
  let text = textOf(path).replace(/^overrides: *\{ *\}/m, "overrides:");
  const newline = text.includes("\r\n") ? "\r\n" : "\n";
  if (text && !text.endsWith("\n")) text += newline;
  if (!/^["']?overrides["']? *:/m.test(text)) text += `overrides:${newline}`;
  const block = yamlBlock(text, "overrides");
  if (block === undefined) throw new Error(`${path}: want "overrides:" on a line of its own, and one rule in each line below`);

  const changes: string[] = [];
  let isSet = false;
  const others = block.replace(/^ +["']?(.+?)["']?: +["']?(.*?)["']?(?: +#.*)?\r?\n/gm, (line, key: string, value) => {
    if (!SELECTS_SNARKJS.test(key)) return line;
    if (key === "snarkjs" && value === spec) isSet = true;
    else changes.push(`remove overrides.${key} (was ${JSON.stringify(value)})`);
    return "";
  });
  if (!isSet) changes.push(`set overrides.snarkjs to ${spec}`);
  const start = /^overrides:.*\r?\n/m.exec(text)!;
  const at = start.index + start[0].length;
  const indent = /^ +(?=[^#\s])/m.exec(block)?.[0] ?? "  ";
  return { path, changes, text: text.slice(0, at) + indent + rule + newline + others + text.slice(at + block.length) };
}

// pnpm 9 reads overrides only in package.json, and pnpm 11 only in pnpm-workspace.yaml. pnpm 10 does not merge them.
function forPnpm({ root }: Project, source: Source): Edit[] {
  const yaml = join(root.folder, "pnpm-workspace.yaml");
  const installedBy = /packageManager"?: "?pnpm@(\d+)/.exec(textOf(join(root.folder, "node_modules/.modules.yaml")));
  const major = Number(installedBy?.[1] ?? Infinity);
  const inYaml = major > 10 || (major === 10 && /^overrides:/m.test(textOf(yaml)));
  const edit = editManifest(root, (manifest) => [
    ...setDependency(manifest, source.spec, source.kind),
    ...(inYaml ? [] : override(((manifest.pnpm ??= {}).overrides ??= {}), "pnpm.overrides", source.spec)),
  ]);
  return inYaml ? [edit, overrideInYaml(yaml, source.spec)] : [edit];
}

function forYarn({ root }: Project, source: Source): Edit[] {
  return [
    editManifest(root, (manifest) => [
      ...setDependency(manifest, source.spec, source.kind),
      ...override((manifest.resolutions ??= {}), "resolutions", source.spec),
    ]),
  ];
}

/** None once they have been made. Writes nothing. */
export function missingEdits(project: Project): Edit[] {
  const source = findSource(project);
  if (!source) throw new Error(`install zkp-network with ${project.manager} in ${project.root.folder} first`);
  const edits = { npm: forNpm, pnpm: forPnpm, yarn: forYarn }[project.manager](project, source);
  return edits.filter(({ changes }) => changes.length > 0);
}
