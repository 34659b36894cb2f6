import { explain } from "./explain.js";
import * as ceremony from "./key_ceremony.js";
import { lenient } from "./lenient.js";
import * as powers from "./powers_of_tau.js";
import { proversOf } from "./proving.js";
import * as constraints from "./r1cs.js";
import { orSnarkjs } from "./snarkjs.js";
import { exportSolidityVerifier, fflonkCallData, groth16CallData, plonkCallData, renderVerifier } from "./solidity.js";
import { fflonkSetup, newZKey, plonkSetup } from "./setup.js";
import { verifierOf } from "./verify.js";
import { calculate, check, debug, exportJson } from "./wtns.js";
import { exportVerificationKey } from "./zkey.js";

export type { BatchOptions, Outcome, ProofRequest } from "./batch.js";
export { Client } from "./client.js";
export type { DeletedCircuit, RegisterOptions } from "./client.js";
export { curves } from "./curves.js";
export { ZkpError } from "./errors.js";
export type { InputError, Reason, Subject } from "./errors.js";
export type { Explanation } from "./explain.js";
export type { Connection, NetworkProof, Receipt, Settings } from "./network.js";
export { configure, where } from "./place.js";
export type { Place } from "./place.js";
export { prepareKey } from "./prepare.js";
export type { PrepareOptions } from "./prepare.js";
export { provePrivately } from "./private/prove.js";
export type { PrivateOptions } from "./private/prove.js";
export type { Operator, Operators, PrivateCircuit } from "./private/operators.js";
export { verifyReceipt } from "./receipt.js";
export type { ProveOptions } from "./tasks.js";
export type * from "./types.js";
export type { Amounts, Usage, UsageOptions, UsageRow } from "./usage.js";

// These are plain objects, as in snarkjs, because automatic mocks and spies leave out getters.
export const groth16 = lenient({
  ...proversOf("groth16"),
  ...orSnarkjs("groth16", { verify: verifierOf("groth16") }),
  exportSolidityCallData: groth16CallData,
});
export const plonk = lenient({
  ...proversOf("plonk"),
  ...orSnarkjs("plonk", { setup: plonkSetup, verify: verifierOf("plonk") }),
  exportSolidityCallData: plonkCallData,
});
export const fflonk = lenient({
  ...proversOf("fflonk"),
  ...orSnarkjs("fflonk", { setup: fflonkSetup, verify: verifierOf("fflonk"), exportSolidityVerifier: renderVerifier }),
  exportSolidityCallData: fflonkCallData,
});
export const powersOfTau = lenient(orSnarkjs("powersOfTau", { ...powers }));
export const r1cs = lenient(orSnarkjs("r1cs", { ...constraints }));
export const wtns = lenient({ calculate, debug, explain, exportJson, ...orSnarkjs("wtns", { check }) });
export const zKey = lenient(orSnarkjs("zKey", { ...ceremony, newZKey, exportSolidityVerifier, exportVerificationKey }));

/** Tells this package from snarkjs, where an alias has given it that name. */
export const zkpNetwork = true;
