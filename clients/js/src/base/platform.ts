import type { Receipt, Settings, SignedProof } from "./connection.js";
import type { CurveParameters } from "./curves.js";
import { ZkpError, type Blame, type Reason } from "./errors.js";
import type { Log } from "./log.js";
import type { ProverOptions, Timing } from "./types.js";

/** A path, or the bytes of a file. Either may be compressed. */
export type NativeFile = string | Uint8Array;

/** Both are JSON texts. */
export interface NativeProof {
  proof: string;
  publicSignals: string;
  /** Only if the key is unsafe: a line for each flaw. */
  flaws?: string;
}

/** See PrepareOptions. */
export interface NativePreparation {
  r1cs?: NativeFile;
  wasm?: NativeFile;
  /** Each is the content of an input.json or of a .wtns. */
  references?: Uint8Array[];
  reduceInputs?: boolean;
  /** An existing cache, which is used instead of making one. */
  cache?: NativeFile;
  saveTo?: string;
  memoryBytes?: number;
  /** Without it, a new cache is "uniform", or "fastest" if it has references. */
  timing?: Timing;
  signal?: AbortSignal;
  onProgress?: (progress: number) => void;
}

/**
 * Makes proofs in this process, with the addon or with WebAssembly. The key decides the proof system. Inputs are JSON texts, and
 * `log` gets the lines of circom's log().
 */
export interface NativeProver {
  /** Only of the WebAssembly module: among how many threads it divides a proof. */
  readonly wasmThreads?: number;
  fullProve(inputs: string, wasm: NativeFile, zkey: NativeFile, log: Log, options?: ProverOptions): Promise<NativeProof>;
  prove(witness: Uint8Array, zkey: NativeFile, options?: ProverOptions): Promise<NativeProof>;
  /** Returns a .wtns file. */
  calculateWitness(inputs: string, wasm: NativeFile, log: Log, options?: ProverOptions): Promise<Uint8Array>;
  /** Returns what the references save, if it has made a cache. */
  prepare(zkey: NativeFile, preparation: NativePreparation): Promise<number | undefined>;
  /** Frees what is cached. Calls under way finish, and later ones work. */
  release(): Promise<void>;
}

/** See src/bindings/c/for_javascript.h. */
export type LibraryFunction =
  `zkp_js_${"verification_key" | "calldata" | "solidity_call" | "export" | "check_proof" | "judge_key" | "judge_zkey" | "split" | "combine"}`;

/**
 * The short calls of libzkp, in this process. What the library refuses fails with the code `native`. `curve` is that of the
 * arguments, and chooses the WebAssembly module.
 */
export interface Library {
  /** Takes JSON texts. False for a proof that is invalid or malformed; throws if the key is malformed. */
  verify(key: string, publicSignals: string, proof: string, curve: CurveParameters): Promise<boolean>;
  /** Works on copies of the inputs, and wipes them. */
  call(name: LibraryFunction, inputs: Uint8Array[], curve: CurveParameters): Promise<Uint8Array>;
  /** As that of NativeProver. */
  release(): Promise<void>;
}

/** A word of a command line. An output is a path, or gets the bytes. */
export type Word =
  string | { input: NativeFile } | { output: string | ((bytes: Uint8Array) => unknown) };

/** A call of the program zkp. */
export interface Command {
  words: Word[];
  /** Goes to standard input, so that it is never on disk. */
  secret?: string | Uint8Array;
  /** For a contribution. Other users of the machine cannot see it. */
  entropy?: string | Uint8Array;
  /** The program's variables ZKP_REDUCE_INPUTS and ZKP_ALLOW_INSECURE_SETUP get these values. */
  reduceInputs?: boolean;
  allowInsecureSetup?: boolean;
  /** These get the lines of standard error. Other lines are those of circom's log() or of a wrapper. They must not throw. */
  onProgress?: Log;
  onOther?: Log;
}

export interface Warning {
  reason?: Reason;
  /** A file, an option or an input. */
  about?: string;
  message: string;
}

/** What zkp prints with --json: see src/cli/output/report.h. Some commands add members. */
export interface Report {
  messages: string[];
  warnings: Warning[];
  hashes?: Record<string, string | undefined>;
  error?: Blame & { message: string };
}

export function checkReport({ error }: Report): void {
  if (error) throw new ZkpError("native", `zkp: ${error.message}`, { reason: error.reason, subject: error.subject });
}

/** A file of which parts can be read, as of a Blob. */
export interface Ranges {
  readonly size: number;
  slice(start: number, end: number): { arrayBuffer(): Promise<ArrayBuffer> };
}

/** A file that need not be in memory. */
export type Content = Blob | (Ranges & { path: string });

/** What Node and browsers do differently. */
export interface Platform {
  /** Settings from the environment. */
  setting(name: "ZKP_API_KEY" | "ZKP_ALLOW_HTTP" | "ZKP_TIMING" | "ZKP_REDUCE_INPUTS" | "ZKP_ALLOW_INSECURE_SETUP"): string | undefined;
  /** Gives the settings to the threads that this one has started or will start. */
  shareSettings?(settings: Settings): void;
  /** What the nearest thread above this one has shared. */
  inheritedSettings?(): Settings | undefined;
  /** The timing in those settings, even if they were too large to be shared. */
  inheritedTiming?(): Timing | undefined;
  /** The string that stands for a URL object in the functions below. */
  pathOf(url: string): string;
  /** Returns a file that the functions below read only if it has this SHA-256, in lower-case hexadecimal digits. */
  pinned(file: string, sha256: string): string | Uint8Array;
  /** The file as a blob, which need not be in memory. A string is a path in Node, and a URL in browsers. */
  open(file: string): Promise<Blob>;
  /** The same for files that are too large for a blob. */
  rangesOf?(path: string): Promise<Content>;
  /** Another text if the file has changed. Browsers expect that a file does not change while a page is open. */
  versionOf(file: string): Promise<string>;
  /** Only its owner can read the file. It does not replace a key or another file of a circuit. */
  writeSecret(path: string, bytes: Uint8Array): Promise<void>;
  /** Throws if the path has a key or another file of a circuit. `writer` names what would replace it. */
  checkReplaceable?(path: string, writer: string): Promise<void>;
  /** SHA-256 in hexadecimal digits. A large file is read in pieces. */
  sha256(content: Ranges, signal?: AbortSignal): Promise<string>;
  /** The addon, or else the WebAssembly module. */
  findNative(): Promise<NativeProver | undefined>;
  /** The short calls of the same. */
  findLibrary(): Promise<Library | undefined>;
  /** Why the addon is not used, if it is not. */
  whyNoAddon?(): string | undefined;
  whyNoWasm(): string | undefined;
  /** Resolves to nothing if there is no program. Fails with the code `native` if the program ends without a report. */
  runZkp(command: Command): Promise<Report | undefined>;
  /** As in receipt.ts, but throws at once. */
  verifyReceipt(proof: SignedProof, ca: string): Receipt;
  /** The functions of snarkjs, if it is installed. */
  findSnarkjs(): Promise<any>;
}

const PIECE_BYTES = 4 * 2 ** 20;

export async function* slicesOf(content: Ranges, signal?: AbortSignal): AsyncGenerator<Uint8Array> {
  for (let start = 0; start < content.size; start += PIECE_BYTES) {
    signal?.throwIfAborted();
    yield new Uint8Array(await content.slice(start, start + PIECE_BYTES).arrayBuffer());
  }
}

let current: Platform;
export function usePlatform(platform: Platform): void {
  current = platform;
}
export function platform(): Platform {
  return current;
}

/** Why there is neither the addon nor the module. */
export function whyNoLibrary(): string {
  return [current.whyNoAddon?.(), current.whyNoWasm()].filter(Boolean).join(", and ");
}

export async function library(): Promise<Library> {
  const found = await current.findLibrary();
  if (found) return found;
  throw new ZkpError("no_prover", `This needs the addon or WebAssembly: ${whyNoLibrary()}`);
}
