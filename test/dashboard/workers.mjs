// The list of workers, the page of one, and workers that are unwell.
import { strict as assert } from "node:assert";
import { hasLoaded, inspect, keysOf, logInAgain, open, shows, textsOf } from "./browser.mjs";
import { api, changeAnswers, prove, url } from "./cluster.mjs";
import { activate } from "./fixture.mjs";

const withoutVitals = {
  state: "active",
  slots: 4,
  used: 1,
  version: "0.4.0",
  kernels: "avx2",
  proof_systems: ["groth16"],
  memory_bytes: 2 ** 30,
};
const vitals = {
  relative_speed: 0.25,
  disk_delay_ms: 4200,
  attempts: { completed: 11, failed: 2, declined: 3, stalled: 5 },
  keys_in_memory: 7,
  last_heard_at: "2020-01-02T03:04:05.000Z",
};
const worker = (id, condition) => ({ id, ...withoutVitals, condition, ...vitals });
const problem = (code, message) => ({ code, severity: "warning", message, advice: "Look at it." });

async function showRealWorker({ page }) {
  const { task_id: id, worker_id: name } = await prove("test", { x: [1] });
  const { workers } = await api("GET", "/api/v1/cluster");
  await open(page, url, "Overview");
  await activate(page, 'nav a[href="#/workers"]');
  await hasLoaded(page, "Workers");
  assert.deepEqual((await keysOf(page, "#workers tbody tr")).sort(), workers.map((each) => each.id).sort());
  await inspect(page);
  await activate(page, `[data-key="${name}"] a`);
  await hasLoaded(page, name);
  assert.equal((await keysOf(page, "#latest tbody tr"))[0], id);
  assert.deepEqual([...new Set(await textsOf(page, '#latest td a[href^="#/workers"]'))], [name]);
  assert.deepEqual(await keysOf(page, "#figures > div"), ["slots", "speed", "disk", "completed"]);
  for (const fact of ["Last heard", "Keys in memory", "declined"]) await shows(page, "#facts", fact);
  await inspect(page);
}

async function showUnwellWorkers({ page }) {
  const odd = `<b>a/b?c#%41${"W".repeat(50)}`;
  const workers = [worker("w-1", "healthy"), worker("w-10", "stalled"), worker(odd, "slow"), worker("w-2", "declining")];
  const problems = [
    { ...problem("worker_stalled", "w-10 has stalled."), workers: ["w-10"] },
    { ...problem("worker_slow", `${odd} is slow.`), workers: [odd] },
    { ...problem("versions_differ", "The versions differ: 0.1.0 (w-2, w-10)."), workers: ["w-2", "w-10"] },
  ];
  await changeAnswers(page, { "/cluster": (cluster) => ({ ...cluster, workers, problems }) });
  await open(page, url, "Overview");
  assert.deepEqual(await keysOf(page, "#workers .node"), ["w-10", odd, "w-2", "w-1"]);
  assert.deepEqual(await textsOf(page, ".unwell .badge:last-child"), ["stalled", "slow", "declining"]);
  await inspect(page);
  await page.click(".unwell:nth-child(2) a");
  await hasLoaded(page, odd);
  assert.deepEqual(await keysOf(page, "#own-problems li"), [problems[1].message]);
  await inspect(page);

  await open(page, `${url}/#/workers`, "Workers");
  assert.deepEqual(await keysOf(page, "#workers tbody tr"), ["w-10", odd, "w-2", "w-1"]);
  await inspect(page);
  await open(page, `${url}/#/workers/w-10`, "w-10");
  assert.deepEqual(await keysOf(page, "#own-problems li"), [problems[0].message, problems[2].message]);
  assert.deepEqual(await textsOf(page, "#figures dd:not(.quiet)"), ["1 of 4", "25\u00a0%", "4.20 s", "11"]);
  await shows(page, "#facts", "2 failed, 3 declined, 5 stalled");
  await open(page, `${url}/#/workers/w-1`, "w-1");
  assert.equal(await page.$("#own-problems"), null);
}

async function showSilentAndLeftWorkers({ page }) {
  const { task_id: id, worker_id: name } = await prove("test", { x: [1] });
  await changeAnswers(page, { "/cluster": (cluster) => ({ ...cluster, workers: [{ id: "old", ...withoutVitals }] }) });
  for (const [path, title] of [
    ["workers", "Workers"],
    ["workers/old", "old"],
  ]) {
    await open(page, `${url}/#/${path}`, title);
    await shows(page, "main", "0.4.0");
    assert.doesNotMatch((await textsOf(page, "main")).join(), /NaN|undefined|healthy/);
  }
  await open(page, `${url}/#/workers/${name}`, name);
  await shows(page, "#unknown", "may have left");
  assert.equal((await keysOf(page, "#latest tbody tr"))[0], id);
}

async function showWorkerToReader({ page, allowErrors }) {
  allowErrors(/status of 401 .*session$/);
  const task = await prove("test", { x: [1] });
  const { key } = await api("POST", "/api/v1/api-keys", { role: "read", label: "reads workers" });
  await logInAgain(page, url, key);
  assert.equal(await page.$('nav a[href="#/workers"]'), null);
  await open(page, `${url}/#/tasks/${task.task_id}`, `Proof of ${task.circuit}`);
  await shows(page, "#stages", "Only the submitter and admins");
  assert.equal((await textsOf(page, "#timeline time")).length, 1);
  await page.click('#facts a[href^="#/workers/"]');
  await shows(page, "#unknown", "role admin");
  assert.equal((await keysOf(page, "#latest tbody tr"))[0], task.task_id);
}

export async function testWorkers(inPage) {
  await inPage("the keyboard alone leads to a worker, its numbers and its tasks", showRealWorker);
  await inPage("unwell workers come first, and each has only its own problems", showUnwellWorkers);
  await inPage("workers have pages without their vitals, and after they have left", showSilentAndLeftWorkers);
  await inPage("a reader sees the tasks of a worker, but neither their times nor its state", showWorkerToReader);
}
