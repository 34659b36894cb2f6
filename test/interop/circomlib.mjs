// Runs circomlib's own tests twice: with witnesses from circom's calculator, and with witnesses from `zkp`.
//
//   ZKP=build/release/bin/zkp node test/interop/circomlib.mjs [--all | FILE ...]
//
// FILE is a test file of circomlib, such as eddsa. By default a few that take little time. Ends with status 1 if a test
// passes with circom's calculator and fails with `zkp`, or if none of a file passes with circom's calculator.
import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join } from "node:path";
import Mocha from "mocha";
import * as snarkjs from "snarkjs";
import { compileInto } from "../harness/programs.mjs";
import { check, file, runChecks, saved, zkp } from "./tools.mjs";

const require = createRequire(import.meta.url);
const circomTester = require("circom_tester");
const { BaseTester } = require("circom_tester/common/tester");
const circomCalculator = require("circom_tester/wasm/witness_calculator");

const folder = join(dirname(require.resolve("circomlib/package.json")), "test");
const quickFiles = ["aliascheck", "comparators", "eddsaposeidon"];

// Each returns a function that calculates the witness of an object with inputs.
const calculators = {
  circom: async (wasm) => {
    const calculator = await circomCalculator(readFileSync(wasm));
    return (inputs, checks) => calculator.calculateWitness(inputs, checks);
  },
  zkp: async (wasm) => async (inputs) => {
    const witness = file("witness.wtns");
    const result = zkp("wtns", "calculate", wasm, saved("input.json", inputs), witness);
    if (result.status !== 0) throw new Error(`zkp: ${result.stderr}`);
    return snarkjs.wtns.exportJson(witness);
  },
};

// What the tests get from circom_tester: it has all their assertions, but not the calculator.
class Circuit extends BaseTester {
  constructor(name, calculateWitness) {
    super(file("."), name);
    this.calculateWitness = calculateWitness;
  }
}

const compiled = new Set();
function replaceCalculator(makeCalculator) {
  circomTester.wasm = async (path) => {
    const name = basename(path, ".circom");
    if (!compiled.has(name)) compileInto(file("."), path, "--O2"); // one test counts constraints
    compiled.add(name);
    return new Circuit(name, await makeCalculator(file(`${name}_js/${name}.wasm`)));
  };
}

// The error of each test, or null if it passed.
async function runTests(files, makeCalculator) {
  replaceCalculator(makeCalculator);
  const outcomes = new Map();
  const keep = (test, error) => {
    let title = `${basename(test.file, ".js")}: ${test.fullTitle()}`;
    while (outcomes.has(title)) title += " (again)"; // some have the same title
    outcomes.set(title, error);
  };
  const mocha = new Mocha({ reporter: class {}, timeout: 0 });
  for (const name of files) mocha.addFile(join(folder, `${name}.js`));
  await new Promise((done) => {
    mocha
      .run(done)
      .on("pass", (test) => keep(test, null))
      .on("fail", keep);
  });
  mocha.unloadFiles();
  return outcomes;
}

const passed = (outcomes) => [...outcomes.values()].filter((error) => error === null).length;

let files = process.argv.slice(2);
if (files.length === 0) files = quickFiles;
if (files[0] === "--all") files = readdirSync(folder).filter((name) => name.endsWith(".js")).map((name) => basename(name, ".js"));

await runChecks("circomlib", async () => {
  const theirs = await runTests(files, calculators.circom);
  console.log(`${passed(theirs)} of ${theirs.size} tests pass with circom's calculator`);
  for (const [title, error] of theirs) {
    if (error) console.log(`fails with circom's calculator: ${title}: ${error.message}`);
  }
  for (const name of files) {
    const works = [...theirs].some(([title, error]) => title.startsWith(`${name}: `) && error === null);
    if (!works) throw new Error(`no test of ${name} passes with circom's calculator, so there is nothing to compare`);
  }
  const ours = await runTests(files, calculators.zkp);
  console.log(`${passed(ours)} of ${ours.size} tests pass with zkp`);
  for (const [title, error] of theirs) {
    if (error) continue;
    await check(title, () => { if (ours.get(title) !== null) throw ours.get(title) ?? new Error("it did not run"); });
  }
});
