// Bundlers, without settings for our package, build an application that proves in its page and in a worker of its own.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";

import { top } from "../harness/files.mjs";
import { assertSnarkjsAccepts } from "../harness/programs.mjs";
import { PRODUCT, project, startSite, write } from "./project.mjs";

export const tools = createRequire(join(top, "clients/js/package.json"));
export const loadVite = () => import(pathToFileURL(tools.resolve("vite")));

const APPLICATION = `
  import { groth16, where } from "zkp-network";
  const proveInWorker = (...args) => new Promise((resolve, reject) => {
    const worker = new Worker(new URL("./worker.js", import.meta.url), { type: "module" });
    worker.onmessage = ({ data }) => (data.error ? reject(data.error) : resolve(data));
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.postMessage(args);
  });
  globalThis.application = { where, prove: groth16.fullProve, proveInWorker };`;
const WORKER = `
  import { groth16 } from "zkp-network";
  onmessage = ({ data }) => groth16.fullProve(...data).then(postMessage, (error) => postMessage({ error }));`;

const root = join(project, "application");
const vite = { root, configFile: false, logLevel: "error" };

async function withEsbuild(outdir, options) {
  const entryPoints = ["main.js", "worker.js"].map((name) => join(root, name));
  const { warnings } = await tools("esbuild").build({ entryPoints, bundle: true, format: "esm", outdir, ...options });
  assert.deepEqual(warnings, []);
}

/** Each writes a website into the folder. */
const BUILDS = {
  vite: async (outDir) => (await loadVite()).build({ ...vite, build: { outDir } }),
  async webpack(path) {
    const options = { mode: "production", context: root, entry: "./main.js", output: { path } };
    const { errors, warnings } = (await promisify(tools("webpack"))(options)).compilation;
    // The manual tells of this hint: webpack recommends files of less than 244 KiB, and the WebAssembly is larger.
    assert.deepEqual(
      [...errors, ...warnings].map(({ name }) => name),
      ["AssetsOverSizeLimitWarning"],
      warnings.join("\n"),
    );
  },
  "esbuild with splitting": (folder) => withEsbuild(folder, { splitting: true }),
  esbuild: (folder) => withEsbuild(folder, {}),
};

async function assertApplicationProves(browser, site) {
  const { place, reason } = await browser.run(() => globalThis.application.where());
  assert.deepEqual([place, reason], ["wasm", "a browser runs no native code"]);
  const args = [PRODUCT.inputs, site.origin + PRODUCT.wasm, site.origin + PRODUCT.zkey];
  for (const name of ["prove", "proveInWorker"]) {
    await assertSnarkjsAccepts(await browser.run((name, args) => globalThis.application[name](...args), name, args), PRODUCT.key);
  }
}

export async function testBundlers(test, browser) {
  const page = `<!doctype html><script type="module" src="main.js"></script>${browser.tag}`;
  write({ "application/index.html": page, "application/main.js": APPLICATION, "application/worker.js": WORKER });

  for (const [name, build] of Object.entries(BUILDS)) {
    await test(`${name} builds an application that proves`, async (t) => {
      const folder = join(root, "out", name);
      await build(folder);
      const site = await startSite(t, { "/in/a/folder/": folder, "/": folder });
      await browser.open(name === "vite" ? `${site.origin}/index.html` : site.put("/in/a/folder/index.html", page));
      const loaded = site.requests.reduce((sum, { bytes }) => sum + bytes, 0);
      await assertApplicationProves(browser, site);
      if (name !== "esbuild") assert.ok(loaded < 300_000, `${loaded} bytes were loaded before the first proof`);
      assert.deepEqual(
        site.requests.filter(({ path }) => path.endsWith(".txt")),
        [],
        "the files for service workers",
      );
    });
  }

  await test("an application proves on Vite's server for development", async (t) => {
    const server = await (await loadVite()).createServer({ ...vite, server: { host: "127.0.0.1", port: 0, hmr: false } });
    t.after(() => server.close());
    await server.listen();
    await browser.open(server.resolvedUrls.local[0]);
    await assertApplicationProves(browser, await startSite(t, {}, { "Access-Control-Allow-Origin": "*" }));
  });
}
