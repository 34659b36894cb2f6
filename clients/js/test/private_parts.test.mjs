// The parts of private proving: encryption, shares, and the check of the witness.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { ORDER, bytesOf, modulo, numbersOf, product, toBytes, witnessOf } from "./product.mjs";
import { openMessage, publicBytesOf } from "./receiver.mjs";
import { load } from "./source.mjs";

const { seal } = await load("private/hpke.ts");
const { randomNumbers, split } = await load("private/shares.ts");
const { checkedValues, readConstraints } = await load("private/r1cs.ts");

const hex = (bytes) => Buffer.from(bytes).toString("hex");
const fromHex = (text) => new Uint8Array(Buffer.from(text, "hex"));

// RFC 9180, appendix A.2.1: base mode, sequence number 0. The same as in src/base/crypto/hpke_test.cpp.
const vector = {
  ephemeral: fromHex("f4ec9b33b792c372c1d2c2063507b684ef925b8c75a42dbcbf57d63ccd381600"),
  recipient: fromHex("8057991eef8f1f1af18f4a9491d16a1ce333f695d4db8e38da75975c4478e0fb"),
  publicKey: fromHex("4310ee97d88cc1f088a5576c77ab0cf5c3ac797f3d95139c6c84b5429c59662a"),
  info: "Ode on a Grecian Urn",
  aad: Buffer.from("Count-0"),
  plain: Buffer.from("Beauty is truth, truth beauty"),
  enc: "1afa08d3dec047a643885163f1180476fa7ddb54c6a8029ea33f95796bf2ac4a",
  ciphertext: "1c5250d8034ec2b784ba2cfd69dbdb8af406cfe3ff938e131f0def8c8b60b4db21993c62ce81883d2dd1b51a28",
  exported: {
    "": "4bbd6243b8bb54cec311fac9df81841b6fd61f56538a775e7c80a9f40160606e",
    TestContext: "5acb09211139c43b3090489a9da433e8a30ee7188ba8b0a9a1ccf0c229283e53",
  },
};

test("HPKE has the results of RFC 9180", (t) => {
  // The first random number is the key. Others hide how long calculations take.
  let next = vector.ephemeral;
  t.mock.method(crypto, "getRandomValues", (array) => {
    array.set(next);
    next = [];
    return array;
  });
  const { publicKey, plain, info, aad, exported } = vector;
  const sealed = seal(publicKey, plain, info, aad);
  assert.equal(hex(sealed.enc), vector.enc);
  assert.equal(hex(sealed.ciphertext), vector.ciphertext);
  for (const [context, secret] of Object.entries(exported)) assert.equal(hex(sealed.exportSecret(context)), secret);
});

test("Node's own cryptography opens what HPKE has sealed, with a new key each time", () => {
  const recipient = randomBytes(32);
  const keys = new Set();
  for (const size of [0, 1, 15, 16, 17, 100_000]) {
    const plain = randomBytes(size);
    const { enc, ciphertext, exportSecret } = seal(publicBytesOf(recipient), plain, "test", vector.aad);
    const opened = openMessage(recipient, Buffer.concat([enc, ciphertext]), "test", vector.aad);
    assert.ok(opened.message.equals(plain));
    assert.equal(hex(exportSecret("answer")), hex(opened.exportSecret("answer", 32)));
    keys.add(hex(enc));
  }
  assert.equal(keys.size, 6);
  assert.throws(() => seal(new Uint8Array(32), vector.plain, "test", vector.aad), "a key of small order");
});

test("shares are on a line through the witness, and below the order", () => {
  const special = [0n, 1n, 2n ** 32n - 1n, 2n ** 224n, ORDER - 1n];
  const witness = Array.from({ length: 5000 }, (_, i) => special[i % special.length]);
  const shares = split(bytesOf(witness)).map(numbersOf);
  const rho = witness.map((w, i) => modulo(shares[0][i] - w));
  assert.equal(new Set(rho).size, witness.length);
  shares.forEach((share, i) => {
    const expected = witness.map((w, wire) => modulo(w + BigInt(i + 1) * rho[wire]));
    assert.deepEqual(share, expected);
  });
});

test("random numbers that are not below the order are drawn again", (t) => {
  // Two bits of the highest byte do not count.
  const drawn = [2n ** 256n - 1n, ORDER, ORDER - 1n, 2n ** 254n + 5n, 2n ** 254n - 1n, 0n];
  t.mock.method(crypto, "getRandomValues", (array) => {
    new Uint8Array(array.buffer).set(Buffer.concat(drawn.map(toBytes)));
    return array;
  });
  assert.deepEqual(numbersOf(new Uint8Array(randomNumbers(3).buffer)), [ORDER - 1n, 5n, 0n]);
});

test("the witness is checked against every constraint", async () => {
  const system = await readConstraints(new Blob([readFileSync(product.r1cs)]));
  assert.deepEqual([system.wires, system.publics, system.constraints], [5, 1, 2]);
  const check = (wires) => checkedValues(system, { bytes: 32, values: bytesOf(wires) });
  const solution = witnessOf(5n, 7n);
  assert.deepEqual(check(solution), solution);
  solution.forEach((_, wire) => {
    const wrong = solution.map((value, i) => (i === wire ? 9n : value));
    assert.throws(() => check(wrong), { code: "unsatisfied" }, `wire ${wire}`);
  });
  const notReduced = solution.map((value, wire) => (wire === 2 ? value + ORDER : value));
  assert.throws(() => check(notReduced), { code: "unsatisfied" });
  assert.throws(() => check(solution.map(() => 0n)), { code: "unsatisfied" }, "the constant 1 is missing");
  assert.throws(() => check(solution.slice(1)), /has 4 values, but .* has 5 wires/);
});

test("a damaged .r1cs file is refused", async () => {
  const file = readFileSync(product.r1cs);
  await assert.rejects(readConstraints(new Blob([readFileSync(product.wasm)])), /not a \.r1cs file/);
  await assert.rejects(readConstraints(new Blob([file.subarray(0, 300)])), /shorter than its sections/);
});
