// Writes the package.json at the top of the repository, which npm reads when it installs from a git URL. Its sources are
// the client's package.json and the version in CMakeLists.txt.
//
//   node clients/js/manifest.mjs [--check]
import { readFileSync, writeFileSync } from "node:fs";

const target = new URL("../../package.json", import.meta.url);
const client = JSON.parse(readFileSync(new URL("package.json", import.meta.url), "utf8"));
const manifest = {
  ...client,
  version: /^project\(.* VERSION ([\d.]+)/m.exec(readFileSync(new URL("CMakeLists.txt", target), "utf8"))?.[1],
  type: undefined, // It would apply to every script in a clone.
  bin: { ...client.bin, snarkjs: undefined }, // In a clone, `npx snarkjs` must run the real one.
  files: client.files.filter((/** @type {string} */ name) => name !== "src"),
  scripts: { prepare: "node clients/js/prepare.mjs" },
  devDependencies: undefined, // prepare.mjs installs them from the client's lock file.
};
const text = `${JSON.stringify(manifest, null, 2)}\n`;

if (!process.argv.includes("--check")) {
  writeFileSync(target, text);
} else if (readFileSync(target, "utf8") !== text) {
  console.error("package.json is stale: edit clients/js/package.json, and run `node clients/js/manifest.mjs`");
  process.exitCode = 1;
}
