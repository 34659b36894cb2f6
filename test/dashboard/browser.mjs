// Drives the dashboard in Debian's Chromium.
import { strict as assert } from "node:assert";
import { mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import puppeteer from "puppeteer-core";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
export const PATIENCE_MS = 60_000;

export const desktop = { width: 1280, height: 800, scheme: "light" };
export const phone = { width: 360, height: 740, scheme: "dark" };

export const openBrowser = () =>
  puppeteer.launch({ executablePath: "/usr/bin/chromium", args: ["--no-sandbox", "--disable-gpu"] });

export async function openPage(browser) {
  const page = await browser.newPage();
  page.setDefaultTimeout(PATIENCE_MS);
  const errors = []; // what the browser's console shows in red
  page.on("pageerror", (error) => errors.push(String(error)));
  page.on("console", (message) => {
    if (message.type() === "error") errors.push(`${message.text()} ${new URL(message.location().url ?? "").pathname}`);
  });
  await look(page, desktop);
  return { page, errors };
}

export async function look(page, { width, height, scheme }) {
  await page.setViewport({ width, height });
  await page.emulateMediaFeatures([{ name: "prefers-color-scheme", value: scheme }]);
}

// Waits until the element with this selector contains the text.
export const shows = (page, selector, text) =>
  page.waitForFunction((where, what) => document.querySelector(where)?.textContent.includes(what), {}, selector, text);

// Returns the text, or the data-key, of each element with this selector.
export const textsOf = (page, selector) => page.$$eval(selector, (all) => all.map((each) => each.textContent));
export const keysOf = (page, selector) => page.$$eval(selector, (all) => all.map((each) => each.dataset.key));

// Waits until a page of the dashboard has its title and its data. A slow page shows its title first.
export function hasLoaded(page, title) {
  const isOpen = (text) => document.querySelector("h1")?.textContent === text && !document.querySelector(".skeleton");
  return page.waitForFunction(isOpen, {}, title);
}

export async function open(page, address, title) {
  await page.goto(address);
  await hasLoaded(page, title);
}

export async function logIn(page, key) {
  await page.waitForSelector("#key");
  await page.type("#key", key);
  await page.keyboard.press("Enter");
  await shows(page, "h1", "Overview");
}

export async function logInAgain(page, url, key) {
  await page.browser().deleteCookie(...(await page.browser().cookies()));
  await page.goto(url);
  await logIn(page, key);
}

// Replaces the text of a field, as pasting does.
export async function paste(page, selector, text) {
  await page.$eval(selector, (field) => field.select());
  await page.focus(selector);
  await page.keyboard.sendCharacter(text);
}

export const valueOf = (page, selector) => page.$eval(selector, (field) => field.value);

let pictures = 0;

async function savePicture(page, { width }) {
  const folder = process.env.ZKP_PICTURES;
  if (!folder) return;
  mkdirSync(folder, { recursive: true });
  const name = (await page.title()).replace(/\W+/g, "-").slice(0, 30);
  await page.screenshot({ path: `${folder}/${String(++pictures).padStart(3, "0")}-${name}-${width}.png`, fullPage: true });
}

// On the desktop and on a phone: axe-core finds nothing, the page does not scroll to the side, and buttons hold their text.
export async function inspect(page) {
  for (const screen of [phone, desktop]) {
    await look(page, screen);
    await page.evaluate(axe); // not a script element, which the security policy of the page would refuse
    const found = await page.evaluate(async () => {
      const { violations } = await globalThis.axe.run(document);
      const { scrollWidth } = document.documentElement;
      const tooSmall = [...document.querySelectorAll("button")].filter((button) => button.scrollWidth > button.clientWidth);
      return [
        ...tooSmall.map((button) => `the text overflows: ${button.outerHTML}`),
        ...violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`)),
        ...(scrollWidth > innerWidth ? [`the page is ${scrollWidth} pixels wide`] : []),
      ];
    });
    await savePicture(page, screen);
    assert.deepEqual(found, [], `${page.url()} at ${screen.width} pixels, ${screen.scheme}`);
  }
}

// Presses the Tab key until the element has the focus.
export async function tabTo(page, selector) {
  for (let i = 0; i < 100; i++) {
    await page.keyboard.press("Tab");
    if (await page.evaluate((wanted) => document.activeElement.matches(wanted), selector)) return;
  }
  assert.fail(`the Tab key does not reach ${selector}`);
}
