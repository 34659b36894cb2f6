// Each prover has its own way to pass on the flaws of a key. test/interop/forgeable.mjs has all kinds of unsafe keys.
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { scratchFolder, testdata } from "../../../test/harness/files.mjs";
import { interop } from "../../../test/harness/programs.mjs";
import { dist, inProcess, program, PROVERS, succeeding, withCommands, withProgram } from "./native.mjs";

const [firstKey, plonkKey, witness, r1cs, ptau] = ["_0000.zkey", "_plonk.zkey", ".wtns", ".r1cs", ".ptau"].map((ending) =>
  JSON.stringify(testdata(`product${ending}`)),
);

const countOfWarnings = ({ stderr }) => stderr.match(/anyone can forge/g)?.length ?? 0;

for (const [prover, needs, env] of PROVERS) {
  test(`${prover} warns about an unsafe key, once`, needs, () => {
    const script = `for (const _ of [1, 2]) await zkp.groth16.prove(${firstKey}, ${witness});`;
    assert.equal(countOfWarnings(succeeding(script, { env })), 1);
  });
}

test("verify refuses a key although an unused point of the key is damaged", inProcess, () => {
  const script = `const key = await zkp.zKey.exportVerificationKey(${firstKey}, { warn() {} });
    key.IC[1] = ["1", "1", "1"];
    await zkp.groth16.verify(key, ["0"], { pi_a: key.vk_alpha_1, pi_b: key.vk_beta_2, pi_c: key.IC[0] }).catch((error) => console.log(error.reason));`;
  assert.equal(succeeding(script).stdout, "unsafe_key\n");
});

test("zKey.verifyFromR1cs says why it refuses a key with only a beacon, and a variable accepts it", withCommands, () => {
  const script = `const key = { type: "mem" };
    await zkp.zKey.beacon(${firstKey}, key, "", "5eed", 10, { warn() {} });
    console.log(await zkp.zKey.verifyFromR1cs(${r1cs}, ${ptau}, key));`;
  const env = withProgram.skip ? {} : { ZKP_PROGRAM: program };
  const refused = succeeding(script, { env });
  assert.deepEqual([refused.stdout, countOfWarnings(refused)], ["false\n", 1]);
  assert.equal(succeeding(script, { env: { ...env, ZKP_ALLOW_INSECURE_SETUP: "true" } }).stdout, "true\n");
});

/** A copy of the client that has neither the addon nor the commands in WebAssembly, beside the real snarkjs. */
function withOnlySnarkjs() {
  const folder = scratchFolder();
  cpSync(join(dist, "cjs"), join(folder, "cjs"), { recursive: true, filter: (path) => !/wasm|zkp\.cjs$/.test(path) });
  return { folder, main: join(folder, "cjs/node.js"), env: { NODE_PATH: join(interop.resolve("snarkjs"), "../../..") } };
}

test("snarkjs makes no proof, verdict on a proof or contract in place of a missing prover", () => {
  const [key, proof] = ["verification_key", "proof"].map((name) => `require(${JSON.stringify(testdata(`${name}.json`))})`);
  const script = `for (const call of [
      () => zkp.plonk.prove(${plonkKey}, ${witness}),
      () => zkp.groth16.verify(${key}, ["178"], ${proof}),
      () => zkp.zKey.exportVerificationKey(${plonkKey}),
      () => zkp.zKey.exportSolidityVerifier(${plonkKey}, { plonk: "true" }),
    ]) console.log(await call().catch((error) => error.code));
    // Only call data with a point that is neither affine nor infinity needs the prover.
    const infinite = { pi_a: ["0", "1", "0"], pi_b: [[0, 0], [1, 0], [0, 0]], pi_c: [1, 2] };
    console.log(JSON.parse(\`[\${await zkp.groth16.exportSolidityCallData(infinite, [7n])}]\`).flat(2).map(Number).join(""));
    await globalThis.curve_bn128?.terminate();`;
  const { main, env } = withOnlySnarkjs();
  const { stdout } = succeeding(script, { main, env: { ...env, ZKP_ALLOW_INSECURE_SETUP: "true" } });
  assert.equal(stdout, `${"no_prover\n".repeat(4)}000000127\n`);
});

test("snarkjs judges a ceremony only if the caller does without the check, and destroys no key", () => {
  const { folder, main, env } = withOnlySnarkjs();
  const copy = join(folder, "copy.zkey");
  cpSync(testdata("product.zkey"), copy);
  const calls = `for (const call of [
      () => zkp.powersOfTau.verify(${ptau}),
      () => zkp.zKey.verifyFromR1cs(${r1cs}, ${ptau}, ${JSON.stringify(copy)}),
      () => zkp.zKey.newZKey(${r1cs}, ${ptau}, ${JSON.stringify(copy)}),
    ]) console.log(String(await call().catch((error) => /ZKP_\\w+|does not replace/.exec(error.message))));
    await globalThis.curve_bn128?.terminate();`;
  const others = "does not replace\n";
  assert.equal(succeeding(calls, { main, env }).stdout, "ZKP_ALLOW_INSECURE_SETUP\n".repeat(2) + others);
  assert.equal(succeeding(calls, { main, env: { ...env, ZKP_ALLOW_INSECURE_SETUP: "on" } }).stdout, "true\n".repeat(2) + others);
});
