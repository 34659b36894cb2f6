import { orAborted } from "../base/abort.js";
import { ZkpError } from "../base/errors.js";
import { platform, whyNoLibrary } from "../base/platform.js";
import { reducesInputs } from "../base/settings.js";
import { chosenTiming } from "../base/timing.js";
import type { CircuitInputs, InputFile, InputOptions, Timing, ZKArtifact } from "../base/types.js";
import { artifactOf, classTag } from "../formats/files.js";
import { referencesToFiles, readReferences } from "../formats/references.js";
import { where } from "./place.js";

export interface PrepareOptions extends InputOptions {
  /** With the circuit's constraints, most keys become faster still. */
  r1cs?: InputFile;
  /** The cache then also holds the fast form of this program, for the first witnesses of later processes. */
  wasm?: InputFile;
  /**
   * Made-up or public values of the circuit. Later proofs pay only for what differs from them. Each is an
   * object with inputs, or a file with inputs or a witness. Inputs need `wasm`.
   * The cache reveals them, so they must never be secret.
   */
  references?: readonly (CircuitInputs | InputFile)[];
  /**
   * Gets the predicted fraction of a proof's time, from 0 to 1, that the references save if the
   * witness is like them. It is called once, and only if a cache with references has been made.
   */
  onSaving?: (saving: number) => void;
  /** Uses this cache, such as one from `zkp zkey prepare`, instead of making one. It does not change the timing of proofs. */
  cache?: InputFile;
  /** Writes the cache to this file. Processes that load `vote.zkey` by its path use `vote.zkey.prepared`. */
  saveTo?: string | URL;
  /** The memory that the preparation may allocate. The cache has at most half of it. The default is that of ZKP_CACHE_MB. */
  memoryBytes?: number;
  /**
   * The timing of the cache. While the key stays loaded, its proofs have it too, unless they or the settings name one. The default
   * is "uniform". References need "fastest", with which the time of a proof can reveal private inputs, so it is their default.
   */
  timing?: Timing;
  /** Stops the preparation, and rejects with the signal's reason. */
  signal?: AbortSignal;
  /** Gets the finished fraction, from 0 to 1. */
  onProgress?: (progress: number) => void;
}

const ONLY_FOR_NEW_CACHES = ["r1cs", "references", "saveTo", "memoryBytes", "timing"] as const;

function checkOptions(options: PrepareOptions): void {
  const { memoryBytes } = options;
  if (memoryBytes !== undefined && !(Number.isSafeInteger(memoryBytes) && memoryBytes > 0)) {
    throw new ZkpError("invalid_argument", `memoryBytes is ${memoryBytes}, want a whole number of at least 1`);
  }
  for (const name of ["onProgress", "onSaving"] as const) {
    if (options[name] && typeof options[name] !== "function") {
      throw new TypeError(`expected a function in ${name}, got ${classTag(options[name])}`);
    }
  }
  const unusable = ONLY_FOR_NEW_CACHES.find((name) => options[name] !== undefined);
  if (options.cache !== undefined && unusable) {
    const message = `${unusable} is for making a cache, so it cannot be combined with cache`;
    throw new ZkpError("invalid_argument", message, { reason: "wrong_arguments" });
  }
}

function fileIn(options: PrepareOptions, name: "r1cs" | "wasm" | "cache" | "saveTo"): ZKArtifact | undefined {
  const file = options[name];
  try {
    return file === undefined ? undefined : artifactOf(file);
  } catch (error) {
    throw new TypeError(`${name}: ${(error as Error).message}`, { cause: error });
  }
}

/**
 * Makes the later proofs of a key faster, for as long as it stays loaded. Making a cache takes the
 * time of 10 to 300 proofs. Returns false, and does nothing, if proofs are not made in this process
 * and there is nothing to save.
 */
export async function prepareKey(zkey: InputFile, options: PrepareOptions = {}): Promise<boolean> {
  checkOptions(options);
  const { memoryBytes, signal, onProgress, onSaving, references: given = [] } = options;
  const timing = chosenTiming(options.timing);
  const key = artifactOf(zkey);
  const [r1cs, wasm] = [fileIn(options, "r1cs"), fileIn(options, "wasm")];
  const [cache, saveTo] = [fileIn(options, "cache"), fileIn(options, "saveTo")];
  const reduceInputs = reducesInputs(options);
  const files = referencesToFiles(given, reduceInputs);
  if (typeof saveTo === "object") throw new TypeError("expected a path or a URL in saveTo, got a file in memory");
  signal?.throwIfAborted();
  if (saveTo === undefined && ["server", "nowhere"].includes((await where()).place)) return false;

  const native = await platform().findNative();
  if (!native) throw new ZkpError("no_prover", `This process cannot prepare a key: ${whyNoLibrary()}. Use \`zkp zkey prepare\``);
  const references = await orAborted(readReferences(files), signal);
  const preparation = { r1cs, wasm, references, reduceInputs, cache, saveTo, memoryBytes, timing, signal, onProgress };
  signal?.throwIfAborted();
  const saving = await orAborted(native.prepare(key, preparation), signal);
  if (onSaving && saving !== undefined && references.length > 0) onSaving(saving);
  return true;
}
