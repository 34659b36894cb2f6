import { existsSync, realpathSync } from "node:fs";

import { findPackage, isOurs, optionalRequire, type Package } from "./packages.js";

/** The name of the real snarkjs in projects that call this package snarkjs. */
export const ORIGINAL = "snarkjs-original";

/** The real snarkjs, as this package sees it. Strict layouts show it only to the application, which has installed it. */
export function locateSnarkjs(): (Package & { name: string; from: string | undefined }) | undefined {
  const script = process.argv[1];
  const places = script && existsSync(script) ? [undefined, realpathSync(script)] : [undefined];
  for (const name of [ORIGINAL, "snarkjs"]) {
    for (const from of places) {
      const found = findPackage(name, from);
      if (found && !isOurs(found)) return { ...found, name, from };
    }
  }
  return undefined;
}

/** The functions of snarkjs, if it is installed. */
export async function findSnarkjs(): Promise<unknown> {
  const found = locateSnarkjs();
  return found && optionalRequire(found.from)(found.name);
}
