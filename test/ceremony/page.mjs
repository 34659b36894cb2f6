// Drives the pages of a ceremony in the browsers of the system, which can reach no other host.
import { createRequire } from "node:module";

import { FIREFOX_SETTINGS } from "../browsers/browser.mjs";

const puppeteer = createRequire(new URL("../dashboard/", import.meta.url))("puppeteer-core");

const KINDS = {
  chromium: {
    executablePath: "/usr/bin/chromium",
    args: ["--no-sandbox", "--disable-gpu", "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
  },
  firefox: { browser: "firefox", executablePath: "/usr/bin/firefox-esr", extraPrefsFirefox: FIREFOX_SETTINGS },
};

/** `t` is a test, or has its function after(). */
export async function startBrowser(t, kind = "chromium", options = {}) {
  const browser = await puppeteer.launch({ ...KINDS[kind], protocolTimeout: 1_800_000, ...options });
  t.after(() => browser.close());
  return browser;
}

/** Opens a page with storage of its own. Its member `errors` collects what the page throws. */
export async function openPage(browser, url, prepare = () => {}) {
  const page = await (await browser.createBrowserContext()).newPage();
  page.setDefaultTimeout(120_000);
  page.errors = [];
  page.on("pageerror", (error) => page.errors.push(String(error)));
  await prepare(page);
  await page.goto(url);
  return page;
}

export const shows = (page, selector, text) =>
  page.waitForFunction((where, what) => document.querySelector(where)?.textContent.includes(what), { polling: "mutation" }, selector, text);

/** Uses only the keyboard. */
export async function begin(page, name, entropy = "") {
  await page.waitForSelector("#name", { visible: true });
  await page.keyboard.press("Tab");
  await page.keyboard.type(name);
  await page.keyboard.press("Tab");
  await page.keyboard.type(entropy);
  await page.keyboard.press("Enter");
}

export async function hasContributed(page) {
  const hasEnded = () => /Thank you/.test(document.body.textContent) || document.getElementById("problem").textContent;
  const end = await (await page.waitForFunction(hasEnded, { polling: "mutation" })).jsonValue();
  if (end !== true) throw new Error(end);
}
