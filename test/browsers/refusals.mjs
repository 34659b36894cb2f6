// When a page cannot prove, it gets an error that says why.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { sha256, testdata } from "../harness/files.mjs";
import { assertProves, attempt, changeWorkers, configure, openPage } from "./project.mjs";
import { PRODUCT, published, SEMAPHORE, startSite } from "./project.mjs";

async function assertRefused(browser, circuit, code, pattern) {
  const error = await attempt(browser, circuit);
  assert.match(error.message ?? "there is a proof", pattern);
  if (code) assert.equal(error.code, code);
}

async function testFiles(test, browser) {
  await test("a key that is too large for the device is refused, and the error names a network", async (t) => {
    const site = await startSite(t);
    const key = readFileSync(join(published, "semaphore-1.zkey"));
    site.handlers.set("/huge.zkey", (request, response) => response.writeHead(200, { "Content-Length": 5e9 }).write(key));
    site.handlers.set("/unknown.zkey", (request, response) => response.write(key, () => response.end()));
    await openPage(browser, site);
    await assertRefused(browser, { ...SEMAPHORE, zkey: "huge.zkey" }, "too_large", /huge\.zkey \(5000 MB\).* on a network/);

    await openPage(browser, site, () => Object.defineProperty(navigator, "deviceMemory", { value: 2 / 1024 }));
    await assertRefused(browser, { ...PRODUCT, zkey: "unknown.zkey" }, "too_large", /unknown\.zkey.* on a network/);
    await assertProves(browser, PRODUCT);
  });

  await test("errors name the file that is missing, cut or wrong, and the next proof works", async (t) => {
    const site = await startSite(t);
    const key = readFileSync(testdata("product.zkey"));
    site.put("/cut.zkey", key.subarray(0, 2000));
    site.put("/page.zkey", "<!doctype html><title>An application with one page for all paths</title>");
    site.handlers.set("/broken.zkey", (request, response) =>
      response.writeHead(200, { "Content-Length": key.length }).write(key.subarray(0, 2000), () => response.destroy()),
    );
    await openPage(browser, site);
    for (const zkey of ["missing.zkey", "cut.zkey", "page.zkey", "broken.zkey"]) {
      await assertRefused(browser, { ...PRODUCT, zkey }, undefined, new RegExp(zkey));
    }
    await assertRefused(browser, { ...PRODUCT, wasm: "missing.wasm" }, undefined, /missing\.wasm.*404/);
    await assertRefused(browser, { ...PRODUCT, zkey: SEMAPHORE.zkey }, undefined, /product\.wasm/);
    await assertProves(browser, PRODUCT);
  });

  await test("a compact key proves as it arrives, and a damaged or exchanged file is refused, also on a later visit", async (t) => {
    const site = await startSite(t);
    const pinned = (name) => ({ url: `/data/${name}`, sha256: sha256(readFileSync(testdata(name))) });
    const circuit = { ...PRODUCT, wasm: pinned("product.wasm"), zkey: pinned("product.web.zkey") };
    const key = readFileSync(testdata("product.web.zkey"));
    const serve = (bytes) => (request, response) =>
      request.headers["if-none-match"] === `"${sha256(bytes)}"`
        ? response.writeHead(304).end()
        : response.writeHead(200, { ETag: `"${sha256(bytes)}"` }).write(bytes.subarray(0, -100), () => response.end(bytes.subarray(-100)));
    for (const bytes of [key.with(-50, key.at(-50) ^ 1), key, readFileSync(testdata("product.zkey")), key]) {
      site.handlers.set(circuit.zkey.url, serve(bytes));
      await openPage(browser, site);
      if (bytes === key) await assertProves(browser, circuit);
      else assert.equal((await attempt(browser, circuit)).reason, "damaged_file");
    }
    const wasm = { ...circuit.wasm, sha256: circuit.zkey.sha256 };
    await assertRefused(browser, { ...circuit, wasm }, undefined, /product\.wasm is damaged, or is another file/);
    site.put("/damaged.zkey", key.with(-50, key.at(-50) ^ 1));
    await assertRefused(browser, { ...PRODUCT, zkey: "/damaged.zkey" }, undefined, /damaged\.zkey.*checksum/);
  });
}

async function testRandomness(test, browser) {
  await test("there is no proof without a secure generator", async (t) => {
    const site = await startSite(t);
    const remove = () => delete Crypto.prototype.getRandomValues;
    const makeFail = () => (Crypto.prototype.getRandomValues = () => JSON.parse("no entropy"));
    await openPage(browser, site, remove);
    await assertRefused(browser, PRODUCT, undefined, /secure random/);
    for (const change of [remove, makeFail]) {
      await openPage(browser, site);
      await changeWorkers(browser, site, change);
      for (const system of ["groth16", "plonk", "fflonk"]) {
        const zkey = system === "groth16" ? PRODUCT.zkey : `/data/product_${system}.zkey`;
        await assertRefused(browser, { ...PRODUCT, system, zkey }, undefined, /secure random/);
      }
    }
  });

  await test("proofs differ, and only by what the browser's generator returns", async (t) => {
    const site = await startSite(t);
    async function proofWith(change) {
      await openPage(browser, site);
      await changeWorkers(browser, site, change);
      return (await assertProves(browser, PRODUCT)).proof;
    }
    const fix = () => (Crypto.prototype.getRandomValues = (bytes) => bytes.fill(7));
    assert.deepEqual(await proofWith(fix), await proofWith(fix));
    assert.notDeepEqual(await proofWith(() => {}), await proofWith(() => {}));
  });
}

async function testPolicies(test, browser) {
  async function openWith(t, scripts, workers, more = "") {
    const allowed = `'self' ${browser.origin}`;
    const policy = `default-src 'none'; connect-src ${allowed}; script-src ${allowed} ${scripts}; worker-src ${workers}; ${more}`;
    await openPage(browser, await startSite(t, {}, { "Content-Security-Policy": policy }));
  }

  await test("a Content-Security-Policy needs 'wasm-unsafe-eval', and blob: or the workers' file", async (t) => {
    await openWith(t, "'wasm-unsafe-eval'", "blob:");
    await assertProves(browser, PRODUCT);

    await openWith(t, "", "blob:");
    await assertRefused(browser, PRODUCT, "no_prover", /'wasm-unsafe-eval'/);

    await openWith(t, "'wasm-unsafe-eval'", "'self'");
    await assertRefused(browser, PRODUCT, "no_prover", /worker-src.*workerUrl/);
    await configure(browser, { workerUrl: "/zkp/zkp-worker.js" });
    await assertProves(browser, PRODUCT);
  });

  await test("a file for the workers from another version of the package is refused", async (t) => {
    const site = await startSite(t);
    await openPage(browser, site);
    const script = readFileSync(testdata("../../clients/js/dist/zkp-worker.js"), "utf8");
    for (const [name, greeting] of Object.entries({ silent: "", other: 'postMessage("other");' })) {
      await configure(browser, { workerUrl: site.put(`/${name}.js`, script.replace(/postMessage\("\w+"\);\n$/, greeting)) });
      await assertRefused(browser, PRODUCT, "no_prover", /must be zkp-worker.js of this version/);
    }
  });

  await test("workers start under Trusted Types, or the error names the policy to allow", async (t) => {
    const openTrusting = (workers, names) => openWith(t, "'wasm-unsafe-eval'", workers, `require-trusted-types-for 'script'; ${names}`);
    await openTrusting("blob:", "");
    await assertProves(browser, PRODUCT);

    await openTrusting("'self'", "trusted-types zkp-network");
    await configure(browser, { workerUrl: "/zkp/zkp-worker.js" });
    await assertProves(browser, PRODUCT);

    await openWith(t, "'wasm-unsafe-eval'", "blob:", "trusted-types other");
    await assertProves(browser, PRODUCT);

    await openTrusting("blob:", "trusted-types other");
    if (await browser.run(() => "trustedTypes" in globalThis)) {
      await assertRefused(browser, PRODUCT, "no_prover", /Add zkp-network to trusted-types/);
    }
  });

  await test("a page whose policy forbids all workers can verify", async (t) => {
    await openWith(t, "'wasm-unsafe-eval'", "'none'");
    const files = ["verification_key", "public", "proof"].map((name) => JSON.parse(readFileSync(testdata(`${name}.json`), "utf8")));
    assert.equal(await browser.run((files) => globalThis.zkp.groth16.verify(...files), files), true);
  });
}

export async function testRefusals(test, browser) {
  for (const group of [testFiles, testRandomness, testPolicies]) await group(test, browser);
}
