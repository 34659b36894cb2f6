// prove() and fullProve() of all proof systems, in all places.
import { orAborted } from "../base/abort.js";
import { BLS12_381, curveOf, type CurveParameters } from "../base/curves.js";
import { blameOf, reading } from "../base/errors.js";
import { logging, warnOnConsole } from "../base/log.js";
import type { NativeProof, NativeProver } from "../base/platform.js";
import { reducesInputs } from "../base/settings.js";
import { expectSystem, type ProofBySystem, type System } from "../base/systems.js";
import { chosenTiming } from "../base/timing.js";
import type { CircuitInputs, InputFile, Logger, ProofResult, ProverOptions, Timing, ZKArtifact } from "../base/types.js";
import { bytesOf, oncePerFile, plainFileOf } from "../formats/artifact.js";
import { artifactOf } from "../formats/files.js";
import { copyOf, InputReader } from "../formats/inputs.js";
import { kindOf, type KeyKind } from "../formats/zkey.js";
import type { Client } from "../network/client.js";
import { describeKey, withCircuit } from "../network/registration.js";
import type { ProveOptions } from "../network/tasks.js";
import { findProvingKeyFlaws, warnOfKey } from "../provers/flaws.js";
import { asErrorOfSnarkjs } from "../provers/witness/calculate.js";
import { isTraced, reducedInputs, witnessOf, type WitnessOptions } from "../provers/witness/choose.js";
import { offerCurve } from "./curve/global_curve.js";
import { offerSecondCurve } from "./curve/second_curve.js";
import { namingMissing } from "./explain.js";
import { chooseProver } from "./place.js";
import { printLog } from "./wtns.js";

type Result = ProofResult<ProofBySystem[System]>;

/** A proof, and how it is made in each place. */
interface Job {
  zkey: InputFile;
  wasm?: InputFile;
  /** The timing in the options for the witness. */
  timing?: Timing;
  natively(native: NativeProver, zkey: ZKArtifact, options: ProverOptions): Promise<NativeProof>;
  /** `hasOtherProgram` says that the server's .wasm is not that of this job. */
  onServer(client: Client, circuit: string, options: ProveOptions, hasOtherProgram: boolean): Promise<Result>;
}

const readKeyKind = oncePerFile(kindOf);

async function inPlace(system: System, job: Job, options: ProverOptions, logger?: Logger | null): Promise<Result> {
  const prover = await chooseProver();
  const isWasm = prover.place === "native" && prover.native.wasmThreads !== undefined;
  logger?.debug?.(`zkp-network: ${isWasm ? "wasm" : prover.place}`);
  const zkey = artifactOf(job.zkey);

  if (prover.place === "native") {
    try {
      const { proof, publicSignals, flaws } = await job.natively(prover.native, zkey, options);
      warnOfKey(flaws?.split("\n") ?? [], logger);
      return { proof: JSON.parse(proof), publicSignals: JSON.parse(publicSignals) };
    } catch (error) {
      // The key is read only now, and not in a page, where that would be another download.
      if (options.signal?.aborted || isWasm) throw error;
      const kind = await readKeyKind(zkey).catch((): KeyKind => ({}));
      expectSystem(system, kind.system);
      throw error;
    }
  }

  const onServer = async (circuit: string, hasOtherProgram = false) => {
    const onWarning = logger?.warn?.bind(logger);
    const { proof, publicSignals } = await job.onServer(prover.client, circuit, { ...options, onWarning }, hasOtherProgram);
    return { proof, publicSignals };
  };
  const named = typeof zkey === "string" ? prover.circuits[zkey.split("#sha256=")[0]] : undefined;
  if (named) return onServer(named);
  const kind = await reading("zkey", describeKey(zkey));
  expectSystem(system, kind.system);
  const [result] = await Promise.all([
    withCircuit(prover.client, { zkey, wasm: job.wasm && artifactOf(job.wasm) }, options, onServer),
    findProvingKeyFlaws(zkey).then((flaws) => warnOfKey(flaws, logger)),
  ]);
  return result;
}

async function run(system: System, job: Job, given: unknown, logger?: Logger | null): Promise<Result> {
  const { singleThread, signal, onProgress, onUpload, timing: own } = (given ?? {}) as ProverOptions;
  // Options are easily passed in the logger's place. A logger may have a method with this name.
  const misplaced = (logger as { timing?: unknown } | null | undefined)?.timing;
  const timing = chosenTiming(own, job.timing, typeof misplaced === "string" ? misplaced : undefined);
  signal?.throwIfAborted();
  let reached = -1;
  const grow = (fraction: number) => fraction > reached && !signal?.aborted && onProgress?.((reached = fraction));
  const result = await logging(grow, async (report) => {
    // A place that cannot stop, or tells no progress, still ends like the others.
    const options = { singleThread, signal, onProgress: onProgress && report, onUpload, timing };
    const made = await orAborted(inPlace(system, job, options, logger), signal).finally(() => orAborted(offerCurve(), signal));
    report(1);
    return made;
  });
  expectSystem(system, result.proof.protocol); // All provers take the proof system from the key.
  offerSecondCurve(curveOf(result.proof));
  return result;
}

async function fullProve(
  system: System,
  input: CircuitInputs,
  wasmFile: InputFile,
  zkeyFileName: InputFile,
  logger?: Logger | null,
  wtnsCalcOptions?: unknown,
  proverOptions?: unknown,
): Promise<Result> {
  const inputs = copyOf(input);
  const options = wtnsCalcOptions as WitnessOptions | undefined;
  const reduceInputs = reducesInputs({ reduceInputs: (proverOptions as ProverOptions | undefined)?.reduceInputs ?? options?.reduceInputs });
  // The warnings wait for the end, because the curve decides which values are reduced.
  const warnings = new Set<string>();
  const warn = (warning: string) => void warnings.add(warning);
  let reader: InputReader | undefined; // A server warns about the inputs itself.
  const ownWitness = ({ timing }: ProverOptions) => witnessOf(inputs, artifactOf(wasmFile), printLog, { ...options, timing, reduceInputs });
  const job: Job = {
    zkey: zkeyFileName,
    wasm: wasmFile,
    timing: options?.timing,
    async natively(native, zkey, control) {
      const wasm = artifactOf(wasmFile);
      if (isTraced(options)) return native.prove(await ownWitness(control), zkey, control);
      const json = JSON.stringify((reader = new InputReader(inputs)).decimals);
      return native.fullProve(json, wasm, zkey, printLog, { ...control, reduceInputs }).catch(namingMissing(inputs, wasm));
    },
    async onServer(client, circuit, control, hasOtherProgram) {
      const all = { ...control, reduceInputs, onWarning: warn };
      return hasOtherProgram ? client.proveWitness(circuit, await ownWitness(control), all) : client.prove(circuit, inputs, all);
    },
  };
  let curve: CurveParameters | undefined;
  try {
    const result = await run(system, job, proverOptions, logger).catch(asErrorOfSnarkjs);
    curve = curveOf(result.proof);
    return result;
  } catch (error) {
    // Only unsatisfied inputs are worth reading the program again. Otherwise the larger prime gives no wrong warning.
    if (blameOf(error).reason !== "unsatisfied") curve = BLS12_381;
    throw error;
  } finally {
    if (reader && reduceInputs) (await reducedInputs(reader, wasmFile, curve)).forEach(warn);
    for (const warning of warnings) (logger?.warn?.bind(logger) ?? warnOnConsole)(warning);
  }
}

async function prove(
  system: System,
  zkeyFileName: InputFile,
  witnessFileName: InputFile,
  logger?: Logger | null,
  options?: unknown,
): Promise<Result> {
  const witness = artifactOf(witnessFileName); // Read it now: the caller may put the next witness into the same object.
  const job: Job = {
    zkey: zkeyFileName,
    natively: async (native, zkey, control) => native.prove(await reading("wtns", bytesOf(witness)), zkey, control),
    onServer: async (client, circuit, control) => client.proveWitness(circuit, await reading("wtns", plainFileOf(witness)), control),
  };
  return run(system, job, options, logger);
}

export interface Provers<Proof> {
  fullProve(
    input: CircuitInputs,
    wasmFile: InputFile,
    zkeyFileName: InputFile,
    logger?: Logger | null,
    wtnsCalcOptions?: unknown,
    proverOptions?: ProverOptions | object | null,
  ): Promise<ProofResult<Proof>>;
  prove(
    zkeyFileName: InputFile,
    witnessFileName: InputFile,
    logger?: Logger | null,
    options?: ProverOptions | object | null,
  ): Promise<ProofResult<Proof>>;
}

export function proversOf<Name extends System>(system: Name): Provers<ProofBySystem[Name]> {
  return { fullProve: fullProve.bind(null, system), prove: prove.bind(null, system) } as Provers<ProofBySystem[Name]>;
}
