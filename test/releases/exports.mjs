// Prints what the built JavaScript package in a folder offers: values, types, their members, and environment variables.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const file = (name) => join(process.argv[2], name);
const require = createRequire(file("package.json"));

const entries = {
  import: await import(pathToFileURL(file("dist/node.js"))),
  require: require(file("dist/cjs/node.js")),
  browser: await import(pathToFileURL(file("dist/browser.js"))),
};
for (const [entry, values] of Object.entries(entries)) {
  for (const [name, value] of Object.entries(values)) console.log(`export ${entry} ${name} ${typeof value}`);
}
for (const [name] of readFileSync(file("dist/node.js"), "utf8").matchAll(/\bZKP_[A-Z_]+/g)) {
  console.log(`variable JavaScript ${name}`);
}

const ts = require("typescript");
const program = ts.createProgram([file("dist/api.d.ts")], { module: ts.ModuleKind.NodeNext, types: [] });
const checker = program.getTypeChecker();
const isOursAndPublic = ({ declarations = [] }) =>
  declarations.every(
    (node) =>
      !program.isSourceFileDefaultLibrary(node.getSourceFile()) &&
      !(ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Private),
  );

function print(name, symbol, depth) {
  console.log(`declaration ${name}`);
  if (symbol.flags & ts.SymbolFlags.Alias) symbol = checker.getAliasedSymbol(symbol);
  const isType = symbol.flags & ts.SymbolFlags.Type;
  const type = isType ? checker.getDeclaredTypeOfSymbol(symbol) : checker.getTypeOfSymbol(symbol);
  for (const { parameters } of type.getCallSignatures()) {
    for (let i = 1; i <= parameters.length; ++i) console.log(`declaration ${name} argument ${i}`);
  }
  if (depth === 0) return;
  for (const member of type.getProperties().filter(isOursAndPublic)) print(`${name}.${member.name}`, member, depth - 1);
}

const api = checker.getSymbolAtLocation(program.getSourceFile(file("dist/api.d.ts")));
for (const symbol of checker.getExportsOfModule(api)) print(symbol.name, symbol, 1);
