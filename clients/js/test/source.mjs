import { strict as assert } from "node:assert";
import { readFileSync, symlinkSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";

import { build } from "esbuild";

import { bytesOf, scratchFolder, toWtns } from "../../../test/harness/files.mjs";
import { addonPath } from "./native.mjs";
import { product } from "./product.mjs";

const folder = fileURLToPath(new URL("../src", import.meta.url));

/**
 * Loads a module of src/. `changes` replace text in its source: { "network/private/prove.ts": [["text", "other text"]] }.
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
  const scratch = scratchFolder();
  symlinkSync(addonPath, join(scratch, "zkp.node")); // the module looks beside itself, as dist/node.js does
  const outfile = join(scratch, "module.mjs");
  const options = { bundle: true, external: ["snarkjs"], format: "esm", platform: "node", plugins: [change], outfile };
  await build({ entryPoints: [resolve(folder, module)], ...options });
  assert.deepEqual([...missing], [], "files that the module does not use");
  return import(outfile);
}

/** split() of private proving, for the values of a witness of `product`. */
export async function loadShares() {
  const exported = '"../network/private/shares.js"; export { BN254 } from "../base/curves.js"';
  const { split, BN254 } = await load("node/index.ts", { "node/index.ts": [['"../api.js"', exported]] });
  return { split: (witness, r1cs = readFileSync(product.r1cs)) => split(r1cs, toWtns(bytesOf(witness)), BN254) };
}
