// Writes dist/: for Node, for bundlers, for <script> (as snarkjs.min.js does, it defines `snarkjs`), and the types; and
// in dist/cjs/ what require() needs, and the commands. The files contain what is used of @noble and ejs, so the
// package has no dependencies.
import { execFileSync } from "node:child_process";
import { cpSync, rmSync, writeFileSync } from "node:fs";

import { build } from "esbuild";

rmSync("dist", { recursive: true, force: true });
for (const folder of ["dist", "dist/cjs"]) {
  execFileSync("node_modules/.bin/tsc", ["--outDir", folder], { stdio: "inherit" });
}
writeFileSync("dist/package.json", '{"type": "module"}\n');
writeFileSync("dist/cjs/package.json", '{"type": "commonjs"}\n');
// Bundlers accept that a package is missing if it is in a require() in a `try`. Vite does not accept it in an import.
const attempts = ["snarkjs-original", "snarkjs"].map((name) => `  try { return require("${name}"); } catch {}\n`);
writeFileSync("dist/snarkjs.cjs", `exports.find = () => {\n${attempts.join("")}};\n`);

const external = ["./snarkjs.cjs"];
const common = { bundle: true, external, target: "es2022", legalComments: "inline", logLevel: "warning" };
const node = { ...common, entryPoints: ["src/node/index.ts"], platform: "node" };
await build({ ...node, format: "esm", outfile: "dist/node.js" });
const cjs = { ...node, format: "cjs", define: { "import.meta.url": "undefined" } };
await build({ ...cjs, outfile: "dist/cjs/node.js" });
// Libraries look for cli.cjs beside require.resolve("snarkjs").
await build({ ...cjs, entryPoints: ["src/command/snarkjs.ts"], outfile: "dist/cjs/cli.cjs" });
await build({ ...cjs, entryPoints: ["src/command/main.ts"], outfile: "dist/cjs/command.cjs" });
// Pages load ejs when they first render a contract.
const forPages = { ...common, platform: "browser", minify: true };
const banner = { js: "/*! EJS, by Matthew Eernisse, under the Apache License 2.0 */" };
await build({ ...forPages, entryPoints: ["ejs"], format: "esm", banner, outfile: "dist/ejs.js" });
cpSync("node_modules/ejs/LICENSE", "dist/ejs.LICENSE");
const ejs = {
  name: "ejs",
  setup: ({ onResolve }) => onResolve({ filter: /^ejs$/ }, () => ({ path: "./ejs.js", external: true })),
};
const browser = { ...forPages, entryPoints: ["src/browser/index.ts"], plugins: [ejs] };
await build({ ...browser, format: "esm", outfile: "dist/browser.js" });
await build({ ...browser, format: "iife", globalName: "snarkjs", outfile: "dist/snarkjs.min.js" });
