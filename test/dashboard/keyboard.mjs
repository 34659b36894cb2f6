// The dashboard without a mouse.
import { strict as assert } from "node:assert";
import { inspect, logIn, open, shows, tabTo } from "./browser.mjs";
import { url } from "./cluster.mjs";

export async function testKeyboard(inPage) {
  await inPage("the login works with the keyboard alone", async ({ page, errors, allowErrors }) => {
    allowErrors(/status of 401 .*session$/);
    await page.browser().deleteCookie(...(await page.browser().cookies()));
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
    assert.notDeepEqual(errors, []);
  });
  await inPage("the keyboard alone leads from the overview to a proof, and verifies it", async ({ page }) => {
    await open(page, url, "Overview");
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
