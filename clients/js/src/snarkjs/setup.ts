// The first key of each proof system, from a circuit and prepared powers of tau.
import type { Reason } from "../base/errors.js";
import type { Report } from "../base/platform.js";
import type { System } from "../base/systems.js";
import type { InputFile, Logger, OutputFile, Untyped } from "../base/types.js";
import { hashIn, input, output, refusal, zkp } from "../provers/zkp.js";

// @types/snarkjs allows a Uint8Array as the key, to which nothing can write.
type Setup = [r1csName: InputFile, ptauName: InputFile, zkeyName: OutputFile | Uint8Array, logger?: Logger | null];

const UNSUITED: Reason[] = ["too_few_powers", "unprepared_powers"];

const setup = (system: System, ...[r1cs, ptau, zkey, logger]: Setup): Promise<Report> =>
  zkp([system, "setup", input(r1cs), input(ptau), output(zkey as OutputFile)], logger);

/** Returns the hash of the circuit, or -1 if the powers do not suit it. */
export async function newZKey(...args: Setup): Promise<Untyped> {
  return setup("groth16", ...args).then((report) => hashIn(report, "circuit"), refusal(UNSUITED, -1, args[3]));
}

/** The function returns nothing, or -1 if the powers do not suit the circuit. */
export function setupOf(system: System): (...args: Setup) => Promise<Untyped> {
  return async (...args) => setup(system, ...args).then(() => undefined, refusal(UNSUITED, -1, args[3]));
}

/** Fails if the powers do not suit the circuit. */
export async function fflonkSetup(...args: Setup): Promise<0> {
  await setup("fflonk", ...args);
  return 0;
}
