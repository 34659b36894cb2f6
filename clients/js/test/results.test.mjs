// Labels, the stream of results, and the wait for a batch.
import assert from "node:assert/strict";
import { test } from "node:test";

import { server, start } from "./connected.mjs";
import { completed, problem, task } from "./server.mjs";

const answering = (...answers) => start(() => answers.shift());
const done = (id, more) => ({ ...completed, task_id: id, ...more });
const page = (tasks, next_cursor, has_more = false) => ({
  body: { results: tasks.map((each) => ({ cursor: `after-${each.task_id}`, task: each })), next_cursor, has_more },
});
const queries = () => server.requests.map(({ url }) => new URL(url, server.url).searchParams);

async function all(stream) {
  const tasks = [];
  for await (const each of await stream) tasks.push(each);
  return tasks;
}

test("submits with labels and without waiting, and sends no empty labels", async () => {
  const client = await start(() => ({ status: 202, body: task("pending") }));
  assert.equal(await client.submit("vote", { a: 1 }, { labels: { order: "42" } }), "t1");
  assert.equal(await client.submit("vote", { a: 1 }, { labels: {} }), "t1");
  assert.equal(await client.submitWitness("vote", new Uint8Array(4), { labels: { order: "43" } }), "t1");
  const [labelled, plain, witness] = server.requests.map(({ body }) => body);
  assert.deepEqual([JSON.parse(labelled).labels, JSON.parse(plain).labels], [{ order: "42" }, undefined]);
  assert.match(witness, /"labels":{"order":"43"}/);
  assert.equal(new Set(server.requests.map(({ headers }) => headers["idempotency-key"])).size, 3);
});

test("gives all kinds of finished tasks as items, also after an empty page", async () => {
  const tasks = [
    done("a", { labels: { order: "42" }, key_revoked: true }),
    task("failed", { task_id: "b", error: { code: "unsatisfied", message: "line 7" } }),
    task("cancelled", { task_id: "c" }),
    done("share", { result: { answer: "AAAA" } }),
  ];
  const client = await answering(page([], "1+", true), page(tasks, "2"));
  const labels = { a: "x=1&b +#", c: "" };
  const [first, ...others] = await all(client.results({ follow: false, labels, circuit: "vote", status: "failed", cursor: null }));
  const result = { proof: { pi_a: ["1"] }, publicSignals: ["7"], circuit: "vote@1", taskId: "a", keyRevoked: true };
  const expected = { taskId: "a", status: "completed", circuit: "vote@1", labels: { order: "42" }, cursor: "after-a", keyRevoked: true };
  assert.deepEqual(first, { ...expected, result });
  assert.deepEqual(
    others.map(({ result, error }) => result ?? error?.code),
    ["unsatisfied", "cancelled", undefined],
  );
  for (const query of queries()) {
    assert.deepEqual([...query.getAll("label"), query.get("circuit_type"), query.get("status")], ["a=x=1&b +#", "c=", "vote", "failed"]);
  }
  assert.deepEqual(
    queries().map((query) => query.get("cursor")),
    [null, "1+"],
  );
});

test("has its position before the loop, and reports a cursor only after its task was handled", async () => {
  const client = await answering(page([], "start"), page([done("a")], "after-a"), page([], "left-out"), page([done("b")], "end"));
  const events = [];
  const onCursor = (cursor) => new Promise(setImmediate).then(() => events.push(cursor));
  const stream = await client.results({ from: "now", onCursor });
  assert.deepEqual([events, queries()[0].get("from"), queries()[0].get("wait")], [["start"], "now", null]);
  const handle = async () => {
    for await (const { taskId } of stream) {
      if (taskId === "b") throw new Error("the handler has failed");
      events.push(`handle ${taskId}`);
    }
  };
  await assert.rejects(handle, /the handler has failed/);
  assert.deepEqual(events, ["start", "handle a", "after-a", "left-out"]);
});

test("follows through an outage of any length, with growing pauses and one warning", async (context) => {
  const [pauses, warnings, setTimer] = [[], [], setTimeout];
  context.mock.method(globalThis, "setTimeout", (call, ms, ...more) => {
    const isPause = /\bpause\b/.test(new Error().stack);
    if (isPause) pauses.push(ms);
    return setTimer(call, isPause ? 0 : ms, ...more);
  });
  const outage = ["hang up", { status: 404, body: { error: "no backend" } }, ...Array(6).fill({ status: 502, body: "proxy" })];
  const client = await answering(page([], "start"), ...outage, page([done("a")], "end"));
  const stream = await client.results({ from: "now", onWarning: (message) => warnings.push(message) });
  assert.equal((await stream.next()).value.taskId, "a");
  assert.deepEqual([pauses, warnings.length], [[100, 300, 1000, 2000, 4000, 8000, 8000, 8000], 1]);
  assert.deepEqual(new Set(queries().slice(1).map(String)), new Set(["cursor=start&wait=30s&limit=200"]));
});

test("a lost cursor is an error with the next one", async () => {
  const { status, body } = problem(410, "cursor_expired", "the tasks were deleted");
  const client = await answering(page([], "start"), { status, body: { ...body, next_cursor: "next" } });
  await assert.rejects(all(client.results()), { name: "ZkpError", code: "cursor_expired", nextCursor: "next" });
});

test("a signal ends a long poll, and the rest of a page", async () => {
  const [idle, busy] = [new AbortController(), new AbortController()];
  const answers = [page([done("a"), done("b")], "end"), page([], "end")];
  const client = await start(() => answers.shift() ?? new Promise(() => idle.abort(new Error("enough"))));
  const stream = await client.results({ signal: busy.signal });
  await stream.next();
  busy.abort(new Error("no more"));
  await assert.rejects(stream.next(), /no more/);
  await assert.rejects(all(client.results({ signal: idle.signal })), /enough/);
});

/** Accepts all tasks of a batch, with their labels `id` as their ids. */
const accept = (body) => ({
  body: { results: JSON.parse(body).tasks.map(({ labels }) => ({ task: task("pending", { task_id: labels.id }) })) },
});
const requestsFor = (count) => Array.from({ length: count }, (_, i) => ({ circuit: "vote", inputs: { a: 1 }, labels: { id: `${i}` } }));

test("waits for a whole batch with few requests", async () => {
  const client = await start(({ url, body }) => {
    if (url === "/api/v1/proofs") return accept(body);
    const ids = JSON.parse(body).task_ids;
    const tasks = ids
      .slice(0, 600)
      .filter((id) => id !== "1")
      .map((id) => (id === "2" ? task("cancelled", { task_id: id }) : done(id)));
    return { body: { tasks, remaining: ids.slice(600), not_found: ids.filter((id) => id === "1") } };
  });
  const outcomes = await client.proveMany(requestsFor(1100), { labels: { run: "7", id: "shared" } });
  const expected = [
    "0",
    "not_found",
    "cancelled",
    ...requestsFor(1100)
      .slice(3)
      .map(({ labels }) => labels.id),
  ];
  assert.deepEqual(
    outcomes.map(({ value, reason }) => value?.taskId ?? reason.code),
    expected,
  );
  assert.deepEqual(JSON.parse(server.requests[0].body).tasks[0].labels, { run: "7", id: "0" });
  assert.deepEqual(
    server.requests.slice(2).map(({ body }) => JSON.parse(body).task_ids.length),
    [1000, 500],
  );
});
