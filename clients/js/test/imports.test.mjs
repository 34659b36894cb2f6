import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import typescript from "typescript";

const source = fileURLToPath(new URL("../src", import.meta.url));

const importsOf = (name) =>
  typescript
    .preProcessFile(readFileSync(join(source, name), "utf8"))
    .importedFiles.filter(({ fileName }) => /^\..*\.js$/.test(fileName))
    .map(({ fileName }) => join(dirname(name), fileName.replace(/js$/, "ts")));

test("no module imports itself through others, not even for types", () => {
  const checked = new Set();
  const visit = (name, importers) => {
    assert.ok(!importers.includes(name), `a cycle: ${[...importers, name].join(" -> ")}`);
    if (checked.has(name)) return;
    for (const imported of importsOf(name)) visit(imported, [...importers, name]);
    checked.add(name);
  };
  assert.ok(importsOf("api.ts").includes("base/connection.ts"), "the test sees imports of types");
  for (const name of readdirSync(source, { recursive: true })) {
    if (name.endsWith(".ts")) visit(name, []);
  }
});
