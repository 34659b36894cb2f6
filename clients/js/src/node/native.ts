import type { NativeProver } from "../platform.js";
import { findAddon } from "./addon.js";
import { findProgram } from "./command.js";
import { InProcess } from "./in_process.js";
import { readLimits } from "./limits.js";
import { Program } from "./program.js";

let reason: string | undefined;

// ZKP_PROGRAM, the addon, then the program zkp.
async function find(chosen: string): Promise<NativeProver | undefined> {
  const limits = readLimits();
  const program = await findProgram();
  const found = chosen ? "ZKP_PROGRAM is set" : findAddon();
  if (typeof found !== "string") return new InProcess(found.addon, program ?? found.path, limits);
  reason = found;
  return program ? new Program(program, limits) : undefined;
}

// An application may set ZKP_PROGRAM after its first verification.
const provers = new Map<string, Promise<NativeProver | undefined>>();
export function findNative(): Promise<NativeProver | undefined> {
  const chosen = process.env.ZKP_PROGRAM ?? "";
  if (!provers.has(chosen)) provers.set(chosen, find(chosen));
  return provers.get(chosen)!;
}

/** After findNative(). */
export function whyNotInProcess(): string | undefined {
  return reason;
}
