import { readFileSync } from "node:fs";
import { join } from "node:path";

import type { Log } from "../../base/log.js";
import type { LibraryFunction, NativeProof } from "../../base/platform.js";
import type { Timing } from "../../base/types.js";
import { findNativeFile, isInUsualPlace, NATIVE_PACKAGE } from "./native_package.js";
import { optionalRequire } from "./packages.js";

const INTERFACE_VERSION = 11;

/** Refers to an object in the addon's memory. */
export interface Handle<Kind extends string = string> {
  readonly kind: Kind;
}
export type Bytes = Handle<"bytes">;

/**
 * zkp.node, from src/bindings/node. Each function that returns a promise takes a thread of its own until that settles.
 * Errors have the message of libzkp. `log` and `onPercent` must not throw. A missing timing is "uniform".
 */
export interface Addon extends Record<LibraryFunction, (...inputs: Bytes[]) => Promise<Bytes>> {
  readonly interfaceVersion: number;
  readonly proofsBeforePreparing: number;

  allocate(size: number): Bytes;
  copyIn(bytes: Bytes, offset: number, from: Uint8Array): void;
  copyOut(bytes: Bytes, offset: number, to: Uint8Array): void;
  equals(bytes: Bytes, offset: number, other: Uint8Array): boolean;
  /** Returns the object's memory in bytes. */
  sizeOf(handle: Handle<"bytes" | "key" | "program">): number;
  /** The calls that use the handle finish first. */
  free(handle: Handle): Promise<unknown>;

  /** The key points into the bytes, and keeps them. */
  loadKey(file: string | Bytes): Promise<Handle<"key">>;
  loadProgram(file: string | Bytes): Promise<Handle<"program">>;
  /** The verifier does not refuse an unsafe key. */
  loadVerifier(json: string): Promise<Handle<"verifier">>;

  /** Returns a handle that can stop one preparation. It need not be freed. */
  newStop(): Handle<"stop">;
  requestStop(stop: Handle<"stop">): void;
  /** Returns the fraction of a proof's time that the references save. Each reference is an input.json or a .wtns. */
  prepare(
    key: Handle<"key">,
    stop: Handle<"stop">,
    memoryBytes: number,
    r1cs: Bytes | undefined,
    program: Handle<"program"> | undefined,
    references: Bytes[],
    onPercent: Log,
    timing: Timing,
    reduceInputs?: boolean,
  ): Promise<number>;
  /** Runs with the lowest priority, and pauses while the process has other calls. It does not keep the event loop alive. */
  prepareInIdleTime(
    key: Handle<"key">,
    stop: Handle<"stop">,
    memoryBytes: number,
    r1cs?: Bytes,
    program?: Handle<"program">,
  ): Promise<unknown>;
  /** Returns a memory limit that has room for the .r1cs of the last preparation, or 0 if its limit was enough. */
  neededMib(key: Handle<"key">): number;
  /** Copies the cache, and replaces that of the key. */
  useCache(key: Handle<"key">, cache: string | Bytes): Promise<unknown>;
  /** Returns whether the key has a cache, or an error that says why it has ignored or dropped one. */
  checkCache(key: Handle<"key">): boolean | Error;
  /** An error has a line for each flaw of an unsafe key. */
  checkSafety(key: Handle<"key">): true | Error;
  saveCache(key: Handle<"key">, path: string): Promise<unknown>;

  /** Returns the timing for which the key's cache was made, or "" if it has none. */
  cacheTiming(key: Handle<"key">): Timing | "";
  /** Returns a text that says why the program's time can depend on its inputs even in uniform calls, or an empty one. */
  timingWarning(program: Handle<"program">): Promise<Bytes>;

  calculateWitness(program: Handle<"program">, inputs: string, log: Log, timing?: Timing, reduceInputs?: boolean): Promise<Bytes>;
  prove(key: Handle<"key">, witness: Bytes, timing?: Timing): Promise<NativeProof>;
  fullProve(
    key: Handle<"key">,
    program: Handle<"program">,
    inputs: string,
    log: Log,
    timing?: Timing,
    reduceInputs?: boolean,
  ): Promise<NativeProof>;
  verify(verifier: Handle<"verifier">, publicSignals: string, proof: string): Promise<boolean>;
}

// Each entry is a file that require() may find, and the path from there to an addon that was built from source.
const BUILT_FROM_SOURCE = [
  ["./zkp.node", "."], // This code runs as dist/node.js.
  ["../cjs/node.js", "../../zkp.node"], // It runs as dist/cjs/node.js.
  ["zkp-network/package.json", "../dist/zkp.node"], // It is part of an application's bundle.
];

function* addonFiles(): Generator<string | undefined> {
  for (const [known, way] of BUILT_FROM_SOURCE) {
    try {
      yield optionalRequire().resolve(join(optionalRequire().resolve(known), way));
    } catch {
      // Try the next place.
    }
  }
  yield findNativeFile("lib/node/zkp.node");
  yield findNativeFile("lib/node/zkp-musl.node"); // On Alpine, the one for glibc does not load.
}

/** Returns why the installation from a git URL could not build the addon. */
function buildFailure(): string | undefined {
  for (const place of ["./zkp.node.missing", "../zkp.node.missing"]) {
    try {
      return readFileSync(optionalRequire().resolve(place), "utf8").trim();
    } catch {
      // Try the next place.
    }
  }
  return undefined;
}

/** Returns the first addon that loads, or else the reason why there is none. */
export function findAddon(): Addon | string {
  let reason;
  for (const path of addonFiles()) {
    if (!path) continue;
    try {
      const addon: Addon = optionalRequire()(path);
      if (addon.interfaceVersion === INTERFACE_VERSION) return addon;
      reason ??= `${path} belongs to another version of zkp-network`;
    } catch (error) {
      reason ??= `${path} does not load: ${(error as Error).message}`;
    }
  }
  reason ??= buildFailure();
  if (isInUsualPlace("zkp.node")) reason ??= `${NATIVE_PACKAGE} is installed, but in no node_modules above this script`;
  return reason ?? `there is no zkp.node: ${NATIVE_PACKAGE} is missing, and the addon was not built from source`;
}
