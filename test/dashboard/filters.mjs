// Finding tasks by their labels, their worker and their time.
import { strict as assert } from "node:assert";
import { hasLoaded, inspect, open, shows, tabTo, textsOf } from "./browser.mjs";
import { changeAnswers, prove, url } from "./cluster.mjs";
import { activate } from "./fixture.mjs";

const proveWith = (labels) => prove("test", { x: [1] }, labels);
const parametersOf = (page) => new URLSearchParams(page.url().split("?")[1]);

// Waits until the list has exactly these tasks.
const lists = (page, ...tasks) =>
  page.waitForFunction(
    (ids) => String([...document.querySelectorAll("#tasks tbody tr")].map((row) => row.dataset.key)) === ids,
    {},
    String(tasks.map((task) => task.task_id)),
  );

async function filterByLabels({ page }) {
  const first = await proveWith({ shop: "north", order: "1" });
  const second = await proveWith({ shop: "north", order: "2" });
  const third = await proveWith({ shop: "south", order: "2" });
  await open(page, `${url}/#/tasks/${first.task_id}`, `Proof of ${first.circuit}`);
  await activate(page, '#facts [data-key="shop=north"] a');
  await lists(page, second, first);
  await tabTo(page, "#label");
  await page.keyboard.type("order=2\n");
  await lists(page, second);
  await page.select("#status", "completed");
  await page.waitForFunction(() => location.hash.includes("status"));
  await page.reload();
  await lists(page, second);
  assert.deepEqual(await textsOf(page, "#chosen-labels a"), ["shop=north", "order=2"]);
  await inspect(page);
  await activate(page, '[aria-label="Remove the filter shop=north"]');
  await lists(page, third, second);
}

async function showOddLabels({ page }) {
  const odd = ' <img src=x> "a=b" &c=d+e %41 #? ü, ';
  const long = Array.from({ length: 15 }, (_, i) => [`${i}`.padStart(63, "W"), "W".repeat(256)]);
  const task = await proveWith({ "a/b:c": odd, ...Object.fromEntries(long) });
  await open(page, `${url}/#/tasks/${task.task_id}`, `Proof of ${task.circuit}`);
  assert.equal((await textsOf(page, "#facts .chip")).length, 16);
  assert.equal(await page.$("main img"), null);
  await inspect(page);
  await page.click('#facts [data-key^="a/b:c="] a');
  await lists(page, task);
  assert.deepEqual(await textsOf(page, "#chosen-labels a"), [`a/b:c=${odd}`]);
  await shows(page, "#tasks", "and 13 more");
  await inspect(page);
}

async function filterByTime({ page }) {
  const [first, second] = [await proveWith({ test: "time" }), await proveWith({ test: "time" })];
  await page.emulateTimezone("Asia/Kolkata");
  await open(page, `${url}/#/tasks?label=test=time&created_after=${second.created_at}`, "Tasks");
  await lists(page, second);
  await page.$eval("#created_before", (field) => (field.value = "2999-01-01T05:30"));
  await page.click("#filters button");
  await page.waitForFunction(() => location.hash.includes("created_before"));
  assert.equal(parametersOf(page).get("created_before"), "2999-01-01T00:00:00.000Z");
  assert.equal(parametersOf(page).get("created_after"), second.created_at);
  await page.reload();
  await lists(page, second);
  assert.equal(await page.$eval("#created_before", (field) => field.value), "2999-01-01T05:30");
  await page.goto(`${url}/#/tasks?label=test=time&created_before=${second.created_at}`);
  await lists(page, first);
}

async function filterByWorker({ page }) {
  const task = await proveWith({ test: "worker" });
  await open(page, `${url}/#/tasks?label=test=worker`, "Tasks");
  await page.type("#worker", "nobody\n");
  await shows(page, "#tasks", "No task matches");
  await page.$eval("#worker", (field) => field.select());
  await page.keyboard.type(`${task.worker_id}\n`);
  await lists(page, task);
  assert.equal(parametersOf(page).get("worker_id"), task.worker_id);
}

async function explainWrongFilters({ page, allowErrors }) {
  allowErrors(/status of 400 .*proof$/);
  const task = await proveWith({ test: "wrong" });
  await open(page, `${url}/#/tasks?label=test=wrong&workerid=x`, "Tasks");
  await shows(page, "#warnings", "workerid");
  await inspect(page);
  await page.goto(`${url}/#/tasks?label=test=wrong&created_after=yesterday`);
  await shows(page, "#filter-problem", "created_after");
  await lists(page);
  await inspect(page);
  await page.click("#filters button");
  await lists(page, task);
  assert.deepEqual(await textsOf(page, "#warnings, #filter-problem p"), []);
}

// The page gets the answers of a gateway that examines one task for each request, and at which only the oldest matches.
async function skipEmptyPages({ page }) {
  const tasks = [];
  for (let i = 0; i < 7; i++) tasks.push(await proveWith({ test: "pages" }));
  const cursors = [];
  await changeAnswers(page, {
    "/proof": ({ tasks: [newest, ...older] }, parameters) => {
      cursors.push(parameters.get("cursor"));
      return older.length ? { tasks: [], next_cursor: newest.task_id } : { tasks: [newest] };
    },
  });
  await page.goto(`${url}/#/tasks?label=test=pages`);
  await hasLoaded(page, "Tasks");
  await lists(page, tasks[0]);
  assert.equal(await page.$("#next-page"), null);
  assert.equal(cursors.filter((cursor) => cursor === tasks[6].task_id).length, 1, "a refresh repeats the search");
}

export async function testFilters(inPage) {
  await inPage("the keyboard alone follows a label, adds another one, and removes the first", filterByLabels);
  await inPage("odd and long labels stay text, fit a phone, and find their task", showOddLabels);
  await inPage("times are local in the form, and exact and in UTC in the address", filterByTime);
  await inPage("the list of tasks filters by worker", filterByWorker);
  await inPage("a misspelt filter has a warning, and a refused one can be corrected", explainWrongFilters);
  await inPage("a search goes on through empty pages, also after a refresh", skipEmptyPages);
}
