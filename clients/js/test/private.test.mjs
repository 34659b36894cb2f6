// Private proving with three operators: see operator.mjs.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { test } from "node:test";

import { bn254 } from "@noble/curves/bn254.js";

import { bytesOf, jsonIn, scratchFolder, testdata, toBytes, toNumber } from "../../../test/harness/files.mjs";
import { provePrivately, ZkpError } from "../dist/node.js";
import { snarkjs, useOperators } from "./operator.mjs";
import { modulo, numbersOf, product, witnessOf } from "./product.mjs";
import { sealAnswer } from "./receiver.mjs";
import { problem, task } from "./server.mjs";

const { operators, config } = await useOperators();
const [ada, bob, eve] = operators;

const key = jsonIn(product.verification_key);
const inputs = { x: 5, y: 7 };
const prove = (options) => provePrivately(config, "product", inputs, options);

test("makes a proof that snarkjs accepts, from shares on a line", async () => {
  const { proof, publicSignals } = await prove();
  assert.deepEqual(publicSignals, ["178"]);
  assert.ok(await snarkjs.groth16.verify(key, publicSignals, proof));

  const [v1, v2, v3] = operators.map(({ seen }) => numbersOf(seen[0].share));
  const witness = witnessOf(5n, 7n);
  assert.deepEqual(
    witness.map((_, i) => modulo(2n * v1[i] - v2[i])),
    witness,
  );
  assert.deepEqual(
    witness.map((w, i) => modulo(2n * v2[i] - v1[i])),
    v3,
  );
  for (const { requests } of operators) {
    assert.equal(requests.length, 1);
    assert.match(requests[0].body, new RegExp(`"circuit_type":"${config.circuits.product.zkey}"`));
  }
});

test("the witness is uniform by default, so the library calculates it, and warns of a loop", async (context) => {
  const warn = context.mock.method(console, "warn", () => {});
  const circuits = { product: { ...config.circuits.product, wasm: testdata("../../src/bindings/c/testdata/skip.wasm") } };
  const { proof, publicSignals } = await provePrivately({ ...config, circuits }, "product", inputs);
  assert.ok(await snarkjs.groth16.verify(key, publicSignals, proof));
  assert.match(warn.mock.calls[0].arguments[0], /can reveal its inputs/);
});

test("a receipt may follow the points of an answer", async () => {
  bob.change = (answer) => Buffer.concat([answer, Buffer.from("a.b.c")]);
  const { proof, publicSignals } = await prove();
  assert.ok(await snarkjs.groth16.verify(key, publicSignals, proof));
});

test("every proof of the same inputs is another one", async () => {
  const [one, other] = [await prove(), await prove()];
  for (const point of ["pi_a", "pi_b", "pi_c"]) assert.notDeepEqual(one.proof[point], other.proof[point]);
});

test("reads operators.json, with paths relative to it", async () => {
  const folder = scratchFolder();
  const { zkey, ...paths } = config.circuits.product;
  const files = Object.fromEntries(Object.entries(paths).map(([name, path]) => [name, relative(folder, path)]));
  writeFileSync(join(folder, "operators.json"), JSON.stringify({ ...config, circuits: { mine: { zkey, ...files } } }));
  const { publicSignals } = await provePrivately(join(folder, "operators.json"), "mine", inputs);
  assert.deepEqual(publicSignals, ["178"]);
});

// Where the numbers of an answer are.
const G1 = bn254.G1.Point;
const G2 = bn254.G2.Point;
const places = { A: 0, B: 64, C: 192 };
const coordinates = ["A.x", "A.y", "B.x.c0", "B.x.c1", "B.y.c0", "B.y.c1", "C.x", "C.y"];
const replaced = (answer, start, bytes) =>
  Buffer.concat([answer.subarray(0, start), bytes, answer.subarray(start + bytes.length)]);
const numberAt = (answer, start) => toNumber(answer.subarray(start, start + 32));

const bytesOfG1 = ({ x, y }) => Buffer.from(bytesOf([x, y]));
const bytesOfG2 = ({ x, y }) => Buffer.from(bytesOf([x.c0, x.c1, y.c0, y.c1]));
const g1At = (answer, start) => G1.fromAffine({ x: numberAt(answer, start), y: numberAt(answer, start + 32) });
function g2At(answer, start) {
  const [x0, x1, y0, y1] = [0, 32, 64, 96].map((at) => numberAt(answer, start + at));
  return G2.fromAffine({ x: { c0: x0, c1: x1 }, y: { c0: y0, c1: y1 } });
}

// A point on the curve of G2, but not in the subgroup.
function outsideOfG2() {
  const { Fp2 } = bn254.fields;
  for (let c0 = 1n; ; ++c0) {
    const x = { c0, c1: 0n };
    try {
      const y = Fp2.sqrt(Fp2.add(Fp2.mul(Fp2.sqr(x), x), G2.CURVE().b));
      const point = G2.fromAffine({ x, y });
      if (!point.isTorsionFree()) return point;
    } catch {
      // x has no y
    }
  }
}

const wrongAnswers = {
  ...Object.fromEntries(
    coordinates.map((name, i) => [
      `${name} changed`,
      (answer) => replaced(answer, 32 * i, toBytes(numberAt(answer, 32 * i) ^ 1n)),
    ]),
  ),
  "A.x not reduced": (answer) => replaced(answer, 0, toBytes(numberAt(answer, 0) + bn254.fields.Fp.ORDER)),
  "another A": (answer) => replaced(answer, places.A, bytesOfG1(g1At(answer, places.A).add(G1.BASE).toAffine())),
  "another B": (answer) => replaced(answer, places.B, bytesOfG2(g2At(answer, places.B).add(G2.BASE).toAffine())),
  "another C": (answer) => replaced(answer, places.C, bytesOfG1(g1At(answer, places.C).add(G1.BASE).toAffine())),
  "B outside of the subgroup": (answer) =>
    replaced(answer, places.B, bytesOfG2(g2At(answer, places.B).add(outsideOfG2()).toAffine())),
  "A at infinity": (answer) => replaced(answer, places.A, Buffer.alloc(64)),
  "B at infinity": (answer) => replaced(answer, places.B, Buffer.alloc(128)),
  "C at infinity": (answer) => replaced(answer, places.C, Buffer.alloc(64)),
  "everything at infinity": () => Buffer.alloc(256),
  "too short": (answer) => answer.subarray(0, 255),
  nothing: () => Buffer.alloc(0),
};

// Always the same error: it does not say which check has failed.
const isWrongAnswers = (error) => {
  assert.ok(error instanceof ZkpError);
  assert.deepEqual({ ...error, message: error.message, cause: error.cause }, { ...wrong, cause: undefined });
  return true;
};
const wrong = { ...new ZkpError("wrong_answers", ""), message: "the operators' answers are wrong" };

for (const [i, [what, change]] of Object.entries(wrongAnswers).entries()) {
  test(`rejects a wrong answer: ${what}`, async () => {
    operators[i % 3].change = change;
    await assert.rejects(prove(), isWrongAnswers);
  });
}

test("rejects three answers at infinity, which are on a line", async () => {
  for (const operator of operators) operator.change = () => Buffer.alloc(256);
  await assert.rejects(prove(), isWrongAnswers);
});

test("rejects answers to an earlier share", async () => {
  let first;
  eve.seal = (reply, answer) => (first = sealAnswer(reply, answer));
  await prove();
  eve.seal = () => first;
  await assert.rejects(prove(), isWrongAnswers, "the encrypted answer");
  let plain;
  eve.seal = sealAnswer;
  eve.change = (answer) => (plain = answer);
  await provePrivately(config, "product", { x: 5, y: 8 });
  eve.change = () => plain;
  await assert.rejects(prove(), isWrongAnswers, "the answer of another task, encrypted again");
});

// Each of two operators returns what the other one would return.
function exchange(one, other, what) {
  const own = [one[what], other[what]];
  const done = [];
  const results = own.map((_, i) => new Promise((resolve) => (done[i] = resolve)));
  [one, other].forEach((operator, i) => {
    operator[what] = async (...args) => {
      done[i](await own[i](...args));
      return results[1 - i];
    };
  });
}

test("rejects the answers of two operators in the wrong order", async () => {
  exchange(ada, bob, "seal");
  await assert.rejects(prove(), isWrongAnswers, "as a gateway could exchange them");
  ada.reset();
  bob.reset();
  exchange(ada, bob, "change");
  await assert.rejects(prove(), isWrongAnswers, "as two operators could");
});

test("rejects what is not an encrypted answer", async () => {
  for (const result of [{}, { answer: "?" }, { answer: "" }, { answer: "AAAA" }, { answer: 7 }]) {
    bob.respond = () => ({ body: task("completed", { result }) });
    await assert.rejects(prove(), isWrongAnswers);
  }
});

test("waits for a slow operator, and reports the progress of the slowest", async () => {
  const progress = [];
  let finish;
  bob.respond = async ({ method }, answer) => {
    if (method === "POST") {
      finish = answer;
      return { body: task("pending") };
    }
    return progress.includes(0.5) ? finish() : { body: task("running", { progress: 0.5 }) };
  };
  await prove({ onProgress: (fraction) => progress.push(fraction) });
  assert.deepEqual([...new Set(progress)], [0, 0.5, 1]);
});

test("an operator that restarts gets the identical request again", async () => {
  let count = 0;
  bob.respond = async (_, answer) => {
    const finished = await answer();
    return ++count === 1 ? "hang up" : finished;
  };
  const { proof, publicSignals } = await prove();
  assert.ok(await snarkjs.groth16.verify(key, publicSignals, proof));
  assert.equal(bob.seen.length, 2);
  assert.deepEqual(bob.seen[0].sealed, bob.seen[1].sealed);
  const keys = [...bob.seen, ada.seen[0], eve.seen[0]].map(({ headers }) => headers["idempotency-key"]);
  assert.equal(keys[0], keys[1]);
  assert.equal(new Set(keys).size, 3, "the operators' requests have nothing in common");
});

test("after an error, the next attempt has new shares", async () => {
  const received = [ada, eve].map(
    (operator) => new Promise((resolve) => (operator.change = (answer) => resolve() ?? answer)),
  );
  bob.respond = async () => {
    await Promise.all(received);
    return problem(403, "permission_denied", "no");
  };
  await assert.rejects(prove(), { code: "permission_denied", message: "bob: no", status: 403 });
  const before = [ada, eve].map(({ seen }) => seen[0]);
  operators.forEach((operator) => operator.reset());
  await prove();
  [ada, eve].forEach(({ seen }, i) => {
    const [one, other] = [before[i], seen[0]].map(({ share }) => numbersOf(share));
    assert.ok(one.every((number, wire) => number !== other[wire]));
    assert.notDeepEqual(before[i].sealed.subarray(8, 24), seen[0].sealed.subarray(8, 24), "the attempt");
    assert.notDeepEqual(before[i].reply.enc, seen[0].reply.enc);
  });
});

test("if an operator is down or hangs, the error names it, and the other tasks are cancelled", async () => {
  bob.hang();
  const cancelled = new Promise((resolve) => {
    ada.respond = ({ method }) => {
      if (method === "DELETE") resolve();
      return method === "GET" ? new Promise(() => {}) : { body: task("running") };
    };
  });
  await assert.rejects(prove({ deadlineSeconds: 1 }), {
    code: "deadline_exceeded",
    message: /^no answer from ada and bob( and eve)? within 1 s$/, // eve can be slow, too
  });
  await cancelled;
});

test("can be cancelled", async () => {
  const abort = new AbortController();
  bob.hang();
  ada.change = (answer) => abort.abort(new Error("changed my mind")) ?? answer;
  await assert.rejects(prove({ signal: abort.signal }), { message: "changed my mind" });
  await assert.rejects(prove({ signal: AbortSignal.abort(new Error("too late")) }), { message: "too late" });
});

test("sends each operator its own API key", async () => {
  await prove({ keys: { ada: "zkp_a", bob: async () => "zkp_b" } });
  assert.deepEqual(
    operators.map(({ seen }) => seen[0].headers.authorization),
    ["Bearer zkp_a", "Bearer zkp_b", undefined],
  );
});

test("refuses a configuration that is not safe or not complete", async () => {
  const [one, two, three] = config.operators;
  const circuits = (changes) => ({ ...config, circuits: { product: { ...config.circuits.product, ...changes } } });
  const cases = [
    [{ ...config, operators: [one, two] }, /there are 2 operators, want 3/],
    [{ ...config, operators: [one, two, { ...three, inputs_key: one.inputs_key }] }, /the same inputs_key/],
    [{ ...config, operators: [one, two, { ...three, url: two.url }] }, /the same url/],
    [{ ...config, operators: [one, two, { ...three, inputs_key: "AAAA" }] }, /inputs_key of eve must be 32 bytes/],
    [{ ...config, operators: [one, two, { ...three, url: "http://eve.example" }] }, /eve\.example .*use https/],
    [{ ...config, circuits: {} }, /has no circuit 'product'/],
    [circuits({ zkey: "product" }), /must be sha256:/],
  ];
  for (const [wrongConfig, message] of cases) {
    await assert.rejects(provePrivately(wrongConfig, "product", inputs), { code: "invalid_argument", message });
  }
  assert.ok(operators.every(({ seen }) => seen.length === 0));
});
