// Groth16 keys and proofs in the bytes of other chains. docs/guides/verifiers.md#other-chains describes the bytes.
import { hexToBytes } from "@noble/hashes/utils.js";

import { BN254, curveNamed, curveOf } from "../base/curves.js";
import { blamed, unknownCurve } from "../base/errors.js";
import { library } from "../base/platform.js";
import type { ProofBySystem, System } from "../base/systems.js";
import type { Groth16Proof, KeyOptions, Logger, ProofResult, PublicSignals, VerificationKey } from "../base/types.js";
import { refuseFlaws } from "./flaws.js";
import { withDecimals } from "./verify.js";

type Chain = "solana" | "arkworks" | "sui" | "aptos" | "ton" | "cardano" | "stellar" | "zkverify" | "algorand";

/** Options can follow after commas, as in "solana,keep-a". They are those of `zkp export`. */
export type ExportTarget = Chain | `${Chain},${string}`;

interface KeyToExport extends KeyOptions {
  verificationKey: VerificationKey;
}

/** The result of `groth16.fullProve` is such an object. */
interface ProofToExport {
  proof: Groth16Proof;
  publicSignals: PublicSignals;
}

/** In each part of an export, `bytes` is the whole part, and the other members are its pieces. */
export interface ExportedKey {
  verificationKey: Record<"bytes" | "alpha" | "beta" | "gamma" | "delta", Uint8Array> & { ic: Uint8Array[] };
}

export interface ExportedProof {
  proof: Record<"bytes" | "a" | "b" | "c", Uint8Array>;
  publicSignals: { bytes: Uint8Array; values: Uint8Array[] };
}

type HexPart = Record<string, string | string[]>;
type ExportJson = Partial<Record<"verification_key" | "proof" | "public_signals", HexPart>>;

function withBytes<Part>(part: HexPart): Part {
  const pieces = Object.entries(part).map(([name, hex]) => [name, Array.isArray(hex) ? hex.map(hexToBytes) : hexToBytes(hex)]);
  return Object.fromEntries(pieces);
}

const encodeJson = (value: unknown): Uint8Array => new TextEncoder().encode(value ? JSON.stringify(withDecimals(value)) : "");

/** Returns the object that `zkp export` prints. */
async function exportAsJson(target: string, given: Partial<KeyToExport & ProofToExport>, logger?: Logger | null): Promise<ExportJson> {
  const { verificationKey: key, proof, publicSignals } = given;
  const first = (key ?? proof)!;
  if (!curveNamed(first.curve ?? BN254.name)) throw unknownCurve(`"${first.curve}"`, key ? "verification_key" : "proof");
  const texts = [key, proof, publicSignals].map(encodeJson);
  const json = await (await library()).call("zkp_js_export", [new TextEncoder().encode(target), ...texts], curveOf(first));
  const exported = JSON.parse(new TextDecoder().decode(json));
  refuseFlaws(exported.key_warnings ?? [], "verification_key", given, logger);
  return exported;
}

function findArgumentError(given: Partial<KeyToExport & ProofToExport>): string | undefined {
  const { verificationKey: key, proof, publicSignals } = given ?? {};
  if (!(key ?? proof) || !proof !== !publicSignals) {
    return "want a target, and then an object with verificationKey, with proof and publicSignals, or with all three";
  }
  // Without its key, a proof would be exported unverified.
  const misnamed = Object.keys(given).find((name) => /key|^vk$/i.test(name));
  if (!key && misnamed) return `want a verification key in verificationKey, got ${misnamed === "verificationKey" ? "nothing" : misnamed}`;
  if (key && (typeof key !== "object" || ArrayBuffer.isView(key))) {
    return "want the verification key as an object: parse its JSON, or call zKey.exportVerificationKey() for a .zkey";
  }
  return undefined;
}

/**
 * Exports a verification key, a proof with its public signals, or all three. With its key, a proof is verified first. An
 * unsafe key and a development key are errors.
 */
export function exportFor(
  target: ExportTarget,
  given: KeyToExport & ProofToExport,
  logger?: Logger | null,
): Promise<ExportedKey & ExportedProof>;
export function exportFor(target: ExportTarget, given: KeyToExport, logger?: Logger | null): Promise<ExportedKey>;
export function exportFor(target: ExportTarget, given: ProofToExport, logger?: Logger | null): Promise<ExportedProof>;
export async function exportFor(
  target: ExportTarget,
  given: Partial<KeyToExport & ProofToExport>,
  logger?: Logger | null,
): Promise<Partial<ExportedKey & ExportedProof>> {
  const fault = findArgumentError(given);
  if (fault) throw blamed(new TypeError(fault), { reason: "wrong_arguments" });
  const { verification_key: key, proof, public_signals: signals } = await exportAsJson(String(target), given, logger);
  return { ...(key && { verificationKey: withBytes(key) }), ...(proof && { proof: withBytes(proof), publicSignals: withBytes(signals!) }) };
}

type Word = `0x${string}`;

/** A call of `verifyProof` in the Solidity verifier. */
export interface Calldata {
  /** The function, such as "verifyProof(uint256[24],uint256[1])". */
  signature: string;
  /** Spread these into the call, as in `verifier.verifyProof(...calldata.arguments)`. */
  arguments: (Word[] | Word[][])[];
  /** The ABI encoding of the arguments, for a contract that takes a proof as bytes and calls `abi.decode`. */
  encoded: Word;
  /** The function's selector and that encoding: the data of a transaction. */
  data: Word;
}

/** Takes the result of `fullProve` of any proof system. It checks that the points are in their groups, but verifies nothing. */
export async function exportCalldata({ proof, publicSignals }: ProofResult<ProofBySystem[System]>): Promise<Calldata> {
  const json = await (await library()).call("zkp_js_solidity_call", [proof, publicSignals].map(encodeJson), curveOf(proof));
  const { signature, arguments: values, encoded, data } = JSON.parse(new TextDecoder().decode(json));
  return { signature, arguments: values, encoded, data };
}
