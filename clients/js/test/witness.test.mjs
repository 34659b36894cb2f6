// One calculator runs a witness program, whatever its prime, and the caller gets that calculator's error.
import assert from "node:assert/strict";
import { test } from "node:test";

import { scratchFolder } from "../../../test/harness/files.mjs";
import { compileTextInto } from "../../../test/harness/programs.mjs";
import { addonPath, PROVERS, runScript, withAddon, zkey } from "./native.mjs";
import { product } from "./product.mjs";

const text = JSON.stringify;
const folder = scratchFolder();
const DIVIDE = `pragma circom 2.0.0;
template Divide() { signal input x; signal input y; signal output z; log("once"); z <-- x \\ y; assert(x != 13); }
component main = Divide();`;

const compile = (prime) => compileTextInto(folder, prime, DIVIDE, "--prime", prime).wasm;
const programs = { bn128: compile("bn128"), goldilocks: compile("goldilocks") };

/** Returns the lines of log(), and after them the output, or the reason and the subject of the error. */
function linesOf(inputs, wasm, env, before = "") {
  const script = `${before}
    const file = { type: "mem" };
    const calculated = zkp.wtns.calculate(${text(inputs)}, ${text(wasm)}, file).then(() => zkp.wtns.exportJson(file));
    console.log(await calculated.then((values) => String(values[1]), ({ reason, subject }) => \`\${reason} \${subject}\`));`;
  return runScript(script, { env }).stdout.trim().split("\n");
}

for (const [prover, needs, env] of PROVERS) {
  for (const [prime, wasm] of Object.entries(programs)) {
    test(`with ${prover}, a program for ${prime} runs once, and its failures have reasons`, needs, () => {
      assert.deepEqual(linesOf({ x: 12, y: 4 }, wasm, env), ["once", "3"]);
      assert.deepEqual(linesOf({ x: 13, y: 4 }, wasm, env), ["once", "unsatisfied inputs"]);
      assert.deepEqual(linesOf({ x: 12, y: 0 }, wasm, env), ["once", "program_failed wasm"]);
      assert.deepEqual(linesOf({ x: 12 }, wasm, env), ["wrong_input inputs"]);
    });
  }

  test(`${prover} refuses to prove with a program for another prime`, needs, () => {
    const proof = `zkp.groth16.fullProve({ x: 12, y: 4 }, ${text(programs.goldilocks)}, ${text(zkey)})`;
    const { stdout } = runScript(`await ${proof}.catch(({ reason, subject }) => console.log(reason, subject));`, { env });
    assert.equal(stdout, "unsupported_curve wasm\n");
  });
}

test("no other calculator hides an error of the addon", withAddon, () => {
  const error = 'Object.assign(new Error("failed"), { reason: "program_failed", subject: "wasm" })';
  const failing = `require(${text(addonPath)}).calculateWitness = () => Promise.reject(${error});`;
  assert.deepEqual(linesOf({ x: 5, y: 7 }, product.wasm, {}, failing), ["program_failed wasm"]);
});
