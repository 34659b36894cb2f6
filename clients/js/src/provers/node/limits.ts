import os from "node:os";

import { ZkpError } from "../../base/errors.js";

/** These limits apply to each JavaScript thread separately. */
export interface Limits {
  /** Each proof uses all cores. A second one fills the gaps of the first, and lets short proofs pass a long one. */
  proofsAtOnce: number;
  verificationsAtOnce: number;
  cacheBytes: number;
  autoPrepare: boolean;
}

function setting(name: string, min: number): number | undefined {
  const text = process.env[name];
  if (!text) return undefined;
  if (/^\d+$/.test(text) && Number(text) >= min) return Number(text);
  throw new ZkpError("invalid_argument", `${name} is '${text}', want a whole number of at least ${min}`);
}

function isOn(name: string, byDefault: boolean): boolean {
  const text = process.env[name] || String(byDefault);
  if (text === "true" || text === "false") return text === "true";
  throw new ZkpError("invalid_argument", `${name} is '${text}', want true or false`);
}

/** Whether to use WebAssembly even where there is a native build. */
export const wantsWasm = (): boolean => isOn("ZKP_WASM", false);

/** Returns the cores and the memory that this process may use. */
export const machine = (): { cores: number; memoryBytes: number } => ({
  cores: os.availableParallelism(),
  memoryBytes: Math.min(os.totalmem(), process.constrainedMemory() || Infinity),
});

export function readLimits(): Limits {
  const { cores, memoryBytes } = machine();
  const cacheMb = setting("ZKP_CACHE_MB", 0);
  return {
    proofsAtOnce: setting("ZKP_PROOFS_AT_ONCE", 1) ?? 2,
    verificationsAtOnce: Math.max(2, cores),
    cacheBytes: cacheMb === undefined ? memoryBytes / 4 : cacheMb * 2 ** 20,
    autoPrepare: isOn("ZKP_AUTO_PREPARE", true),
  };
}
