// PLONK and FFLONK against snarkjs: keys, proofs, calldata and contracts.
//
//   ZKP=build/release/bin/zkp node test/interop/plonk.mjs [--large]
//
// --large takes circuits of up to 2^12 gates, and some minutes.
import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import * as snarkjs from "snarkjs";
import { Q, R } from "../harness/files.mjs";
import { circuits } from "./circuits.mjs";
import { optimized, plain } from "./evm.mjs";
import { fromFile, powersOfTau, proven, rounds, signals, sums } from "./shapes.mjs";
import { assertGasAtMostSnarkjs, assertRejectsEachChange, deployVerifier, wordsOfCall } from "./solidity.mjs";
import { check, file, readJson, runChecks, saved, zkp, zkpOk } from "./tools.mjs";

const isLarge = process.argv.includes("--large");
const ofCircomlib = (name) => fromFile(name, circuits[name].inputs);
const small = { power: 11, settings: [plain], circuits: [signals(0), signals(7), sums(12), rounds(2), ofCircomlib("comparators")] };
const large = {
  power: 15,
  settings: [plain, optimized],
  circuits: [signals(100), sums(600), fromFile("squares", { a: 2, b: 3 }), ofCircomlib("mimc"), ofCircomlib("poseidon")],
};

const commitmentsOf = (proof) => Object.entries(proof.polynomials ?? proof).filter(([, value]) => Array.isArray(value));
const evaluationsOf = (proof) => Object.entries(proof.evaluations ?? proof).filter(([, value]) => /^\d+$/.test(value));
const plusOne = (number, modulus) => String((BigInt(number) + 1n) % modulus);

// The paths of the public signals and the proof, in the order of zkp's arguments.
const written = (publicSignals, proof) => [saved("plonk_public.json", publicSignals), saved("plonk_proof.json", proof)];

// Each is [what has changed, public signals, proof].
function changesOf({ proof, signals: given }) {
  const withMember = (name, value) => JSON.parse(JSON.stringify(proof, (key, old) => (key === name ? value : old)));
  const [commitments, evaluations] = [commitmentsOf(proof), evaluationsOf(proof)];
  assert.equal(2 * commitments.length + evaluations.length, 24);
  return [
    ...commitments.flatMap(([name, [x, y, z]]) => [
      [`${name} off the curve`, given, withMember(name, [plusOne(x, Q), y, z])],
      [`${name} negated`, given, withMember(name, [x, String(Q - BigInt(y)), z])],
    ]),
    ...evaluations.map(([name, value]) => [`${name} plus 1`, given, withMember(name, plusOne(value, R))]),
    ...given.map((value, at) => [`signal ${at} plus 1`, Object.assign([...given], { [at]: plusOne(value, R) }), proof]),
    ["one more signal", [...given, "0"], proof],
  ];
}

async function checkKeys({ protocol, title, paths }, theirKey) {
  await check(`${title}: the key and the verification key have the bytes of snarkjs'`, async () => {
    await snarkjs[protocol].setup(paths.r1cs, paths.ptau, theirKey);
    assert.ok(readFileSync(paths.zkey).equals(readFileSync(theirKey)), "the keys differ");
    assert.equal(readFileSync(paths.key, "utf8"), JSON.stringify(await snarkjs.zKey.exportVerificationKey(theirKey), null, 1));
  });
}

async function checkProofs(statement, theirKey, call) {
  const { protocol, title, paths, key, proof, signals: given, calldata } = statement;
  await check(`${title}: snarkjs accepts zkp's proof with its key, which shares no commitment with another`, async () => {
    zkpOk(protocol, "prove", theirKey, paths.wtns, file("plonk_second.json"), file("plonk_public.json"));
    const second = readJson("plonk_second.json");
    assert.deepEqual(readJson("plonk_public.json"), given);
    assert.ok(await snarkjs[protocol].verify(key, given, second));
    const xs = [proof, second].flatMap(commitmentsOf).map(([, [x]]) => x);
    assert.equal(new Set(xs).size, xs.length);
  });
  await check(`${title}: the calldata is snarkjs'`, async () => {
    const args = protocol === "plonk" ? [proof, given] : [given, proof];
    assert.equal(calldata, `${await snarkjs[protocol].exportSolidityCallData(...args)}\n`);
  });
  // snarkjs makes such a key, but its prover fails with it.
  if (protocol === "plonk" && given.length === 0) return;
  await check(`${title}: zkp and the contract accept snarkjs' proof with zkp's key`, async () => {
    const theirs = await snarkjs[protocol].prove(paths.zkey, paths.wtns);
    assert.deepEqual(theirs.publicSignals, given);
    const files = written(given, theirs.proof);
    zkpOk(protocol, "verify", paths.key, ...files);
    const words = wordsOfCall({ ...statement, calldata: zkpOk("zkey", "export", "soliditycalldata", ...files) });
    assert.ok((await call(words)).valid);
  });
}

async function checkStatement(statement, allSettings) {
  const { protocol, title, paths } = statement;
  const calls = [];
  for (const settings of allSettings) calls.push(await deployVerifier(statement, settings));
  const theirKey = file("plonk_theirs.zkey");
  await checkKeys(statement, theirKey);
  await checkProofs(statement, theirKey, calls[0]);
  await check(`${title}: zkp rejects each change of the proof or a signal`, () => {
    zkpOk(protocol, "verify", paths.key, ...written(statement.signals, statement.proof));
    for (const [what, ...changed] of changesOf(statement)) {
      assert.equal(zkp(protocol, "verify", paths.key, ...written(...changed)).status, 1, what);
    }
  });
  // Contracts differ only in their constants and their number of signals, and solidity.mjs tries one with signals.
  if (statement.signals.length === 0 || isLarge) {
    await check(`${title}: so does the contract`, () => assertRejectsEachChange(statement, calls[0]));
  }
  await check(`${title}: the contract needs at most the gas of snarkjs'`, async () => {
    for (const [i, settings] of allSettings.entries()) await assertGasAtMostSnarkjs(statement, settings, calls[i]);
  });
}

await runChecks("plonk", async () => {
  const { power, settings, circuits: chosen } = isLarge ? large : small;
  for (const circuit of chosen) {
    for (const protocol of ["plonk", "fflonk"]) await checkStatement(proven(protocol, circuit, powersOfTau(power)), settings);
  }
});
