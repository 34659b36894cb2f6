// Code as people write it for snarkjs. `npm test` compiles it with the types of @types/snarkjs, and with ours in their
// place.
import * as snarkjs from "snarkjs";
import { groth16, plonk, type CircuitSignals, type Groth16Proof, type PublicSignals, type ZKArtifact } from "snarkjs";
import * as ours from "zkp-network";

interface FullProof {
  proof: Groth16Proof;
  publicSignals: PublicSignals;
}

export async function prove(inputs: CircuitSignals, wasm: ZKArtifact, zkey: ZKArtifact): Promise<FullProof> {
  const { proof, publicSignals } = await groth16.fullProve(inputs, wasm, zkey, console, undefined, {
    singleThread: true,
  });
  const key = await snarkjs.zKey.exportVerificationKey(zkey);
  const valid: boolean = await groth16.verify(key, publicSignals, proof, console);
  const callData: string = await groth16.exportSolidityCallData(proof, publicSignals);
  const first: string = proof.pi_b[0][1] + publicSignals[0] + key.vk_alpha_1[0];
  if (!valid) throw new Error(callData + first);
  return { proof, publicSignals };
}

export async function steps(wasm: Uint8Array, zkey: string) {
  const witness = { type: "mem", data: undefined as Uint8Array | undefined };
  await snarkjs.wtns.calculate({ a: 1n, b: ["2", [3, "0x4"]] }, wasm, witness);
  await snarkjs.wtns.check("circuit.r1cs", "witness.wtns");
  const proof = await groth16.prove(zkey, "witness.wtns", undefined, { singleThread: true });
  const info: snarkjs.R1CSInfoType = await snarkjs.r1cs.info("circuit.r1cs");
  const other: { proof: snarkjs.PlonkProof } = await plonk.fullProve({ a: 1 }, wasm, zkey);
  const last: { proof: snarkjs.FflonkProof } = await snarkjs.fflonk.prove(zkey, "witness.wtns");
  await snarkjs.zKey.newZKey("circuit.r1cs", "final.ptau", "0.zkey");
  await snarkjs.powersOfTau.preparePhase2("1.ptau", "2.ptau");
  return [info.nConstraints + 1, info.prime * 2n, other.proof.eval_a, last.proof.evaluations.t1w, proof.proof.curve];
}

// Each of our functions takes the arguments of its namesake, and returns what that returns.
export const all: typeof snarkjs = ours;

// Where @types/snarkjs has `any`, our functions take a value of any type.
type Unknowns<List> = { [Index in keyof List]: 0 extends 1 & List[Index] ? unknown : List[Index] };
type WithUnknowns<Group> = {
  [Name in keyof Group]: Group[Name] extends (...args: infer List extends unknown[]) => unknown
    ? (...args: Unknowns<List>) => unknown
    : Group[Name];
};
type Group = "groth16" | "plonk" | "fflonk" | "powersOfTau" | "r1cs" | "wtns" | "zKey";
export const lenient: { [Name in Group]: WithUnknowns<(typeof snarkjs)[Name]> } = ours;

export async function sloppy(verbose: boolean, { proof, publicSignals }: FullProof) {
  await groth16.verify(await snarkjs.zKey.exportVerificationKey(process.env.ZKEY), publicSignals, proof, null);
  await groth16.fullProve({ a: 1 }, "circuit.wasm", "circuit.zkey", verbose && console);
  await ours.groth16.prove("circuit.zkey", "witness.wtns", null, { onProgress: (fraction) => fraction.toFixed() });
  // @ts-expect-error: the proof and the signals are swapped.
  await groth16.verify({}, proof, publicSignals);
}

export async function prepared(inputs: CircuitSignals, witness: Uint8Array): Promise<boolean> {
  const references = [inputs, witness, "made-up.json"] as const;
  await ours.prepareKey("circuit.zkey", { references, onSaving: (saving) => saving.toFixed() });
  return ours.prepareKey("circuit.zkey", { cache: new URL("https://example.org/key.prepared") });
}

export async function ceremony(templates: Record<string, string>) {
  const [first, second] = [{ type: "mem" }, { type: "mem" }];
  const hash: Uint8Array = await snarkjs.powersOfTau.newAccumulator({ name: "bn128" }, 8, first, console);
  const response: Uint8Array = await snarkjs.powersOfTau.beacon(first, second, "name", "0a", "10");
  const valid: boolean = await snarkjs.powersOfTau.verify(second, console, undefined);
  const zero: 0 = await snarkjs.fflonk.setup("circuit.r1cs", "final.ptau", "fflonk.zkey");
  const key = await snarkjs.zKey.exportVerificationKey("fflonk.zkey");
  const contract: string = await snarkjs.fflonk.exportSolidityVerifier(key, templates);
  const { proof, publicSignals } = await snarkjs.fflonk.fullProve({ a: 1 }, "circuit.wasm", "fflonk.zkey");
  return [
    hash,
    response,
    valid,
    zero,
    key.C0,
    contract,
    await snarkjs.fflonk.exportSolidityCallData(publicSignals, proof),
  ];
}
