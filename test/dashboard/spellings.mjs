// The form reads input files as snarkjs does, however they are spelled.
import { strict as assert } from "node:assert";
import { test } from "node:test";
import { R } from "../harness/files.mjs";
import * as spelled from "../interop/spelled.mjs";
import { saved, zkpOk } from "../interop/tools.mjs";
import { inspect, shows } from "./browser.mjs";
import { api, url } from "./cluster.mjs";

async function submitFile(page, circuit, text) {
  await page.goto("about:blank");
  await page.goto(`${url}/#/circuits/${circuit}`);
  await (await page.waitForSelector('input[type="file"]')).uploadFile(saved("spelled.json", spelled.someEncoding(text)));
  await page.waitForFunction(() => document.querySelector("#inputs textarea").value !== "");
  await page.click("#submit");
}

/** @type {(page: import("puppeteer-core").Page) => Promise<void>} */
async function submitWithReduction(page) {
  await shows(page, "#inputs", "reduce_inputs");
  await (await page.waitForSelector("#reduce"))?.click();
  await page.click("#submit");
}

async function linesOf(page, selector) {
  await page.waitForSelector(`${selector} p`);
  return page.$$eval(`${selector} p`, (lines) => lines.map((line) => line.textContent));
}

export async function testSpellings(inPage) {
  let circuit;
  await test("the circuit for spelled inputs can be registered", () => {
    circuit = spelled.makeCircuit();
    zkpOk("circuit", "add", "spelled", "--url", url, "--wasm", circuit.wasm, "--zkey", circuit.zkey);
  });
  await inPage(`spelled input files give the public signals of snarkjs (seed ${spelled.seed})`, async ({ page, allowErrors }) => {
    allowErrors(/status of 422 .*proof$/);
    const plain = { text: spelled.withK(7), flat: spelled.withK(7), isReduced: false };
    for (const inputs of [...Array.from({ length: spelled.rounds }, spelled.someInputs), plain]) {
      await submitFile(page, "spelled", inputs.text);
      if (inputs.isReduced) await submitWithReduction(page);
      await shows(page, "#head .badge", "completed");
      const { result } = await api("GET", `/api/v1/proof/${page.url().split("/").at(-1)}`);
      assert.deepEqual(result.public_signals, await spelled.signalsOfSnarkjs(inputs, circuit), inputs.text);
      assert.equal((await page.$("#warnings")) !== null, inputs.isReduced, inputs.text);
    }
  });
  await inPage("the page of a task shows the warnings about its inputs", async ({ page, allowErrors }) => {
    allowErrors(/status of 422 .*proof$/);
    await submitFile(page, "spelled", spelled.withK(`"${R}"`));
    await submitWithReduction(page);
    await shows(page, "#warnings", "reduced");
    await inspect(page);
  });
  await inPage("ambiguous input files are refused with their cause", async ({ page, allowErrors }) => {
    allowErrors(/status of (400|422) .*proof$/);
    for (const { text, cause } of spelled.ambiguousInputs) {
      await submitFile(page, "spelled", text);
      assert.match((await linesOf(page, "#inputs .problem")).join(), cause);
    }
    await submitFile(page, "vote", '{"weights": [1, 2, 3], "choice": 1, "colour": 2}');
    assert.match((await linesOf(page, "#form-problem")).join(), /colour/);
  });
  await inPage("each error of a form has a line of its own, and is shown once", async ({ page, allowErrors }) => {
    allowErrors(/status of (400|422) .*proof$/);
    await submitFile(page, "vote", '{"weights": ["ab", 2, "cd"], "choice": 1}');
    const lines = await linesOf(page, "#inputs .problem");
    assert.deepEqual(
      lines.map((line) => line.split(":")[0]),
      ["Value 1", "Value 3", "Correct the marked inputs."],
    );
    await inspect(page);
  });
}
