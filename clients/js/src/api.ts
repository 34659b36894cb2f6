import { loadSnarkjs } from "./snarkjs.js";
import { calculate, exportJson } from "./wtns.js";
import { exportVerificationKey } from "./zkey.js";

export * as groth16 from "./groth16.js";
export { Client } from "./client.js";
export type { ProveOptions } from "./client.js";
export { curves } from "./curves.js";
export { ZkpError } from "./errors.js";
export type { InputError } from "./errors.js";
export type { Connection, NetworkProof, Receipt, Settings } from "./network.js";
export { configure, where } from "./place.js";
export type { Place } from "./place.js";
export { prepareKey } from "./prepare.js";
export type { PrepareOptions } from "./prepare.js";
export { provePrivately } from "./private/prove.js";
export type { PrivateOptions } from "./private/prove.js";
export type { Operator, Operators, PrivateCircuit } from "./private/operators.js";
export { verifyReceipt } from "./receipt.js";
export type * from "./types.js";

type Functions<Name extends string> = Record<Name, (...args: any[]) => Promise<any>>;

// The rest of snarkjs' API comes from snarkjs, which is loaded when one of these functions is called.
function fromSnarkjs<Name extends string>(namespace: string, ...names: Name[]): Functions<Name> {
  const call =
    (name: Name) =>
    async (...args: unknown[]) =>
      (await loadSnarkjs(`${namespace}.${name}`))[namespace][name](...args);
  return Object.fromEntries(names.map((name) => [name, call(name)])) as Functions<Name>;
}

export const wtns = { ...fromSnarkjs("wtns", "check", "debug"), calculate, exportJson };
export const zKey = {
  ...fromSnarkjs(
    "zKey",
    "newZKey",
    "contribute",
    "beacon",
    "verifyFromInit",
    "verifyFromR1cs",
    "exportSolidityVerifier",
  ),
  ...fromSnarkjs("zKey", "exportJson", "exportBellman", "bellmanContribute", "importBellman"),
  exportVerificationKey,
};
export const r1cs = fromSnarkjs("r1cs", "info", "print", "exportJson");
export const powersOfTau = {
  ...fromSnarkjs(
    "powersOfTau",
    "newAccumulator",
    "contribute",
    "beacon",
    "preparePhase2",
    "verify",
    "truncate",
    "convert",
  ),
  ...fromSnarkjs("powersOfTau", "exportJson", "exportChallenge", "challengeContribute", "importResponse"),
};
export const plonk = fromSnarkjs("plonk", "setup", "fullProve", "prove", "verify", "exportSolidityCallData");
export const fflonk = {
  ...fromSnarkjs("fflonk", "setup", "fullProve", "prove", "verify", "exportSolidityCallData"),
  ...fromSnarkjs("fflonk", "exportSolidityVerifier"),
};

/** Tells this package from snarkjs, where an alias has given it that name. */
export const zkpNetwork = true;
