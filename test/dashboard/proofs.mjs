// The files of a proof, and the labels of keys that take its worth.
import { strict as assert } from "node:assert";
import { existsSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { testdata } from "../harness/files.mjs";
import { Api, eventually } from "../harness/network.mjs";
import { file, zkpOk } from "../interop/tools.mjs";
import { hasLoaded, inspect, keysOf, open, shows, textsOf } from "./browser.mjs";
import { api, cluster, prove, registerVote, url } from "./cluster.mjs";
import { startDevelopmentNetwork } from "./fixture.mjs";

const inputs = { weights: [1, 2, 3], choice: 1 };

async function downloadFiles({ page }) {
  const folder = mkdtempSync(file("downloads-"));
  const devTools = await page.createCDPSession();
  await devTools.send("Browser.setDownloadBehavior", { behavior: "allow", downloadPath: folder });
  await open(page, `${url}/#/tasks/${(await prove("vote", inputs)).task_id}`, "Proof of vote@1");
  const names = ["proof.json", "public.json", "verification_key.json", "calldata.txt", "receipt.jws"];
  assert.deepEqual(await keysOf(page, "#downloads button"), names);
  const [proof, signals, key, , receipt] = names.map((name) => join(folder, name));
  for (const name of names) {
    await page.click(`#downloads [data-key="${name}"]`);
    await eventually(() => existsSync(join(folder, name)));
  }
  zkpOk("groth16", "verify", key, signals, proof);
  zkpOk("receipt", "verify", receipt, "--ca", join(cluster("folder"), "certificates/ca.crt"), "--proof", proof);

  await shows(page, "#facts", "can forge proofs");
  await shows(page, "#facts", "Kept until");
  await page.click("#verify");
  await shows(page, "#verdict.good", "Valid");
}

async function showRevokedKey({ page }) {
  registerVote("poll");
  const { task_id: id } = await prove("poll@1", inputs);
  await open(page, `${url}/#/tasks/${id}`, "Proof of poll@1");
  await page.click("#verify");
  await shows(page, "#verdict", "Valid");
  await api("PUT", "/api/v1/circuits/poll@1/revocation");
  try {
    await shows(page, "#key-alarm", "revoked");
    assert.deepEqual(await textsOf(page, "#verdict"), [""]);
    assert.equal(await page.$('[data-key="verification_key.json"]'), null);
    await inspect(page);
    for (const [path, ...selectors] of [
      ["", `#latest [data-key="${id}"]`],
      ["tasks?circuit=poll@1", `#tasks [data-key="${id}"]`],
      ["circuits", '.tile[data-key="poll"]'],
      ["usage", '#usage [data-key="poll@1"]'],
      ["circuits/poll@1", "#key-alarm", '.version[data-key="poll@1"]', '[data-key="times-poll@1"]', "#latest-stages"],
    ]) {
      await page.goto(`${url}/#/${path}`);
      for (const selector of selectors) await shows(page, selector, "revoked");
    }
    assert.equal(await page.$("#submit"), null);
    await inspect(page);
  } finally {
    await api("DELETE", "/api/v1/circuits/poll@1/revocation"); // The circuit `vote` has the same key.
  }
}

async function showInsecureKey({ page, t, allowErrors }) {
  allowErrors(/status of 409 .*circuits\/weak$/);
  const dev = await startDevelopmentNetwork(t);
  const add = (name, key) =>
    zkpOk("circuit", "add", name, "--wasm", testdata("product.wasm"), "--zkey", testdata(key), "--allow-insecure-setup", "--url", dev);
  add("weak", "product_0000.zkey");
  add("product", "product_plonk.zkey");
  add("product", "product_0000.zkey");
  await new Api(dev).prove({ circuit_type: "product@2", inputs: { x: 5, y: 7 } });

  await open(page, `${dev}/#/circuits/product`, "product");
  await shows(page, '.version[data-key="product@2"]', "insecure key");
  assert.equal(await page.$('[aria-label="Use this version: product@2"]'), null);
  await inspect(page);
  await open(page, `${dev}/#/usage`, "Usage");
  await shows(page, '[data-key="product@2"]', "insecure");
  await open(page, `${dev}/#/circuits`, "Circuits");
  await page.click('[data-key="weak"] a');
  await hasLoaded(page, "weak@1");

  await open(page, `${dev}/#/circuits/weak`, "weak");
  await shows(page, "#key-alarm", "weak@1 is insecure");
  await page.type("#inputs textarea", '{"x": 5, "y": 7}');
  await page.click("#submit");
  await shows(page, "#head", "completed");
  await page.reload();
  await shows(page, "#key-alarm", "Everybody can forge");
  await inspect(page);
}

export async function testProofs(inPage) {
  await inPage("the downloaded files of a proof verify", downloadFiles);
  await inPage("a revocation shows on an open page, and wherever the version appears", showRevokedKey);
  await inPage("an insecure version has its label, and a page even if it is the only one", showInsecureKey);
}
