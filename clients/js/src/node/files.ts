import { isAbsolute, sep } from "node:path";

import type { NativeFile } from "../platform.js";

/**
 * The same file after a chdir(), which can happen while a call waits. path.resolve() would not do: it takes `link/..`
 * for the folder of the link.
 */
export function anchored<File extends NativeFile | undefined>(file: File): File | string {
  return typeof file === "string" && !isAbsolute(file) ? `${process.cwd()}${sep}${file}` : file;
}
