// Copies what build.mjs has written into the folder of a package, without the addon of this machine. Adds the licences
// of what that contains, and the files of snarkjs that scripts name by their paths.
//
//   node clients/js/assemble.mjs FOLDER
import { cpSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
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
// Tools look for them in the package's folder, or beside the folder of require.resolve("snarkjs").
for (const place of ["templates", "dist/templates"]) {
  cpSync(templates, join(folder, place), {
    recursive: true,
    filter: (path) => path === templates || path.endsWith(".ejs"),
  });
}
writeFileSync(join(folder, "cli.js"), '#!/usr/bin/env node\nimport("./dist/cjs/cli.cjs");\n', { mode: 0o755 });
writeFileSync(join(folder, "build/cli.cjs"), '#!/usr/bin/env node\nrequire("../dist/cjs/cli.cjs");\n', { mode: 0o755 });
