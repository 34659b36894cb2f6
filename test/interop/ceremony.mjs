// What a team that uses circom has in its folder: a compiled circuit, a witness, a powers-of-tau
// file and a ceremony's key, made by circom and snarkjs. And ceremonies that zkp takes part in.
import { strict as assert } from "node:assert";
import { readFileSync, writeFileSync } from "node:fs";
import * as snarkjs from "snarkjs";
import { check, compileText, file, zkp, zkpOk } from "./tools.mjs";

const power = 10; // 1024 rows: Poseidon with two inputs and a few more constraints

const circuit = `
pragma circom 2.0.0;
include "circomlib/circuits/poseidon.circom";
include "circomlib/circuits/bitify.circom";
template Commitment() {
  signal input value;
  signal input salt;
  signal input label;
  signal output hash;
  component bits = Num2Bits(32);
  bits.in <== value;
  component poseidon = Poseidon(2);
  poseidon.inputs[0] <== value;
  poseidon.inputs[1] <== salt;
  hash <== poseidon.out;
  signal squared;
  squared <== label * label;
}
component main {public [label]} = Commitment();
`;

export const inputs = { value: "305419896", salt: "987654321987654321", label: "42" };

export async function makeCeremony() {
  compileText("circuit", circuit);
  const curve = await snarkjs.curves.getCurveFromName("bn128");
  const { newAccumulator, contribute } = snarkjs.powersOfTau;
  await newAccumulator(curve, power, file("0.ptau"));
  await contribute(file("0.ptau"), file("1.ptau"), "first", "some entropy");
  // snarkjs takes a minute for this step. powers.mjs tests that both write the same bytes.
  zkpOk("powersoftau", "prepare", "phase2", file("1.ptau"), file("final.ptau"));
  await snarkjs.zKey.newZKey(file("circuit.r1cs"), file("final.ptau"), file("initial.zkey"));
  await snarkjs.zKey.contribute(file("initial.zkey"), file("circuit.zkey"), "second", "more entropy");
  await snarkjs.wtns.calculate(inputs, file("circuit_js/circuit.wasm"), file("circuit.wtns"));
  const verificationKey = await snarkjs.zKey.exportVerificationKey(file("circuit.zkey"));
  const { proof, publicSignals } = await snarkjs.groth16.prove(file("circuit.zkey"), file("circuit.wtns"));
  return { verificationKey, proof, publicSignals };
}

const beaconValue = "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";
const theirsAccepts = (key) => snarkjs.zKey.verifyFromR1cs(file("circuit.r1cs"), file("final.ptau"), file(key));
const oursAccepts = (key) => zkp("zkey", "verify", file("circuit.r1cs"), file("final.ptau"), file(key));

export async function checkCeremony() {
  await check("a ceremony of zkp's alone is accepted by snarkjs and zkp", async () => {
    zkpOk("groth16", "setup", file("circuit.r1cs"), file("final.ptau"), file("c0.zkey"));
    zkpOk("zkey", "contribute", file("c0.zkey"), file("c1.zkey"), "--name=Zoë", "-e=some text");
    zkpOk("zkey", "contribute", file("c1.zkey"), file("c2.zkey"));
    zkpOk("zkey", "beacon", file("c2.zkey"), file("c3.zkey"), beaconValue, "10", "--name=last");
    assert.ok(await theirsAccepts("c3.zkey"));
    const ours = oursAccepts("c3.zkey");
    assert.equal(ours.status, 0, ours.stderr);
    assert.match(ours.stdout, /contribution #1 Zoë:\n/);
    assert.ok(ours.stdout.includes(`Beacon generator: ${beaconValue}\nBeacon iterations Exp: 10\n`));
  });
  // tutorial.mjs compares a beacon that has a name, and exports.mjs the hashes of contributions.
  await check("a beacon without a name gives the same key as snarkjs', byte for byte", async () => {
    zkpOk("zkey", "beacon", file("circuit.zkey"), file("b1.zkey"), beaconValue, "11");
    await snarkjs.zKey.beacon(file("circuit.zkey"), file("b2.zkey"), "", beaconValue, "11");
    assert.ok(readFileSync(file("b1.zkey")).equals(readFileSync(file("b2.zkey"))));
  });
  await check("a key without a contribution, one of development and a damaged one are refused", async () => {
    assert.match(oursAccepts("initial.zkey").stderr, /no contribution, so anyone can forge/);
    zkpOk("groth16", "setup", file("circuit.r1cs"), file("d.zkey"));
    assert.equal(oursAccepts("d.zkey").status, 1);
    const bytes = readFileSync(file("c3.zkey"));
    bytes[bytes.length - 600] ^= 1; // in the last contribution
    writeFileSync(file("damaged.zkey"), bytes);
    assert.equal(oursAccepts("damaged.zkey").status, 1);
    assert.ok(!(await theirsAccepts("damaged.zkey").catch(() => false)));
  });
}
