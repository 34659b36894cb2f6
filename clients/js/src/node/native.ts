import type { NativeProver } from "../platform.js";
import { findAddon } from "./addon.js";
import { InProcess } from "./in_process.js";
import { readLimits } from "./limits.js";
import { findProgram, Program } from "./program.js";

let reason: string | undefined;

// ZKP_PROGRAM, the addon, then the program zkp.
async function find(): Promise<NativeProver | undefined> {
  const limits = readLimits();
  const chosen = process.env.ZKP_PROGRAM;
  const program = chosen || (await findProgram());
  const found = chosen ? "ZKP_PROGRAM is set" : findAddon();
  if (typeof found !== "string") return new InProcess(found.addon, program ?? found.path, limits);
  reason = found;
  return program ? new Program(program, limits) : undefined;
}

let native: Promise<NativeProver | undefined> | undefined;
export function findNative(): Promise<NativeProver | undefined> {
  native ??= find();
  return native;
}

/** After findNative(). */
export function whyNotInProcess(): string | undefined {
  return reason;
}
