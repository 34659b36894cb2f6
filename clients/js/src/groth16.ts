import { blobOf, bytesOf, digestOf, forSnarkjs, nameOf } from "./artifact.js";
import { affineG1, affineG2, verifyProof } from "./bn254.js";
import type { Client } from "./client.js";
import { ZkpError } from "./errors.js";
import { SCALAR_ORDER } from "./field.js";
import { signalsOf, toDecimals } from "./inputs.js";
import type { NetworkProof } from "./network.js";
import { chooseProver, loadSnarkjs } from "./place.js";
import type {
  CircuitInputs,
  Groth16Proof,
  Logger,
  MemoryFile,
  ProofResult,
  PublicSignals,
  VerificationKey,
  ZKArtifact,
} from "./types.js";

const parsed = ({ proof, publicSignals }: { proof: string; publicSignals: string }): ProofResult => ({
  proof: JSON.parse(proof),
  publicSignals: JSON.parse(publicSignals),
});

/** Runs `prove` with the name of the key's circuit. If the server does not know the key, registers it. */
async function withCircuit(
  client: Client,
  circuits: Record<string, string>,
  zkey: ZKArtifact,
  wasm: ZKArtifact | undefined,
  prove: (circuit: string) => Promise<NetworkProof>,
): Promise<ProofResult> {
  const named = typeof zkey === "string" ? circuits[zkey] : undefined;
  const circuit = named ?? (await digestOf(zkey));
  let result: NetworkProof;
  try {
    result = await prove(circuit);
  } catch (error) {
    if (named || !wasm || !(error instanceof ZkpError) || error.code !== "not_found") throw error;
    const file = (nameOf(zkey) ?? "").replace(/[^A-Za-z0-9_.-]/g, "-").slice(0, 48);
    const name = /^[A-Za-z]/.test(file) ? file : `key-${circuit.slice(7, 19)}`;
    const registered = await client.register(name, await blobOf(wasm), await blobOf(zkey)).catch((refused) => {
      throw refused.code === "permission_denied" ? error : refused;
    });
    result = await prove(registered);
  }
  return { proof: result.proof, publicSignals: result.publicSignals };
}

export async function fullProve(
  input: CircuitInputs,
  wasmFile: ZKArtifact,
  zkeyFileName: ZKArtifact,
  logger?: Logger,
  wtnsCalcOptions?: unknown,
  proverOptions?: unknown,
): Promise<ProofResult> {
  const prover = await chooseProver();
  logger?.debug?.(`zkp-network: ${prover.place}`);
  const warn = logger?.warn?.bind(logger);
  if (prover.place === "snarkjs") {
    // The circuit can be for another curve. Only the proof tells, and so which values were reduced.
    const signals = Object.fromEntries(signalsOf(input, undefined, () => {}));
    const files = await Promise.all([wasmFile, zkeyFileName].map(forSnarkjs));
    const result = await prover.groth16.fullProve(signals, ...files, logger, wtnsCalcOptions, proverOptions);
    signalsOf(input, result.proof.curve === "bn128" ? SCALAR_ORDER : undefined, warn);
    return result;
  }
  const decimals = toDecimals(input, warn);
  if (prover.place === "native") {
    return parsed(await prover.native.fullProve(JSON.stringify(decimals), wasmFile, zkeyFileName));
  }
  return withCircuit(prover.client, prover.circuits, zkeyFileName, wasmFile, (circuit) =>
    prover.client.prove(circuit, decimals),
  );
}

export async function prove(
  zkeyFileName: ZKArtifact,
  witnessFileName: ZKArtifact | MemoryFile,
  logger?: Logger,
  options?: unknown,
): Promise<ProofResult> {
  const prover = await chooseProver();
  if (prover.place === "snarkjs") {
    const files = await Promise.all([zkeyFileName, witnessFileName].map(forSnarkjs));
    return prover.groth16.prove(...files, logger, options);
  }
  const witness = await bytesOf(witnessFileName);
  if (prover.place === "native") return parsed(await prover.native.prove(witness, zkeyFileName));
  return withCircuit(prover.client, prover.circuits, zkeyFileName, undefined, (circuit) =>
    prover.client.proveWitness(circuit, witness),
  );
}

export async function verify(
  vk_verifier: VerificationKey | any,
  publicSignals: PublicSignals,
  proof: Groth16Proof,
  logger?: Logger,
): Promise<boolean> {
  if (!/^(alt)?bn(128|254)$/i.test(String(vk_verifier.curve ?? "bn128").replace(/\W|_/g, ""))) {
    const snarkjs = await loadSnarkjs(`a proof on ${vk_verifier.curve}`);
    return snarkjs.groth16.verify(vk_verifier, publicSignals, proof, logger);
  }
  const valid = verifyProof(vk_verifier, publicSignals, proof);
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
