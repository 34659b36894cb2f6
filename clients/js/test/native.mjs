// What the tests of native proving share.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

import { scratchFolder, testdata } from "../../../test/harness/files.mjs";
import { compileTextInto } from "../../../test/harness/programs.mjs";
import { product } from "./product.mjs";

export const dist = fileURLToPath(new URL("../dist/", import.meta.url));
export const addonPath = join(dist, "zkp.node");
export const program = resolve(process.env.ZKP || join(dist, "../../../build/release/bin/zkp"));
const [hasAddon, hasProgram] = [addonPath, program].map(existsSync);
const hasWasm = !existsSync(join(dist, "wasm.missing"));

// The options of tests, by what they need.
export const withAddon = { skip: !hasAddon && "it is about the addon, and there is no dist/zkp.node" };
export const withProgram = { skip: !hasProgram && "it is about the program zkp, and there is none: set ZKP" };
export const withWasm = { skip: !hasWasm && "the client was built without WebAssembly: run scripts/wasm" };
export const inProcess = { skip: !hasAddon && !hasWasm && "the client has neither the addon nor WebAssembly" };
export const withCommands = { skip: !hasProgram && !hasWasm && "there is neither the program zkp nor WebAssembly" };

/** The name of each prover, the options of its tests, and the variables that choose it. */
export const PROVERS = [
  ["the addon", withAddon, {}],
  ["WebAssembly", withWasm, { ZKP_WASM: "true" }],
];

export const zkey = testdata("product.zkey");
export const verificationKey = readFileSync(product.verification_key, "utf8");

// A key as long as product.zkey, whose proofs verification_key.json rejects: the key before the contribution.
export const otherKey = (() => {
  const first = readFileSync(testdata("product_0000.zkey"));
  let end = 12;
  while (first.readUInt32LE(end) !== 10) end += 12 + first.readUInt32LE(end + 4);
  return Buffer.concat([first.subarray(0, end), product.zkeyBytes.subarray(end)]);
})();

/** Returns a copy that is alone in its folder. A loaded key keeps its cache, so tests of caches do not share a key. */
export function copyOfKey(original = zkey) {
  const copy = join(scratchFolder("a key "), "circuit.zkey");
  copyFileSync(original, copy);
  return copy;
}

// The constraints of product.circom, so its key fits.
const SLOW = `pragma circom 2.0.0;
function count(n) { var i = 0; while (i != n) { i++; } return i; }
template Slow() {
  signal input x;
  signal input y;
  signal output z;
  signal alias;
  signal product;
  alias <== x;
  product <== x * y;
  z <== product * alias + 3;
  for (var i = 0; i < x; i++) { log("line", i); }
  assert(count(y) != 13);
}
component main = Slow();`;

let slow;
/** A witness program that logs x lines, and then counts to y. So it never ends for y = -1. It refuses y = 13. */
export const slowWasm = () => (slow ??= compileTextInto(scratchFolder(), "slow", SLOW).wasm);

/** Runs a script that has the package as `zkp`. Only `env` chooses the prover. */
export function runScript(script, { env = {}, main = join(dist, "cjs/node.js") } = {}) {
  const program = `const zkp = require(${JSON.stringify(main)}); (async () => { ${script} })()`;
  // The time limit only ends a process that hangs.
  const options = { encoding: "utf8", env: { PATH: "/usr/bin:/bin", ...env }, timeout: 120_000, killSignal: "SIGKILL" };
  const { status, signal, stdout, stderr } = spawnSync(process.execPath, ["-e", program], options);
  assert.equal(signal, null, stderr);
  return { status, stdout, stderr };
}

/** Does the same with a script that must succeed. */
export function succeeding(script, options) {
  const { status, stdout, stderr } = runScript(script, options);
  assert.equal(status, 0, stderr);
  return { stdout, stderr };
}
