// Bundlers build an application for browsers and for Node, with and without snarkjs. test/browsers proves with such builds.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { chmodSync, cpSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";

import { build as esbuild } from "esbuild";
import webpack from "webpack";

import { scratchFolder, top, writeFiles } from "../../../test/harness/files.mjs";
import { withAddon, withWasm } from "./native.mjs";
import { product } from "./product.mjs";

const folder = scratchFolder();
const write = (name, text) => writeFiles(folder, { [name]: text });
write(
  "application.js",
  `import { groth16, powersOfTau, where } from "zkp-network";
  const [, , wasm, zkey] = process.argv;
  if (wasm === "ceremony") powersOfTau.exportJson("a.ptau").then(console.log, ({ code }) => console.log(code));
  else if (wasm) groth16.fullProve({ x: 2, y: 5 }, wasm, zkey).then(({ publicSignals }) => console.log(publicSignals[0]));
  else where().then(({ place }) => console.log(place));`,
);
write("without_wasm.cjs", "delete globalThis.WebAssembly;");
write("package.json", "{}");
const application = join(folder, "application.js");
for (const name of ["package.json", "dist"]) {
  cpSync(name, join(folder, "node_modules/zkp-network", name), { recursive: true });
}
// Bundlers must not read the program.
const native = `node_modules/@zkp-network/${process.platform}-${process.arch}`;
write(`${native}/package.json`, "{}");
write(`${native}/bin/zkp`, "\x7fELF");
chmodSync(join(folder, native, "bin/zkp"), 0o755);

async function withWebpack(target) {
  // The build for browsers runs in Node here, where webpack finds no address of a page.
  const entry = { main: { import: application, baseUri: "file:///" } };
  const output = { path: join(folder, `webpack-${target}`), filename: "out.cjs", asyncChunks: false, publicPath: "" };
  const optimization = { minimize: false }; // takes most of the time
  const stats = await promisify(webpack)({ mode: "production", context: folder, entry, target, output, optimization });
  assert.equal(stats.toString("errors-only"), "");
  assert.doesNotMatch(stats.toString("errors-warnings"), /Module not found/);
  return join(output.path, output.filename);
}
async function withVite() {
  const { build: vite } = await import("vite");
  const outDir = join(folder, "vite");
  const build = { outDir, modulePreload: false, rollupOptions: { input: application } };
  await vite({ root: folder, logLevel: "error", configFile: false, build });
  const name = readdirSync(join(outDir, "assets")).find((name) => name.startsWith("application"));
  return join(outDir, "assets", name);
}
async function withEsbuild(platform, format) {
  const outfile = join(folder, `esbuild-${platform}.${format === "esm" ? "mjs" : "cjs"}`);
  await esbuild({ entryPoints: [application], bundle: true, format, platform, outfile });
  return outfile;
}
async function withSplitting() {
  const outdir = join(folder, "splitting");
  const options = { bundle: true, format: "esm", splitting: true, outExtension: { ".js": ".mjs" } };
  await esbuild({ entryPoints: [application], ...options, outdir });
  return join(outdir, "application.mjs");
}

const builds = {
  "webpack for browsers": () => withWebpack("web"),
  "vite for browsers": () => withVite(),
  "esbuild for browsers": () => withEsbuild("browser", "esm"),
  "esbuild with splitting for browsers": withSplitting,
  "webpack for Node": () => withWebpack("node"),
  "esbuild for Node, as ESM": () => withEsbuild("node", "esm"),
  "esbuild for Node, as CommonJS": () => withEsbuild("node", "cjs"),
};
const run = (args, env) => execFileSync(process.execPath, args, { encoding: "utf8", env: { PATH: "", ...env } }).trim();
const withoutWasm = ["--require", join(folder, "without_wasm.cjs")];

for (const [name, build] of Object.entries(builds)) {
  const inBrowser = name.endsWith("browsers");
  test(name, async (t) => {
    const bundle = await build();
    const place = inBrowser || withAddon.skip ? "nowhere" : "native";
    assert.equal(run([...withoutWasm, bundle]), place);
    if (inBrowser) assert.equal(run([bundle, "ceremony"]), "no_prover");
    await t.test("has the WebAssembly", withWasm, () => {
      const env = { ZKP_WASM: "true" };
      assert.equal(run([bundle], env), "wasm");
      if (!inBrowser) assert.equal(run([bundle, product.wasm, product.wasm.replace(/wasm$/, "zkey")], env), "23");
    });
    for (const real of inBrowser ? ["snarkjs", "snarkjs-original"] : ["snarkjs"]) {
      await t.test(`with ${real}`, async (t) => {
        write(`node_modules/${real}/package.json`, '{"type": "module", "exports": "./index.js"}');
        write(`node_modules/${real}/index.js`, 'export const powersOfTau = { exportJson: async () => "snarkjs" };');
        t.after(() => rmSync(join(folder, "node_modules", real), { recursive: true }));
        const withSnarkjs = await build();
        assert.equal(run([...withoutWasm, withSnarkjs]), place);
        if (inBrowser) assert.equal(run([withSnarkjs, "ceremony"]), "snarkjs");
      });
    }
  });
}

// test/frameworks does this with more bundlers and libraries, and in pages.
test("a bundle for Node lends the curve of its ffjavascript, whenever that is loaded", withWasm, async (t) => {
  const nodePaths = [join(top, "test/interop/node_modules")];
  const uses = {
    "terminate()": ['import "ffjavascript";', "console.log(globalThis.curve_bn128.name === 'bn128');"],
    "a group": [
      "",
      `const curve = globalThis.curve_bn128 ?? (await (await import("ffjavascript")).buildBn128());
      console.log(curve.G1.eq(curve.G1.double(curve.G1.g), curve.G1.timesScalar(curve.G1.g, 2)));`,
    ],
    "an assignment": ["", "globalThis.curve_bn128.G1 = true; console.log(globalThis.curve_bn128.G1);"],
  };
  for (const [name, [imports, use]] of Object.entries(uses)) {
    await t.test(name, async () => {
      const contents = `${imports} import { groth16 } from "zkp-network";
        groth16.fullProve({ x: 2, y: 5 }, ...process.argv.slice(2)).then(async () => {
          "use strict";
          ${use}
          await globalThis.curve_bn128.terminate();
        });`;
      const outfile = join(scratchFolder(), "bundle.cjs"); // where it finds no node_modules
      await esbuild({ stdin: { contents, resolveDir: folder }, bundle: true, platform: "node", nodePaths, outfile });
      assert.equal(run([outfile, product.wasm, product.wasm.replace(/wasm$/, "zkey")]), "true");
    });
  }
});
