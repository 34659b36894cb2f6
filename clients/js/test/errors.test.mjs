// Errors have the same reason, subject and words of snarkjs wherever a call runs, and whatever its folder is called.
import assert from "node:assert/strict";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { brokenWitness, scratchFolder, testdata } from "../../../test/harness/files.mjs";
import { inProcess, program, succeeding, withAddon, withProgram, withWasm } from "./native.mjs";

const scratch = scratchFolder();

function folderNamed(name) {
  const folder = join(scratch, name);
  mkdirSync(folder, { recursive: true });
  for (const file of ["wasm", "zkey", "r1cs", "wtns", "ptau", "sym", "mpcparams"].map((kind) => `product.${kind}`)) {
    copyFileSync(testdata(file), join(folder, file));
  }
  for (const file of ["product_0000.zkey", "powers6.ptau"]) copyFileSync(testdata(file), join(folder, file));
  for (const file of ["weigh.wasm", "weigh.r1cs", "weigh.sym", "choose-0.5.46.wasm"]) {
    copyFileSync(testdata(`programs/${file}`), join(folder, file));
  }
  writeFileSync(join(folder, "wrong.wtns"), brokenWitness(testdata("product.wtns")));
  writeFileSync(join(folder, "page"), "<html>");
  writeFileSync(join(folder, "short.zkey"), readFileSync(testdata("product.zkey")).subarray(0, 600));
  return folder;
}

/** Returns the result of each call, or the reason, the subject and the message of its error. */
function outcomesOf(calls, folder, env) {
  const script = `
    process.chdir(${JSON.stringify(folder)});
    const { groth16, plonk, powersOfTau, r1cs, wtns, zKey } = zkp;
    const [a, xy, out, print] = [[1, 2, 3, 4, 5, 6], { x: 5, y: 7 }, { type: "mem" }, console.log];
    console.log = console.warn = () => {};
    const outcomes = [];
    for (const call of [${calls.map(([call]) => `async () => ${call}`)}]) {
      outcomes.push(await call().catch(({ reason, subject, message }) => ({ reason, subject, message })));
    }
    print(JSON.stringify(outcomes));`;
  return JSON.parse(succeeding(script, { env }).stdout);
}

function assertOutcomes(calls, folder, env) {
  for (const [i, outcome] of outcomesOf(calls, folder, env).entries()) {
    const [call, wanted, words = ""] = calls[i];
    assert.equal(outcome?.message ? `${outcome.reason} ${outcome.subject}` : outcome, wanted, `${call}: ${outcome?.message}`);
    if (words) assert.match(outcome.message, RegExp(words), `${call}: ${outcome.message}`);
  }
}

const WITNESS_CALLS = [
  (inputs) => `wtns.calculate(${inputs}, "weigh.wasm", out)`,
  (inputs) => `wtns.calculate(${inputs}, "weigh.wasm", out, { logSetSignal() {} })`,
  (inputs) => `groth16.fullProve(${inputs}, "weigh.wasm", "weigh.zkey")`,
];
const WRONG_INPUTS = [
  [
    "{ a, b: 256 }",
    "unsatisfied inputs",
    /^Error: Assert Failed. Error in template Range_0 line: 7\nError in template Weigh_1 line: 25\n$/,
  ],
  ["{ a }", "wrong_input inputs", /Not all inputs have been set. Only 6 out of 7\). Missing: b$/],
  ["{ a: [1], b: 1 }", "wrong_input inputs", "Not enough values for input signal a"],
  ["{ a, b: [1, 2] }", "wrong_input inputs", "Too many values for input signal b"],
  ["{ a, b: 1, c: 1 }", "wrong_input inputs", "Too many values for input signal c"],
  ["{ a, b: 1.5 }", "wrong_input inputs"],
  ["{ a, b: Promise.resolve(1) }", "wrong_input inputs", "the input 'b' has a value that is not an integer"],
];

const PROVING = [
  ['zKey.newZKey("weigh.r1cs", "6.ptau", "weigh.zkey").then(() => true)', true],
  ...WITNESS_CALLS.flatMap((callWith) => WRONG_INPUTS.map(([inputs, ...wanted]) => [callWith(inputs), ...wanted])),
  ['groth16.fullProve(xy, "product.wasm", "absent.zkey")', "missing_file zkey"],
  ['groth16.fullProve(xy, "absent.wasm", "product.zkey")', "missing_file wasm"],
  ['groth16.fullProve(xy, "product.wasm", "page")', "wrong_file zkey"],
  ['groth16.fullProve(xy, "page", "product.zkey")', "wrong_file wasm"],
  ['groth16.fullProve(xy, "product.wasm", "short.zkey")', "damaged_file zkey"],
  ['plonk.fullProve(xy, "product.wasm", "product.zkey")', "wrong_file zkey"],
  ['groth16.prove("product.zkey", "wrong.wtns")', "unsatisfied wtns"],
  ['groth16.prove("weigh.zkey", "product.wtns")', "mismatch wtns", /Invalid witness length. Circuit: \d+, witness: \d+/],
  ['groth16.fullProve(xy, "product.wasm", "weigh.zkey")', "mismatch wasm", "Invalid witness length"],
  ['groth16.prove("product.zkey", "absent.wtns")', "missing_file wtns"],
  ['wtns.calculate(xy, "absent.wasm", out)', "missing_file wasm"],
  ['wtns.calculate(xy, "product.r1cs", out)', "wrong_file wasm"],
  ['wtns.calculate(xy, "product.wasm", "absent/product.wtns")', "io_error undefined"],
  ['groth16.verify("verification_key.json", [], {})', "wrong_file verification_key"],
  ['wtns.explain({ inputs: xy, wasm: "product.wasm" })', "undefined undefined", "got no input and no sym"],
  ['wtns.explain({ input: { a, b: 256 }, wasm: "weigh.wasm", sym: "product.sym" })', "mismatch undefined"],
  ['wtns.exportJson("page")', "wrong_file wtns"],
  ['r1cs.info("absent.r1cs")', "missing_file r1cs"],
  ['zKey.exportVerificationKey("short.zkey")', "damaged_file zkey"],
];

const COMMANDS = [
  ['wtns.check("product.r1cs", "product.wtns")', true],
  ['wtns.check("product.r1cs", "wrong.wtns")', false],
  ['wtns.check("weigh.r1cs", "product.wtns")', false],
  ['wtns.check("product.r1cs", "absent.wtns")', "missing_file wtns"],
  ['wtns.check("page", "product.wtns")', "wrong_file r1cs"],
  ['zKey.verifyFromR1cs("product.r1cs", "product.ptau", "product.zkey")', true],
  ['zKey.verifyFromR1cs("product.r1cs", "6.ptau", "product.zkey")', false],
  ['zKey.verifyFromInit("product_0000.zkey", "product.ptau", "short.zkey")', "damaged_file zkey"],
  ['zKey.newZKey("weigh.r1cs", "product.ptau", out)', -1],
  ['zKey.newZKey("product.r1cs", "powers6.ptau", out)', -1],
  ['zKey.newZKey("product.r1cs", "absent.ptau", out)', "missing_file ptau"],
  ['zKey.contribute("product.zkey", out).then((hash) => hash.length)', 64],
  ['zKey.importBellman("product_0000.zkey", "product.mpcparams", out)', true],
  ['zKey.importBellman("product_0000.zkey", "absent", out)', "missing_file mpcparams"],
  ['powersOfTau.beacon("absent.ptau", out, "", "0a", 10)', "missing_file ptau"],
];

const PREPARE = [['powersOfTau.preparePhase2("powers6.ptau", "6.ptau")', null]];
const WORDS_OF_MESSAGES =
  "uncompressed/x: cannot open/it is incomplete/interrupted/the prime of/use snarkjs for it/a ceremony of 2^/" +
  "nobody can contribute/in the parameters/anyone can forge proofs/verification key";

for (const [place, needs, env] of [
  ["the addon", withAddon.skip ? withAddon : withProgram, { PATH: join(program, "..") }],
  ["WebAssembly", withWasm, { ZKP_WASM: "true" }],
]) {
  test(`errors of ${place} have reasons, subjects and snarkjs' words`, needs, () => {
    assertOutcomes([...PREPARE, ...PROVING, ...COMMANDS], folderNamed(place), env);
  });

  test(`${place} gives the same results in a folder that is named like our messages`, needs, () => {
    assertOutcomes([...PREPARE, ...PROVING, ...COMMANDS], folderNamed(`${place}/${WORDS_OF_MESSAGES}`), env);
  });
}

test("a missing key and a failed assertion have the code native", inProcess, () => {
  const calls = [
    ['groth16.fullProve(xy, "product.wasm", "absent.zkey").catch(({ code }) => code)', "native"],
    ['wtns.calculate({ a, b: 256 }, "weigh.wasm", out).catch(({ code }) => code)', "native"],
  ];
  assertOutcomes(calls, folderNamed("codes"));
});

test("the names of the inputs are read once for all refusals", withAddon.skip ? withAddon : withProgram, () => {
  const folder = folderNamed("once");
  writeFileSync(join(folder, "zkp"), `#!/bin/sh\necho >>calls\nexec "${program}" "$@"\n`, { mode: 0o755 });
  const calls = [
    ['wtns.calculate({ a }, "weigh.wasm", out)', "wrong_input inputs", /Missing: b$/],
    ['wtns.calculate({ b: 1 }, "weigh.wasm", out)', "wrong_input inputs", /Missing: a$/],
  ];
  assertOutcomes(calls, folder, { ZKP_PROGRAM: join(folder, "zkp") });
  assert.equal(readFileSync(join(folder, "calls"), "utf8"), "\n");
});

test("an ffjavascript that cannot be read does not fail a proof", inProcess, () => {
  const folder = folderNamed("unreadable");
  mkdirSync(join(folder, "node_modules/ffjavascript"), { recursive: true });
  writeFileSync(join(folder, "node_modules/ffjavascript/package.json"), "");
  const calls = [
    ['(process.argv[1] = require("node:path").resolve("page")) !== ""', true], // The search begins at the script.
    ['groth16.fullProve(xy, "product.wasm", "product.zkey").then(() => true)', true],
  ];
  assertOutcomes(calls, folder);
});
