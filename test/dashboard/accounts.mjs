// Deleting circuits, and the page of usage.
import { strict as assert } from "node:assert";
import { readFileSync, writeFileSync } from "node:fs";
import { testdata } from "../harness/files.mjs";
import { file, zkpOk } from "../interop/tools.mjs";
import { inspect, keysOf, shows } from "./browser.mjs";
import { startDevelopmentNetwork } from "./fixture.mjs";

async function agree(page, label) {
  await (await page.waitForSelector(`[aria-label="${label}"]`)).click();
  await page.waitForSelector("dialog[open]");
  await page.click("dialog .primary");
}

// Registers a version of the circuit `product`, and ends its trial with a proof.
function addProduct(url, version, key, ...options) {
  zkpOk("circuit", "add", "product", "--wasm", testdata("product.wasm"), "--zkey", testdata(key), ...options, "--url", url);
  writeFileSync(file("product.json"), '{"x": 5, "y": 7}');
  zkpOk("proof", "submit", `product@${version}`, "--inputs", file("product.json"), "--wait", "--url", url);
}

// A custom section changes the program's digest, so each number makes a new version.
function addVersion(url, name, number) {
  const section = Buffer.from([0, 3, 1, "v".charCodeAt(0), number]);
  writeFileSync(file("version.wasm"), Buffer.concat([readFileSync(testdata("product.wasm")), section]));
  zkpOk("circuit", "add", name, "--wasm", file("version.wasm"), "--zkey", testdata("product_plonk.zkey"), "--url", url);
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
    await page.keyboard.press("Enter"); // The refusal has the focus.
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
  await inPage("a long name with many versions fits a phone, and keeps its order", async ({ page, t, allowErrors }) => {
    allowErrors(/status of 404 .*circuits\/W+/);
    const url = await startDevelopmentNetwork(t);
    const name = "W".repeat(48);
    const version = (number) => `${name}@${number}`;
    for (let number = 1; number <= 12; number++) addVersion(url, name, number);
    writeFileSync(file("product.json"), '{"x": 5, "y": 7}');
    for (const number of [1, 2, 10]) zkpOk("proof", "submit", version(number), "--inputs", file("product.json"), "--wait", "--url", url);

    await page.goto(`${url}/#/circuits/${version(12)}`);
    await page.waitForSelector(".version");
    assert.deepEqual(await keysOf(page, ".version"), [12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 1].map(version));
    await inspect(page);

    await page.click('nav a[href="#/usage"]');
    await shows(page, "#usage", version(10));
    const proven = [1, 2, 10].map(version);
    const rows = await keysOf(page, "#usage tbody tr");
    assert.deepEqual(
      rows.filter((row) => proven.includes(row)),
      proven,
    );

    zkpOk("circuit", "delete", version(2), "--url", url);
    const { tasks } = await (await fetch(`${url}/api/v1/proof`)).json();
    await page.goto(`${url}/#/tasks/${tasks.find((task) => task.circuit === version(2)).task_id}`);
    await shows(page, "#facts", "deleted");
    assert.equal(await page.$('#facts a[href*="circuits"]'), null);
  });
}
