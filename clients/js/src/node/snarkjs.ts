import { findPackage, isOurs, optionalRequire, startingPoints, type Package } from "../provers/node/packages.js";

/** The name of the real snarkjs in projects that call this package snarkjs. */
export const ORIGINAL = "snarkjs-original";

/** The real snarkjs, as this package sees it. Strict layouts show it only to the application, which has installed it. */
export function locateSnarkjs(): (Package & { name: string; from: string | undefined }) | undefined {
  for (const name of [ORIGINAL, "snarkjs"]) {
    for (const from of startingPoints()) {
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
