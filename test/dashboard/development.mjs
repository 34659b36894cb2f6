// The dashboard of a new `zkp dev`, which has no API keys and few values to draw.
import { strict as assert } from "node:assert";
import { testdata } from "../harness/files.mjs";
import { Api } from "../harness/network.mjs";
import { zkpOk } from "../interop/tools.mjs";
import { inspect, open, shows } from "./browser.mjs";
import { startDevelopmentNetwork } from "./fixture.mjs";

const origin = "https://shop.example";

// Runs in the page: how many pixels have the colour of the series.
function drawnPixels(values) {
  document.documentElement.style.setProperty("--test", "#ff00ff");
  const chart = document.querySelector("main").appendChild(document.createElement("time-chart"));
  const series = [{ name: "test", colour: "test", values }];
  chart.data = { label: "test", times: values.map(() => new Date()), series, format: String };
  const canvas = chart.firstChild;
  const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
  chart.remove();
  return new Uint32Array(data.buffer).filter((pixel) => pixel === 0xffff00ff).length;
}

/** Starts a network with the circuit `product`, and asks it for a proof. */
async function requestProof(t, zkey, ...options) {
  const url = await startDevelopmentNetwork(t);
  const files = ["--wasm", testdata("product.wasm"), "--zkey", testdata(zkey)];
  zkpOk("circuit", "add", "product", ...files, ...options, "--url", url);
  return { url, id: await new Api(url).submit({ circuit_type: "product@1", inputs: { x: 5, y: 7 } }) };
}

async function showProofSystems({ page, t }) {
  const { url, id } = await requestProof(t, "product_plonk.zkey");
  for (const [path, selector] of [
    ["", "#workers"],
    ["circuits", "#registered"],
    ["circuits/product", "#versions"],
    [`tasks/${id}`, "#proof-title"],
  ]) {
    await page.goto(`${url}/#/${path}`);
    await shows(page, selector, "PLONK");
  }
  await page.waitForSelector('#downloads [data-key="verifier.sol"]');
  await page.click("#verify");
  await shows(page, "#verdict.good", "Valid");
  await inspect(page);
}

async function showUnsafeKey({ page, t, allowErrors }) {
  allowErrors(/status of 409 .*verify$/);
  const { url, id } = await requestProof(t, "product_0000.zkey", "--allow-insecure-setup");
  await page.goto(`${url}/#/circuits/product@1`);
  await shows(page, "main", "anyone can forge proofs");
  await page.goto(`${url}/#/tasks/${id}`);
  await shows(page, "#proof-title", "Groth16");
  assert.equal(await page.$('[data-key="verifier.sol"]'), null);
  await page.click("#verify");
  await shows(page, "#verdict.bad", "anyone can forge proofs");
}

export async function testDevelopmentNetwork(inPage) {
  await inPage("without API keys, the dashboard makes the token that a website needs", async ({ page, t }) => {
    const url = await startDevelopmentNetwork(t, "--cors-origin", origin);
    await page.goto(`${url}/#/access`);
    await shows(page, "#api-keys", "runs without API keys");
    assert.equal(await page.$("#create"), null);
    await page.type("#origin", `${origin}/`);
    await page.type("#circuits", "vote, test\n");
    const box = await page.waitForSelector("#tokens .copyable > :first-child");
    const token = await box.evaluate((element) => element.textContent);
    await inspect(page);
    const answer = await fetch(`${url}/api/v1/proof`, {
      method: "POST",
      headers: { Origin: origin, Authorization: `Bearer ${token}`, "Content-Type": "application/json" },
      body: JSON.stringify({ circuit_type: "test", public_inputs: ["1"] }),
    });
    assert.equal(answer.status, 202);
  });
  await inPage("workers, circuits and proofs show their proof system", showProofSystems);
  await inPage("an unsafe key has a warning, but neither a verdict nor a contract", showUnsafeKey);
  await inPage("a chart shows a single value, also at its edges", async ({ page, t }) => {
    await open(page, await startDevelopmentNetwork(t), "Overview");
    for (const values of [[1], [null, 0.5, null], [null, null, 1], [0, null]]) {
      assert.ok((await page.evaluate(drawnPixels, values)) > 20, JSON.stringify(values));
    }
    assert.equal(await page.evaluate(drawnPixels, [null, null]), 0);
  });
}
