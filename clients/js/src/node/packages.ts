import { existsSync, readFileSync, realpathSync } from "node:fs";
import module from "node:module";
import { isAbsolute, join } from "node:path";
import { fileURLToPath } from "node:url";

// import.meta.url is empty where a bundler has made CommonJS of this file. `node -e` has a __filename that is no path.
const here = typeof __filename !== "undefined" && isAbsolute(__filename) ? __filename : import.meta.url;

/**
 * require() for packages that need not be installed. It looks for them while the application runs. Bundlers do not see
 * it, because createRequire is not imported by name: they would stop at packages that are missing or not JavaScript.
 */
export function optionalRequire(from: string = here): NodeJS.Require {
  return module.createRequire(from);
}

export const DEPENDENCY_KINDS = ["dependencies", "devDependencies", "optionalDependencies"] as const;

/** A package.json. */
export type Manifest = {
  name?: string;
  version?: string;
  bin?: string | Record<string, string>;
  bundleDependencies?: boolean | string[];
  bundledDependencies?: boolean | string[];
} & Partial<Record<(typeof DEPENDENCY_KINDS)[number] | "peerDependencies", Record<string, string>>>;

export interface Package {
  folder: string;
  manifest: Manifest;
}

export function readPackage(folder: string): Package {
  const path = join(folder, "package.json");
  try {
    return { folder, manifest: JSON.parse(readFileSync(path, "utf8").replace(/^\uFEFF/, "")) };
  } catch (error) {
    throw new Error(`${path}: ${(error as Error).message}`, { cause: error });
  }
}

/** Whether it is this package, under whichever name it is installed. */
export const isOurs = ({ manifest }: Package): boolean => manifest.name === "zkp-network";

/**
 * The package that the file `from` gets under this name. It is not loaded, and need not export its package.json.
 * `from` is this file by default.
 */
export function findPackage(name: string, from: string = here): Package | undefined {
  const load = optionalRequire(from);
  let folders = (load.resolve.paths(`${name}/`) ?? []).map((folder) => join(folder, name));
  if (process.versions.pnp) {
    // Yarn's Plug'n'Play has no node_modules.
    try {
      const issuer = from.startsWith("file:") ? fileURLToPath(from) : from;
      folders = [load("pnpapi").resolveToUnqualified(name, issuer, { considerBuiltins: false })];
    } catch {
      return undefined;
    }
  }
  const folder = folders.find((folder) => existsSync(join(folder, "package.json")));
  return folder === undefined ? undefined : readPackage(realpathSync(folder));
}
