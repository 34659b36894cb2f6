// Uploads, batches and pages of usage, with a server that has the faults which a real one has rarely.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { scratchFolder, sha256 } from "../../../test/harness/files.mjs";
import { eventually } from "../../../test/harness/network.mjs";
import { server, start } from "./connected.mjs";
import { completed, problem, task } from "./server.mjs";

const scratch = scratchFolder();

const MIB = 2 ** 20;
const witness = Buffer.concat([Buffer.from("wtns"), randomBytes(8 * MIB - 3)]); // one byte too large for one request

const sent = (method, path) => server.requests.filter((each) => each.method === method && each.url.includes(path));

// Has one upload with three parts. `interfere` can answer in its place, and change `parts`.
function startWithUploads(interfere = () => {}) {
  const parts = new Map();
  const state = () => ({ upload_id: "u1", part_bytes: 3 * MIB, missing_parts: [0, 1, 2].filter((n) => !parts.has(n)) });
  return start((request) => {
    const answer = interfere(request, parts);
    if (answer) return answer;
    if (request.url.includes("/parts/")) parts.set(Number(request.url.at(-1)), Buffer.from(request.body, "latin1"));
    if (request.url.includes("/uploads")) return { body: state() };
    if (state().missing_parts.length > 0)
      return { status: 409, body: { ...problem(409, "conflict", "parts are missing").body, reason: "upload_lost" } };
    return { body: { ...completed, circuit: sha256(Buffer.concat([0, 1, 2].map((n) => parts.get(n)))) } };
  });
}

test("a file above 8 MiB goes in parts of the size that the server names", async () => {
  const client = await startWithUploads();
  assert.equal((await client.proveWitness("vote", witness)).circuit, sha256(witness));
  const opened = { kind: "witness", size_bytes: witness.length, sha256: sha256(witness), circuit_type: "vote" };
  assert.deepEqual(JSON.parse(server.requests[0].body), opened);
  assert.deepEqual(JSON.parse(server.requests.at(-1).body), { circuit_type: "vote", upload_id: "u1" });
});

test("a smaller witness, and a compressed one, go in one request", async () => {
  const client = await start(() => ({ body: completed }));
  await client.proveWitness("vote", witness.subarray(0, 8 * MIB));
  await client.proveWitness("vote", Buffer.concat([Buffer.of(0x28, 0xb5, 0x2f, 0xfd), witness]));
  assert.deepEqual(
    server.requests.map(({ url }) => url),
    ["/api/v1/proof", "/api/v1/proof"],
  );
});

test("an upload that the server loses is sent again, but not for ever", async () => {
  let losses;
  const client = await startWithUploads(({ url }, parts) => void (!url.includes("/uploads") && losses-- > 0 && parts.clear()));
  losses = 64;
  await assert.rejects(client.register("vote", new Blob(["wasm"]), witness), { reason: "upload_lost" });
  assert.equal(sent("PUT", "/parts/").length, 64 * 3);
  losses = 1;
  assert.equal((await client.proveWitness("vote", witness, { idempotencyKey: "a" })).circuit, sha256(witness));
});

test("a folder is no outage", async () => {
  await assert.rejects((await startWithUploads()).proveWitness("vote", scratch), { reason: "io_error" });
});

test("a file that becomes shorter is an error", async () => {
  const path = join(scratch, "witness.wtns");
  writeFileSync(path, witness);
  const client = await startWithUploads(({ method }) => void (method === "PUT" && truncateSync(path, MIB)));
  await assert.rejects(client.proveWitness("vote", path), /the witness has become shorter/);
});

test("a share that fails is deleted, and a key stays for the next call", async () => {
  const client = await startWithUploads(({ method }) => method === "PUT" && problem(401, "unauthenticated", "expired"));
  await assert.rejects(client.register("vote", new Blob(["wasm"]), witness), { code: "unauthenticated" });
  assert.equal(sent("DELETE", "/uploads/").length, 0);
  await assert.rejects(client.proveShare("vote", witness, { idempotencyKey: "a" }), { code: "unauthenticated" });
  assert.equal(sent("DELETE", "/uploads/").length, 1);
});

test("a registration sends each reference as a part, and an empty list removes them", async () => {
  const client = await start(() => ({ body: { circuit: "vote@1" } }));
  for (const references of [[{ a: 1n }, { a: [2] }], [], undefined]) {
    await client.register("vote", new Blob(["wasm"]), new Blob(["key"]), { references });
  }
  const partsOf = (body) =>
    [...body.matchAll(/ name="(\w*references?)".*?\r\n\r\n(.*?)\r\n/gs)].map(([, name, value]) => `${name}=${value}`);
  assert.deepEqual(
    server.requests.map(({ url, body }) => [url, ...partsOf(body)]),
    [
      ["/api/v1/circuits/vote", 'reference={"a":"1"}', 'reference={"a":["2"]}'],
      ["/api/v1/circuits/vote", "remove_references=true"],
      ["/api/v1/circuits/vote"],
    ],
  );
});

// A task's id and its public signal are its input. `room` tasks can wait, and a request can have `maxBytes`.
function startWithQueue({ room, maxBytes }) {
  const [known, waiting] = [new Map(), new Set()];
  return start(({ url, headers, body }) => {
    if (url.includes("/proofs/wait")) {
      const ids = JSON.parse(body).task_ids;
      for (const id of ids) waiting.delete(id);
      const tasks = ids.map((id) => task("completed", { task_id: id, result: { public_signals: [id] } }));
      return { body: { tasks, remaining: [], not_found: [] } };
    }
    if (body.length > maxBytes) return problem(413, "too_large", "too large");
    const results = JSON.parse(body).tasks.map(({ inputs: { x } }, place) => {
      const key = `${headers["idempotency-key"]} ${place}`;
      if (!known.has(key) && waiting.size === room) return { problem: problem(429, "resource_exhausted", "full").body };
      if (!known.has(key)) waiting.add(x);
      assert.equal(known.get(key) ?? x, x);
      known.set(key, x);
      return { task: task("pending", { task_id: x }) };
    });
    return { body: { results } };
  });
}
const requestsFor = (length) => Array.from({ length }, (_, x) => ({ circuit: "vote", inputs: { x } }));

test("many tasks keep their order, whatever the queue and the requests can hold", async () => {
  for (const [count, room, maxBytes] of [
    [0, 1, 99],
    [1001, 1001, MIB],
    [40, 3, 500],
    [9, 100, 70],
  ]) {
    const client = await startWithQueue({ room, maxBytes });
    const progress = [];
    const outcomes = await client.proveMany(requestsFor(count), { onProgress: (now) => progress.push(now) });
    const numbers = [...new Array(count).keys()];
    assert.deepEqual(
      outcomes.map(({ value }) => Number(value.publicSignals)),
      numbers,
    );
    assert.deepEqual(
      progress,
      numbers.map((done) => (done + 1) / count),
    );
    if (count === 1001) assert.equal(server.requests.filter(({ url }) => url.endsWith("/proofs")).length, 2);
    server.stop();
  }
});

test("a task that is too large for any request fails alone", async () => {
  const client = await startWithQueue({ room: 10, maxBytes: 200 });
  const large = { circuit: "vote", inputs: { x: new Array(100).fill(1) } };
  const outcomes = await client.proveMany([large, ...requestsFor(2)]);
  assert.deepEqual(
    outcomes.map(({ status, reason }) => reason?.code ?? status),
    ["too_large", "fulfilled", "fulfilled"],
  );
});

test("cancelling many tasks cancels those whose submission was not answered yet", async () => {
  let answer;
  const client = await start(({ method }) => (method === "POST" ? new Promise((resolve) => (answer = resolve)) : { body: {} }));
  const stop = new AbortController();
  const outcomes = client.proveMany(requestsFor(2), { signal: stop.signal });
  await eventually(() => answer);
  stop.abort(new Error("changed my mind"));
  await assert.rejects(outcomes, /changed my mind/);
  answer({ body: { results: ["a", "b"].map((id) => ({ task: task("pending", { task_id: id }) })) } });
  await eventually(() => sent("DELETE", "/proof/").length === 2);
});

test("usage has the rows of all pages", async () => {
  const days = { from: "2027-01-01", to: "2027-01-30" };
  const client = await start((_, page) => ({ body: { ...days, usage: [page], next_cursor: page < 3 ? "a&b" : undefined } }));
  assert.deepEqual(await client.usage(), { ...days, usage: [1, 2, 3] });
  assert.equal(server.requests[2].url, "/api/v1/usage?from=2027-01-01&to=2027-01-30&cursor=a%26b&limit=200");
});
