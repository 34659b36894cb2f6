import { existsSync, readFileSync, realpathSync } from "node:fs";
import module from "node:module";
import { isAbsolute, join } from "node:path";
import { fileURLToPath } from "node:url";

function pathOfUrl(url: string): string | undefined {
  try {
    return fileURLToPath(url);
  } catch {
    return undefined;
  }
}

const isFile = (path: string | undefined): path is string => !!path && isAbsolute(path) && existsSync(path);

// Neither name can be trusted. import.meta.url is empty where a bundler has made CommonJS of this file, and webpack puts in
// the path on the machine of the build. Turbopack and `node -e` have a __filename that does not exist.
const here =
  [typeof __filename === "undefined" ? undefined : __filename, pathOfUrl(import.meta.url)].find(isFile) ??
  join(process.cwd(), "index.js");

/**
 * The files from which to look for an optional package: this one, and the application's script. Strict layouts show a
 * package only to the application that has installed it.
 */
export function startingPoints(): string[] {
  const script = process.argv[1];
  try {
    return isFile(script) ? [here, realpathSync(script)] : [here];
  } catch {
    return [here]; // In a program that Bun has compiled, the script exists but has no real path.
  }
}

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
      folders = [load("pnpapi").resolveToUnqualified(name, from, { considerBuiltins: false })];
    } catch {
      return undefined;
    }
  }
  const folder = folders.find((folder) => existsSync(join(folder, "package.json")));
  return folder === undefined ? undefined : readPackage(realpathSync(folder));
}
