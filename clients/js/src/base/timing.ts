// Finds the timing that a call asks for. No other file compares timings.
import { ZkpError } from "./errors.js";
import { warnOnce } from "./log.js";
import { platform } from "./platform.js";
import { configuredTiming } from "./settings.js";
import type { Timing } from "./types.js";

/** The safest name comes first. */
const TIMINGS: readonly Timing[] = ["uniform", "default", "fastest"];

/** This is the text of src/statement/timing.h. */
const FASTEST_NOTICE =
  'With the timing "fastest", the time of a single proof can reveal private inputs, such as the length of a message, to ' +
  "whoever sees how long it took";

/** Throws unless the value is a timing or undefined. */
export function checkTiming(value: unknown, name = "timing"): Timing | undefined {
  if (value === undefined || TIMINGS.includes(value as Timing)) return value as Timing | undefined;
  const got = typeof value === "string" ? `'${value}'` : "no string";
  throw new ZkpError("invalid_argument", `${name} is ${got}, want "uniform" or "fastest"`, { reason: "wrong_arguments" });
}

/** Returns the safest of the timings that a call's options name, or else that of configure(), or else that of the environment. */
export function chosenTiming(...own: unknown[]): Timing | undefined {
  const named = own.map((value) => checkTiming(value));
  const safest = TIMINGS.find((timing) => named.includes(timing));
  return safest ?? configuredTiming() ?? checkTiming(platform().setting("ZKP_TIMING") || undefined, "ZKP_TIMING");
}

export const isUniform = (timing?: Timing): boolean => timing !== "fastest";

/** Whoever names "uniform" gets an error where that timing is not available. Without a name, such a call goes ahead. */
export const demandsUniform = (timing?: Timing): boolean => timing === "uniform";

export const notUniform = (why: string): ZkpError => new ZkpError("no_prover", `The timing "uniform" is not available: ${why}`);

/** Whoever gives references and names no timing asks for "fastest". */
export function timingOfPreparation({ timing, references = [] }: { timing?: Timing; references?: unknown[] }): Timing {
  return (timing ? isUniform(timing) : references.length === 0) ? "uniform" : "fastest";
}

/** Says what a cache for this timing reveals, if anything. */
export function warnOfNewCache(timing: Timing): void {
  if (!isUniform(timing)) warnOnce(FASTEST_NOTICE);
}

/** Warns if a proof with this timing has left the key's cache unused. `ofCache` is undefined if the key has none. */
export function warnOfUnusedCache(keyName: string, timing?: Timing, ofCache?: Timing): void {
  if (!isUniform(timing) || isUniform(ofCache)) return;
  warnOnce(`${keyName}: its cache serves only proofs that ask for the timing "fastest". Prepare the key again, or ask for that timing`);
}
