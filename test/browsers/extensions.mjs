// Bundlers build the manual's service worker, and it proves in an extension of Chromium with Manifest V3.
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { promisify } from "node:util";

import { recipe } from "../frameworks/manual.mjs";
import { testdata } from "../harness/files.mjs";
import { assertSnarkjsAccepts } from "../harness/programs.mjs";
import { Browser } from "./browser.mjs";
import { loadVite, tools } from "./bundlers.mjs";
import { PRODUCT, project, startSite, write } from "./project.mjs";

const root = join(project, "extension");
const entry = join(root, "background.js");
const OPEN_PAGE = 'chrome.runtime.onInstalled.addListener(() => chrome.tabs.create({ url: "page.html" }));';

async function withWebpack(path, target) {
  const optimization = { minimize: false }; // takes most of the time
  const output = { path, filename: "background.js" };
  const stats = await promisify(tools("webpack"))({ mode: "production", context: root, entry, target, output, optimization });
  assert.equal(stats.toString("errors-only"), "");
}

/** Each writes background.js into the folder. */
const BUILDS = {
  async vite(outDir) {
    const rollupOptions = { input: entry, output: { entryFileNames: "background.js" } };
    await (await loadVite()).build({ root, configFile: false, logLevel: "error", build: { outDir, rollupOptions } });
  },
  "webpack for workers": (folder) => withWebpack(folder, "webworker"),
  "webpack for pages": (folder) => withWebpack(folder, "web"),
  esbuild: (outdir) => tools("esbuild").build({ entryPoints: [entry], bundle: true, outdir }),
};

export async function testExtensions(test, { kind }) {
  if (kind !== "chromium") return;
  write({ "extension/background.js": recipe("// background.js").replace('"snarkjs"', '"zkp-network"') + OPEN_PAGE });

  for (const [name, build] of Object.entries(BUILDS)) {
    await test(`a service worker from ${name} proves`, async (t) => {
      const out = `extension/${name.replaceAll(" ", "-")}`;
      await build(join(project, out));
      for (const file of ["product.wasm", "product.zkey"]) cpSync(testdata(file), join(project, out, file));
      const site = await startSite(t);
      const manifest = {
        manifest_version: 3,
        name: "Prover",
        version: "1",
        background: { service_worker: "background.js", ...(name === "vite" && { type: "module" }) },
        content_security_policy: { extension_pages: "script-src 'self' 'wasm-unsafe-eval'" },
      };
      write({
        [`${out}/manifest.json`]: JSON.stringify(manifest),
        [`${out}/page.html`]: '<!doctype html><script type="module" src="page.js"></script>',
        [`${out}/page.js`]: `const result = await chrome.runtime.sendMessage(${JSON.stringify(PRODUCT.inputs)});
          await fetch("${site.origin}/result", { method: "POST", mode: "no-cors", body: JSON.stringify(result) });`,
      });
      const posted = new Promise((resolve) =>
        site.handlers.set("/result", (request, response) => resolve(json(request).finally(() => response.end()))),
      );

      const browser = await Browser.create(kind, [`--load-extension=${join(project, out)}`]);
      t.after(() => browser.close());
      await browser.open(site.put("/start.html", `<!doctype html>${browser.tag}`));
      const result = await posted;
      assert.equal(result.message, undefined);
      await assertSnarkjsAccepts(result, PRODUCT.key);
    });
  }
}
