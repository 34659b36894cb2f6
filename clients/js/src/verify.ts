// Groth16 on BN254, always on this machine. bn254.ts defines the verdict, and the native verifier reaches it sooner.
import { verifyProof } from "./bn254.js";
import { integerOf } from "./integer.js";
import { platform } from "./platform.js";
import type { Groth16Proof, PublicSignals, VerificationKey } from "./types.js";

type Statement = [VerificationKey, PublicSignals, Groth16Proof];

function decimal(value: unknown): string {
  const integer = integerOf(value);
  if (typeof integer === "string") throw new TypeError(`want an integer, got ${integer}`);
  return String(integer);
}

const listOf =
  <Element>(read: (value: unknown) => Element) =>
  (list: unknown): Element[] => {
    if (!Array.isArray(list)) throw new TypeError("want a list");
    return Array.from(list, read);
  };
const decimals = listOf(decimal);
const rows = listOf(decimals);

/** A copy of what decides the verdict, in lists of decimal numbers. Nothing if it has another shape. */
function inDecimals(...[key, publicSignals, proof]: Statement): Statement | undefined {
  try {
    const points = {
      vk_alpha_1: decimals(key.vk_alpha_1),
      vk_beta_2: rows(key.vk_beta_2),
      vk_gamma_2: rows(key.vk_gamma_2),
      vk_delta_2: rows(key.vk_delta_2),
      IC: rows(key.IC),
    };
    const abc = { pi_a: decimals(proof.pi_a), pi_b: rows(proof.pi_b), pi_c: decimals(proof.pi_c) };
    return [points as VerificationKey, decimals(publicSignals), abc as Groth16Proof];
  } catch {
    return undefined;
  }
}

export async function isValid(...given: Statement): Promise<boolean> {
  const statement = inDecimals(...given);
  if (!statement) return verifyProof(...given);
  const native = await platform().findNative();
  const [key, publicSignals, proof] = statement.map((part) => JSON.stringify(part));
  // The native verifier refuses more keys, such as one with a bad point that this proof does not use.
  const verdict = await native?.verify?.(key, publicSignals, proof).catch(() => undefined);
  return verdict ?? verifyProof(...statement);
}
