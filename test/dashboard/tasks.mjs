// The list of tasks, and the page of one.
import { strict as assert } from "node:assert";
import { inspect, keysOf, open, paste, shows, textsOf } from "./browser.mjs";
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
  await inPage("the next page of a list begins at its top, and Back returns to the same place", async ({ page }) => {
    for (let i = 0; i < 2 * TASKS; i++) await submit("test", { x: [i] });
    await open(page, `${url}/#/tasks`, "Tasks");
    await page.click("#next-page");
    await page.waitForSelector("#first-page");
    assert.ok(await (await page.$("#tasks tbody tr")).isIntersectingViewport());
    const link = await page.$("#tasks tbody tr:last-child a");
    await link.scrollIntoView();
    const place = await page.evaluate(() => scrollY);
    await link.click();
    await page.waitForSelector("#facts");
    await page.goBack();
    await page.waitForSelector("#first-page");
    assert.equal(await page.evaluate(() => scrollY), place);
  });
  await inPage("the search finds what a row shows", async ({ page }) => {
    const { task_id: sized } = await submit("test", { x: [1, 2, 3] });
    const { task_id: other } = await submit("test", { x: [1, 2] });
    const { task_id: version } = await submit("vote@2", { weights: [1, 2, 3], choice: 1 });
    for (const [text, id] of [
      ["test/3", sized],
      [`…${other.slice(-12)}`, other],
      ["vote@2", version],
      [sized.slice(-12).toUpperCase(), sized],
      [`test/2 …${other.slice(-12)}`, other],
    ]) {
      await open(page, `${url}/#/tasks?circuit=none`, "Tasks");
      await shows(page, "#tasks", "No task matches");
      await paste(page, "#text", text);
      await page.keyboard.press("Enter");
      await page.waitForSelector("#tasks tbody tr");
      assert.equal((await keysOf(page, "#tasks tbody tr"))[0], id, text);
      assert.equal(new Set(await textsOf(page, "#tasks .task span")).size, 1, text);
    }
    assert.deepEqual(await textsOf(page, '#status [value="running"]'), ["proving"]);
  });
  await inPage("a failed task says why, and what to do", async ({ page }) => {
    const { task_id: id } = await submit("vote", { weights: [1, 2, 3], choice: 2 });
    await open(page, `${url}/#/tasks/${id}`, "Proof of vote@1");
    await shows(page, "#failure", "What to do");
    await inspect(page);
  });
}
