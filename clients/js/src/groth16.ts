import { bytesOf, forSnarkjs, oncePerFile } from "./artifact.js";
import { affineG1, affineG2 } from "./bn254.js";
import type { Client } from "./client.js";
import { SCALAR_ORDER, namesBn254 } from "./field.js";
import { artifactOf } from "./files.js";
import { offerCurve } from "./global_curve.js";
import { copyOf, signalsOf, toDecimals, warnOnConsole } from "./inputs.js";
import { chooseProver } from "./place.js";
import type { NativeProof, NativeProver } from "./platform.js";
import { describeKey, withCircuit } from "./registration.js";
import { loadSnarkjs, type Snarkjs } from "./snarkjs.js";
import type {
  CircuitInputs,
  Groth16Proof,
  InputFile,
  Logger,
  ProofResult,
  PublicSignals,
  VerificationKey,
  ZKArtifact,
} from "./types.js";
import { isValid } from "./verify.js";
import { isTraced, printLog, witnessOf, type WitnessOptions } from "./wtns.js";
import { isBls12381 } from "./zkey.js";

/** A proof, and how it is made in each place. */
interface Job {
  zkey: InputFile;
  wasm?: InputFile;
  natively(native: NativeProver, zkey: ZKArtifact): Promise<NativeProof>;
  onServer(client: Client, circuit: string): Promise<ProofResult>;
  withSnarkjs(snarkjs: Snarkjs | Promise<Snarkjs>): Promise<ProofResult>;
}

const isOnBls12381 = oncePerFile(isBls12381);

async function run(job: Job, logger?: Logger): Promise<ProofResult> {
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
      if (await isOnBls12381(zkey).catch(() => false)) return onOtherCurve();
      throw error;
    }
  }

  const onServer = async (circuit: string) => {
    const { proof, publicSignals } = await job.onServer(prover.client, circuit);
    return { proof, publicSignals };
  };
  const named = typeof zkey === "string" ? prover.circuits[zkey] : undefined;
  if (named) return onServer(named);
  if ((await describeKey(zkey)).isBls12381) return onOtherCurve();
  return withCircuit(prover.client, { zkey, wasm: job.wasm && artifactOf(job.wasm) }, onServer);
}

export async function fullProve(
  input: CircuitInputs,
  wasmFile: InputFile,
  zkeyFileName: InputFile,
  logger?: Logger,
  wtnsCalcOptions?: unknown,
  proverOptions?: unknown,
): Promise<ProofResult> {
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
      if (isTraced(options)) return native.prove(await witnessOf(inputs, wasm, options), zkey);
      return native.fullProve(JSON.stringify(toDecimals(inputs, warn)), wasm, zkey, printLog);
    },
    onServer: (client, circuit) => client.prove(circuit, inputs, { onWarning: warn }),
    async withSnarkjs(snarkjs) {
      warnings.clear();
      const { groth16 } = await snarkjs;
      const signals = Object.fromEntries(signalsOf(inputs, undefined, warn));
      const files = await Promise.all([wasmFile, zkeyFileName].map(forSnarkjs));
      const result = await groth16.fullProve<ProofResult>(signals, ...files, logger, options, proverOptions);
      if (result.proof.curve === "bn128") signalsOf(inputs, SCALAR_ORDER, warn);
      return result;
    },
  };
  return run(job, logger).finally(() => {
    offerCurve();
    for (const warning of warnings) (logger?.warn?.bind(logger) ?? warnOnConsole)(warning);
  });
}

export async function prove(
  zkeyFileName: InputFile,
  witnessFileName: InputFile,
  logger?: Logger,
  options?: unknown,
): Promise<ProofResult> {
  const witness = artifactOf(witnessFileName); // at once: the caller may put the next witness into the same object
  const job: Job = {
    zkey: zkeyFileName,
    natively: async (native, zkey) => native.prove(await bytesOf(witness), zkey),
    onServer: async (client, circuit) => client.proveWitness(circuit, await bytesOf(witness)),
    async withSnarkjs(snarkjs) {
      const { groth16 } = await snarkjs;
      return groth16.prove(...(await Promise.all([zkeyFileName, witness].map(forSnarkjs))), logger, options);
    },
  };
  return run(job, logger).finally(offerCurve);
}

export async function verify(
  vk_verifier: VerificationKey | any,
  publicSignals: PublicSignals,
  proof: Groth16Proof,
  logger?: Logger,
): Promise<boolean> {
  if (!namesBn254(vk_verifier.curve ?? "bn128")) {
    const snarkjs = await loadSnarkjs(`a proof on ${vk_verifier.curve}`);
    return snarkjs.groth16.verify(vk_verifier, publicSignals, proof, logger);
  }
  const valid = await isValid(vk_verifier, publicSignals, proof).finally(offerCurve);
  if (valid) logger?.info?.("OK!");
  else logger?.error?.("Invalid proof");
  return valid;
}

/** The arguments of the Solidity verifier's `verifyProof`. */
export async function exportSolidityCallData(proof: Groth16Proof, pub: PublicSignals): Promise<string> {
  const word = (number: string) => `"0x${BigInt(number).toString(16).padStart(64, "0")}"`;
  const [a, b, c] = [affineG1(proof.pi_a), affineG2(proof.pi_b), affineG1(proof.pi_c)];
  return (
    `[${word(a[0])}, ${word(a[1])}],` +
    `[[${word(b[0][1])}, ${word(b[0][0])}],[${word(b[1][1])}, ${word(b[1][0])}]],` +
    `[${word(c[0])}, ${word(c[1])}],[${pub.map(word).join(",")}]`
  );
}
