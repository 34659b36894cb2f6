import { ZkpError, type Subject } from "./errors.js";
import type { FflonkProof, Groth16Proof, PlonkProof } from "./types.js";

export interface ProofOf {
  groth16: Groth16Proof;
  plonk: PlonkProof;
  fflonk: FflonkProof;
}

/** A proof system, as the `protocol` of keys and proofs and the commands of zkp name it. */
export type System = keyof ProofOf;

const TITLES = new Map<unknown, string>([
  ["groth16", "Groth16"],
  ["plonk", "PLONK"],
  ["fflonk", "FFLONK"],
]);

export const titleOf = (protocol: unknown): string | undefined => TITLES.get(protocol);

/** Throws if `protocol` is that of another system. */
export function expectSystem(system: System, protocol: unknown, subject: Subject = "zkey"): void {
  if (protocol === system || !titleOf(protocol)) return;
  const message = `want a key for ${titleOf(system)}, got one for ${titleOf(protocol)}: use the functions of ${protocol}`;
  throw new ZkpError("invalid_argument", message, { reason: "wrong_file", subject });
}
