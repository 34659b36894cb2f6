// prove() and fullProve() of all proof systems, in all places.
import { bytesOf, forSnarkjs, oncePerFile } from "./artifact.js";
import type { Client } from "./client.js";
import { SCALAR_ORDER } from "./field.js";
import { artifactOf } from "./files.js";
import { offerCurve } from "./global_curve.js";
import { copyOf, signalsOf, toDecimals, warnOnConsole } from "./inputs.js";
import { chooseProver } from "./place.js";
import type { NativeProof, NativeProver } from "./platform.js";
import { describeKey, withCircuit } from "./registration.js";
import { loadSnarkjs, type Snarkjs } from "./snarkjs.js";
import { expectSystem, type ProofOf, type System } from "./systems.js";
import type { CircuitInputs, InputFile, Logger, ProofResult, ZKArtifact } from "./types.js";
import { isTraced, printLog, witnessOf, type WitnessOptions } from "./wtns.js";
import { kindOf, type KeyKind } from "./zkey.js";

type Result = ProofResult<ProofOf[System]>;

/** A proof, and how it is made in each place. */
interface Job {
  zkey: InputFile;
  wasm?: InputFile;
  natively(native: NativeProver, zkey: ZKArtifact): Promise<NativeProof>;
  onServer(client: Client, circuit: string): Promise<Result>;
  withSnarkjs(snarkjs: Snarkjs | Promise<Snarkjs>): Promise<Result>;
}

const kindOfKey = oncePerFile(kindOf);

async function inPlace(system: System, job: Job, logger?: Logger): Promise<Result> {
  const prover = await chooseProver();
  logger?.debug?.(`zkp-network: ${prover.place}`);
  if (prover.place === "snarkjs") return job.withSnarkjs(prover.snarkjs);
  const zkey = artifactOf(job.zkey);
  const onOtherCurve = () => job.withSnarkjs(loadSnarkjs("a key on BLS12-381"));

  if (prover.place === "native") {
    try {
      const { proof, publicSignals } = await job.natively(prover.native, zkey);
      return { proof: JSON.parse(proof), publicSignals: JSON.parse(publicSignals) };
    } catch (error) {
      // Only now, so that other keys are not read for it.
      const kind = await kindOfKey(zkey).catch((): KeyKind => ({}));
      expectSystem(system, kind.system);
      if (kind.isBls12381) return onOtherCurve();
      throw error;
    }
  }

  const onServer = async (circuit: string) => {
    const { proof, publicSignals } = await job.onServer(prover.client, circuit);
    return { proof, publicSignals };
  };
  const named = typeof zkey === "string" ? prover.circuits[zkey] : undefined;
  if (named) return onServer(named);
  const kind = await describeKey(zkey);
  expectSystem(system, kind.system);
  if (kind.isBls12381) return onOtherCurve();
  return withCircuit(prover.client, { zkey, wasm: job.wasm && artifactOf(job.wasm) }, onServer);
}

async function run(system: System, job: Job, logger?: Logger): Promise<Result> {
  const result = await inPlace(system, job, logger).finally(offerCurve);
  expectSystem(system, result.proof.protocol); // the addon and servers go by the key
  return result;
}

async function fullProve(
  system: System,
  input: CircuitInputs,
  wasmFile: InputFile,
  zkeyFileName: InputFile,
  logger?: Logger,
  wtnsCalcOptions?: unknown,
  proverOptions?: unknown,
): Promise<Result> {
  const inputs = copyOf(input);
  const options = wtnsCalcOptions as WitnessOptions | undefined;
  // They wait for the end, because it depends on the curve which values are reduced.
  const warnings = new Set<string>();
  const warn = (warning: string) => void warnings.add(warning);
  const job: Job = {
    zkey: zkeyFileName,
    wasm: wasmFile,
    async natively(native, zkey) {
      const wasm = artifactOf(wasmFile);
      if (isTraced(options)) return native.prove(await witnessOf(inputs, wasm, options), zkey, system);
      return native.fullProve(JSON.stringify(toDecimals(inputs, warn)), wasm, zkey, printLog, system);
    },
    onServer: (client, circuit) => client.prove(circuit, inputs, { onWarning: warn }),
    async withSnarkjs(snarkjs) {
      warnings.clear();
      const functions = (await snarkjs)[system];
      const signals = Object.fromEntries(signalsOf(inputs, undefined, warn));
      const files = await Promise.all([wasmFile, zkeyFileName].map(forSnarkjs));
      const result = await functions.fullProve<Result>(signals, ...files, logger, options, proverOptions);
      if (result.proof.curve === "bn128") signalsOf(inputs, SCALAR_ORDER, warn);
      return result;
    },
  };
  return run(system, job, logger).finally(() => {
    for (const warning of warnings) (logger?.warn?.bind(logger) ?? warnOnConsole)(warning);
  });
}

async function prove(
  system: System,
  zkeyFileName: InputFile,
  witnessFileName: InputFile,
  logger?: Logger,
  options?: unknown,
): Promise<Result> {
  const witness = artifactOf(witnessFileName); // at once: the caller may put the next witness into the same object
  const job: Job = {
    zkey: zkeyFileName,
    natively: async (native, zkey) => native.prove(await bytesOf(witness), zkey, system),
    onServer: async (client, circuit) => client.proveWitness(circuit, await bytesOf(witness)),
    async withSnarkjs(snarkjs) {
      const functions = (await snarkjs)[system];
      return functions.prove(...(await Promise.all([zkeyFileName, witness].map(forSnarkjs))), logger, options);
    },
  };
  return run(system, job, logger);
}

export interface Provers<Proof> {
  fullProve(
    input: CircuitInputs,
    wasmFile: InputFile,
    zkeyFileName: InputFile,
    logger?: Logger,
    wtnsCalcOptions?: unknown,
    proverOptions?: unknown,
  ): Promise<ProofResult<Proof>>;
  prove(
    zkeyFileName: InputFile,
    witnessFileName: InputFile,
    logger?: Logger,
    options?: unknown,
  ): Promise<ProofResult<Proof>>;
}

export function proversOf<Name extends System>(system: Name): Provers<ProofOf[Name]> {
  return { fullProve: fullProve.bind(null, system), prove: prove.bind(null, system) } as Provers<ProofOf[Name]>;
}
