// BLS12-381: proofs exchanged with snarkjs, points outside the subgroups, mixtures of curves, contracts, and networks.
// `tutorial.mjs --bls12381` compares the ceremonies and the files.
//
//   ZKP=build/release/bin/zkp node test/interop/bls12_381.mjs
import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import * as snarkjs from "snarkjs";
import { checkContracts } from "./bls12_381/contracts.mjs";
import { onCurve, R, replaced } from "./bls12_381/curve.mjs";
import { checkNetwork } from "./bls12_381/network.mjs";
import { checkMixtures, checkSubgroups } from "./bls12_381/refusals.mjs";
import { checkChains } from "./chains.mjs";
import { fromFile, powersOfTau, proven, rounds, signals, sums } from "./shapes.mjs";
import { check, file, runChecks, saved, zkp, zkpOk } from "./tools.mjs";

const chain = fromFile("squares", { a: String(R - 1n), b: -11 });
const CIRCUITS = [signals(1), signals(5), sums(9), rounds(4), { ...chain, source: chain.source.replace("(1000)", "(200)") }];

async function checkProofs(protocol, circuit, ptau) {
  const { title, paths, key, proof, signals: ours } = proven(protocol, circuit, ptau);
  await check(`${title}: each accepts the other's proof`, async () => {
    assert.deepEqual(key, await snarkjs.zKey.exportVerificationKey(paths.zkey));
    assert.ok(await snarkjs[protocol].verify(key, ours, proof));
    const theirs = await snarkjs[protocol].fullProve(circuit.inputs, paths.wasm, paths.zkey);
    assert.deepEqual(theirs.publicSignals, ours);
    saved("their_proof.json", theirs.proof);
    const verify = (signalsFile) => zkp(protocol, "verify", paths.key, signalsFile, file("their_proof.json"), "--allow-insecure-setup");
    assert.equal(verify(paths.signals).status, 0);
    assert.equal(verify(saved("changed.json", replaced(ours, 0, "1"))).status, 1);
  });
  if (protocol !== "groth16") return;
  await check(`${title}: snarkjs accepts the proof of a prepared key`, async () => {
    zkpOk("zkey", "prepare", paths.zkey, "--r1cs", paths.r1cs, "--wasm", paths.wasm, "--reference", paths.inputs);
    const files = [paths.inputs, paths.wasm, paths.zkey, paths.proof, paths.signals];
    const { status, stderr } = zkp("groth16", "fullprove", ...files, "--timing", "fastest");
    assert.equal(status, 0);
    assert.doesNotMatch(stderr, /\.prepared/);
    assert.ok(await snarkjs.groth16.verify(key, ours, JSON.parse(readFileSync(paths.proof))));
  });
}

await runChecks("bls12_381", async () => {
  const ptau = powersOfTau(9, "bls12381");
  for (const protocol of ["groth16", "plonk"]) {
    for (const circuit of CIRCUITS) await checkProofs(protocol, onCurve(circuit), ptau);
  }
  await checkSubgroups();
  await checkMixtures();
  await checkContracts(ptau);
  await checkChains();
  await checkNetwork();
});
