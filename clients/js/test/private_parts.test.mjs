// The parts of private proving: encryption, shares, and the check of the witness.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { R } from "../../../test/harness/files.mjs";
import { modulo, numbersOf, product, witnessOf } from "./product.mjs";
import { openMessage, publicBytesOf } from "./receiver.mjs";
import { load, loadShares } from "./source.mjs";

const { seal } = await load("network/private/hpke.ts");
const { split } = await loadShares();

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

test("shares are on a new line through the witness, and below the order", async () => {
  const special = [0n, 1n, 2n ** 32n - 1n, 2n ** 224n, R - 1n];
  const slopes = [];
  for (const witness of special.flatMap((x) => special.map((y) => witnessOf(x, y).map(modulo)))) {
    const shares = (await split(witness)).map(numbersOf);
    const rho = witness.map((w, wire) => modulo(shares[0][wire] - w));
    const expected = [1n, 2n, 3n].map((x) => witness.map((w, wire) => modulo(w + x * rho[wire])));
    assert.deepEqual(shares, expected);
    slopes.push(...rho);
  }
  assert.equal(new Set(slopes).size, slopes.length);
});

test("the witness is checked against every constraint", async () => {
  const solution = witnessOf(5n, 7n);
  const changed = (wire, value) => solution.map((old, i) => (i === wire ? value : old));
  for (let wire = 1; wire < solution.length; ++wire) {
    await assert.rejects(split(changed(wire, 9n)), { code: "unsatisfied" }, `wire ${wire}`);
  }
  await assert.rejects(split(changed(0, 9n)), /value 0 is not 1/);
  await assert.rejects(split(changed(2, 6n + R)), /wire 2 is not below the prime/);
  await assert.rejects(split(solution.slice(0, -1)), /has 4 values, the circuit has 5 wires/);
});

test("a damaged .r1cs file is refused", async () => {
  for (const file of [readFileSync(product.wasm), readFileSync(product.r1cs).subarray(0, 300), new Uint8Array()]) {
    await assert.rejects(split(witnessOf(5n, 7n), file), { code: "native", message: /r1cs/ });
  }
});
