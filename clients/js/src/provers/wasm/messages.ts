// The messages between a thread and its web workers. Their arrays are transferred, not copied.
import type { Blame } from "../../base/errors.js";

/** A file that the worker pulls, piece by piece. It may be compressed. */
export interface RemoteFile {
  id: number;
  name: string;
  /** The expected size. The file may turn out shorter or longer. */
  sizeBytes?: number;
}

/** A key or a witness program that a worker has loaded. */
export interface Held {
  id: number;
  fileBytes: number;
  /** This grows with a key's cache, and when a program is unrolled. */
  memoryBytes: number;
}

export interface HeldProgram extends Held {
  /** The name of its curve. */
  curve: string;
  /** If the engine has refused it, only the library can run it, or say what is wrong with it. */
  isCompiled: boolean;
}

/** A ZkpError in a form that a message can carry. Any other error gets the code `crashed`. */
export interface Failure extends Blame {
  code: string;
  message: string;
}

export type ToWorker =
  | { type: "start"; module: WebAssembly.Module }
  | { type: "call"; id: number; operation: string; args: unknown[] }
  /** This answers one `pull`. After the file's end, it has no bytes. */
  | { type: "piece"; file: number; bytes?: Uint8Array; failure?: Failure };

export type FromWorker =
  | { type: "result"; id: number; result?: unknown; failure?: Failure }
  | { type: "pull"; file: number }
  | { type: "progress"; fraction: number }
  | { type: "log"; line: string };

/** A request of the dispatcher, or an executor's answer. */
export interface ExecutorMessage {
  /** The number of the dispatcher's proof that the message belongs to. */
  proof: number;
  bytes?: Uint8Array;
  failure?: Failure;
}

export type Post<Message> = (message: Message, transfer?: Transferable[]) => void;

export const transferList = (value: unknown): Transferable[] => (ArrayBuffer.isView(value) ? [value.buffer as ArrayBuffer] : []);

export const megabytes = (bytes: number): string => `${Math.ceil(bytes / 1e6)} MB`;

export const NO_RANDOMNESS = "A proof needs secure random numbers, and crypto.getRandomValues is missing or fails";

/** Some engines refuse to compile the module, and others to instantiate it. */
export const refusalMessage = (cause: unknown): string =>
  `The prover's WebAssembly does not run. A Content-Security-Policy needs 'wasm-unsafe-eval' in script-src. ${cause}`;
