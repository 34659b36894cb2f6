// What the two provers in this process share: the addon and the WebAssembly module.
import { ZkpError } from "./errors.js";
import { warnOnce } from "./log.js";
import type { NativeFile } from "./platform.js";

export const MOST_FILES = 128;
export const MOST_VERIFIERS = { entries: 64, bytes: 64 * 2 ** 20 };

export type FileKind = "key" | "program";

export const nameOf = (kind: FileKind, file: NativeFile): string =>
  typeof file === "string" ? file : `the ${kind === "key" ? ".zkey" : ".wasm"} in memory`;

/** The text, its points, and the tables for pairings. */
export const sizeOfVerifier = (json: string): number => 2 * json.length + 2 ** 16;

/** Makes the error of a step name the file that it is about, once. One with a code of its own stays as it is. */
export async function about<Result>(name: string, step: () => Promise<Result>): Promise<Result> {
  try {
    return await step();
  } catch (error) {
    if (error instanceof ZkpError && error.code !== "native") throw error;
    const { message } = error as Error;
    throw new ZkpError("native", message.includes(name) ? message : `${name}: ${message}`);
  }
}

export function warnOfCache(problem: string): void {
  warnOnce(`${problem}. It is ignored; prepareKey() or \`zkp zkey prepare\` makes a new one`);
}
