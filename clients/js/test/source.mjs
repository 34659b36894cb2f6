import { strict as assert } from "node:assert";
import { webcrypto } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";

import { build } from "esbuild";

globalThis.crypto ??= webcrypto; // for Node 18, as src/node/index.ts does

const folder = fileURLToPath(new URL("../src", import.meta.url));

/**
 * Loads a module of src/. `changes` replace text in its source: { "private/combine.ts": [["text", "other text"]] }.
 * With them, a test shows what happens without a part of the code.
 */
export async function load(module, changes = {}) {
  const missing = new Set(Object.keys(changes));
  const change = {
    name: "change",
    setup: ({ onLoad }) =>
      onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const name = relative(folder, path);
        missing.delete(name);
        let contents = readFileSync(path, "utf8");
        for (const [text, other] of changes[name] ?? []) {
          assert.equal(contents.split(text).length, 2, `${name} must have this once: ${text}`);
          contents = contents.replace(text, () => other);
        }
        return { contents, loader: "ts" };
      }),
  };
  const scratch = mkdtempSync(join(tmpdir(), "zkp-source-"));
  try {
    const outfile = join(scratch, "module.mjs");
    const options = {
      bundle: true,
      external: ["snarkjs"],
      format: "esm",
      platform: "node",
      plugins: [change],
      outfile,
    };
    await build({ entryPoints: [resolve(folder, module)], ...options });
    assert.deepEqual([...missing], [], "files that the module does not use");
    return await import(outfile);
  } finally {
    rmSync(scratch, { recursive: true });
  }
}
