// What test runners need of the package. `scripts/ci clients frameworks` tries the real ones.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { test } from "node:test";

import * as imported from "../dist/node.js";
import { withWasm } from "./native.mjs";
import { product } from "./product.mjs";

const require = createRequire(import.meta.url);
const main = require.resolve("../dist/cjs/node.js");
const NAMESPACES = ["groth16", "plonk", "fflonk", "powersOfTau", "r1cs", "wtns", "zKey", "curves"];

test("mocks can see and replace each function", () => {
  const required = require(main);
  for (const object of [required, ...NAMESPACES.flatMap((name) => [required[name], imported[name]])]) {
    for (const name of Object.keys(object)) assert.equal(Object.getOwnPropertyDescriptor(object, name).writable, true, name);
  }
});

test("proves and verifies without the globals that jsdom lacks", withWasm, () => {
  const files = [product.wasm, product.wasm.replace(/wasm$/, "zkey")];
  const script = `
    for (const name of ["TextEncoder", "TextDecoder", "MessageChannel", "ReadableStream", "Blob"]) delete globalThis[name];
    const { groth16 } = require(${JSON.stringify(main)});
    const key = require(${JSON.stringify(product.verification_key)});
    groth16.fullProve({ x: 2, y: 5 }, ...${JSON.stringify(files)})
      .then(({ proof, publicSignals }) => groth16.verify(key, publicSignals, proof)).then(console.log);`;
  assert.equal(execFileSync(process.execPath, ["-e", script], { encoding: "utf8" }), "true\n");
});
