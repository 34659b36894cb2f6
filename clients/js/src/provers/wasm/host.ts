import { ZkpError } from "../../base/errors.js";
import type { Loaded, Wanted } from "../cache.js";
import type { FromWorker, Post, ToWorker } from "./messages.js";

/** A file that is read once. Its reader may transfer the pieces. */
export interface Source {
  /** Error messages use this name. */
  name: string;
  /** The size before unpacking. */
  sizeBytes?: number;
  pieces: AsyncIterable<Uint8Array>;
}

export interface RunningWorker {
  post: Post<ToWorker>;
  /** A busy worker keeps the process alive. */
  setBusy?(isBusy: boolean): void;
  terminate(): unknown;
}

/** The cache of a prepared key. */
export interface CacheSource extends Source {
  /** Identifies the references with which this host has made it, if it had any. */
  referencesDigest?: string;
}

/** A policy or the engine forbids workers, or a site's script for them is not that of this package. */
export class WorkerRefused extends ZkpError {}

/** `onFailure` says that the worker has not started, or has ended. */
export type StartWorker = (onMessage: (message: FromWorker) => void, onFailure: (error: Error) => void) => RunningWorker;

/** What the module needs of Node or a browser. A path is a URL in browsers. */
export interface Host {
  /** Both describe the whole device. */
  cores: number;
  memoryBytes: number;
  /** The memory limit for the files that stay loaded. */
  cacheBytes: number;
  /** This is missing where no web workers can be started, as in a service worker. */
  startWorker?: StartWorker;
  /** Takes a module that is compressed with gzip, in base64. */
  compile(packed: string): Promise<WebAssembly.Module>;

  /** Returns a path that stays valid after the working directory or the page's address has changed. */
  absolutePath(path: string): string;
  /** Returns the description with which a cache finds or loads the file. */
  wanted<Value extends Loaded>(name: string, path: string, load: () => Promise<Value>): Promise<Wanted<Value>>;
  open(path: string, signal: AbortSignal): Promise<Source>;
  /** Works like open() for a key or its cache, and may store the file for later visits. */
  openKey?(path: string, signal: AbortSignal): Promise<Source>;
  /** Finds the .r1cs of a witness program or a key, as src/prover/engine/stale_key.h does. `version` changes with the file. */
  findR1cs?(path: string): Promise<{ path: string; version: string } | undefined>;
  /** Opens the cache of the prepared key at `keyPath`, if there is one. */
  openCache(keyPath: string): Promise<CacheSource | undefined>;
  /** May keep the cache for openCache(). */
  storeCache?(keyPath: string, exportCache: () => Promise<Uint8Array>, referencesDigest?: string): Promise<void>;
  /** Returns a function that writes a cache to `path`. Fails at once if it is clear that writing will fail. */
  createCacheWriter(path: string): Promise<(cache: Uint8Array) => Promise<void>>;
}

export const PIECE_BYTES = 2 ** 20;

/** Copies a piece when it is asked for, so the event loop runs between the pieces of a large array. */
export function arrayToSource(array: Uint8Array, name: string): Source {
  const sizeBytes = array.length;
  async function* pieces(): AsyncGenerator<Uint8Array> {
    for (let offset = 0; offset < sizeBytes; offset += PIECE_BYTES) {
      if (array.length !== sizeBytes) throw new Error("it was transferred or resized during the call");
      yield new Uint8Array(array.subarray(offset, offset + PIECE_BYTES));
    }
  }
  return { name, sizeBytes, pieces: pieces() };
}
