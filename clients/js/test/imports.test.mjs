import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

const source = fileURLToPath(new URL("../src", import.meta.url));
const modules = readdirSync(source, { recursive: true }).filter((name) => name.endsWith(".ts"));

const importsOf = (name) =>
  [...readFileSync(join(source, name), "utf8").matchAll(/\b(?:from |import |import\()"(\.[^"]*)\.js"/g)].map(([, path]) =>
    join(dirname(name), `${path}.ts`),
  );

test("no module imports itself through others, not even for types", () => {
  const checked = new Set();
  const visit = (name, importers) => {
    assert.ok(!importers.includes(name), `a cycle: ${[...importers, name].join(" -> ")}`);
    if (checked.has(name)) return;
    for (const imported of importsOf(name)) visit(imported, [...importers, name]);
    checked.add(name);
  };
  assert.ok(importsOf("api.ts").includes(join("base", "connection.ts")), "the test sees imports of types");
  for (const name of modules) visit(name, []);
});

test("a part imports only the parts that README.md lists above it", () => {
  const parts = ["base", "formats", "provers", "network", "snarkjs", "api.ts", "browser", "node", "cli"];
  const rankOf = (name) => parts.indexOf(name.split(sep)[0]);
  for (const name of modules) {
    assert.ok(rankOf(name) >= 0, `${name} is in none of the parts`);
    for (const imported of importsOf(name)) assert.ok(rankOf(imported) <= rankOf(name), `${name} imports ${imported}`);
  }
});
