// What the source files of a package show about its use of snarkjs. This is a guess from their text, and it errs on the
// side of caution.
import { closeSync, existsSync, openSync, readFileSync, readSync, statSync } from "node:fs";
import { basename, join } from "node:path";

import { filesIn, pathFrom, readIfAllowed, type Installed } from "./installed.js";
import type { Project } from "./project.js";
import { hasProver } from "./survey.js";

interface SourceFile {
  /** The path is relative to the package. */
  path: string;
  text: string;
}

const SOURCES = /(?<!\.d)\.(?:[cm]?[jt]sx?|vue|svelte|html|sh)$|^Makefile$/;
const RECIPES = /^(?:just|(?:gnu)?make)file$|\.(?:just|mk)$|(?:^|\.)(?:docker|container)file(?:\.|$)/i;
export const TESTS = /(?:^|\/)(?:tests?|__tests__|examples?)\/|\.(?:test|spec)\./;
const IMPORTS_SNARKJS = /\b(?:from|import|require)[\s(]*["']snarkjs["'/]/;
const EXPORTS_SNARKJS = /\bexports?\b[^;]{0,200}\bsnarkjs\b(?!["')]*\s*\??\.)/;
// These capture the name under which a file imports snarkjs.
const BINDINGS = [/\b(?:as|import)\s+([\w$]+)\s+from\s*["']snarkjs["']/g, /(?<![\w$])([\w$]+)\s*=[\w$\s.(]{1,80}["']snarkjs["']/g];
// These match `system.fullProve`, `x[system].verify(`, `{ [system]: x } =` and `snarkjs $system prove`.
const UNNAMED_SYSTEMS = [
  /\.fullProve\b(?<!groth16["'\])!?\s]*\.fullProve)/i,
  /\]\s*\??\.(?:prove|verify|setup)\s*\(/,
  /\{\s*\[[\w$.]+\]\s*:[\w$\s]+\}\s*=[^;\n]*snarkjs/,
  /\bsnarkjs +"?\$/,
];

function hasComputedUse(text: string): boolean {
  const bound = BINDINGS.flatMap((binding) => [...text.matchAll(binding)].map(([, name]) => name.replaceAll("$", "\\$")));
  const names = ["snarkjs", "zKey", ...bound].join("|");
  const member = RegExp(String.raw`(?<![\w$])(?:${names})(?:["']\s*\))?(?: as \w+)?[)!]*(?:\?\.)?\[`);
  return [member, ...UNNAMED_SYSTEMS].some((sign) => sign.test(text));
}

const RISKS = [
  {
    shows: (text: string) => /plonk|fflonk|\bsnarkjs +(?:pk|ff)[fpsv]\b/i.test(text),
    change: "PLONK and FFLONK have other proofs and call data than before 0.7, and the old verifiers refuse them",
  },
  {
    shows: (text: string) => /solidityverifier|generateverifier|\bzkesv\b|verifier_groth16/i.test(text),
    change: "Groth16's contract is named Groth16Verifier in place of Verifier, and needs a newer Solidity than 0.6",
  },
  { shows: hasComputedUse, change: "PLONK and contracts are different, and it may choose functions of snarkjs while it runs" },
];

/** Whether a file starts with `#!` and a path. Rust's files often start with `#![`. */
function hasShebang(path: string): boolean {
  const start = Buffer.alloc(16);
  const file = openSync(path, "r");
  try {
    readSync(file, start);
  } finally {
    closeSync(file);
  }
  return /^#!\s*\//.test(start.toString());
}

/** The files with which one of the project's own packages is built and tested. They may run the command snarkjs. */
function scriptsIn(project: Project, folder: string): string[] {
  const github = join(folder, ".github");
  const isScript = (path: string): boolean => RECIPES.test(basename(path)) || readIfAllowed(() => hasShebang(path), false);
  const workflows = existsSync(github) ? [...filesIn(project, github, /\.(?:ya?ml|sh)$/)] : [];
  return [...filesIn(project, folder, /./)].filter(isScript).concat(workflows);
}

/** The package's source files and scripts. Copies of snarkjs are left out, because they mention everything. */
export function readSources(project: Project, { folder, manifest, isOwn }: Installed): SourceFile[] {
  const { bin = {}, scripts = {} } = manifest as { bin?: string | object; scripts?: object };
  const programs = (typeof bin === "string" ? [bin] : Object.values(bin ?? {})).map((path) => join(folder, String(path)));
  const isFile = (path: string) => statSync(path, { throwIfNoEntry: false })?.isFile();
  const ownScripts = isOwn ? scriptsIn(project, folder) : [];
  const paths = [...filesIn(project, folder, SOURCES), ...programs.filter(isFile), ...ownScripts];
  const files = [...new Set(paths)].flatMap((path) => {
    const bytes = readFileSync(path);
    return hasProver(bytes) ? [] : [{ path: pathFrom(folder, path), text: bytes.toString() }];
  });
  const commands = Object.values(scripts ?? {}).filter((script) => String(script).includes("snarkjs"));
  return [...files, { path: "package.json", text: commands.join("\n") }];
}

/** Whether the package imports snarkjs. The tests of a library do not count, because the project never runs them. */
export function importsSnarkjs(project: Project, one: Installed): boolean {
  return readSources(project, one).some(({ path, text }) => IMPORTS_SNARKJS.test(text) && (one.isOwn || !TESTS.test(path)));
}

/** Returns sentences, each naming a file, that say what could break if snarkjs 0.7 replaced a version from 0.4 to 0.6. */
export function findRisks(project: Project, one: Installed): string[] {
  const own = readSources(project, one);
  // A package that exports snarkjs lets others use it.
  const isExported = own.some(({ text }) => EXPORTS_SNARKJS.test(text));
  const users = isExported ? one.dependents : [];
  const sources = own.concat(
    users.flatMap((user) => readSources(project, user).map(({ path, text }) => ({ path: `${path} of ${user.label}`, text }))),
  );
  return RISKS.flatMap(({ shows, change }) => {
    const found = sources.find(({ text }) => shows(text));
    return found ? [`${change} (see ${found.path})`] : [];
  });
}
