// Attacks on private proving. Each one tells an operator something about the witness if the client lacks one
// countermeasure, which the test removes from its source, and tells nothing otherwise. For the countermeasures in C++,
// src/prover/systems/groth16/private_proving/attacks_test.cpp shows that the attacks work without them.
//
// ada is the attacker. She wants to know whether x and y are 1 and 4 or 2 and 1: both have the public signal 7.
import assert from "node:assert/strict";
import { test } from "node:test";

import { bn254 } from "@noble/curves/bn254.js";

import { bytesOf, digestOf, sectionsOf, toNumber } from "../../../test/harness/files.mjs";
import * as ours from "../dist/node.js";
import { answerTo, snarkjs, startOperators, useOperators } from "./operator.mjs";
import { modulo, numbersOf, product, witnessOf } from "./product.mjs";
import { sealAnswer } from "./receiver.mjs";
import { load, loadShares } from "./source.mjs";

const { operators, config } = await useOperators();
const [ada, bob, eve] = operators;

const careless = (changes) => load("node/index.ts", changes);
const votes = [
  { inputs: { x: 1, y: 4 }, witness: witnessOf(1n, 4n) },
  { inputs: { x: 2, y: 1 }, witness: witnessOf(2n, 1n) },
];

// Whether the client accepts what the operators return. An operator can often see this: the proof is published, or the
// client tries again.
async function accepts({ provePrivately }, { inputs }, configuration = config) {
  try {
    await provePrivately(configuration, "product", inputs);
    return true;
  } catch (error) {
    assert.equal(error.code, "wrong_answers", error.stack);
    return false;
  }
}

/** For each vote and each guess, whether the client accepts. */
async function outcomes(client, attack) {
  const table = [];
  for (const vote of votes) {
    for (const guess of votes) {
      operators.forEach((operator) => operator.reset());
      attack(guess.witness);
      table.push(await accepts(client, vote));
    }
  }
  return table;
}
const learns = [true, false, false, true]; // it accepts exactly if the guess is right
const learnsNothing = [false, false, false, false];

const { Point } = bn254.G1;
const g1 = ([x, y]) => Point.fromAffine({ x: BigInt(x), y: BigInt(y) });
// Adds a point to the one at `start` of an answer.
function addTo(answer, start, point) {
  const [x, y] = [0, 32].map((at) => toNumber(answer.subarray(start + at, start + at + 32)));
  const sum = g1([x, y]).add(point).toAffine();
  Buffer.from(bytesOf([sum.x, sum.y])).copy(answer, start);
}

test("a guess of the witness in A and C", async () => {
  const key = await snarkjs.zKey.exportJson(product.zkeyBytes);
  const attack = (guess) => {
    ada.change = (answer) => {
      const k = 5n;
      const B = guess.reduce((sum, w, wire) => {
        return BigInt(key.B1[wire][2]) === 0n ? sum : sum.add(g1(key.B1[wire]).multiplyUnsafe(w));
      }, g1(key.vk_beta_1));
      addTo(answer, 0, g1(key.vk_delta_1).multiply(k));
      addTo(answer, 192, B.multiply(k));
      return answer;
    };
  };
  assert.deepEqual(await outcomes(ours, attack), learnsNothing);
});

// The client that does not encrypt answers relies on the gateways. The best that ada can do against ours is to encrypt
// with what the client has shared with her.
const withoutReplyKeys = { "network/private/prove.ts": [["shares[i].open(fromBase64(answer!))", "fromBase64(answer!)"]] };
const inClear = (_, answer) => answer;

test("a gateway replaces bob's answer by one for a guessed witness", async () => {
  const attack = (isEncrypted) => (guess) => {
    const received = new Promise((resolve) => {
      ada.change = (answer, { share, reply }) => resolve({ share, reply }) ?? answer;
    });
    bob.seal = async () => {
      const { share, reply } = await received;
      const v2 = numbersOf(share).map((v1, wire) => modulo(2n * v1 - guess[wire]));
      const answer = await answerTo(bytesOf(v2), product.zkeyBytes);
      return isEncrypted ? sealAnswer(reply, answer) : answer;
    };
    if (!isEncrypted) ada.seal = eve.seal = inClear;
  };
  assert.deepEqual(await outcomes(await careless(withoutReplyKeys), attack(false)), learns);
  assert.deepEqual(await outcomes(ours, attack(false)), learnsNothing);
  assert.deepEqual(await outcomes(ours, attack(true)), learnsNothing);
});

test("gateways return a published proof as all three answers", async () => {
  const { proof } = await ours.provePrivately(config, "product", votes[0].inputs);
  const numbers = [proof.pi_a, proof.pi_b, proof.pi_c].flatMap((point) => point.slice(0, 2).flat());
  const published = Buffer.from(bytesOf(numbers));
  const replay = (seal) => operators.forEach((operator) => (operator.seal = seal));
  replay(() => published);
  assert.equal(await accepts(await careless(withoutReplyKeys), votes[1]), true);
  assert.equal(await accepts(ours, votes[1]), false);
  const received = new Promise((resolve) => {
    ada.change = (answer, { reply }) => resolve(reply) ?? answer;
  });
  replay(async () => sealAnswer(await received, published));
  assert.equal(await accepts(ours, votes[1]), false);
});

test("the lengths of messages", async () => {
  const { split } = await loadShares();
  const inputsKey = Buffer.from(bob.entry.inputs_key, "base64");
  // The same public signal as above, from large numbers.
  const { Fr } = bn254.fields;
  const x = Fr.inv(3n);
  const witnesses = [votes[0].witness, witnessOf(x, Fr.inv(Fr.sqr(x)) * 4n).map(modulo)];
  assert.equal(witnesses[1][1], 7n);
  // ada computes bob's share from her own and each guess, and compares its length with the length of bob's message.
  // Returns how many of 100 witnesses she learns.
  async function countLearned({ sealShare }, encode) {
    const lengthOf = (share) => sealShare(share, inputsKey, "00".repeat(32), 0).bytes.length;
    const overhead = lengthOf(new Uint8Array());
    let learned = 0;
    for (let i = 0; i < 100; ++i) {
      const [v1, v2] = await split(witnesses[i % 2]);
      const length = lengthOf(v2);
      const possible = witnesses.filter((witness) => {
        const guess = numbersOf(v1).map((number, wire) => modulo(2n * number - witness[wire]));
        return overhead + encode(bytesOf(guess)).length === length;
      });
      assert.ok(possible.includes(witnesses[i % 2]));
      if (possible.length === 1) ++learned;
    }
    return learned;
  }
  const asText = (share) => new BigUint64Array(share.slice().buffer).join();
  const client = await load("network/private/envelope.ts", {
    "network/private/envelope.ts": [
      ["seal(inputsKey, share,", "seal(inputsKey, new TextEncoder().encode(new BigUint64Array(share.slice().buffer).join()),"],
    ],
  });
  const learned = await countLearned(client, asText);
  assert.ok(learned > 25, `${learned}`);
  assert.equal(await countLearned(await load("network/private/envelope.ts"), (share) => share), 0);
});

test("a proving key in which one point was changed", async () => {
  // Wire 2, which is x, gets the point of another wire in C. The proof is valid exactly if x is 0.
  const changed = Buffer.from(product.zkeyBytes);
  const points = sectionsOf(changed).get(8);
  points.copyWithin(0, 64, 128);
  const misled = await startOperators(new Uint8Array(changed));
  const [zero, other] = [{ inputs: { x: 0, y: 5 } }, { inputs: { x: 5, y: 0 } }];
  try {
    // The client that asks the operators for the key's digest.
    const trusting = { ...config, operators: misled.config.operators, circuits: misled.config.circuits };
    assert.notEqual(trusting.circuits.product.zkey, digestOf(product.zkeyBytes));
    assert.deepEqual([await accepts(ours, zero, trusting), await accepts(ours, other, trusting)], [true, false]);
    for (const { inputs } of [zero, other]) {
      const pinned = { ...misled.config, circuits: config.circuits };
      await assert.rejects(ours.provePrivately(pinned, "product", inputs), { code: "invalid_input" });
    }
    assert.equal(misled.operators[0].seen.length, 2, "nobody could open a share for the other key");
  } finally {
    misled.stop();
  }
});

test("a published proof is not the unblinded one of a guessed witness", async () => {
  const { proof } = await ours.provePrivately(config, "product", votes[0].inputs);
  const guess = numbersOf(await answerTo(bytesOf(votes[0].witness), product.zkeyBytes)).map(String);
  for (const [x] of [proof.pi_a, proof.pi_b[0], proof.pi_c]) assert.ok(!guess.includes(x));
});

test("a witness that does not satisfy the circuit", async () => {
  // As if the witness program had a bug: x is another number than in the other wires.
  const bug = { "network/private/prove.ts": [["const plainShares =", "witness[HEADER_BYTES + 2 * VALUE_BYTES] ^= 1; const plainShares ="]] };
  const { provePrivately } = await careless(bug);
  await assert.rejects(provePrivately(config, "product", votes[0].inputs), { code: "unsatisfied" });
  assert.ok(operators.every(({ requests }) => requests.length === 0));
});
