// Forms do their work once, and with the values that were meant.
import { strict as assert } from "node:assert";
import { hasLoaded, inspect, open, paste, shows, textsOf, valueOf } from "./browser.mjs";
import { api, url } from "./cluster.mjs";
import { loseNextAnswer } from "./fixture.mjs";

const latestTask = async () => (await api("GET", "/api/v1/proof?limit=1")).tasks[0]?.task_id;
const keysWith = async (label) => (await api("GET", "/api/v1/api-keys")).keys.filter((key) => key.label === label);

async function signalsOf(page) {
  await shows(page, "#head", "completed");
  return (await api("GET", `/api/v1/proof/${page.url().split("/").at(-1)}`)).result.public_signals;
}

async function createKeysOnce({ page, allowErrors }) {
  allowErrors(/ERR_CONNECTION_RESET|status of 409/);
  await open(page, `${url}/#/access`, "Access");
  await page.type("#label", "twice");
  await page.$eval("#create", (form) => [form.requestSubmit(), form.requestSubmit()]);
  await shows(page, "#api-keys table", "twice");
  assert.equal((await keysWith("twice")).length, 1);

  await loseNextAnswer(page, "/api/v1/api-keys");
  await page.type("#label", "lost\n");
  await shows(page, "#create-problem", "does not answer");
  await page.click("#create button");
  await shows(page, "#created", "The key for lost");
  const [secret] = await textsOf(page, "#created code");
  assert.deepEqual(
    (await keysWith("lost")).map(({ id }) => id),
    [secret.split("_")[1]],
  );

  for (const label of ["before", "after"]) {
    await loseNextAnswer(page, "/api/v1/api-keys");
    await page.type("#label", "before\n");
    await shows(page, "#create-problem", "does not answer");
    await page.reload();
    await (await page.waitForSelector("#label")).type(`${label}\n`);
    await shows(page, "#created", `The key for ${label}`);
    assert.equal((await keysWith(label)).length, 1);
  }
}

async function proveOnce({ page, allowErrors }) {
  allowErrors(/ERR_CONNECTION_RESET/);
  await open(page, `${url}/#/circuits/addition`, "addition");
  await loseNextAnswer(page, "/api/v1/proof");
  await page.click("#example");
  await page.click("#submit");
  await shows(page, "#form-problem", "does not answer");
  const first = await latestTask();
  await page.click("#submit", { count: 2, delay: 50 });
  await shows(page, "#facts", first);
  assert.equal(await latestTask(), first);
}

async function ignoreSecondClicks({ page }) {
  await open(page, `${url}/#/circuits/vote`, "vote");
  await page.click('[aria-label="Delete the circuit: vote"]');
  // A double click on the first button can end where the dialog has just put its own.
  await page.$eval("dialog .primary", (button) => button.dispatchEvent(new MouseEvent("click", { detail: 2, bubbles: true })));
  assert.deepEqual(await textsOf(page, "dialog[open] button"), ["Delete the circuit", "No, go back"]);
  await page.goto(`${url}/#/tasks`);
  await page.waitForSelector("dialog", { hidden: true });
  assert.equal((await api("GET", "/api/v1/circuits/vote")).circuit, "vote@1");
}

const mistyped = [
  ["addition", "a", ["-2", "4.5", "1,000", "1 2", "12O", "1_000", "−2", "５", "0x", '"1,000"', "secret"]],
  ["test", "x", ["1,000", "1,500", "4,5", "12 345", "1\n2,5", "1,234,567", "1,,3", "1 2x", "[1,000]", "1]2"]],
  ["vote", "weights", ["1,000, 2", "1,500 2", "1 2 3.0", "1,,2,3", '1"2 3', "1 2 1e3"]],
];

async function refuseMistypedNumbers({ page, allowErrors }) {
  allowErrors(/status of 422 .*proof$/);
  const before = await latestTask();
  for (const [circuit, name, texts] of mistyped) {
    await open(page, `${url}/#/circuits/${circuit}`, circuit);
    for (const other of await page.$$("#inputs [required]")) await other.type("1");
    for (const text of texts) {
      await paste(page, `#input-${name}`, text);
      await page.click("#submit");
      await page.waitForFunction(() => document.querySelector("#inputs [aria-invalid], #facts"));
      assert.equal(await latestTask(), before, text);
    }
    await inspect(page);
  }
  await open(page, `${url}/#/access`, "Access");
  for (const text of ["5O", "1,000", "1e3", "2.5"]) {
    await page.$eval("#rate", (field) => (field.value = ""));
    await page.type("#rate", text);
    assert.equal(await page.$eval("#rate", (field) => field.checkValidity()), false, text);
  }
}

async function readLists({ page }) {
  const expected = await api("POST", "/api/v1/proof?wait=60s", { circuit_type: "test", inputs: { x: [1, 2, "a, b"] } });
  for (const text of ['1 2 "a, b"', '[1,0x2,"a, b"]', '1\n2\n"a, b"\n']) {
    await open(page, `${url}/#/circuits/test`, "test");
    await paste(page, "#input-x", text);
    await page.click("#submit");
    assert.deepEqual(await signalsOf(page), expected.result.public_signals, text);
  }
}

async function correctInputs({ page }) {
  await open(page, `${url}/#/circuits/vote`, "vote");
  await page.type("#input-weights", "1,2,3");
  await page.type("#input-choice", "2\n");
  await page.waitForSelector("#failure");
  await page.goBack();
  await hasLoaded(page, "vote");
  assert.equal(await valueOf(page, "#input-choice"), "2");
  await paste(page, "#input-choice", "1");
  await page.click("#submit");
  assert.deepEqual(await signalsOf(page), ["6", "1"]);
  await page.click('#facts a[href^="#/circuits"]');
  await hasLoaded(page, "vote@1");
  assert.equal(await valueOf(page, "#input-weights"), "");
}

export async function testForms(inPage) {
  await inPage("a form that is sent twice, or loses its answer, makes one API key", createKeysOnce);
  await inPage("a form that loses its answer makes one task", proveOnce);
  await inPage("a dialog ignores a second click, and closes with its page", ignoreSecondClicks);
  await inPage("no form takes a mistyped number", refuseMistypedNumbers);
  await inPage("lists have several spellings, and texts have quotation marks", readLists);
  await inPage("Back returns to the inputs of a task that has failed", correctInputs);
}
