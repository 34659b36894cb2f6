// Where the time went: on the page of a task, and on that of its circuit.
import { strict as assert } from "node:assert";
import { hasLoaded, inspect, keysOf, open, shows, textsOf } from "./browser.mjs";
import { api, changeAnswers, prove, registerVote, url } from "./cluster.mjs";
import { activate } from "./fixture.mjs";

const inputs = { weights: [1, 2, 3], choice: 1 };
const stages = { waiting_ms: 100, key_ms: 1200, program_ms: 0, witness_ms: 0.44, proof_ms: 600, verification_ms: 7.56, storing_ms: 92 };
const withoutStages = { stages: undefined, key_prepared: undefined, references_used: undefined };
const widthOf = (page, selector) => page.$eval(selector, (element) => element.getBoundingClientRect().width);

async function showRealStages({ page }) {
  const task = await prove("vote", inputs);
  await open(page, `${url}/#/tasks/${task.task_id}`, "Proof of vote@1");
  assert.deepEqual(await keysOf(page, ".stage-numbers > div"), Object.keys(task.stages));
  assert.doesNotMatch((await textsOf(page, "#stages")).join(), /NaN|undefined/);
  assert.deepEqual(await textsOf(page, "#facts .copyable code"), [task.task_id, task.trace_id]);
  await inspect(page);
  for (const address of await page.$$eval("#stages a", (links) => links.map(({ href }) => href))) {
    await page.goto(address);
    assert.notEqual(await page.$(":target"), null, address);
  }
}

async function showStages({ page }) {
  const [recent, old] = [await prove("vote", inputs), await prove("vote", inputs)];
  await changeAnswers(page, {
    [`/proof/${recent.task_id}`]: (task) => ({ ...task, stages, key_prepared: true, references_used: false }),
    [`/proof/${old.task_id}`]: (task) => ({ ...task, ...withoutStages }),
  });
  await open(page, `${url}/#/tasks/${recent.task_id}`, "Proof of vote@1");
  await shows(page, "#stages-title", "2.00 s");
  const numbers = ["100 ms 5 %", "1.20 s 60 %", "0 ms 0 %", "0.4 ms 0 %", "600 ms 30 %", "7.6 ms 0 %", "92 ms 5 %"];
  assert.deepEqual(await textsOf(page, ".stage-numbers dd:not(.quiet)"), numbers);
  const [key, proof] = await Promise.all(["key", "proof"].map((name) => widthOf(page, `[title][data-key=${name}_ms]`)));
  assert.ok(Math.abs(key / proof - 2) < 0.01, `${key} and ${proof} pixels`);
  const usage = await textsOf(page, "#stages .facts dd");
  assert.deepEqual(
    usage.map((text) => text.split(" · ")[0]),
    ["used", "not used"],
  );
  await page.goto(`${url}/#/tasks/${old.task_id}`);
  await shows(page, "#stages", "too old");
  await inspect(page);
}

async function showCircuitTimes({ page }) {
  registerVote("timed"); // This makes a proof with each of its two versions.
  for (let i = 0; i < 3; i++) await prove("timed@1", inputs);
  const ids = (await api("GET", "/api/v1/proof?circuit_type=timed")).tasks.map((task) => task.task_id);
  const times = new Map([30, 9000, 10, 500, 20].map((ms, i) => [ids[i], ms]));
  await changeAnswers(page, {
    "/proof": ({ tasks }) => ({ tasks: tasks.map((task) => ({ ...task, prove_ms: times.get(task.task_id) })) }),
    [`/proof/${ids[0]}`]: (task) => ({ ...task, stages, key_prepared: true, references_used: true }),
    [`/proof/${ids[1]}`]: (task) => ({ ...task, ...withoutStages }),
    [`/proof/${ids[2]}`]: (task) => ({ ...task, key_prepared: false }),
  });
  await open(page, `${url}/#/circuits/timed`, "timed");
  const cells = async (version) => (await textsOf(page, `[data-key="times-timed@${version}"] td`)).slice(1, 4);
  assert.deepEqual(await cells(1), ["4", "25 ms", "9.00 s"]);
  assert.deepEqual(await cells(2), ["1", "500 ms", "500 ms"]);
  assert.deepEqual(await keysOf(page, "#latest-stages > li"), ids);
  assert.deepEqual(await textsOf(page, `[data-key="${ids[0]}"] .badge`), ["prepared key", "references"]);
  await shows(page, `[data-key="${ids[0]}"]`, "key took 1.20 s");
  await shows(page, `[data-key="${ids[1]}"]`, "too old");
  await shows(page, `[data-key="${ids[2]}"]`, "key not prepared");
  await inspect(page);

  await open(page, `${url}/#/circuits/timed@2`, "timed@2");
  assert.deepEqual(await keysOf(page, "#latest-stages > li"), [ids[3]]);
  await activate(page, "#all-tasks a");
  await hasLoaded(page, "Tasks");
  assert.deepEqual(await keysOf(page, "#tasks tbody tr"), [ids[3]]);
  await open(page, `${url}/#/circuits/range_proof`, "range_proof");
  await shows(page, "#times", "No recent task");
}

async function proveWithoutTimes({ page, allowErrors }) {
  allowErrors(/status of 429 .*proof$/);
  await changeAnswers(page, { "/proof": () => ({ status: 429, detail: "too many requests" }) });
  await open(page, `${url}/#/circuits/vote`, "vote");
  await shows(page, "#times-problem", "too many requests");
  await shows(page, "#submit", "Prove");
}

export async function testStages(inPage) {
  await inPage("a task shows each stage that the API has, and its trace id", showRealStages);
  await inPage("stages have their times and shares, unless the task was stored without them", showStages);
  await inPage("a circuit shows the times of each version, and leads to its tasks", showCircuitTimes);
  await inPage("the page of a circuit works if its times cannot be read", proveWithoutTimes);
}
