// Warnings about unsafe keys. libzkp finds their flaws: see src/prover/judge/judge_key.h.
import { warnOnce } from "./log.js";
import { platform } from "./platform.js";
import type { Logger } from "./types.js";

export interface Flaw {
  /** The key had no ceremony. Such a key is made for proving, so only exports warn about it. */
  isDevelopment: boolean;
  text: string;
}

const MAX_REMEMBERED_KEYS = 64;

/** Without a logger, the console gets each text once. */
export function warnOfKey(texts: Iterable<string>, logger?: Logger): void {
  for (const text of texts) (logger?.warn?.bind(logger) ?? warnOnce)(text);
}

/**
 * `key` is a verification key as JSON, and `contributions` is section 10 of a .zkey for Groth16. Returns nothing if there is
 * no library, or if that cannot read the key. The caller's own use of the key then says what is wrong with it.
 */
export async function judge(key: string, contributions = new Uint8Array()): Promise<Flaw[] | undefined> {
  const library = await platform().findLibrary();
  const lines = await library?.call("zkp_js_judge_key", [new TextEncoder().encode(key), contributions]).catch(() => undefined);
  if (!lines) return undefined;
  const found = new TextDecoder().decode(lines).matchAll(/^(\w+) (.*)$/gm);
  return Array.from(found, ([, kind, text]) => ({ isDevelopment: kind === "development", text }));
}

const ofVerificationKeys = new Map<string, Promise<Flaw[] | undefined>>();

/** Judges each key once, because a server verifies many proofs with it. */
export async function flawsOfVerificationKey(key: string): Promise<string[]> {
  const flaws = ofVerificationKeys.get(key) ?? judge(key);
  ofVerificationKeys.delete(key);
  ofVerificationKeys.set(key, flaws);
  if (ofVerificationKeys.size > MAX_REMEMBERED_KEYS) ofVerificationKeys.delete(ofVerificationKeys.keys().next().value!);
  return ((await flaws) ?? []).map(({ text }) => text);
}
