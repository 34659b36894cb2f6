// The queue and the cache by themselves.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";

import { load } from "./source.mjs";

const { Queue, MAX_WAITING } = await load("base/queue.ts");
const { Cache } = await load("provers/cache.ts");

test("a queue starts calls in order, a few at a time, also after failures", async () => {
  const queue = new Queue("proofs", 2);
  const started = [];
  let [running, most] = [0, 0];
  const call = async (index) => {
    started.push(index);
    most = Math.max(most, ++running);
    await setImmediate();
    running -= 1;
    if (index % 3 === 0) throw new Error("fails");
    return index;
  };
  const indexes = [...Array(20).keys()];
  for (let round = 0; round < 2; round += 1) {
    const results = await Promise.all(indexes.map((index) => queue.run(() => call(index)).catch(() => "failed")));
    assert.deepEqual(
      results,
      indexes.map((index) => (index % 3 === 0 ? "failed" : index)),
    );
    assert.deepEqual([started.splice(0), most, queue.isIdle], [indexes, 2, true]);
  }
});

test("a full queue refuses a call, and finishes the others", async () => {
  const queue = new Queue("proofs", 1);
  const calls = Array.from({ length: MAX_WAITING + 1 }, () => queue.run(async () => 1));
  const refused = queue.run(async () => 1);
  await assert.rejects(refused, { name: "ZkpError", code: "queue_full", message: /^100000 proofs are waiting/ });
  assert.equal((await Promise.all(calls)).length, 100_001);
  assert.equal(await queue.run(async () => 2), 2);
});

function cacheOf(most) {
  const cache = new Cache({ bytes: 100, entries: 3, ...most });
  const events = [];
  const wanted = (name, size = 10, more = {}) => ({
    name,
    compare: () => "same",
    async load() {
      events.push(`load ${name}`);
      await setImmediate();
      return {
        size,
        sizeBytes() {
          return this.size;
        },
        free: async () => events.push(`free ${name}`),
      };
    },
    ...more,
  });
  async function use(...what) {
    const lease = await cache.lease(wanted(...what));
    await lease.end();
    await cache.trim();
    return lease.value;
  }
  return { cache, events, wanted, use };
}

test("a cache frees what was used least recently, by entries and by bytes", async () => {
  const { events, use } = cacheOf();
  for (const name of "abcad") await use(name);
  assert.deepEqual(events.splice(0), ["load a", "load b", "load c", "load d", "free b"]);
  await use("e", 85);
  assert.deepEqual(events, ["load e", "free a", "free c"]);
});

test("a value that is larger than the cache displaces no other", async () => {
  const { events, use } = cacheOf();
  await use("a");
  await use("huge", 101);
  assert.deepEqual(events, ["load a", "load huge", "free huge"]);
});

test("a cache notices that a value has grown", async () => {
  const { cache, events, use } = cacheOf();
  (await use("a")).size = 101;
  await cache.trim();
  assert.deepEqual(events, ["load a", "free a"]);
});

for (const [how, evict] of Object.entries({
  "too large": ({ cache }) => cache.trim(),
  cleared: ({ cache }) => cache.clear(),
  outdated: ({ cache, wanted }) => cache.lease(wanted("a", 0, { compare: () => "outdated" })),
})) {
  test(`a value that is ${how} is freed once, after its last lease`, async () => {
    const parts = cacheOf();
    const { cache, events, wanted } = parts;
    const leases = await Promise.all([1, 2].map(() => cache.lease(wanted("a", how === "too large" ? 101 : 1))));
    assert.deepEqual(events.splice(0), ["load a"]);
    await evict(parts);
    await leases[0].end();
    assert.ok(!events.includes("free a"));
    await leases[1].end();
    await cache.trim();
    assert.equal(events.filter((event) => event === "free a").length, 1);
  });
}

test("calls share one load also while they compare other values", async () => {
  const { events, use } = cacheOf();
  const sized = (size) => use("a", size, { compare: (value) => setImmediate(value.size === size ? "same" : "other") });
  await sized(1);
  const [first, second] = await Promise.all([sized(2), sized(2)]);
  assert.equal(first, second);
  assert.equal((await sized(1)).size, 1);
  assert.deepEqual(events, ["load a", "load a"]);
});

test("a failed load is forgotten, and a failed comparison keeps no lease", async () => {
  const { cache, events, use } = cacheOf();
  const fail = () => Promise.reject(new Error("fails"));
  const [failed, next] = [use("a", 1, { load: fail }), use("a")];
  await assert.rejects(failed, /fails/);
  await next;
  await assert.rejects(use("a", 1, { compare: fail }), /fails/);
  await cache.clear();
  assert.deepEqual(events, ["load a", "free a"]);
});
