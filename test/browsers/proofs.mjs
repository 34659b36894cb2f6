// What a page can do with the package, without a bundler.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

import { testdata } from "../harness/files.mjs";
import { assertSnarkjsAccepts, zkpProgram } from "../harness/programs.mjs";
import { assertProves, attempt, changeWorkers, configure, openPage } from "./project.mjs";
import { installed, PRODUCT, project, published, SEMAPHORE, startSite } from "./project.mjs";
import { ISOLATION } from "./site.mjs";

const MOST_MODULE_BYTES = 600_000;
const isModule = ({ path }) => path.includes("zkp-wasm");
const downloadsOf = (site, file) => site.requests.filter(({ path, bytes }) => path === file && bytes > 0).length;

// In the page: `workers` has those that are running.
function listWorkers() {
  globalThis.workers = new Set();
  globalThis.Worker = class extends Worker {
    constructor(...args) {
      super(...args);
      globalThis.workers.add(this);
      this.addEventListener("message", ({ data }) => (this.hasSentBytes ||= data.hasSentBytes));
    }
    terminate() {
      globalThis.workers.delete(this);
      super.terminate();
    }
  };
}

// In the page. Without imports, neither the prover nor a witness program can run there.
function refuseImports() {
  WebAssembly.Instance = new Proxy(WebAssembly.Instance, { construct: (Instance, [module]) => new Instance(module) });
  WebAssembly.instantiate = WebAssembly.instantiateStreaming = undefined;
}

export async function testSystems(test, browser) {
  for (const [name, headers] of Object.entries({ isolated: ISOLATION, "not isolated": {} })) {
    await test(`a page that is ${name} proves and verifies all three systems, and not on its own thread`, async (t) => {
      await openPage(browser, await startSite(t, {}, headers), refuseImports);
      assert.equal(await browser.run(() => crossOriginIsolated), headers === ISOLATION);
      const others = ["plonk", "fflonk"].map((system) => {
        return { ...PRODUCT, system, zkey: `/data/product_${system}.zkey`, key: testdata(`${system}_verification_key.json`) };
      });
      for (const circuit of [SEMAPHORE, ...others]) {
        const { proof, publicSignals } = await assertProves(browser, circuit);
        const key = JSON.parse(readFileSync(circuit.key, "utf8"));
        const verify = (signals) => browser.run((key, ...rest) => globalThis.zkp[key.protocol].verify(key, ...rest), key, signals, proof);
        assert.equal(await verify(publicSignals), true);
        assert.equal(await verify(["1", ...publicSignals.slice(1)]), false);
      }
    });
  }

  await test("a page proves with a witness graph and a key of arkworks", async (t) => {
    await openPage(browser, await startSite(t));
    await assertProves(browser, { ...PRODUCT, wasm: "/data/graphs/product.wcd", zkey: "/data/arkworks/product.arks.zkey" });
  });
}

async function testLoading(test, browser) {
  await test("one module of at most 600 kB is loaded, and only when it is needed", async (t) => {
    const site = await startSite(t);
    await openPage(browser, site, listWorkers);
    assert.equal((await browser.run(() => globalThis.zkp.where())).place, "wasm");
    assert.deepEqual([site.requests.filter(isModule), await browser.run(() => globalThis.workers.size)], [[], 0]);
    await assertProves(browser, PRODUCT);
    assert.equal(site.requests.filter(isModule).length, 1);
    for (const name of ["zkp-wasm.js", "zkp-wasm-relaxed.js"]) {
      const { length } = gzipSync(readFileSync(join(installed, "dist", name)));
      assert.ok(length <= MOST_MODULE_BYTES, `${name} has ${length} bytes with gzip`);
    }
  });

  for (const [system, zkey, key] of [
    ["groth16", "product", ""],
    ["plonk", "product_plonk", "plonk_"],
  ]) {
    await test(`a page that uses ${system} over BLS12-381 downloads only that curve's module, and its key once`, async (t) => {
      const site = await startSite(t);
      await openPage(browser, site);
      const files = { wasm: "/data/bls12381/product.wasm", zkey: `/data/bls12381/${zkey}.zkey` };
      await assertProves(browser, { ...PRODUCT, ...files, system, key: testdata(`bls12381/${key}verification_key.json`) });
      assert.match(
        site.requests
          .filter(isModule)
          .map(({ path }) => path)
          .join(),
        /^\/zkp\/zkp-wasm-bls12381(-relaxed)?\.js$/,
      );
      assert.equal(downloadsOf(site, files.zkey), 1);
      await assertProves(browser, PRODUCT);
    });
  }

  await test("an engine without relaxed SIMD gets the other module", async (t) => {
    const site = await startSite(t);
    await openPage(browser, site, () => {
      const withoutMultiplyAdd = (bytes) => (bytes.join().includes("253,135,2") ? new Uint8Array() : bytes);
      WebAssembly.Module = new Proxy(WebAssembly.Module, { construct: (Module, [bytes]) => new Module(withoutMultiplyAdd(bytes)) });
    });
    await assertProves(browser, SEMAPHORE);
    assert.deepEqual(
      site.requests.filter(isModule).map(({ path }) => path),
      ["/zkp/zkp-wasm.js"],
    );
  });

  await test("where() says that the faster module is missing or blocked", async (t) => {
    const answers = [(response) => response.writeHead(404).end(), (response) => response.destroy()];
    for (const answer of answers) {
      const site = await startSite(t);
      let isAskedFor = false;
      site.handlers.set("/zkp/zkp-wasm-relaxed.js", (request, response) => {
        isAskedFor = true;
        answer(response);
      });
      await openPage(browser, site);
      await assertProves(browser, PRODUCT);
      if (!isAskedFor) return t.skip("this engine or CPU cannot run the faster module");
      assert.match((await browser.run(() => globalThis.zkp.where())).reason, /slower.*zkp-wasm-relaxed is missing or blocked/);
    }
  });

  await test("the package proves from another origin, as a module and as snarkjs.min.js", async (t) => {
    const [site, other] = [await startSite(t), await startSite(t, { "/": installed }, { "Access-Control-Allow-Origin": "*" })];
    await browser.open(site.put("/page.html", `<!doctype html><script src="${other.origin}/build/snarkjs.min.js"></script>${browser.tag}`));
    await browser.run(() => void (globalThis.zkp = globalThis.snarkjs));
    await assertProves(browser, PRODUCT);
    await browser.run(async (url) => void (globalThis.zkp = await import(url)), `${other.origin}/dist/browser.js`);
    await assertProves(browser, PRODUCT);
  });

  await test("a copy of snarkjs.min.js proves without the package's other files", async (t) => {
    const site = await startSite(t);
    site.put("/alone/snarkjs.min.js", readFileSync(join(installed, "build/snarkjs.min.js")));
    await browser.open(site.put("/page.html", `<!doctype html><script src="/alone/snarkjs.min.js"></script>${browser.tag}`));
    await browser.run(() => void (globalThis.zkp = globalThis.snarkjs));
    await assertProves(browser, PRODUCT);
  });

  await test("a key may be compressed, by the server or as a file, and be of unknown length", async (t) => {
    const site = await startSite(t);
    const key = readFileSync(join(published, "semaphore-1.zkey"));
    site.put("/key.zkey.gz", gzipSync(key, { level: 1 }));
    site.handlers.set("/encoded.zkey", (request, response) =>
      response.setHeader("Content-Encoding", "gzip").end(gzipSync(key, { level: 1 })),
    );
    site.handlers.set("/in pieces.zkey", (request, response) => response.write(key, () => response.end()));
    await openPage(browser, site);
    for (const zkey of ["key.zkey.gz", "encoded.zkey", "in pieces.zkey"]) await assertProves(browser, { ...SEMAPHORE, zkey });
  });
}

export async function testWorkers(test, browser) {
  await test("a worker of the application proves", async (t) => {
    const site = await startSite(t);
    site.put(
      "/own.js",
      `import { groth16 } from "/zkp/browser.js";
      onmessage = ({ data }) => groth16.fullProve(...data).then(postMessage, reportError);`,
    );
    await openPage(browser, site);
    const inWorker = ({ inputs, wasm, zkey }) =>
      new Promise((resolve, reject) => {
        const handlers = { onmessage: ({ data }) => resolve(data), onerror: ({ message }) => reject(message) };
        Object.assign(new Worker("own.js", { type: "module" }), handlers).postMessage([inputs, wasm, zkey]);
      });
    await assertSnarkjsAccepts(await browser.run(inWorker, SEMAPHORE), SEMAPHORE.key);
  });

  await test("a worker for each core has a part in a proof; with one core, the first works alone", async (t) => {
    const site = await startSite(t);
    for (const [cores, expected] of [
      [3, [true, true, true, true]],
      [1, [false]],
    ]) {
      await openPage(browser, site, listWorkers);
      await browser.run((value) => void Object.defineProperty(navigator, "hardwareConcurrency", { value }), cores);
      await changeWorkers(browser, site, () => {
        const send = MessagePort.prototype.postMessage;
        MessagePort.prototype.postMessage = function (message, transfer) {
          postMessage({ hasSentBytes: message?.bytes?.length > 0 });
          send.call(this, message, transfer);
        };
      });
      await assertProves(browser, SEMAPHORE);
      assert.deepEqual(await browser.run(() => [...globalThis.workers].map((worker) => Boolean(worker.hasSentBytes))), expected);
    }
  });
}

async function testControl(test, browser) {
  await test("progress grows to 1, and a cancellation ends the workers but not the next proof", async (t) => {
    await openPage(browser, await startSite(t), listWorkers);
    const { cancelled, running, fractions, result } = await browser.run(async ({ inputs, wasm, zkey }) => {
      const prove = (options) => globalThis.zkp.groth16.fullProve(inputs, wasm, zkey, undefined, undefined, options);
      const [controller, fractions] = [new AbortController(), []];
      const onProgress = (fraction) => fraction > 0.2 && controller.abort("no longer needed");
      const cancelled = await prove({ signal: controller.signal, onProgress }).catch((reason) => reason);
      const running = globalThis.workers.size;
      return { cancelled, running, fractions, result: await prove({ onProgress: (fraction) => fractions.push(fraction) }) };
    }, SEMAPHORE);
    assert.deepEqual([cancelled, running], ["no longer needed", 0]);
    await assertSnarkjsAccepts(result, SEMAPHORE.key);
    assert.deepEqual(
      fractions,
      [...fractions].sort((a, b) => a - b),
    );
    assert.ok(fractions[0] >= 0 && fractions.at(-1) === 1, String(fractions));
    assert.ok(new Set(fractions.filter((fraction) => fraction > 0.2)).size >= 4, String(fractions));
  });

  await test("a cancellation ends a download that hangs", async (t) => {
    const site = await startSite(t);
    let closed;
    site.handlers.set("/slow.zkey", (request, response) => {
      closed = once(response, "close");
      response.writeHead(200, { "Content-Length": 2_000_000 }).write(readFileSync(join(published, "semaphore-1.zkey")));
    });
    await openPage(browser, site);
    const name = await browser.run(({ inputs, wasm }) => {
      const controller = new AbortController();
      const options = { signal: controller.signal, onProgress: (fraction) => fraction > 0 && controller.abort() };
      return globalThis.zkp.groth16.fullProve(inputs, wasm, "slow.zkey", undefined, undefined, options).catch(({ name }) => name);
    }, SEMAPHORE);
    assert.equal(name, "AbortError");
    await closed;
  });

  await test("calls at the same time get their own proofs, also if one of them fails", async (t) => {
    await openPage(browser, await startSite(t));
    const results = await browser.run(({ wasm, zkey }) => {
      const all = [{ x: 2, y: 1 }, { x: 2 }, { x: 3, y: 1 }];
      return Promise.all(all.map((inputs) => globalThis.zkp.groth16.fullProve(inputs, wasm, zkey).catch(() => ({}))));
    }, PRODUCT);
    assert.deepEqual(
      results.map(({ publicSignals }) => publicSignals),
      [["7"], undefined, ["12"]],
    );
    await assertSnarkjsAccepts(results[2], PRODUCT.key);
  });
}

async function testKeeping(test, browser) {
  // In the page. The size of each stored file.
  async function stored() {
    const all = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).matchAll()));
    return Promise.all(all.flat().map(async (response) => (await response.blob()).size));
  }

  await test("with cacheKeys, later pages download a key only if it has changed", async (t) => {
    const folder = join(project, "keys");
    mkdirSync(folder, { recursive: true });
    copyFileSync(testdata("product_0000.zkey"), join(folder, "circuit.zkey"));
    const site = await startSite(t, { "/": folder }, { "Cache-Control": "no-store" });
    const circuit = { ...PRODUCT, zkey: "/circuit.zkey" };
    async function visit(cacheKeys, prove) {
      await openPage(browser, site);
      await configure(browser, { cacheKeys });
      assert.ok((await prove(browser, circuit)).proof);
      return [downloadsOf(site, circuit.zkey), (await browser.run(stored)).length];
    }
    assert.deepEqual(await visit(false, attempt), [1, 0]);
    assert.deepEqual(await visit(true, attempt), [2, 1]);
    assert.deepEqual(await visit(true, attempt), [2, 1]);
    copyFileSync(testdata("product.zkey"), join(folder, "circuit.zkey"));
    assert.deepEqual(await visit(true, assertProves), [3, 1]);
  });

  await test("a prepared key proves, and a later page reads its cache", async (t) => {
    const site = await startSite(t);
    await openPage(browser, site);
    await configure(browser, { cacheKeys: true });
    assert.equal(
      await browser.run(({ zkey, wasm }) => globalThis.zkp.prepareKey(zkey, { wasm, r1cs: "/data/product.r1cs" }), PRODUCT),
      true,
    );
    await assertProves(browser, PRODUCT);
    assert.equal((await browser.run(stored)).length, 2);

    // Only a page that reads the cache can warn that it is damaged.
    async function warningsOfNextPage() {
      await openPage(browser, site, () => (console.warn = (text) => (globalThis.warnings ??= []).push(text)));
      await configure(browser, { cacheKeys: true });
      await assertProves(browser, PRODUCT);
      return browser.run(() => globalThis.warnings ?? []);
    }
    assert.deepEqual(await warningsOfNextPage(), []);
    await browser.run(async () => {
      const cache = await caches.open("zkp-network prepared keys");
      const [request] = await cache.keys();
      const response = await cache.match(request);
      await cache.put(request, new Response((await response.blob()).slice(0, -1), response));
    });
    assert.equal((await warningsOfNextPage()).length, 1);
  });

  await test("several workers prove with a cache from a URL that has a reference", async (t) => {
    const folder = join(project, "caches");
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "reference.json"), JSON.stringify(SEMAPHORE.inputs));
    const [zkey, wasm] = ["zkey", "wasm"].map((ending) => join(published, `semaphore-1.${ending}`));
    const options = ["--wasm", wasm, "--reference", "reference.json", "-o", "key.prepared"];
    const prepare = ["zkey", "prepare", zkey, ...options];
    execFileSync(zkpProgram, prepare, { cwd: folder, stdio: "pipe" });

    const site = await startSite(t, { "/": folder });
    // A cache that gives an invalid proof is dropped with a warning.
    await openPage(browser, site, () => {
      console.warn = (text) => (globalThis.warnings ??= []).push(text);
      Object.defineProperty(navigator, "hardwareConcurrency", { value: 3 });
    });
    await configure(browser, { timing: "fastest" });
    const use = ({ zkey, wasm }, cache) => globalThis.zkp.prepareKey(zkey, { wasm, cache });
    assert.equal(await browser.run(use, SEMAPHORE, "key.prepared"), true);
    const unlike = { secret: 9, merkleProofLength: 1, merkleProofSiblings: [8], scope: 7 };
    for (const changes of [{}, { scope: 4 }, unlike, { scope: 5 }]) {
      await assertProves(browser, { ...SEMAPHORE, inputs: { ...SEMAPHORE.inputs, ...changes } });
    }
    assert.deepEqual(await browser.run(() => globalThis.warnings ?? []), []);
    assert.equal(downloadsOf(site, "/key.prepared"), 1);
  });
}

export async function testProofs(test, browser) {
  for (const group of [testSystems, testLoading, testWorkers, testControl, testKeeping]) await group(test, browser);
}
