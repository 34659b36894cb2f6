// Reads the documentation that the gateway serves.
import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import { inspect, shows } from "./browser.mjs";
import { url } from "./cluster.mjs";

// Together, these pages have everything that a page can have.
const pages = ["index", "api", "performance", "private-proving", "circuits", "search"];

export async function testDocumentation(inPage) {
  await inPage("axe-core finds nothing on the pages of the documentation", async ({ page }) => {
    for (const name of pages) {
      await page.goto(`${url}/docs/${name}.html`);
      await inspect(page);
    }
  });
  await inPage("its search finds a heading by its words", async ({ page }) => {
    await page.goto(`${url}/docs/search.html`);
    await page.type("#words", "quarantined WORKER trouble");
    await page.click("main li a");
    await shows(page, "h1", "Troubleshooting");
    assert.equal(new URL(page.url()).hash, "#worker_quarantined");
  });
  await inPage("its search takes a question", async ({ page }) => {
    for (const question of ["How do I export a Solidity verifier", "export Solidity verifier?", "Exporting my funny Solidity verifiers"]) {
      await page.goto(`${url}/docs/search.html`);
      await page.type("#words", question);
      assert.notEqual(await page.$('main li:nth-child(-n + 3) a[href^="verifiers.html"]'), null, question);
    }
  });
  await inPage("each code of a failure or a problem has a section", async ({ page }) => {
    const failures = readFileSync("src/cluster/task/task.cpp", "utf8").matchAll(/case FailureCode::(\w+):/g);
    const problems = /- no_leader\n( +- \w+\n)+/.exec(readFileSync("api/openapi.yaml", "utf8"))[0].matchAll(/- (\w+)/g);
    const codes = [...failures, ...problems].map(([, code]) => code);
    assert.ok(codes.includes("declined"));
    await page.goto(`${url}/docs/troubleshooting.html`);
    assert.deepEqual(await page.evaluate((ids) => ids.filter((id) => !document.getElementById(id)), codes), []);
  });
  await inPage("its search finds words of the text, and shows where they stand", async ({ page }) => {
    await page.goto(`${url}/docs/search.html`);
    await page.type("#words", "authorization.CREDENTIALS_file");
    await shows(page, "main li mark", "authorization.credentials_file");
    await inspect(page);
    await page.type("#words", " (nowhere*");
    assert.equal(await page.$("main li"), null);
  });
}
