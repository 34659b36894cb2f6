// What the tests of native proving share.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

import { product } from "./product.mjs";

export const interop = createRequire(new URL("../../../test/interop/", import.meta.url));
export const dist = fileURLToPath(new URL("../dist/", import.meta.url));
export const addonPath = join(dist, "zkp.node");
/** The options of a test that needs the addon. */
export const withAddon = { skip: !existsSync(addonPath) && "there is no dist/zkp.node" };

export const testdata = (name) => join(dirname(product.wasm), name);
export const zkey = testdata("product.zkey");
export const verificationKey = readFileSync(product.verification_key, "utf8");

export function scratchFolder() {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "zkp-native-")));
  process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
  return folder;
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
export function slowWasm() {
  if (!slow) {
    const cwd = scratchFolder();
    writeFileSync(join(cwd, "slow.circom"), SLOW);
    const circom = interop.resolve("circom2/cli.js");
    execFileSync(process.execPath, [circom, "slow.circom", "--wasm"], { cwd, stdio: "pipe" });
    slow = join(cwd, "slow_js/slow.wasm");
  }
  return slow;
}

/** Runs a script that has the package as `zkp`. Only `env` chooses the prover. */
export function runScript(script, { env = {}, main = join(dist, "cjs/node.js") } = {}) {
  const program = `const zkp = require(${JSON.stringify(main)}); (async () => { ${script} })()`;
  // The time limit only ends a process that hangs.
  const options = { encoding: "utf8", env: { PATH: "/usr/bin:/bin", ...env }, timeout: 120_000, killSignal: "SIGKILL" };
  const { status, signal, stdout, stderr } = spawnSync(process.execPath, ["-e", program], options);
  assert.equal(signal, null, stderr);
  return { status, stdout, stderr };
}
