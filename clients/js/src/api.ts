import { verifierOf } from "./provers/verify.js";
import { offerSecondCurve } from "./snarkjs/curve/second_curve.js";
import { explain } from "./snarkjs/explain.js";
import * as ceremony from "./snarkjs/key_ceremony.js";
import { lenient } from "./snarkjs/lenient.js";
import { offeringCurve, orSnarkjs } from "./snarkjs/original.js";
import * as powers from "./snarkjs/powers_of_tau.js";
import { proversOf } from "./snarkjs/proving.js";
import * as constraints from "./snarkjs/r1cs.js";
import { fflonkSetup, newZKey, setupOf } from "./snarkjs/setup.js";
import { exportSolidityVerifier, fflonkCallData, groth16CallData, plonkCallData, renderVerifier } from "./snarkjs/solidity.js";
import { exportVerificationKey } from "./snarkjs/verification_key.js";
import { calculate, check, debug, exportJson } from "./snarkjs/wtns.js";

export type { BatchOptions, Outcome, ProofRequest } from "./network/batch.js";
export { Client } from "./network/client.js";
export type { DeletedCircuit, RegisterOptions, SubmitOptions } from "./network/client.js";
export { exportCalldata, exportFor } from "./provers/chains.js";
export type { Calldata, ExportedKey, ExportedProof, ExportTarget } from "./provers/chains.js";
export { verifyStrict } from "./provers/verify_strict.js";
export type { StrictOptions } from "./provers/verify_strict.js";
export { curves } from "./snarkjs/curve/curves.js";
export { ZkpError } from "./base/errors.js";
export type { InputError, Reason, Subject } from "./base/errors.js";
export type { Explanation } from "./snarkjs/explain.js";
export type { Connection, NetworkProof, Receipt, Settings } from "./base/connection.js";
export { configure, where } from "./snarkjs/place.js";
export type { Place } from "./snarkjs/place.js";
export { prepareKey } from "./snarkjs/prepare.js";
export type { PrepareOptions } from "./snarkjs/prepare.js";
export { provePrivately } from "./network/private/prove.js";
export type { PrivateOptions } from "./network/private/prove.js";
export type { Operator, Operators, PrivateCircuit } from "./network/private/operators.js";
export { verifyReceipt } from "./network/receipt.js";
export type { FinishedTask, ResultsOptions } from "./network/results.js";
export type { Labels, ProveOptions } from "./network/tasks.js";
export type * from "./base/types.js";
export type { Amounts, Usage, UsageOptions, UsageRow } from "./network/usage.js";

// These are plain objects, as in snarkjs, because automatic mocks and spies leave out getters.
export const groth16 = lenient({
  ...proversOf("groth16"),
  ...offeringCurve({ verify: verifierOf("groth16", offerSecondCurve) }),
  exportSolidityCallData: groth16CallData,
});
export const plonk = lenient({
  ...proversOf("plonk"),
  ...orSnarkjs("plonk", { setup: setupOf("plonk") }),
  ...offeringCurve({ verify: verifierOf("plonk", offerSecondCurve) }),
  exportSolidityCallData: plonkCallData,
});
export const fflonk = lenient({
  ...proversOf("fflonk"),
  ...orSnarkjs("fflonk", { setup: fflonkSetup }),
  ...offeringCurve({ verify: verifierOf("fflonk", offerSecondCurve), exportSolidityVerifier: renderVerifier }),
  exportSolidityCallData: fflonkCallData,
});
export const powersOfTau = lenient(orSnarkjs("powersOfTau", { ...powers }));
export const r1cs = lenient(orSnarkjs("r1cs", { ...constraints }));
export const wtns = lenient({ calculate, debug, explain, exportJson, ...orSnarkjs("wtns", { check }) });
export const zKey = lenient({
  ...orSnarkjs("zKey", { ...ceremony, newZKey }),
  ...offeringCurve({ exportSolidityVerifier, exportVerificationKey }),
});

/** Tells this package from snarkjs, where an alias has given it that name. */
export const zkpNetwork = true;
