import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";

import { digestOf, R, scratchFolder } from "../../../test/harness/files.mjs";
import { eventually } from "../../../test/harness/network.mjs";
import { server, start as connect } from "./connected.mjs";
import { completed, problem, task } from "./server.mjs";

const scratch = scratchFolder();
const { Client, ZkpError, configure, groth16 } = await import("../dist/node.js");

const start = (behave) => connect(behave, "zkp_1_2");
const requests = (count) => eventually(() => server.requests.length >= count);

test("submits inputs as decimals, which it does not reduce, and waits for the proof", async () => {
  const client = await start(({ method }) => (method === "POST" ? { status: 202, body: task("pending") } : { body: completed }));
  const proof = await client.prove("vote", { a: -1n, b: [["0x10", 3]] }, { priority: 7 });
  assert.deepEqual(proof, { proof: { pi_a: ["1"] }, publicSignals: ["7"], circuit: "vote@1", taskId: "t1" });
  const [post, get] = server.requests;
  assert.deepEqual(JSON.parse(post.body), { circuit_type: "vote", inputs: { a: "-1", b: [["16", "3"]] }, options: { priority: 7 } });
  assert.equal(post.headers.authorization, "Bearer zkp_1_2");
  assert.equal(get.url, "/api/v1/proof/t1?wait=30s");
});

test("takes no answer that is for another request or about another task", async () => {
  const foreign = { ...completed, task_id: "t2" };
  const answers = [
    { body: foreign, headers: { "Idempotency-Key": "another" } },
    { body: task("pending") },
    { body: foreign },
    { body: completed },
  ];
  const client = await start(({ headers }) => ({ headers: { "Idempotency-Key": headers["idempotency-key"] }, ...answers.shift() }));
  assert.equal((await client.prove("vote", { a: 1 })).taskId, "t1");
  assert.deepEqual(answers, []);
});

test("reads a number that is an array of limbs, as in JSBI, and refuses a Buffer", async () => {
  class Limbs extends Array {
    sign = false;
    toString = () => String(this.reduceRight((sum, limb) => sum * 2 ** 30 + limb, 0));
    valueOf = () => assert.fail("JSBI throws here");
  }
  const client = await start(() => ({ body: completed }));
  await client.prove("vote", { v: [Limbs.of(), Limbs.of(5, 1)] });
  assert.deepEqual(JSON.parse(server.requests[0].body).inputs, { v: ["0", "1073741829"] });
  await assert.rejects(client.prove("vote", { v: Buffer.from("3132", "hex") }), { reason: "wrong_input" });
});

test("reduces the inputs of a built-in circuit, which would hash a negative number", async () => {
  const client = await start(() => ({ body: completed }));
  const warnings = [];
  await assert.rejects(client.prove("addition", { a: -1, b: [R + 2n] }), { reason: "wrong_input" });
  await client.prove("addition", { a: -1, b: [R + 2n] }, { reduceInputs: true, onWarning: (text) => warnings.push(text) });
  assert.deepEqual(JSON.parse(server.requests[0].body).inputs, { a: String(R - 1n), b: ["2"] });
  assert.match(warnings.join(), /^the input 'b' has a value outside the field/);
});

test("works in pages without HTTPS", async () => {
  const client = await start(() => ({ body: completed }));
  const { randomUUID } = crypto;
  crypto.randomUUID = undefined;
  try {
    assert.equal((await client.prove("vote", { a: 1 })).taskId, "t1");
  } finally {
    crypto.randomUUID = randomUUID;
  }
});

test("works for a user without a home", () => {
  const script = `
    require("os").homedir = () => { throw new Error("no home"); };
    const { Client } = require("./dist/cjs/node.js");
    const answer = { task_id: "t1", status: "completed", result: {} };
    globalThis.fetch = async () => Response.json(answer);
    new Client({ url: "http://localhost" }).prove("vote", { a: 1 }).then(({ taskId }) => console.log(taskId));
  `;
  const { stdout, stderr } = spawnSync(process.execPath, ["-e", script], { encoding: "utf8", env: {} });
  assert.equal(stdout, "t1\n", stderr);
});

test("import and require() have the same settings", async () => {
  configure({ url: "https://proofs.example" });
  const required = createRequire(import.meta.url)("../dist/cjs/node.js");
  assert.deepEqual(await required.where(), { place: "server", url: "https://proofs.example" });
  configure({});
});

test("finds the circuit by the SHA-256 of the key, as it is now", async () => {
  const { url } = await start(() => ({ body: completed }));
  const key = join(scratch, "circuit.zkey");
  configure({ url });
  for (const text of ["first", "first", "another"]) {
    writeFileSync(key, text);
    await groth16.fullProve({ a: 1 }, "circuit.wasm", key);
  }
  await assert.rejects(groth16.fullProve({ a: 1 }, "circuit.wasm", "missing.zkey"), /missing\.zkey/);
  configure({});
  assert.deepEqual(
    server.requests.filter(({ body }) => body).map(({ body }) => JSON.parse(body).circuit_type),
    [digestOf("first"), digestOf("first"), digestOf("another")],
  );
});

test("if the client may not register a key, says that the server does not know it", async () => {
  const { url } = await start(({ method }) =>
    method === "POST" ? problem(404, "not_found", "no such key") : problem(403, "permission_denied", "a token"),
  );
  configure({ url, key: "zkt_token" });
  const file = new Uint8Array(8);
  await assert.rejects(groth16.fullProve({ a: 1 }, file, file), {
    code: "not_found",
    status: 404,
    message: /may not register it.*zkp circuit add/,
  });
  configure({});
  assert.deepEqual(
    server.requests.map(({ method }) => method),
    ["POST", "PUT"],
  );
});

test("errors do not contain inputs", async () => {
  const client = await start(() => ({ body: completed }));
  const message = /^the input 'name' has a value that is not an integer(?!.*(secret|1\.5))/;
  for (const value of ["secret", 1.5]) await assert.rejects(client.prove("vote", { name: [value] }), { message });
});

test("takes big numbers of libraries for values, and other objects for buses", async () => {
  const client = await start(() => ({ body: { ...completed, warnings: [{ pointer: "/inputs/bus/x", detail: "it was reduced" }] } }));
  const digits = "9007199254740993";
  const inputs = {
    withoutValueOf: { toString: () => digits },
    rounding: { toString: () => digits, valueOf: () => Number(digits) },
    bus: new (class Point {
      x = 2n ** 256n;
    })(),
  };
  const warnings = [];
  await client.prove("vote", inputs, { onWarning: (warning) => warnings.push(warning) });
  const x = String(2n ** 256n);
  assert.deepEqual(JSON.parse(server.requests[0].body).inputs, { withoutValueOf: digits, rounding: digits, bus: { x } });
  assert.deepEqual(warnings, ["/inputs/bus/x: it was reduced"]);
  await assert.rejects(client.prove("vote", { a: new Array(2) }), /undefined/);
  await assert.rejects(client.prove("vote", { a: new Uint8Array(2) }), /typed array/);
});

test("sends nothing to other machines without encryption", () => {
  assert.throws(() => new Client({ url: "http://proofs.example" }), /everybody between here and proofs.example/);
  for (const url of ["http://127.0.0.1.proofs.example", "http://127.proofs.example", "http://localhost.proofs.example"]) {
    assert.throws(() => new Client({ url }), { code: "invalid_argument" });
  }
  for (const url of [
    "proofs.example",
    "localhost:8080",
    "127.0.0.1:8080",
    "https://a:99999",
    "https://u:secret@a",
    "https://a/#/tasks",
    "https://a?",
  ]) {
    assert.throws(() => new Client({ url }), { reason: "wrong_arguments", message: /^(?!.*secret)/ });
  }
  for (const url of ["https://proofs.example", "http://localhost:8080", "http://127.0.0.1:8080", "http://[::1]:8080"]) {
    new Client({ url });
  }
  new Client({ url: "http://proofs.example", allowHttp: true });
});

test("repeats requests that were lost or came too early, with the same Idempotency-Key", async () => {
  const answers = ["hang up", problem(503, "unavailable", "no leader"), { status: 404, body: "page not found" }];
  const client = await start((_, count) => answers[count - 1] ?? { body: completed });
  await client.prove("vote", { a: 1 });
  const keys = server.requests.map(({ headers }) => headers["idempotency-key"]);
  assert.equal(keys.length, 4);
  assert.equal(new Set(keys).size, 1);
  await client.prove("vote", { a: 1 });
  assert.notEqual(server.requests[4].headers["idempotency-key"], keys[0], "another proof is another task");
});

test("does not wait for room in a quota", async () => {
  const client = await start(() => ({ status: 429, body: { ...problem(429, "resource_exhausted", "full").body, reason: "over_quota" } }));
  await assert.rejects(client.prove("vote", { a: 1 }), { reason: "over_quota" });
  assert.equal(server.requests.length, 1);
});

test("errors have their code, their place and the request's id", async () => {
  const client = await start(() =>
    problem(422, "invalid_argument", "/inputs/b: is missing", [{ pointer: "/inputs/b", detail: "is missing" }]),
  );
  await assert.rejects(client.prove("vote", { a: 1 }), (error) => {
    assert.ok(error instanceof ZkpError);
    assert.equal(error.code, "invalid_argument");
    assert.equal(error.message, "/inputs/b: is missing");
    assert.deepEqual(error.errors, [{ pointer: "/inputs/b", detail: "is missing" }]);
    assert.equal(error.requestId, "r1");
    return true;
  });
  assert.equal(server.requests.length, 1);
});

test("a failed task is an error with its reason", async () => {
  const client = await start(() => ({ status: 202, body: task("failed", { error: { code: "unsatisfied", message: "line 7" } }) }));
  await assert.rejects(client.prove("vote", { a: 1 }), { code: "unsatisfied", message: "line 7", taskId: "t1" });
});

test("can be cancelled, which cancels the task", async () => {
  const client = await start(({ method }) => (method === "GET" ? new Promise(() => {}) : { status: 202, body: task("running") }));
  const stop = new AbortController();
  const proof = client.prove("vote", { a: 1 }, { signal: stop.signal });
  await requests(2);
  stop.abort(new Error("changed my mind"));
  await assert.rejects(proof, { message: "changed my mind" });
  await requests(3);
  assert.equal(server.requests[2].method, "DELETE");
});

test("cancels a task whose submission was not answered yet", async () => {
  let answer;
  const client = await start(({ method }) =>
    method === "POST" ? new Promise((resolve) => (answer = resolve)) : { body: task("cancelled") },
  );
  const stop = new AbortController();
  const proof = client.prove("vote", { a: 1 }, { signal: stop.signal });
  await requests(1);
  stop.abort(new Error("changed my mind"));
  await assert.rejects(proof, { message: "changed my mind" });
  answer({ status: 202, body: task("pending") });
  await requests(2);
  assert.equal(server.requests[1].method, "DELETE");
});

test("does not send the inputs again after the call was cancelled", async () => {
  const stop = new AbortController();
  const client = await start((_, count) => (stop.abort(), count < 4 ? problem(503, "unavailable", "no leader") : { body: completed }));
  await assert.rejects(client.prove("vote", { a: 1 }, { signal: stop.signal, idempotencyKey: "cancelled" }));
  await client.prove("vote", { a: 2 }); // Its retries end after the first one of the cancelled call would have come.
  assert.equal(server.requests.filter(({ headers }) => headers["idempotency-key"] === "cancelled").length, 1);
});

test("equal calls at the same time have tasks of their own", async () => {
  let end;
  const bothSubmitted = new Promise((resolve) => (end = resolve));
  let submitted = 0;
  const client = await start(async ({ method, url }) => {
    if (method === "POST") return { status: 202, body: task("pending", { task_id: `t${++submitted}` }) };
    await bothSubmitted;
    return { body: { ...completed, task_id: /t\d+/.exec(url)[0] } };
  });
  const first = client.prove("vote", { a: 1 });
  await requests(2);
  const second = client.prove("vote", { a: 1 });
  await requests(4);
  end();
  await Promise.all([first, second]);
  assert.equal(submitted, 2);
});

test("reports progress", async () => {
  const states = [task("pending"), task("running", { progress: 0.5 }), completed];
  const client = await start((_, count) => ({ status: 202, body: states[count - 1] }));
  const progress = [];
  await client.prove("vote", { a: 1 }, { onProgress: (fraction) => progress.push(fraction) });
  assert.deepEqual(progress, [0, 0.5, 1]);
});
