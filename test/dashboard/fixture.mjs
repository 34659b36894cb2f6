// What each test of the dashboard starts with: a page of its own, in a browser that all tests share.
import { strict as assert } from "node:assert";
import { mkdtempSync } from "node:fs";
import { test } from "node:test";
import { startDevFor } from "../harness/network.mjs";
import { file } from "../interop/tools.mjs";
import { openPage, tabTo } from "./browser.mjs";

// Returns inPage(name, body), which runs a test in a page that is logged in. Its body gets:
//   page, t               the page, and the context of the test
//   errors                what the browser's console shows in red, which includes each response with an error status
//   allowErrors(pattern)  lets errors pass that match. Any other error fails the test
export const testsIn = (browser, sessionCookie) => (name, body) =>
  test(name, async (t) => {
    await browser.setCookie(sessionCookie);
    const { page, errors } = await openPage(browser);
    let allowed;
    try {
      await body({ page, t, errors, allowErrors: (pattern) => (allowed = pattern) });
      const unexpected = errors.filter((error) => !allowed?.test(error));
      assert.deepEqual(unexpected, []);
    } catch (error) {
      const path = `build/ci/dashboard-${name.replace(/\W+/g, "-")}.png`;
      t.diagnostic(`${page.url()} is in ${path}. Errors in its console: ${JSON.stringify(errors)}`);
      await page.screenshot({ path });
      throw error;
    } finally {
      await page.close();
    }
  });

// Starts a new `zkp dev`, which ends with the test. Returns its URL.
export const startDevelopmentNetwork = (t, ...options) => startDevFor(t, mkdtempSync(file("development-")), options);

// Lets the gateway handle the next POST to this path, but keeps its answer from the page.
export async function loseNextAnswer(page, path) {
  const devTools = await page.createCDPSession();
  await devTools.send("Fetch.enable", { patterns: [{ urlPattern: `*${path}`, requestStage: "Response" }] });
  let isLost = false;
  devTools.on("Fetch.requestPaused", ({ requestId, request }) => {
    const loses = !isLost && request.method === "POST";
    isLost ||= loses;
    const done = loses
      ? devTools.send("Fetch.failRequest", { requestId, errorReason: "ConnectionReset" })
      : devTools.send("Fetch.continueRequest", { requestId });
    done.catch(() => {}); // The page may have been closed.
  });
}

// Reaches a link or a button with the Tab key, and presses Enter.
export async function activate(page, selector) {
  await tabTo(page, selector);
  await page.keyboard.press("Enter");
}
