// Uses the dashboard of a new cluster as people do: logs in, submits proofs, looks at tasks, manages API keys, and sees
// failures. Inspects each page on the way.
//
//   scripts/ci dashboard
import { strict as assert } from "node:assert";
import { writeFileSync } from "node:fs";
import { check, file, runChecks } from "../interop/tools.mjs";
import { inspect, logIn, openBrowser, shows, tabTo } from "./browser.mjs";
import { api, cluster, registerVote, submit, url } from "./cluster.mjs";
import { useDevelopmentNetwork } from "./development.mjs";
import { readDocumentation } from "./documentation.mjs";
import { openSpelledFiles } from "./spellings.mjs";

const TASKS = 30; // more than a page has
const CHANGES = 25; // a page of the audit log

async function open(page, address, title) {
  await page.goto(`${url}/#/${address}`);
  const isOpen = (text) => document.querySelector("h1")?.textContent === text && !document.querySelector(".skeleton");
  await page.waitForFunction(isOpen, {}, title);
}

// The browser's console also shows each response with an error.
function expectErrors(errors, pattern) {
  const found = errors.splice(0);
  assert.ok(found.length > 0);
  for (const error of found) assert.match(error, pattern);
}

async function begin({ page, errors }) {
  await check("the login works with the keyboard alone", async () => {
    await page.goto(url);
    await shows(page, "h1", "Log in");
    await inspect(page);
    await page.focus("#key");
    await page.keyboard.type("zkp_wrong");
    await page.keyboard.press("Enter");
    await shows(page, "#login", "does not know the key");
    for (let i = 0; i < "zkp_wrong".length; i++) await page.keyboard.press("Backspace");
    await logIn(page, process.env.ZKP_API_KEY);
    await page.waitForSelector("time-chart canvas");
    expectErrors(errors, /status of 401 .*session$/);
  });
}

async function prove({ page }) {
  await check("the keyboard alone leads from the overview to a proof, and verifies it", async () => {
    await tabTo(page, 'nav a[href="#/circuits"]');
    await page.keyboard.press("Enter");
    await shows(page, "h1", "Circuits");
    await tabTo(page, 'a[href="#/circuits/addition"]');
    await page.keyboard.press("Enter");
    await shows(page, "h1", "addition");
    assert.equal(await page.evaluate(() => document.activeElement.textContent), "addition");
    await tabTo(page, '[name="a"]');
    await page.keyboard.type("2");
    await tabTo(page, '[name="b"]');
    await page.keyboard.type("3");
    await page.keyboard.press("Enter");
    await shows(page, "h1", "Proof of addition");
    await shows(page, "#head .badge", "completed");
    await shows(page, "#timeline", "made the proof");
    await tabTo(page, "#verify");
    await page.keyboard.press("Enter");
    await shows(page, "#verdict", "Valid");
    await inspect(page);
  });
}

async function useCircuit({ page, errors }) {
  await check("the form of a registered circuit names the field with an error, and then proves", async () => {
    await open(page, "circuits/vote", "vote");
    await page.type('[name="weights"]', "1 2");
    await page.type('[name="choice"]', "1");
    await page.click("#submit");
    await shows(page, "#input-weights-error", "2 values, want 3");
    assert.equal(await page.evaluate(() => document.activeElement.name), "weights");
    await inspect(page);
    expectErrors(errors, /status of 422 .*proof$/);
    await page.type('[name="weights"]', " 3");
    await page.click("#submit");
    await shows(page, "h1", "Proof of vote@1");
    await shows(page, "#head .badge", "completed");
    const { result } = await api("GET", `/api/v1/proof/${page.url().split("/").at(-1)}`);
    assert.deepEqual(result.public_signals, ["6", "1"]);
  });
  await check("input.json fills the form, also with numbers that JavaScript would round", async () => {
    await open(page, "circuits/vote", "vote");
    const large = (2n ** 200n + 1n).toString();
    writeFileSync(file("input.json"), `{"weights": [${large}, "2", 3], "choice": 1}`);
    await (await page.$('input[type="file"]')).uploadFile(file("input.json"));
    await page.waitForFunction(() => document.querySelector('[name="choice"]').value === "1");
    assert.equal(await page.$eval('[name="weights"]', (field) => field.value), `${large}\n2\n3`);
  });
  await check("another version of a circuit can be made the current one", async () => {
    await open(page, "circuits/vote", "vote");
    await page.click('[aria-label="Use this version: vote@2"]');
    await page.waitForSelector("dialog[open]");
    await inspect(page);
    await page.click("dialog .primary");
    await shows(page, '[data-key="vote@2"]', "current");
    assert.equal((await api("GET", "/api/v1/circuits/vote")).circuit, "vote@2");
  });
}

async function findTasks({ page }) {
  await check("tasks have pages and filters, whose addresses can be shared", async () => {
    const ids = [];
    for (let i = 0; i < TASKS; i++) ids.push((await submit("test", { x: [i] })).task_id);
    await open(page, "tasks?circuit=test", "Tasks");
    await page.waitForSelector(`tr[data-key="${ids.at(-1)}"]`);
    await inspect(page);
    assert.equal(await page.$(`tr[data-key="${ids[0]}"]`), null);
    await page.click("#next-page");
    await page.waitForSelector(`tr[data-key="${ids[0]}"]`);
    const address = page.url();
    await page.goto("about:blank");
    await page.goto(address);
    await page.waitForSelector(`tr[data-key="${ids[0]}"]`);
    await page.select("#status", "failed");
    await shows(page, "#tasks", "No task matches");
    await page.$eval("#text", (input) => (input.value = ""));
    await page.type("#text", ids[0]);
    await page.keyboard.press("Enter");
    await shows(page, "#facts", ids[0]);
  });
  await check("a failed task says why, and what to do", async () => {
    const { task_id: id } = await submit("vote", { weights: [1, 2, 3], choice: 2 });
    await open(page, `tasks/${id}`, "Proof of vote@2");
    await shows(page, "#failure", "What to do");
    await inspect(page);
  });
}

async function manageKeys({ page }) {
  await check("administrators create and revoke API keys", async () => {
    await open(page, "access", "Access");
    await page.type("#label", "a test");
    await page.select("#role", "read");
    await page.click("#create button");
    await shows(page, "#created", "zkp_");
    await inspect(page);
    const key = await page.$eval("#created code", (element) => element.textContent);
    const status = async () =>
      (await fetch(`${url}/api/v1/proof`, { headers: { Authorization: `Bearer ${key}` } })).status;
    assert.equal(await status(), 200);
    await page.click('[aria-label="Revoke the key of a test"]');
    await page.click("dialog .primary");
    await shows(page, "#api-keys", "revoked");
    await shows(page, "#audit-log", "a test");
    while ((await status()) !== 401); // the gateway notices it within a second
  });
  await check("the audit log goes back to the first change", async () => {
    for (let i = 0; i < CHANGES; i++) await api("POST", "/api/v1/api-keys", { role: "read", label: `reader ${i}` });
    await open(page, "access", "Access");
    await shows(page, "#audit-log", `reader ${CHANGES - 1}`);
    await page.click("#next-page");
    await shows(page, "#audit-log", "registered vote@1");
  });
}

// Whether something is drawn on each chart.
const hasCharts = (page) =>
  page.waitForFunction(() => {
    const charts = [...document.querySelectorAll("time-chart canvas")];
    const isDrawn = (canvas) =>
      new Uint32Array(canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.buffer).some(
        Boolean,
      );
    return charts.length > 0 && charts.every(isDrawn);
  });

async function seeFailures({ page, errors }) {
  await check("the overview shows that the leader is lost, and the next one", async () => {
    await open(page, "", "Overview");
    await shows(page, "#health", "Working");
    await inspect(page);
    await hasCharts(page);
    const leader = await page.$eval(".node.leader", (node) => node.dataset.key);
    cluster("kill", leader);
    await page.waitForFunction(
      (old) => {
        const now = document.querySelector(".node.leader")?.dataset.key;
        return now && now !== old && document.querySelector(`[data-key="${old}"]`).textContent.includes("unreachable");
      },
      {},
      leader,
    );
    await shows(page, "#problems", leader);
    await inspect(page);
    cluster("start", leader);
    await shows(page, "#health", "Working");
    assert.deepEqual(errors, []);
  });
  for (const node of ["postgres", "api-gateway"]) {
    await check(`without ${node}, the page says what is wrong, and keeps what it showed`, async () => {
      cluster("stop", node);
      await shows(page, "#problems", node === "postgres" ? "database" : "gateway does not answer");
      await shows(page, "#latest", "vote@2");
      await inspect(page);
      cluster("start", node);
      await shows(page, "#health", "Working");
    });
  }
}

await runChecks("dashboard", async () => {
  cluster("up");
  process.env.ZKP_API_KEY = cluster("key");
  registerVote();
  const opened = await openBrowser();
  try {
    await begin(opened);
    await prove(opened);
    await useCircuit(opened);
    await openSpelledFiles(opened);
    await findTasks(opened);
    await manageKeys(opened);
    await readDocumentation(opened);
    await seeFailures(opened);
    await useDevelopmentNetwork(opened);
  } catch (error) {
    await opened.page.screenshot({ path: "build/ci/dashboard.png" });
    console.log(`${opened.page.url()} is in build/ci/dashboard.png`, opened.errors);
    throw error;
  } finally {
    await opened.browser.close();
  }
});
