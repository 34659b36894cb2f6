// What is installed in a project: who gets which snarkjs, and where its code is hidden.
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

import { DEPENDENCY_KINDS, findPackage, isOurs, type Package } from "../node/packages.js";
import { ORIGINAL } from "../node/snarkjs.js";
import type { Project } from "./project.js";

export interface Importer {
  package: string;
  /** NAME@VERSION of what it gets under the name snarkjs. */
  gets: string | null;
  replaced: boolean;
}

export interface Finding {
  package: string;
  /** Relative to the package. */
  files: string[];
}

export interface Survey {
  importers: Importer[];
  /** Files with the Groth16 prover of snarkjs in them. No package manager can replace it there. */
  copies: Finding[];
}

// Messages of that prover, which minifiers keep.
const PROVER_MESSAGES = ["QAP AB", "Reading Coeffs"];

export const labelOf = ({ manifest: { name, version } }: Package): string => `${name}@${version}`;

function bundlesSnarkjs({ manifest }: Package): boolean {
  const bundled = manifest.bundleDependencies ?? manifest.bundledDependencies;
  return bundled === true || (Array.isArray(bundled) && bundled.includes("snarkjs"));
}

function* scriptsIn(folder: string, skipped: Set<string>): Generator<string> {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.name === "node_modules" || entry.name.startsWith(".") || skipped.has(path)) continue;
    if (entry.isDirectory()) yield* scriptsIn(path, skipped);
    else if (entry.isFile() && /\.[cm]?js$/.test(entry.name)) yield path;
  }
}

export function survey({ root, workspaces }: Project): Survey {
  const own = new Set([root, ...workspaces].map(({ folder }) => folder));
  const result: Survey = { importers: [], copies: [] };
  // The loop also visits what is added while it runs.
  const packages = new Map([root, ...workspaces].map((one) => [one.folder, one]));
  for (const one of packages.values()) {
    const { folder, manifest } = one;
    const label = own.has(folder) ? join(relative(root.folder, folder), "package.json") : labelOf(one);
    const kinds = [...DEPENDENCY_KINDS, "peerDependencies" as const];
    const names = kinds.flatMap((kind) => (kind === "devDependencies" && !own.has(folder) ? [] : Object.keys(manifest[kind] ?? {})));
    const copies: string[] = [];
    for (const name of new Set(names)) {
      const found = findPackage(name, join(folder, "package.json"));
      if (name === "snarkjs" && found && !isOurs(found) && !own.has(folder) && bundlesSnarkjs(one)) {
        copies.push(relative(folder, found.folder));
      } else if (name === "snarkjs") {
        result.importers.push({ package: label, gets: found ? labelOf(found) : null, replaced: !!found && isOurs(found) });
      } else if (found && name !== ORIGINAL && !isOurs(found) && !packages.has(found.folder)) {
        packages.set(found.folder, found);
      }
    }

    for (const path of scriptsIn(folder, own)) {
      const bytes = readFileSync(path);
      if (PROVER_MESSAGES.every((message) => bytes.includes(message))) copies.push(relative(folder, path));
    }
    if (copies.length > 0) result.copies.push({ package: label, files: copies });
  }
  return result;
}
