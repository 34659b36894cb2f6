// Prints the values that the built JavaScript package in a folder exports, and the environment variables that it reads.
//
//   node exports.mjs FOLDER
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const file = (name) => join(process.argv[2], name);
const read = (name) => readFileSync(file(name), "utf8");
const require = createRequire(file("package.json"));
const { node, default: browser } = JSON.parse(read("package.json")).exports["."];

// The members of classes are left to types.mjs, because only the declarations say which are private.
function print(place, value) {
  console.log(`${place} ${typeof value}`);
  if (typeof value !== "object") return;
  for (const [name, member] of Object.entries(value)) print(`${place}.${name}`, member);
}

const entries = {
  import: await import(pathToFileURL(file(node.import.default))),
  require: require(file(node.require.default)),
  browser: await import(pathToFileURL(file(browser.default))),
  script: new Function(`${read("dist/snarkjs.min.js")}\nreturn snarkjs;`)(),
};
for (const [entry, values] of Object.entries(entries)) {
  for (const [name, value] of Object.entries(values)) print(`export ${entry} ${name}`, value);
}
for (const [, name] of read(node.import.default).matchAll(/(?:"|env\.)(ZKP_[A-Z_]+)/g)) {
  console.log(`variable JavaScript ${name}`);
}
