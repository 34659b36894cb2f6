// How the build for browsers gets and keeps its files. Node has no Worker, so the module runs in this thread, as in a
// service worker. test/browsers has real browsers.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";

import { jsonIn, testdata } from "../../../test/harness/files.mjs";
import { serveHttp } from "../../../test/harness/network.mjs";
import { dist, withWasm } from "./native.mjs";
import { product } from "./product.mjs";

const json = (name) => jsonIn(testdata(name));
const verificationKey = json("verification_key.json");
const { zkeyBytes } = product;

/** Each path has a function that answers it. */
const files = new Map([["/app/product.wasm", (response) => response.end(readFileSync(product.wasm))]]);
const requests = [];
const server = await serveHttp((request, response) => {
  requests.push(`${request.method} ${request.url}`);
  (files.get(request.url) ?? (() => response.writeHead(404).end()))(response);
});
after(server.stop);
globalThis.location = { href: `${server.url}/app/index.html` };

function serve(name, body, headers = {}) {
  files.set(`/app/${name}`, (response) => response.writeHead(200, headers).end(body));
  return name;
}
const requestsFor = (name) => requests.splice(0).flatMap((line) => (line.endsWith(name) ? line.split(" ")[0] : []));

let pages = 0;
/** The package, as a page that has just loaded it. */
async function newPage(settings = {}) {
  const zkp = await import(`${pathToFileURL(join(dist, "browser.js"))}?page=${++pages}`);
  zkp.configure(settings);
  const prove = (key, options) => zkp.groth16.fullProve({ x: 2, y: 5 }, "product.wasm", key, undefined, undefined, options);
  async function isValid(key) {
    const { proof, publicSignals } = await prove(key);
    return zkp.groth16.verify(verificationKey, publicSignals, proof);
  }
  return { ...zkp, prove, isValid };
}

/** The Cache API, as long as the test lasts. Returns its entries. */
function useStorage(context, changes = {}) {
  const entries = new Map();
  const open = async (name) => ({
    match: async (url) => (entries.has(`${name} ${url}`) ? new Response(...entries.get(`${name} ${url}`)) : undefined),
    put: async (url, response) => void entries.set(`${name} ${url}`, [await response.arrayBuffer(), response]),
    delete: async (url) => entries.delete(`${name} ${url}`),
    ...changes,
  });
  globalThis.caches = { open };
  context.after(() => delete globalThis.caches);
  return entries;
}

test("a key is downloaded once, in whichever way it is sent", withWasm, async () => {
  const page = await newPage();
  const packed = gzipSync(zkeyBytes);
  files.set("/app/slow.zkey", async (response) => {
    for (let at = 0; at < zkeyBytes.length; at += 100) {
      await new Promise((resolve) => response.write(zkeyBytes.subarray(at, at + 100), resolve));
    }
    response.end();
  });
  for (const key of [
    serve("plain.zkey", zkeyBytes, { "Content-Length": zkeyBytes.length }),
    serve("encoded.zkey", packed, { "Content-Length": packed.length, "Content-Encoding": "gzip" }),
    serve("packed.zkey.gz", packed),
    "slow.zkey",
  ]) {
    assert.deepEqual([await page.isValid(key), await page.isValid(`/app/${key}`)], [true, true]);
    await assert.rejects(page.groth16.fullProve({ x: 2 }, "product.wasm", new URL(key, globalThis.location.href)), /product\.wasm/);
    assert.deepEqual(requestsFor(key), ["GET"]);
  }
});

test("a download that fails says why, and is tried again", withWasm, async () => {
  const page = await newPage();
  await assert.rejects(page.prove("late.zkey"), /app\/late\.zkey: status 404/);
  await assert.rejects(page.prove(serve("late.zkey", "<!doctype html>")), /late\.zkey is a web page/);
  await assert.rejects(page.prove(serve("late.zkey", zkeyBytes.subarray(0, 2000))), /late\.zkey: /);
  for (const bytes of [zkeyBytes, gzipSync(zkeyBytes)]) {
    files.set("/app/late.zkey", (response) => response.write(bytes.subarray(0, 1000), () => response.destroy()));
    await assert.rejects(page.prove("late.zkey"), { code: "native", message: /late\.zkey: / });
  }
  assert.equal(await page.isValid(serve("late.zkey", zkeyBytes)), true);
});

test("a download ends if its key is too large, or its call is cancelled", withWasm, async () => {
  const page = await newPage();
  let closed;
  function serveEndless(size) {
    files.set("/app/endless.zkey", (response) => {
      closed = once(response, "close");
      response.writeHead(200, { "Content-Length": size }).write(zkeyBytes);
    });
    return "endless.zkey";
  }
  await assert.rejects(page.prove(serveEndless(5e9)), { code: "too_large", message: /5000 MB.*the limit is 3222 MB/ });
  await closed;
  const stop = new AbortController();
  const options = { signal: stop.signal, onProgress: () => stop.abort() };
  await assert.rejects(page.prove(serveEndless(1e6), options), { name: "AbortError" });
  await closed;
  assert.deepEqual(requestsFor("endless.zkey"), ["GET", "GET"]);
  assert.equal(await page.isValid(zkeyBytes), true);
});

test("cacheKeys keeps a key and its cache for later pages, until the key changes", withWasm, async (context) => {
  const entries = useStorage(context);
  const warn = context.mock.method(console, "warn", () => {});
  const key = serve("kept.zkey", zkeyBytes, { ETag: '"1"' });
  const visit = async (settings = { cacheKeys: true }) => [await (await newPage(settings)).isValid(key), requestsFor(key)];
  assert.deepEqual([await visit({}), entries.size], [[true, ["GET"]], 0]);
  assert.deepEqual(await visit(), [true, ["GET"]]);
  assert.equal(await (await newPage({ cacheKeys: true })).prepareKey(key), true);
  assert.deepEqual(await visit(), [true, ["HEAD", "HEAD"]]);
  assert.deepEqual(
    [...entries.keys()].map((name) => name.replace(/ http.*\//, ": ")),
    ["zkp-network keys: kept.zkey", "zkp-network prepared keys: kept.zkey"],
  );
  const seen = [];
  await (await newPage({ cacheKeys: true })).prepareKey(key, { onProgress: (fraction) => seen.push(fraction) });
  assert.deepEqual([seen, requestsFor(key)], [[1], ["HEAD"]], "it is not prepared again");
  assert.equal(warn.mock.callCount(), 0);

  new Uint8Array([...entries.values()][1][0]).fill(0, 100);
  assert.deepEqual(await visit(), [true, ["HEAD"]]);
  assert.match(warn.mock.calls[0].arguments[0], /the stored cache of .*kept\.zkey: .* It is ignored/);

  serve(key, readFileSync(testdata("product_0000.zkey")), { ETag: '"2"' });
  assert.deepEqual([await visit(), entries.size], [[false, ["HEAD", "GET"]], 1], "a proof of the new key");
  serve(key, zkeyBytes);
  assert.deepEqual([await visit(), entries.size], [[true, ["HEAD", "GET"]], 0], "nothing tells its version");
});

test("a stored cache is made again only for other references", withWasm, async (context) => {
  useStorage(context);
  const key = serve("referred.zkey", zkeyBytes, { ETag: '"1"' });
  async function isMade(references) {
    const [page, progress] = [await newPage({ cacheKeys: true }), []];
    const onProgress = (fraction) => progress.push(fraction);
    await page.prepareKey(key, { wasm: "product.wasm", references, onProgress });
    assert.equal(await page.isValid(key), true);
    return progress.length > 1;
  }
  const witness = serve("reference.wtns", readFileSync(testdata("product.wtns")));
  const [first, second] = [[{ x: 1, y: 2 }], [new URL(witness, globalThis.location.href)]];
  const made = [];
  for (const references of [undefined, first, first, undefined, first, second]) {
    made.push(await isMade(references));
  }
  assert.deepEqual(made, [true, true, false, true, true, true]);
});

test("a cache from a URL outlasts a cancellation, and can be kept", withWasm, async (context) => {
  const entries = useStorage(context);
  const warn = context.mock.method(console, "warn", () => {});
  const key = serve("named.zkey", zkeyBytes, { ETag: '"1"' });
  const maker = await newPage({ cacheKeys: true });
  await maker.prepareKey(key, { wasm: "product.wasm" });
  const [, [stored]] = entries.values();
  const cache = serve("named.prepared", new Uint8Array(stored), { ETag: '"1"' });
  entries.clear();

  const page = await newPage();
  const absent = page.prepareKey(key, { cache: "absent" });
  await assert.rejects(absent, { reason: "download_failed", subject: "cache" });
  assert.deepEqual([await page.prepareKey(key, { cache }), await page.isValid(key)], [true, true]);
  assert.deepEqual(requestsFor(cache), ["GET"]);
  await assert.rejects(page.prepareKey(key, { cache: "absent" }));
  const stop = new AbortController();
  await assert.rejects(page.prove(key, { signal: stop.signal, onProgress: () => stop.abort() }));
  assert.deepEqual([await page.isValid(key), requestsFor(cache)], [true, ["GET"]]);

  for (const expected of ["GET", "HEAD"]) {
    const later = await newPage({ cacheKeys: true });
    await later.prepareKey(key, { cache });
    assert.deepEqual([await later.isValid(key), requestsFor(cache)], [true, [expected]]);
  }
  assert.equal(warn.mock.callCount(), 0);
});

test("cacheKeys does no harm where the browser refuses to store", withWasm, async (context) => {
  const key = serve("refused.zkey", zkeyBytes, { ETag: '"1"' });
  assert.equal(await (await newPage({ cacheKeys: true })).isValid(key), true);
  useStorage(context, { put: () => Promise.reject(new Error("the quota is exceeded")) });
  const page = await newPage({ cacheKeys: true });
  assert.deepEqual([await page.prepareKey(key), await page.isValid(key)], [true, true]);
});

test("a policy against workers is named, and leaves verification and witnesses working", withWasm, async (context) => {
  globalThis.Worker = class {
    constructor() {
      setImmediate(() => this.onerror(new Event("error")));
    }
    postMessage() {}
    terminate() {}
  };
  context.after(() => delete globalThis.Worker);
  const page = await newPage();
  await assert.rejects(page.prove(zkeyBytes), { code: "no_prover", message: /blob: in worker-src.*workerUrl/ });
  assert.equal(await page.groth16.verify(verificationKey, json("public.json"), json("proof.json")), true);
  const witness = { type: "mem" };
  await page.wtns.calculate({ x: 5, y: 7 }, readFileSync(product.wasm), witness);
  assert.deepEqual(witness.data, new Uint8Array(readFileSync(testdata("product.wtns"))));
});

test(
  "the library runs a program that the engine refuses, and keeps what that writes after its memory has moved",
  withWasm,
  async (context) => {
    const [page, witness] = [await newPage(), { type: "mem" }];
    context.mock.method(WebAssembly, "compile", () => Promise.reject(new WebAssembly.CompileError("too large")));
    await page.wtns.calculate({}, readFileSync(testdata("programs/growing.wasm")), witness);
    assert.deepEqual(await page.wtns.exportJson(witness), [1n]);
  },
);

test("a policy against WebAssembly is named", withWasm, async (context) => {
  const page = await newPage();
  const refuse = () => Promise.reject(new WebAssembly.CompileError("refused"));
  for (const step of ["compileStreaming", "instantiate"]) {
    const refused = context.mock.method(WebAssembly, step, refuse);
    await assert.rejects(page.prove(zkeyBytes), { code: "no_prover", message: /'wasm-unsafe-eval' in script-src/ });
    refused.mock.restore();
  }
  assert.equal(await page.isValid(zkeyBytes), true);
});

test("a failed download has another reason than a wrong input, and names its file", withWasm, async () => {
  const page = await newPage();
  files.set("/app/broken.zkey", (response) => {
    response.writeHead(200, { "Content-Length": zkeyBytes.length }).write(zkeyBytes.subarray(0, 600), () => response.destroy());
  });
  const key = serve("whole.zkey", zkeyBytes);
  for (const name of ["absent.zkey", "broken.zkey"]) {
    await assert.rejects(page.prove(name), { code: "native", reason: "download_failed", subject: "zkey" });
    await assert.rejects(page.zKey.exportVerificationKey(name), { reason: "download_failed", subject: "zkey" });
  }
  await assert.rejects(page.prove(serve("start.zkey", "<html>")), { reason: "wrong_file", subject: "zkey" });
  const { fullProve } = page.groth16;
  await assert.rejects(fullProve({ x: 2, y: 5 }, "absent.wasm", key), { reason: "download_failed", subject: "wasm" });
  await assert.rejects(fullProve({ x: 2 }, "product.wasm", key), { reason: "wrong_input", subject: "inputs" });
});
