// Verification, always on this machine.
import { verifyProof } from "./bn254.js";
import { ZkpError, needsSnarkjs } from "./errors.js";
import { namesBn254 } from "./field.js";
import { isBus } from "./inputs.js";
import { integerOf } from "./integer.js";
import { platform } from "./platform.js";
import { expectSystem, type ProofOf, type System } from "./systems.js";
import type { Groth16Proof, Logger, PublicSignals, Untyped, VerificationKey } from "./types.js";
import { zkp } from "./zkp.js";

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

// bn254.ts defines the verdict, and the native verifier reaches it sooner.
async function isValidGroth16(...given: Statement): Promise<boolean> {
  const statement = inDecimals(...given);
  if (!statement) return verifyProof(...given);
  const native = await platform().findNative();
  const [key, publicSignals, proof] = statement.map((part) => JSON.stringify(part));
  // The native verifier refuses more keys, such as one with a bad point that this proof does not use.
  const verdict = await native?.verify?.(key, publicSignals, proof).catch(() => undefined);
  return verdict ?? verifyProof(...statement);
}

/** A copy in which all numbers are decimal texts. */
function withDecimals(value: unknown): unknown {
  if (Array.isArray(value)) return Array.from(value, withDecimals);
  if (isBus(value)) return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, withDecimals(part)]));
  const integer = integerOf(value);
  return typeof integer === "bigint" ? String(integer) : (value ?? null);
}

// The verdict of the addon, or else that of the program.
async function isValidNatively(
  protocol: System,
  key: Untyped,
  publicSignals: unknown,
  proof: unknown,
): Promise<boolean> {
  const [keyText, signalsText, proofText] = [
    { ...(withDecimals(key) as object), protocol, nPublic: Number(key.nPublic), power: Number(key.power) },
    withDecimals(publicSignals),
    { ...(withDecimals(proof) as object), protocol },
  ].map((part) => JSON.stringify(part));
  const native = await platform().findNative();
  if (native?.verify) return native.verify(keyText, signalsText, proofText);

  const file = (name: string, text: string) => ({ input: new TextEncoder().encode(text), name });
  const files = [file("the verification key", keyText), file("the signals", signalsText), file("the proof", proofText)];
  try {
    await zkp([protocol, "verify", ...files]);
    return true;
  } catch (error) {
    if (error instanceof ZkpError && /^zkp: (invalid proof|the signals|the proof)\b/.test(error.message)) return false;
    throw error;
  }
}

/** Its result is false for a proof that is invalid or malformed. */
export function verifierOf<Name extends System>(system: Name) {
  return async (
    key: Untyped,
    publicSignals: PublicSignals,
    proof: ProofOf[Name],
    logger?: Logger,
  ): Promise<boolean> => {
    expectSystem(system, key.protocol);
    if (!namesBn254(key.curve ?? "bn128")) throw needsSnarkjs(`a proof on ${key.curve}`);
    const valid = await (system === "groth16"
      ? isValidGroth16(key, publicSignals, proof as Groth16Proof)
      : isValidNatively(system, key, publicSignals, proof));
    if (valid) logger?.info?.("OK!");
    else logger?.error?.("Invalid proof");
    return valid;
  };
}
