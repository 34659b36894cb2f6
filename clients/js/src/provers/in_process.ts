// What the two provers in this process share: the addon and the WebAssembly module.
import { blamed, blameOf, ZkpError, type Subject } from "../base/errors.js";
import { warnOnce } from "../base/log.js";
import type { NativeFile } from "../base/platform.js";

/** The library's name for a cache that has no path. */
export const CACHE_IN_MEMORY = "the cache in memory";

export const MAX_FILES = 128;
export const MAX_VERIFIERS = { entries: 64, bytes: 64 * 2 ** 20 };

export type FileKind = "key" | "program";

export const fileLabel = (kind: FileKind, file: NativeFile): string =>
  typeof file === "string" ? file : `the ${kind === "key" ? ".zkey" : ".wasm"} in memory`;

/** Estimates the memory for the key's text, its points, and the tables for pairings. */
export const verifierBytes = (json: string): number => 2 * json.length + 2 ** 16;

export const errorSubject = (kind: FileKind): Subject => (kind === "key" ? "zkey" : "wasm");

/**
 * Runs a step, and makes sure that its error names the file once. An error with a specific code keeps its message.
 * `subject` is the default for errors that have none.
 */
export async function withErrorContext<Result>(name: string, step: () => Promise<Result>, subject?: Subject): Promise<Result> {
  try {
    return await step();
  } catch (error) {
    const own = blameOf(error);
    const blame = { reason: own.reason, subject: own.subject ?? (own.reason && subject) };
    if (error instanceof ZkpError && error.code !== "native") throw blamed(error, blame);
    const { message } = error as Error;
    // By text: this only avoids repeating the name.
    throw new ZkpError("native", message.includes(name) ? message : `${name}: ${message}`, blame);
  }
}

export function warnOfCache(problem: string): void {
  warnOnce(`${problem}. It is ignored; prepareKey() or \`zkp zkey prepare\` makes a new one`);
}

/** Warns if a preparation could not use its .r1cs. `neededMib` is 0 if it could. */
export function warnOfUnusedR1cs(keyName: string, neededMib: number): void {
  if (neededMib > 0) warnOnce(`${keyName}: the .r1cs was not used: raise the preparation's memory to ${neededMib} MiB`);
}
