// Copies what build.mjs has written into the folder of a package, without the addon of this machine. Adds the licences
// of what that contains, and the files of snarkjs that scripts name by their paths.
//
//   node clients/js/assemble.mjs FOLDER
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";

const dist = fileURLToPath(new URL("dist", import.meta.url));
const templates = fileURLToPath(new URL("../../api/solidity", import.meta.url));
const folder = process.argv[2];

rmSync(join(folder, "dist"), { recursive: true, force: true });
cpSync(dist, join(folder, "dist"), { recursive: true, filter: (path) => !basename(path).startsWith("zkp.node") });
cpSync(fileURLToPath(new URL("NOTICES.txt", import.meta.url)), join(folder, "dist/NOTICES.txt"));
mkdirSync(join(folder, "build"), { recursive: true });
// The script for pages loads the others from its own folder.
for (const name of readdirSync(dist).filter((name) => /^(snarkjs\.min|ejs|zkp-wasm.*|zkp-worker)\.js$/.test(name))) {
  cpSync(join(dist, name), join(folder, "build", name));
}
/** Tools know one template for each proof system, so it has the contracts of both curves. @param {string} system */
function templateOf(system) {
  const [forBn254, forBls] = ["", "_bls12381"].map((curve) => join(templates, `verifier_${system}${curve}.sol.ejs`));
  const usual = readFileSync(forBn254, "utf8");
  if (!existsSync(forBls)) return usual;
  return `<% if (locals.curve == "bls12381") { -%>\n${readFileSync(forBls, "utf8")}<% } else { -%>\n${usual}<% } -%>\n`;
}
// Tools look for them in the package's folder, or beside the folder of require.resolve("snarkjs").
for (const place of ["templates", "dist/templates"]) {
  mkdirSync(join(folder, place), { recursive: true });
  for (const system of ["groth16", "plonk", "fflonk"]) {
    writeFileSync(join(folder, place, `verifier_${system}.sol.ejs`), templateOf(system));
  }
}
writeFileSync(join(folder, "cli.js"), '#!/usr/bin/env node\nimport("./dist/cjs/cli.cjs");\n', { mode: 0o755 });
writeFileSync(join(folder, "build/cli.cjs"), '#!/usr/bin/env node\nrequire("../dist/cjs/cli.cjs");\n', { mode: 0o755 });
