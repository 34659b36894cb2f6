// The list of tasks, and the page of one.
import { strict as assert } from "node:assert";
import { inspect, open, shows } from "./browser.mjs";
import { submit, url } from "./cluster.mjs";

const TASKS = 30; // more than a page has

export async function testTasks(inPage) {
  await inPage("tasks have pages and filters, whose addresses can be shared", async ({ page }) => {
    const ids = [];
    for (let i = 0; i < TASKS; i++) ids.push((await submit("test", { x: [i] })).task_id);
    await open(page, `${url}/#/tasks?circuit=test`, "Tasks");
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
  await inPage("a failed task says why, and what to do", async ({ page }) => {
    const { task_id: id } = await submit("vote", { weights: [1, 2, 3], choice: 2 });
    await open(page, `${url}/#/tasks/${id}`, "Proof of vote@1");
    await shows(page, "#failure", "What to do");
    await inspect(page);
  });
}
