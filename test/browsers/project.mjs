// An application's folder, in which the packed client is installed.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";

import { scratchFolder, testdata, top, writeFiles } from "../harness/files.mjs";
import { assertSnarkjsAccepts } from "../harness/programs.mjs";
import { Site } from "./site.mjs";

/** Semaphore's library and its published circuits are installed here. */
export const libraries = join(top, "test/projects/libraries/node_modules");
export const published = join(libraries, "@zk-kit/semaphore-artifacts");

const scratch = scratchFolder("zkp browsers ");
export const project = join(scratch, "project");
export const installed = join(project, "node_modules/zkp-network");

/** Writes files of the project, by their paths. */
export const write = (files) => writeFiles(project, files);

/** Installs the client of this checkout, or the one in the folder ZKP_PACKAGES. */
export function install() {
  const run = (program, ...args) => execFileSync(program, args, { cwd: scratch, encoding: "utf8" }).trim();
  function pack() {
    run(process.execPath, join(top, "clients/js/assemble.mjs"), "client");
    cpSync(join(top, "clients/js/package.json"), join(scratch, "client/package.json"));
    return run("npm", "pack", "--silent", "--offline", "./client");
  }
  const folder = process.env.ZKP_PACKAGES;
  const tarball = folder
    ? resolve(
        folder,
        readdirSync(folder).find((name) => /^zkp-network-\d.*tgz$/.test(name)),
      )
    : pack();
  mkdirSync(installed, { recursive: true });
  run("tar", "-xzf", tarball, "--strip-components=1", "-C", installed);
  write({ "package.json": '{"type": "module"}' });
}

/** A new origin, and so empty storage, for one test. It has the package's files, and the circuits. */
export async function startSite(test, folders = {}, headers = {}) {
  const site = await Site.start(
    { "/zkp/": join(installed, "dist"), "/data/": testdata("."), "/published/": published, ...folders },
    headers,
  );
  test.after(() => site.close());
  return site;
}

export const PRODUCT = {
  inputs: { x: 5, y: 7 },
  wasm: "/data/product.wasm",
  zkey: "/data/product.zkey",
  key: testdata("verification_key.json"),
};
/** Large enough to be divided among workers. */
export const SEMAPHORE = {
  inputs: { secret: 1, merkleProofLength: 0, merkleProofIndex: 0, merkleProofSiblings: [0], message: 2, scope: 3 },
  wasm: "/published/semaphore-1.wasm",
  zkey: "/published/semaphore-1.zkey",
  key: join(published, "semaphore-1.json"),
};

/** Opens a page with a plain module script, in which `zkp` is the package. `before` runs there first. */
export async function openPage(browser, site, before = () => {}) {
  site.put("/before.js", `(${before})();`);
  site.put("/main.js", 'import * as zkp from "/zkp/browser.js"; globalThis.zkp = zkp;');
  const scripts = '<script src="/before.js"></script><script type="module" src="/main.js"></script>';
  await browser.open(site.put("/page.html", `<!doctype html>${scripts}${browser.tag}`));
}

/** The result of fullProve in such a page, or the `code` and `message` of its error. */
export const attempt = (browser, circuit) =>
  browser.run(
    ({ system = "groth16", inputs, wasm, zkey }) =>
      globalThis.zkp[system].fullProve(inputs, wasm, zkey).catch(({ code, reason, message }) => ({ code, reason, message })),
    circuit,
  );

export async function assertProves(browser, circuit) {
  const result = await attempt(browser, circuit);
  assert.equal(result.message, undefined);
  await assertSnarkjsAccepts(result, circuit.key);
  return result;
}

export const configure = (browser, settings) => browser.run((settings) => globalThis.zkp.configure(settings), settings);

/** In each of the prover's workers, `before` runs first. */
export const changeWorkers = (browser, site, before) =>
  configure(browser, { workerUrl: site.put("/worker.js", `(${before})(); importScripts("/zkp/zkp-worker.js");`) });
