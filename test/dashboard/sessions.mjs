// Logging in and out, several tabs, and keys with limits.
import { strict as assert } from "node:assert";
import { Api } from "../harness/network.mjs";
import { hasLoaded, inspect, keysOf, logIn, logInAgain, open, openPage, paste, shows, valueOf } from "./browser.mjs";
import { createKey, url } from "./cluster.mjs";

const REFUSED = /status of (401|409|429) /;

async function logOut({ page, allowErrors }) {
  allowErrors(REFUSED);
  await logInAgain(page, url, process.env.ZKP_API_KEY);
  const [{ name, value }] = await page.browser().cookies();
  const status = async () =>
    (await fetch(`${url}/api/v1/api-keys`, { headers: { Cookie: `${name}=${value}`, Connection: "close" } })).status;
  assert.equal(await status(), 200);
  await page.click("#logout", { count: 2 });
  await shows(page, "h1", "Log in");
  assert.equal(await status(), 401);

  await page.type("#key", `zkp_${"0".repeat(16)}_${"0".repeat(40)}\n`);
  await shows(page, "#login", "does not know the key");
  await paste(page, "#key", `“${process.env.ZKP_API_KEY.replace("_", "_\u200b")}” `);
  await page.keyboard.press("Enter");
  await hasLoaded(page, "Overview");
}

async function actInOldTab({ page, t, allowErrors }) {
  allowErrors(/Failed to load resource/);
  const [shop, bank] = ["shop", "bank"].map((project) => createKey(project, "--role", "admin"));
  await logInAgain(page, url, shop);
  await open(page, `${url}/#/access`, "Access");
  await page.type("#label", "for the shop");
  // The tab must not learn of the other login by a refresh.
  let isHeld = true;
  await page.setRequestInterception(true);
  page.on("request", (request) => {
    if (request.method() === "POST") isHeld = false;
    return isHeld ? request.abort() : request.continue();
  });

  const { page: other } = await openPage(page.browser());
  t.after(() => other.close());
  await open(other, url, "Overview");
  await other.click("#logout");
  await logIn(other, bank);

  await page.bringToFront();
  await page.click("#create button");
  await shows(page, "#head", "Project bank");
  await shows(page, ".who", "bank");
  assert.equal(await valueOf(page, "#label"), "");
  for (const key of [shop, bank]) assert.equal((await new Api(url, key).get("/api/v1/api-keys")).keys.length, 1);
  await inspect(page);

  await other.bringToFront();
  await other.click("#logout");
  await shows(other, "h1", "Log in");
  await page.bringToFront();
  await shows(page, "#login", "Your session has ended");
}

async function useSlowKey({ page, allowErrors }) {
  allowErrors(REFUSED);
  await logInAgain(page, url, createKey("slow", "--role", "admin", "--requests-per-second", "1"));
  await page.waitForSelector("#nodes");
  await open(page, `${url}/#/circuits/addition`, "addition");
  await page.click("#example");
  await page.click("#submit");
  await shows(page, "#head", "completed");
}

async function showAllProjects({ page, allowErrors }) {
  allowErrors(/status of (401|403) /);
  const keys = ["first", "second"].map((project) => createKey(project, "--role", "admin"));
  for (const key of keys) await new Api(url, key).prove({ circuit_type: "test", inputs: { x: [1] } });
  await logInAgain(page, url, createKey("monitoring", "--role", "read", "--all-metrics"));
  await open(page, `${url}/#/usage`, "Usage");
  await shows(page, '#usage [data-key="first"] td:nth-child(2)', "1");
  await inspect(page);
  await page.click('#usage [data-key="second"] a');
  await shows(page, "#period", "project second");
  assert.deepEqual(await keysOf(page, "#usage tbody tr"), ["test/1"]);

  await logInAgain(page, url, keys[0]);
  await open(page, `${url}/#/usage`, "Usage");
  assert.deepEqual(await keysOf(page, "#usage tbody tr"), ["test/1"]);
  await page.goto(`${url}/#/usage?project=second`);
  await shows(page, "#page-problem", "--all-metrics");
}

export async function testSessions(inPage) {
  await inPage("logging out ends the session, and the login takes a key as a mail has it", logOut);
  await inPage("a tab does nothing for the project of another tab", actInOldTab);
  await inPage("a key with one request per second can use the dashboard", useSlowKey);
  await inPage("only an operator sees the usage of all projects", showAllProjects);
}
