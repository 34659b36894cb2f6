// The dashboard without a mouse.
import { strict as assert } from "node:assert";
import { hasLoaded, inspect, logIn, open, shows, tabTo } from "./browser.mjs";
import { url } from "./cluster.mjs";
import { activate } from "./fixture.mjs";

const hasFocus = (page, selector) => page.$eval(selector, (element) => element === document.activeElement);

// Goes from the overview to the circuits, whose request waits until `whileLoading` has ended.
async function openSlowly(page, whileLoading) {
  await open(page, url, "Overview");
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.setRequestInterception(true);
  page.on("request", async (request) => {
    if (new URL(request.url()).pathname === "/api/v1/circuits") await released;
    await request.continue();
  });
  await activate(page, 'nav a[href="#/circuits"]');
  await page.waitForSelector(".skeleton");
  await whileLoading();
  release();
  await hasLoaded(page, "Circuits");
}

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
    await shows(page, "#login", "This is no API key");
    for (let i = 0; i < "zkp_wrong".length; i++) await page.keyboard.press("Backspace");
    await logIn(page, process.env.ZKP_API_KEY);
    await page.waitForSelector("time-chart canvas");
    assert.notDeepEqual(errors, []);
  });
  await inPage("the keyboard alone leads from the overview to a proof, and verifies it", async ({ page }) => {
    await open(page, url, "Overview");
    await activate(page, 'nav a[href="#/circuits"]');
    await hasLoaded(page, "Circuits");
    await activate(page, 'a[href="#/circuits/addition"]');
    await hasLoaded(page, "addition");
    assert.ok(await hasFocus(page, "h1"));
    await tabTo(page, '[name="a"]');
    await page.keyboard.type("2");
    await tabTo(page, '[name="b"]');
    await page.keyboard.type("3");
    await page.keyboard.press("Enter");
    await shows(page, "h1", "Proof of addition");
    await shows(page, "#head .badge", "completed");
    await shows(page, "#timeline", "made the proof");
    await activate(page, "#verify");
    await shows(page, "#verdict", "Valid");
    await inspect(page);
  });
  await inPage("the title of a slow page has the focus before and after its data arrives", async ({ page }) => {
    await openSlowly(page, async () => assert.ok(await hasFocus(page, "h1")));
    assert.ok(await hasFocus(page, "h1"));
  });
  await inPage("the focus stays where it was moved while a page loaded", async ({ page }) => {
    await openSlowly(page, () => tabTo(page, "#logout"));
    assert.ok(await hasFocus(page, "#logout"));
  });
  await inPage("screen readers are told why a page cannot be shown", async ({ page, allowErrors }) => {
    allowErrors(/status of 404 .*circuits\/missing$/);
    await open(page, `${url}/#/circuits/missing`, "Not found");
    assert.match(await page.$eval('main [role="alert"]', (message) => message.textContent), /no circuit/);
  });
}
