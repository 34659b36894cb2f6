// Bundles for Node and for pages prove, also beside libraries that share globalThis.curve_bn128.
import assert from "node:assert/strict";
import { cpSync, existsSync, readFileSync, renameSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";

import { Browser, versionOf } from "../browsers/browser.mjs";
import { Site } from "../browsers/site.mjs";
import { top } from "../harness/files.mjs";
import { assertSnarkjsAccepts } from "../harness/programs.mjs";
import { installApplication, isReal, onlyOurs } from "./application.mjs";

const tools = createRequire(join(top, "clients/js/package.json"));

// Each becomes main.js, and defines tell(), which runs the steps of bundlers/story.js.
const APPLICATIONS = {
  "loads libraries first": 'import "@zk-kit/groth16"; import "./story.js";',
  "loads libraries late": 'import "./story.js";',
  "has no libraries": `import { groth16 } from "snarkjs";
    globalThis.tell = async () => {
      const made = await groth16.fullProve({ x: 3, y: 5 }, "product.wasm", "product.zkey");
      await globalThis.curve_bn128.terminate();
      return [made];
    };`,
};
const IN_NODE = {
  "loads libraries first": ["prove terminate", "poseidon prove zk-kit verify terminate"],
  "loads libraries late": ["prove either terminate", "prove poseidon terminate"],
  "has no libraries": ["prove terminate"],
};
const IN_PAGES = {
  "loads libraries first": ["poseidon prove terminate", "prove zk-kit has-threads verify terminate"],
  "loads libraries late": ["prove zk-kit verify terminate", "zk-kit prove verify terminate", "prove curves either terminate"],
  "has no libraries": ["prove terminate"],
};

const PAGE = '<!doctype html><script type="module" src="main.js"></script>';
const ROLLUP_CONFIG = `import commonjs from "@rollup/plugin-commonjs";
  import resolve from "@rollup/plugin-node-resolve";
  const plugins = [resolve({ browser: true }), commonjs()];
  export default { input: "main.js", output: { dir: "out" }, plugins, onwarn: ({ message }) => console.log(message) };`;

async function withEsbuild(project, options) {
  const { warnings } = await tools("esbuild").build({
    entryPoints: [project.path("main.js")],
    bundle: true,
    outdir: project.path("out"),
    ...options,
  });
  return warnings.map(({ text }) => text);
}

async function withWebpack(project, target) {
  const optimization = { minimize: false }; // takes most of the time
  const options = { mode: "production", context: project.folder, entry: "./main.js", target, optimization };
  const stats = await promisify(tools("webpack"))({ ...options, output: { path: project.path("out") } });
  assert.equal(stats.toString("errors-only"), "");
  // The manual tells of webpack's hints about sizes, which are larger without minimizing.
  return stats.compilation.warnings.filter(({ name }) => !name.endsWith("OverSizeLimitWarning")).map(String);
}

async function withVite(project) {
  const { build, createLogger } = await import(pathToFileURL(tools.resolve("vite")));
  const warnings = [];
  const customLogger = { ...createLogger("error"), warn: (text) => warnings.push(text), warnOnce: (text) => warnings.push(text) };
  const rollupOptions = { input: project.path("main.js"), output: { entryFileNames: "main.js" } };
  const options = { outDir: "out", rollupOptions, chunkSizeWarningLimit: 1000 };
  await build({ root: project.folder, configFile: false, logLevel: "warn", customLogger, build: options });
  return warnings;
}

async function withCommand(project, command) {
  const { stdout } = await project.run(`node_modules/.bin/${command}`);
  return stdout.split("\n").filter(Boolean);
}

// Each writes out/main.js, or out/index.html with its scripts, and returns its warnings.
const FOR_NODE = { esbuild: (project) => withEsbuild(project, { platform: "node" }), webpack: (project) => withWebpack(project, "node") };
const FOR_PAGES = {
  esbuild: (project) => withEsbuild(project, { format: "esm", splitting: true }),
  webpack: (project) => withWebpack(project, "web"),
  Vite: withVite,
  Rollup: (project) => withCommand(project, "rollup --config"),
  Parcel: (project) => withCommand(project, "parcel build index.html --dist-dir out --no-cache --no-source-maps --log-level warn 2>&1"),
};

/** Moves the bundle to where it finds no node_modules, and returns that folder. */
async function deploy(project, build, application) {
  project.write({ "main.js": APPLICATIONS[application] });
  const warnings = await build(project);
  // The libraries have warnings of their own.
  if (application === "has no libraries" && !isReal) assert.deepEqual(warnings, []);
  const folder = join(project.scratch, "deployed");
  rmSync(folder, { recursive: true, force: true });
  renameSync(project.path("out"), folder);
  for (const name of ["product.wasm", "product.zkey"]) cpSync(project.path(name), join(folder, name));
  return folder;
}

async function assertValid(proofs) {
  assert.notEqual(proofs.length, 0);
  for (const proof of proofs) await assertSnarkjsAccepts(proof);
}

/** The process ends only if no thread of a curve is left. */
async function tellInNode(project, folder, steps) {
  const script = `require("./main.js"); tell("${steps}").then((made) => console.log(JSON.stringify(made)))`;
  await assertValid(JSON.parse((await project.run(`cd ${folder}; node -e '${script}'`)).stdout));
}

/** Returns whether the page has downloaded ffjavascript. */
async function tellInPage(t, browser, folder, steps) {
  const site = await Site.start({ "/": folder });
  t.after(() => site.close());
  const page = existsSync(join(folder, "index.html")) ? readFileSync(join(folder, "index.html"), "utf8") : PAGE;
  await browser.open(site.put("/index.html", page + browser.tag));
  await assertValid(await browser.run((steps) => globalThis.tell(steps), steps));
  const scripts = site.requests.filter(({ path }) => path.endsWith(".js"));
  return scripts.some(({ path }) => readFileSync(join(folder, path), "utf8").includes("g1m_multiexpAffine"));
}

test("bundlers", async (t) => {
  const project = await installApplication(t, "bundlers");
  const key = `export default ${project.read("verification_key.json")};`;
  project.write({ "key.js": key, "index.html": PAGE, "rollup.config.mjs": ROLLUP_CONFIG });
  const browser = await Browser.create("chromium");
  t.after(() => browser.close());
  const withChromium = { skip: !versionOf("chromium") && "Chromium is not installed" };

  async function checkNode(application, title = application) {
    for (const [name, build] of Object.entries(FOR_NODE)) {
      // The threads of snarkjs do not work in such a bundle.
      await t.test(`${name} for Node: ${title}`, onlyOurs, async (t) => {
        const folder = await deploy(project, build, application);
        for (const steps of IN_NODE[application]) await t.test(steps, () => tellInNode(project, folder, steps));
      });
    }
  }
  async function checkPages(application, title = application, names = Object.keys(FOR_PAGES)) {
    const needsFfjavascript = isReal || application !== "has no libraries";
    for (const name of names) {
      await t.test(`${name} for a page: ${title}`, withChromium, async (t) => {
        const folder = await deploy(project, FOR_PAGES[name], application);
        for (const steps of IN_PAGES[application]) {
          await t.test(steps, async (t) => assert.equal(await tellInPage(t, browser, folder, steps), needsFfjavascript));
        }
      });
    }
  }

  for (const application of Object.keys(APPLICATIONS)) await checkNode(application);
  await checkPages("loads libraries first");
  await checkPages("loads libraries late", undefined, ["esbuild"]);
  await checkPages("has no libraries");
  if (isReal) return;

  await project.run("npm pkg delete @parcel/resolver-default"); // only the libraries need this setting
  await project.run("rm -r node_modules/ffjavascript; mv node_modules/old-ffjavascript node_modules/ffjavascript");
  await checkPages("has no libraries", "an ffjavascript that needs modules of Node is installed");
  await project.run("rm -r node_modules/ffjavascript");
  for (const check of [checkNode, checkPages]) await check("has no libraries", "ffjavascript is not installed");
});
