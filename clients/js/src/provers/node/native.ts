import type { Library, NativeProver } from "../../base/platform.js";
import { whyNoModule } from "../wasm/module.js";
import { WasmProver } from "../wasm/prover.js";
import { findAddon } from "./addon.js";
import { findProgram } from "./command.js";
import { InProcess } from "./in_process.js";
import { readLimits, wantsWasm } from "./limits.js";
import { Program } from "./program.js";
import { nodeHost } from "./wasm.js";

let reason: string | undefined;

let addon: Promise<InProcess | string> | undefined;
async function loadAddon(): Promise<InProcess | string> {
  const found = findAddon();
  if (typeof found === "string") return found;
  return new InProcess(found.addon, (!process.env.ZKP_PROGRAM && (await findProgram())) || found.path, readLimits());
}

let wasm: WasmProver | undefined;
function findWasm(): WasmProver | undefined {
  return whyNoModule() ? undefined : (wasm ??= new WasmProver(nodeHost(readLimits())));
}

// ZKP_PROGRAM, the addon, the program zkp, then WebAssembly.
async function find(chosen: string): Promise<NativeProver | undefined> {
  const limits = readLimits();
  const found = chosen ? "ZKP_PROGRAM is set" : await (addon ??= loadAddon());
  if (typeof found !== "string") return found;
  reason = found;
  const program = await findProgram();
  return program ? new Program(program, limits) : findWasm();
}

// An application may set ZKP_PROGRAM after its first verification.
const provers = new Map<string, Promise<NativeProver | undefined>>();
export async function findNative(): Promise<NativeProver | undefined> {
  if (wantsWasm()) return findWasm();
  const chosen = process.env.ZKP_PROGRAM ?? "";
  if (!provers.has(chosen)) provers.set(chosen, find(chosen));
  return provers.get(chosen)!;
}

export async function findLibrary(): Promise<Library | undefined> {
  const found = wantsWasm() ? "ZKP_WASM is set" : await (addon ??= loadAddon());
  if (typeof found !== "string") return found;
  reason ??= found;
  return findWasm()?.library;
}

/** After findNative() or findLibrary(). */
export function whyNotInProcess(): string | undefined {
  return wantsWasm() ? "ZKP_WASM is set" : reason;
}
