// Chooses who calculates a witness that is wanted without a proof. Only the library's work is the same for all inputs.
import { BN254, type CurveParameters } from "../../base/curves.js";
import { blameOf, reading } from "../../base/errors.js";
import { warnOnce, warnOnConsole, type Log } from "../../base/log.js";
import { platform, whyNoLibrary, type NativeProver } from "../../base/platform.js";
import { reducesInputs } from "../../base/settings.js";
import { chosenTiming, demandsUniform, isUniform, notUniform } from "../../base/timing.js";
import type { CircuitInputs, InputFile, InputOptions, TimingOptions, WitnessTrace, ZKArtifact } from "../../base/types.js";
import { bytesOf } from "../../formats/artifact.js";
import { curveInHead, curveOfProgram } from "../../formats/curve_of_file.js";
import { InputReader } from "../../formats/inputs.js";
import { calculateWitness, isGraph, toWtns } from "./calculate.js";

/** As in snarkjs. A program gets the memory that it needs, whatever `memorySize` says. */
export interface WitnessOptions extends WitnessTrace, TimingOptions, InputOptions {
  sanityCheck?: boolean;
  memorySize?: number;
}

/** Only JavaScript's calculator can call these functions. */
export const isTraced = (options?: WitnessOptions): boolean =>
  Boolean(options?.logGetSignal || options?.logSetSignal || options?.logStartComponent || options?.logFinishComponent);

/** Returns a warning for each input that was reduced. Unless the curve is known, it may read the program to find the prime. */
export async function reducedInputs(inputs: InputReader, wasm: InputFile, known?: CurveParameters): Promise<string[]> {
  if (inputs.outside(BN254.r).length === 0) return []; // That is the smaller prime.
  return inputs.reducedBy((known ?? (await bytesOf(wasm).then(curveOfProgram, () => BN254))).r, true);
}

async function calculateWithProver(
  prover: NativeProver,
  inputs: CircuitInputs,
  wasm: ZKArtifact,
  log: Log,
  { timing, reduceInputs }: WitnessOptions,
): Promise<Uint8Array> {
  const reader = new InputReader(inputs);
  const warn = async (curve?: CurveParameters) => reduceInputs && (await reducedInputs(reader, wasm, curve)).forEach(warnOnConsole);
  const json = JSON.stringify(reader.decimals);
  const file = await prover.calculateWitness(json, wasm, log, { timing, reduceInputs }).catch(async (error: unknown) => {
    if (blameOf(error).reason === "unsatisfied") await warn();
    throw error;
  });
  await warn(curveInHead(file));
  return new Uint8Array(file.buffer, file.byteOffset, file.length); // A Buffer would not do, because its slice() does not copy.
}

/**
 * Returns a .wtns file. Only one calculator runs the program, and its error is that of the call. That is the prover, unless the
 * witness is traced, there is no prover, or it declines before it begins, because it has read another prime in the file.
 */
export async function witnessOf(inputs: CircuitInputs, wasm: ZKArtifact, log: Log, given?: WitnessOptions): Promise<Uint8Array> {
  const timing = chosenTiming(given?.timing);
  const options = { ...given, timing, reduceInputs: reducesInputs(given) };
  const readProgram = () => reading("wasm", bytesOf(wasm));
  const calculateInEngine = async (cause: string, program?: Uint8Array) => {
    if (demandsUniform(timing)) throw notUniform(cause);
    const witness = await calculateWitness(inputs, program ?? (await readProgram()), { ...options, log });
    // A trace shows the signals themselves.
    if (isUniform(timing) && !isTraced(options)) warnOnce(`The time of the witness program can reveal its inputs, because ${cause}`);
    return toWtns(witness);
  };
  if (isTraced(options)) return calculateInEngine("the options ask to trace the witness");
  const prover = await platform().findNative();
  if (!prover) return calculateInEngine(`a uniform witness needs the addon or WebAssembly, and ${whyNoLibrary()}`);
  return calculateWithProver(prover, inputs, wasm, log, options).catch(async (error: unknown) => {
    if (blameOf(error).reason !== "unsupported_curve") throw error;
    const program = await readProgram();
    if (isGraph(program)) throw error;
    return calculateInEngine("a uniform witness needs the prime of BN254 or BLS12-381", program);
  });
}
