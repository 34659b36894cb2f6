// Deleting circuits, and the page of usage.
import { strict as assert } from "node:assert";
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { file, zkpOk } from "../interop/tools.mjs";
import { inspect, shows } from "./browser.mjs";
import { startDevelopmentNetwork } from "./fixture.mjs";

const data = (name) => fileURLToPath(new URL(`../../src/prover/testdata/${name}`, import.meta.url));

async function agree(page, label) {
  await (await page.waitForSelector(`[aria-label="${label}"]`)).click();
  await page.waitForSelector("dialog[open]");
  await page.click("dialog .primary");
}

// Registers a version of the circuit `product`, and ends its trial with a proof.
function addProduct(url, version, key, ...options) {
  zkpOk("circuit", "add", "product", "--wasm", data("product.wasm"), "--zkey", data(key), ...options, "--url", url);
  writeFileSync(file("product.json"), '{"x": 5, "y": 7}');
  zkpOk("proof", "submit", `product@${version}`, "--inputs", file("product.json"), "--wait", "--url", url);
}

export async function testAccounts(inPage) {
  await inPage("a refused deletion says why, and a version is deleted only after a question", async ({ page, t, allowErrors }) => {
    allowErrors(/status of (404|409) .*circuits\/product/);
    const url = await startDevelopmentNetwork(t);
    const status = async (path) => (await fetch(`${url}/api/v1/${path}`)).status;
    addProduct(url, 1, "product_plonk.zkey");
    addProduct(url, 2, "product.zkey", "--allow-insecure-setup");
    await page.goto(`${url}/#/circuits/product`);
    await (await page.waitForSelector('[aria-label="Delete: product@2"]')).click();
    await page.waitForSelector("dialog[open]");
    await page.keyboard.press("Enter"); // Cancel has the focus
    await page.waitForSelector("dialog", { hidden: true });
    assert.equal(await status("circuits/product@2"), 200);

    // Behind the back of the page, which asks its question meanwhile.
    const use = (version) => zkpOk("circuit", "use", `product@${version}`, "--force", "--url", url);
    await page.click('[aria-label="Delete: product@2"]');
    use(2);
    await page.click("dialog .primary");
    await shows(page, '[data-key="product@2"] .problem', "current version");
    await inspect(page);
    use(1);
    await agree(page, "Delete: product@2");
    await page.waitForSelector('[data-key="product@2"]', { hidden: true });
    assert.equal(await status("circuits/product@2"), 404);
  });
  await inPage("the usage of a circuit outlives it, and has periods", async ({ page, t, allowErrors }) => {
    allowErrors(/status of 404 .*circuits\/product/); // the page may refresh while the circuit is deleted
    const url = await startDevelopmentNetwork(t);
    addProduct(url, 1, "product_plonk.zkey");
    await page.goto(`${url}/#/circuits/product`);
    await agree(page, "Delete the circuit: product");
    await shows(page, "#registered", "No circuits yet");
    await page.click('nav a[href="#/usage"]');
    await shows(page, '#usage [data-key="product@1"]', "deleted");
    const cells = await page.$$eval('#usage [data-key="product@1"] td', (all) => all.map((cell) => cell.textContent));
    assert.deepEqual(cells.slice(1, 4), ["1", "0", "0"]);
    await inspect(page);
    await page.goto(`${url}/#/usage?period=last+month`);
    await shows(page, "#period", new Date(new Date().setUTCDate(0)).toISOString().slice(0, 10));
  });
}
