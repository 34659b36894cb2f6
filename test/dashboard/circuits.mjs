// The page of a registered circuit: its form and its versions.
import { strict as assert } from "node:assert";
import { saved } from "../interop/tools.mjs";
import { inspect, open, shows } from "./browser.mjs";
import { api, registerVote, url } from "./cluster.mjs";

export async function testCircuits(inPage) {
  await inPage("the form of a registered circuit names the field with an error, and then proves", async ({ page, errors, allowErrors }) => {
    allowErrors(/status of 422 .*proof$/);
    await open(page, `${url}/#/circuits/vote`, "vote");
    await page.type('[name="weights"]', "1 2");
    await page.type('[name="choice"]', "1");
    await page.click("#submit");
    await shows(page, "#input-weights-error", "2 values, want 3");
    assert.equal(await page.evaluate(() => document.activeElement.name), "weights");
    await inspect(page);
    assert.notDeepEqual(errors, []);
    await page.type('[name="weights"]', " 3");
    await page.click("#submit");
    await shows(page, "h1", "Proof of vote@1");
    await shows(page, "#head .badge", "completed");
    const { result } = await api("GET", `/api/v1/proof/${page.url().split("/").at(-1)}`);
    assert.deepEqual(result.public_signals, ["6", "1"]);
    const named = await page.waitForSelector('[data-key="Public signals"]');
    assert.match(await named.evaluate((part) => part.textContent), /sum6.*choice1/);
  });
  await inPage("input.json fills the form, also with numbers that JavaScript would round", async ({ page }) => {
    await open(page, `${url}/#/circuits/vote`, "vote");
    const large = (2n ** 200n + 1n).toString();
    await (await page.$('input[type="file"]')).uploadFile(saved("input.json", `{"weights": [${large}, "2", 3], "choice": 1}`));
    await page.waitForFunction(() => document.querySelector('[name="choice"]').value === "1");
    assert.equal(await page.$eval('[name="weights"]', (field) => field.value), `${large}\n2\n3`);
  });
  await inPage("another version of a circuit can be made the current one", async ({ page }) => {
    registerVote("ballot"); // other tests need the first version of `vote`
    await open(page, `${url}/#/circuits/ballot`, "ballot");
    await page.click('[aria-label="Use this version: ballot@2"]');
    await page.waitForSelector("dialog[open]");
    await inspect(page);
    await page.click("dialog .primary");
    await shows(page, '[data-key="ballot@2"]', "current");
    assert.equal((await api("GET", "/api/v1/circuits/ballot")).circuit, "ballot@2");
  });
}
