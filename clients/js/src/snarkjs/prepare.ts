import { orAborted } from "../base/abort.js";
import { ZkpError } from "../base/errors.js";
import { platform, whyNoLibrary } from "../base/platform.js";
import type { InputFile } from "../base/types.js";
import { artifactOf } from "../formats/files.js";
import { where } from "./place.js";

export interface PrepareOptions {
  /** With it, most keys gain more. */
  r1cs?: InputFile;
  /** The cache then also holds the fast form of this program, for the first witnesses of later processes. */
  wasm?: InputFile;
  /** Writes the cache to this file. Processes that load `vote.zkey` by its path use `vote.zkey.prepared`. */
  saveTo?: string | URL;
  /** What the preparation may allocate. The cache has at most half of it. Default: as much as ZKP_CACHE_MB. */
  memoryBytes?: number;
  /** Stops the preparation, and rejects with the signal's reason. */
  signal?: AbortSignal;
  /** From 0 to 1. */
  onProgress?: (progress: number) => void;
}

/**
 * Makes the later proofs of a key faster, for as long as it stays loaded. Takes the time of 10 to 200 proofs.
 * Returns false, and does nothing, if proofs are not made in this process and there is nothing to save.
 */
export async function prepareKey(zkey: InputFile, options: PrepareOptions = {}): Promise<boolean> {
  const { memoryBytes, signal, onProgress } = options;
  if (memoryBytes !== undefined && !(Number.isSafeInteger(memoryBytes) && memoryBytes > 0)) {
    throw new ZkpError("invalid_argument", `memoryBytes is ${memoryBytes}, want a whole number of at least 1`);
  }
  const key = artifactOf(zkey);
  const [r1cs, wasm, saveTo] = [options.r1cs, options.wasm, options.saveTo].map((file) =>
    file === undefined ? undefined : artifactOf(file),
  );
  if (typeof saveTo === "object") throw new TypeError("expected a path or a URL in saveTo, got a file in memory");
  signal?.throwIfAborted();
  if (saveTo === undefined && !["native", "wasm"].includes((await where()).place)) return false;

  const native = await platform().findNative();
  if (native?.prepare) {
    signal?.throwIfAborted();
    await orAborted(native.prepare(key, { r1cs, wasm, saveTo, memoryBytes, signal, onProgress }), signal);
    return true;
  }
  if (saveTo === undefined) return false;
  const why = whyNoLibrary();
  throw new ZkpError("no_prover", `This process cannot prepare a key: ${why}. Use \`zkp zkey prepare\``);
}
