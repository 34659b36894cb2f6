// The package that has the addon and the program zkp for this platform.
import { existsSync } from "node:fs";

import { optionalRequire, startingPoints } from "./packages.js";

export const NATIVE_PACKAGE = `@zkp-network/${process.platform}-${process.arch}`;

export function findNativeFile(name: string): string | undefined {
  for (const from of startingPoints()) {
    // pnpm hides our dependencies from the application, and so from a bundle that contains this file.
    for (const folder of [NATIVE_PACKAGE, `.pnpm/node_modules/${NATIVE_PACKAGE}`]) {
      try {
        return optionalRequire(from).resolve(`${folder}/${name}`);
      } catch {
        // The package is optional.
      }
    }
  }
  return undefined;
}

/**
 * Whether one of the usual places has this file of the addon's folder.
 *
 * Next.js copies into a standalone server only the files whose paths it can read in calls like these, so each path is
 * spelled out. `name` makes it copy the whole folder, with the addon's libraries. With webpack, it understands paths from the
 * working folder, which may be below the top of a workspace. Turbopack understands paths from this file, in dist/.
 */
export function isInUsualPlace(name: string): boolean {
  const { platform, arch } = process;
  return (
    existsSync(`${process.cwd()}/node_modules/@zkp-network/${platform}-${arch}/lib/node/${name}`) ||
    existsSync(`${process.cwd()}/../node_modules/@zkp-network/${platform}-${arch}/lib/node/${name}`) ||
    existsSync(`${process.cwd()}/../../node_modules/@zkp-network/${platform}-${arch}/lib/node/${name}`) ||
    (typeof __dirname === "string" &&
      (existsSync(`${__dirname}/../../@zkp-network/${platform}-${arch}/lib/node/${name}`) ||
        existsSync(`${__dirname}/../../../../../@zkp-network/${platform}-${arch}/lib/node/${name}`))) // This is pnpm's layout.
  );
}
