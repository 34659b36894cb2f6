// Finds the timing that a call asks for.
import { ZkpError } from "./errors.js";
import { platform } from "./platform.js";
import { configuredTiming } from "./settings.js";
import type { Timing } from "./types.js";

/** This is the text of src/statement/timing.h. */
export const FASTEST_NOTICE =
  'With the timing "fastest", the time of a single proof can reveal private inputs, such as the length of a message, to ' +
  'whoever sees how long it took. The timing "uniform" prevents that';

/** Throws unless the value is a timing or undefined. */
export function checkTiming(value: unknown, name = "timing"): Timing | undefined {
  if (value === undefined || value === "default" || value === "fastest" || value === "uniform") return value;
  const got = typeof value === "string" ? `'${value}'` : "no string";
  throw new ZkpError("invalid_argument", `${name} is ${got}, want "default", "fastest" or "uniform"`, { reason: "wrong_arguments" });
}

/** Returns the call's own timing, or else that of configure(), or else that of the environment. */
export function chosenTiming(own?: unknown): Timing | undefined {
  return checkTiming(own) ?? configuredTiming() ?? checkTiming(platform().setting("ZKP_TIMING") || undefined, "ZKP_TIMING");
}

/** A call that cannot be uniform fails with this error, and never falls back to another timing. */
export const notUniform = (why: string): ZkpError => new ZkpError("no_prover", `The timing "uniform" is not available: ${why}`);
