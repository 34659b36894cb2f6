// The explanations of `zkp wtns debug`, `zkp wtns check --sym` and the JavaScript client. snarkjs reads the constraints,
// and calculates the true value of each signal with the program of a copy of the circuit that has no checks.
//
//   ZKP=build/release/bin/zkp node test/interop/explain.mjs [--all]      --all adds the circuits that take long to compile
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { inspect } from "node:util";
import { gzipSync } from "node:zlib";
import * as snarkjs from "snarkjs";
import { bytesOf, R, top, toWtns } from "../harness/files.mjs";
import { compileInto, zkpProgram } from "../harness/programs.mjs";
import { witnessOf } from "./like_snarkjs/places.mjs";
import { mistakes } from "./mistakes.mjs";
import { check, circuitPath, file, here, linkNamedSnarkjs, runChecks, saved, zkp } from "./tools.mjs";

const LEVELS = ["O0", "O1", "O2"];

// The scratch folder is a project: its sources are in circuits/, and circom's files in build/LEVEL/.
const filesOf = (name, level) => {
  const path = (rest) => file(`build/${level}/${name}${rest}`);
  return { wasm: path(`_js/${name}.wasm`), sym: path(".sym"), r1cs: path(".r1cs") };
};

function compile(name, level, source = circuitPath(name)) {
  const copy = file(`circuits/${name}.circom`);
  if (!existsSync(copy)) copyFileSync(circuitPath(name), copy); // A later copy would be newer than the other levels.
  mkdirSync(file(`build/${level}`), { recursive: true });
  compileInto(file(`build/${level}`), source, level === "unchecked" ? "--O0" : `--${level}`);
  return filesOf(name, level);
}

// The text of a source and of all that it includes, without pragmas and the statements that have `===`.
function withoutChecks(path, included = new Set()) {
  if (included.has(path)) return "";
  included.add(path);
  const folderOf = (name) => (name.startsWith("circomlib/") ? join(here, "node_modules") : dirname(path));
  return readFileSync(path, "utf8")
    .replace(/\/\*[^]*?\*\/|\/\/.*|pragma .*/g, "")
    .replace(/(?<=[;{}])[^;{}]*===[^;]*;/g, "")
    .replace(/include "(.*)";/g, (_, name) => withoutChecks(join(folderOf(name), name), included));
}

const writeInputs = (inputs) => saved("input.json", inputs);
const debug = ({ wasm, sym }, inputs, ...more) => zkp("wtns", "debug", wasm, writeInputs(inputs), file("out.wtns"), sym, ...more);

function reportOf({ status, stdout, stderr }) {
  assert.equal(status, 1, stdout + stderr);
  return JSON.parse(stdout);
}

const symbolsOf = (sym) =>
  readFileSync(sym, "utf8")
    .trim()
    .split("\n")
    .map((line) => line.split(","))
    .map(([, wire, , name]) => ({ wire: Number(wire), name }));

// The value of each signal by its name.
async function valuesOf(unchecked, inputs) {
  const values = await snarkjs.wtns.exportJson(await witnessOf(snarkjs, inputs, unchecked.wasm));
  return new Map([["one", 1n], ...symbolsOf(unchecked.sym).map(({ wire, name }) => [name, values[wire]])]);
}

function wiresOf(sym, values) {
  const wires = [1n];
  for (const { wire, name } of symbolsOf(sym)) if (wire > 0) wires[wire] = values.get(name);
  return wires;
}

const writeWitness = (wires) => saved("wrong.wtns", toWtns(bytesOf(wires)));

const evaluate = (row, wires) => Object.entries(row).reduce((sum, [wire, factor]) => (sum + BigInt(factor) * wires[wire]) % R, 0n);
const holds = ([a, b, c], wires) => (evaluate(a, wires) * evaluate(b, wires)) % R === evaluate(c, wires);

// The shown constraint is the file's, and does not hold. Each shown value is that of the signal with this name.
function assertTrue(explanation, { constraints, wires, values }) {
  const { constraint, signals, instance_signals, inputs } = explanation;
  const terms = constraint ? ["a", "b", "c"].flatMap((side) => constraint[side].terms) : [];
  for (const { name, value } of [...terms, ...signals, ...instance_signals, ...inputs]) {
    if (value !== null) assert.equal(BigInt(value), values.get(name), name);
  }
  if (!constraint) return;
  const rows = constraints[constraint.index];
  assert.ok(!holds(rows, wires));
  for (const { wire, value } of terms) assert.equal(BigInt(value), wires[wire]);
  ["a", "b", "c"].forEach((side, i) => {
    assert.deepEqual(Object.fromEntries(constraint[side].terms.map(({ wire, coefficient }) => [wire, coefficient])), rows[i]);
    assert.equal(BigInt(constraint[side].value), evaluate(rows[i], wires));
  });
}

function assertStack({ instance, stack }, expected) {
  assert.deepEqual(
    stack.map((each) => [each.instance, each.source]),
    Object.entries(expected),
  );
  assert.equal(instance, stack[0].instance);
  for (const each of stack) assert.equal(readFileSync(each.file, "utf8").split("\n")[each.line - 1].trim(), each.source);
}

const namesOf = ({ input_names }) => input_names.map((name) => name.replace("main.", "")).sort();
const assertInputs = (explanation, expected) => assert.deepEqual(namesOf(explanation), expected.split(" ").sort());

function checkMistake(files, level, inputs, expected, truth) {
  const { explanation, error } = reportOf(debug(files, inputs, "--r1cs", files.r1cs, "--json"));
  assert.equal(error.reason, "unsatisfied");
  assertStack(explanation, expected.stack);
  assertInputs(explanation, expected.inputs);
  assertTrue(explanation, truth);
  assert.notEqual(explanation.comparison.left, explanation.comparison.right);
  assert.ok(explanation.signals.length > 0 && explanation.instance_signals.length > 0);
  if (level !== "O2") assert.ok(explanation.constraint, "only --O2 can leave no constraint on the assigned signals");
  if (level === "O0") {
    const wired = ["a", "b", "c"].flatMap((side) => explanation.constraint[side].terms).filter(({ wire }) => wire > 0);
    assert.deepEqual(new Set(wired.map(({ name }) => name)), new Set(explanation.signals.map(({ name }) => name)));
  }
  assert.deepEqual(reportOf(debug(files, inputs, "--json")).explanation.instance_signals, explanation.instance_signals);

  // The witness that a program without checks makes of these inputs. Simplification may have removed the wrong input.
  const broken = truth.constraints.flatMap((rows, index) => (holds(rows, truth.wires) ? [] : [index]));
  const checked = zkp("wtns", "check", files.r1cs, writeWitness(truth.wires), "--sym", files.sym, "--json");
  if (broken.length === 0) return assert.equal(checked.status, 0);
  const ofWitness = reportOf(checked).explanation;
  assert.deepEqual([ofWitness.constraint.index, ofWitness.broken_count], [broken[0], broken.length]);
  assertTrue(ofWitness, truth);
  if (level === "O0" && broken[0] === explanation.constraint.index) {
    assert.equal(ofWitness.instance, explanation.instance);
    assert.ok([null, explanation.stack[0].source].includes(ofWitness.stack[0].source), ofWitness.text);
    assertInputs(ofWitness, expected.inputs);
  }
}

async function checkCircuit(name, { inputs, complete, cases }) {
  writeFileSync(file(`build/${name}.circom`), `pragma circom 2.1.0;${withoutChecks(circuitPath(name))}`);
  const unchecked = compile(name, "unchecked", file(`build/${name}.circom`));
  rmSync(file(`build/${name}.circom`)); // or zkp would take it for the source
  const right = await inputs();
  Object.assign(right, complete?.(await valuesOf(unchecked, right)));
  for (const level of LEVELS) {
    const files = compile(name, level);
    const { constraints } = await snarkjs.r1cs.exportJson(files.r1cs);
    await check(`${name} --${level}: right inputs give the witness of snarkjs, and no output`, async () => {
      const { status, stdout, stderr } = debug(files, right, "--r1cs", files.r1cs);
      assert.deepEqual([status, stdout, stderr], [0, "", ""]);
      assert.deepEqual(readFileSync(file("out.wtns")), Buffer.from((await witnessOf(snarkjs, right, files.wasm)).data));
    });
    for (const [mistake, expected] of Object.entries(cases)) {
      const wrong = { ...right, ...expected.change(right) };
      const values = await valuesOf(unchecked, wrong);
      const truth = { constraints, values, wires: wiresOf(files.sym, values) };
      await check(`${name} --${level}: ${mistake}`, () => checkMistake(files, level, wrong, expected, truth));
    }
  }
  return right;
}

async function checkFeatures() {
  const files = compile("features", "O1");
  const pair = (x, y) => ({ x, y });
  const right = {
    pairs: [pair(1, 1), pair(2, 2)],
    flags: [0, 1],
    total: 9,
    parts: 3,
    mode: 0,
    many: Array(1500).fill(1),
    sum: 1500,
    copy: [9, 3, 1500],
  };
  Object.assign(right, { keys: [4, 10, 1, 1, 1, 1, 4, 1], list: [4, 5, 6], amount: 0, code: 7, wanted: 7, flag: 1 });
  const explain = (change, used = files) => reportOf(debug(used, { ...right, ...change }, "--r1cs", used.r1cs, "--json")).explanation;
  await check("a bus is no instance, and a signal that is not assigned yet has no value", () => {
    const found = explain({ pairs: [pair(1, 1), pair(2, 3)] });
    assertStack(found, { "main.diagonals[1]": "pair.x === pair.y;", main: "diagonals[i].pair <== pairs[i];" });
    assertInputs(found, "pairs[1].x pairs[1].y");
    assert.deepEqual(
      found.instance_signals.map(({ value }) => value),
      [null, null, "2", "3"],
    );
    assert.match(found.text, /doubled\.x is not assigned yet/);
  });
  await check("an anonymous, parallel component with a tag", () => {
    const found = explain({ flags: [0, 2] });
    assert.match(found.instance, /^main\.Bit_\d+_\d+\[1\]$/);
    assertStack(found, { [found.instance]: "in * (in - 1) === 0;", main: "_ <== Bit()(flags[i]);" });
    assertInputs(found, "flags[1]");
  });
  await check("an assert() and a division by zero in a function blame no constraint", () => {
    const [large, zero] = [explain({ total: 1000 }), explain({ parts: 0 })];
    assert.deepEqual(
      large.stack.map(({ kind, name, line }) => [kind, name, line]),
      [
        ["function", "share", 8],
        ["template", "Features", 36],
      ],
    );
    assert.deepEqual(large.comparison, { left: "1000", operator: "<", right: "1000" });
    assertInputs(large, "total");
    assert.deepEqual([zero.kind, zero.stack[1].line, large.constraint, zero.constraint], ["division_by_zero", 36, null, null]);
    assertInputs(zero, "parts");
  });
  await check("a signal depends on the condition that selects its value", () => assertInputs(explain({ mode: 1 }), "mode"));
  const withKey = (index, value) => explain({ keys: Object.assign([...right.keys], { [index]: value }) });
  for (const [index, [what, value, inputs]] of [
    ["a branch that is never taken", 9, "keys[0] list[0..2]"],
    ["an else that is not taken", 9, "keys[1]"],
    ["a loop that does not run", 0, "keys[2]"],
    ["a call that is skipped", 0, "keys[3]"],
    ["a signal that is never assigned", 0, "keys[4]"],
    ["the index of a write to another element, in a function", 0, "keys[5]"],
    ["a write to an element that is skipped", 9, "keys[6] list[0..2]"],
    ["the index of a write to another element", 0, "keys[7]"],
  ].entries()) {
    await check(`a failure depends on ${what}`, () => assertInputs(withKey(index, value), inputs));
  }
  await check("a skipped branch adds nothing to values that it does not write", () => {
    assertInputs(explain({ list: [4, 5, 50] }), "list[2]");
    const found = explain({ list: [4, 5, 100] });
    assertInputs(found, "list[2]");
    assert.deepEqual(found.signals, [{ name: "main.search.list[2]", value: "100" }]);
  });
  for (const level of LEVELS) {
    const used = level === "O1" ? files : compile("features", level);
    await check(`--${level}: the broken constraint of a later line is not shown`, () => {
      for (const change of [
        { amount: 5000, flag: 2 },
        { code: 8, flag: 2 },
        { total: 1000, flag: 2 },
      ]) {
        assert.equal(explain(change, used).constraint, null, JSON.stringify(change));
      }
      const { constraint } = explain({ sum: 7, flag: 2 }, used);
      assert.doesNotMatch(JSON.stringify(constraint), /main\.flag"/);
      const { a, b } = explain({ amount: 5, flag: 2 }, used).constraint;
      assert.deepEqual(new Set([...a.terms, ...b.terms].map(({ name }) => name)), new Set(["one", "main.flag"]));
    });
  }
  await check("of two arrays, the first different elements are shown", () => {
    const found = explain({ copy: [9, 4, 1500] });
    assert.deepEqual([found.comparison.left, found.comparison.right].sort(), ["3", "4"]);
    assertInputs(found, "parts copy[1]");
  });
  await check("long lists are cut", () => {
    const found = explain({ sum: 7 });
    assertInputs(found, "many[0..1499] sum");
    assert.deepEqual([found.inputs.length, found.omitted.inputs, found.constraint.c.omitted], [1000, 501, 501]);
    assert.ok(found.text.length < 4000 && found.text.includes("main.sum = 7"), found.text);
  });
  await check("missing inputs and fields are named, also without an argument for the symbols", () => {
    const inputs = { ...right, pairs: [pair(1, 1), { x: 2 }], many: undefined, total: undefined };
    assert.match(debug(files, inputs).stderr, /Missing: pairs\[1\]\.y, total, many$/m);
    const misspelled = writeInputs({ ...right, mode: undefined, node: 0 });
    assert.match(zkp("wtns", "calculate", files.wasm, misspelled, file("out.wtns")).stderr, /no input node.* Missing: mode$/m);
  });
}

// Compiles a circuit whose main template is called Main.
function compileText(name, level, text) {
  const source = saved(`circuits/${name}.circom`, `pragma circom 2.1.0;\n${text}\ncomponent main = Main();\n`);
  return { ...compile(name, level, source), source };
}

const explainInputs = (files, inputs) => reportOf(debug(files, inputs, "--r1cs", files.r1cs, "--json")).explanation;

// Explains the witness of right inputs after one signal has got another value.
async function explainChanged({ wasm, sym, r1cs }, inputs, signal, value) {
  const wires = await snarkjs.wtns.exportJson(await witnessOf(snarkjs, inputs, wasm));
  wires[symbolsOf(sym).find(({ name }) => name === signal).wire] = value;
  return reportOf(zkp("wtns", "check", r1cs, writeWitness(wires), "--sym", sym, "--json")).explanation;
}

async function checkSkippedWrites() {
  const arrays = Array.from({ length: 200 }, (_, i) => `t${i}`);
  const files = compileText(
    "skips",
    "O1",
    `template Main() {
    signal input n, c;
    signal copy <== n;
    var u[60], ${arrays.map((name) => `${name}[60]`)};
    assert(n < 100000);
    var i = 0;
    while (i < n) {
      if (c == i + 7777777777777) { ${arrays.map((name) => `${name} = u;`).join(" ")} }
      i++;
    }
    assert(t7[3] == 1);
    signal output square <== copy * copy;
  }`,
  );
  await check("skipped writes do not fill the graph", () => {
    const found = explainInputs(files, { n: 20_000, c: 1 });
    assertInputs(found, "n c");
    assert.deepEqual([found.may_lack_signals, found.may_lack_inputs], [false, false]);
  });
  await check("the trace ends in a loop that the failed assertion has guarded", () => {
    assertInputs(explainInputs(files, { n: 1e15, c: 1 }), "n");
  });
}

async function checkSmallCircuits() {
  const bits = `template Bit() { signal input b; b * (b - 1) === 0; }
    template Main() {
      signal input x, y, z, index;
      component bit = Bit();
      bit.b <== x;
      x * (x - 3) === 0;
      y * (y - 1)
        === // It is a bit.
        0;
      Small()(z);
      var table[3] = [5, 6, 7];
      signal hint <-- table[index];
      (hint - 5) * (hint - 6) === 0;
    }
    template Small() { signal input in; in * (in - 2) === 0; }`;
  const [files, right] = [compileText("bits", "O1", bits), { x: 0, y: 1, z: 0, index: 0 }];
  await check("a statement is shown only if it can have made the constraint", async () => {
    for (const signal of ["main.x", "main.z"]) {
      const { stack, text } = await explainChanged(files, right, signal, 3n);
      assert.equal(stack[0].source, null, text);
    }
    const copied = compileText(
      "copied",
      "O1",
      `template Product() { signal input a, b; signal output out <== a * b; }
      template Square() { signal input in; signal output out <== in * in; }
      template Main() {
        signal input x, y;
        component square = Square();
        component product = Product();
        product.a <== x;
        product.b <== y;
        square.in <== product.out;
        signal output out <== square.out;
      }`,
    );
    const wired = symbolsOf(copied.sym).find(({ name, wire }) => wire > 0 && /square\.in|product\.out/.test(name));
    const { stack: shown, text } = await explainChanged(copied, { x: 2, y: 3 }, wired.name, 7n);
    assert.ok(
      shown.every(({ source }) => !source?.toLowerCase().includes("square")),
      text,
    );
    const { stack } = await explainChanged(files, right, "main.y", 2n);
    assert.equal(stack[0].source, "y * (y - 1) === 0;");
  });
  await check("a statement of several lines is shown whole", () => {
    assert.equal(explainInputs(files, { ...right, y: 2 }).stack[0].source, "y * (y - 1) === 0;");
  });
  await check("without the program, the inputs of a hint are unknown", async () => {
    const { text, may_lack_inputs } = await explainChanged(files, right, "main.hint", 7n);
    assert.match(text, /unknown on which inputs it depends: .*<--/);
    assert.doesNotMatch(text, /no input/);
    assert.ok(may_lack_inputs);
  });
  await check("a missing folder of -l gets a warning", () => {
    assert.match(debug(files, right, "-l", file("absent")).stderr, /absent.*no such folder/);
  });
  await check("a source that is newer than circom's files is pointed out", () => {
    const wrong = { ...right, y: 2 };
    assert.doesNotMatch(explainInputs(files, wrong).text, /newer/);
    const later = new Date(Date.now() + 60_000);
    utimesSync(files.source, later, later);
    assert.match(explainInputs(files, wrong).text, /bits\.circom is newer than circom's files/);
  });
  await check("a .r1cs of another version of the circuit is named as a cause", () => {
    const { r1cs } = compileText("stale", "O1", bits.replace("(y - 1)", "(y - 2)"));
    const { explanation, error } = reportOf(debug(files, right, "--r1cs", r1cs, "--json"));
    for (const text of [explanation.text, error.message]) assert.match(text, /may be of different circuits/);
    assert.match(explainInputs({ ...files, r1cs }, { ...right, y: 2 }).text, /may be of another circuit/);
  });
  await check("a condition around a check or a call adds nothing to later lines", () => {
    const guarded = compileText(
      "guarded",
      "O1",
      `function twice(x) { return 2 * x; }
      template Main() {
        signal input flag, x, y, z;
        if (flag == 1) { assert(x < 10); }
        var doubled = 0;
        if (flag == 1) { doubled = twice(x); }
        if (flag == 1) { assert(x < 10); } else { assert(x < 20); }
        assert(y < 10);
        z * z === 4;
      }`,
    );
    for (const flag of [0, 1]) {
      assertInputs(explainInputs(guarded, { flag, x: 1, y: 10, z: 2 }), "y");
      assertInputs(explainInputs(guarded, { flag, x: 1, y: 1, z: 3 }), "z");
      assertInputs(explainInputs(guarded, { flag, x: 30, y: 1, z: 2 }), "flag x");
    }
  });
}

async function checkFiles(right) {
  const [files, other] = [filesOf("membership", "O1"), filesOf("payment", "O1")];
  const wrong = { ...right, path: [0, 1, 2, 0] };
  await check("files of another circuit or level are refused with the cause", async () => {
    const witness = file("right.wtns");
    writeFileSync(witness, (await witnessOf(snarkjs, right, files.wasm)).data);
    for (const [{ sym, r1cs }, cause] of [
      [other, /another circuit/],
      [filesOf("membership", "O2"), /--O2/],
    ]) {
      for (const [subject, result] of [
        ["r1cs", debug(files, wrong, "--r1cs", r1cs, "--json")],
        ["sym", debug({ ...files, sym }, wrong, "--r1cs", files.r1cs, "--json")],
        ["sym", zkp("wtns", "check", files.r1cs, witness, "--sym", sym, "--json")],
      ]) {
        const { error, explanation } = reportOf(result);
        assert.deepEqual([error.reason, error.subject, explanation], ["mismatch", subject, undefined]);
        assert.match(error.message, cause);
      }
      const { stdout, stderr } = debug({ ...files, sym }, wrong);
      assert.equal(stdout, "");
      assert.match(stderr, RegExp(`${cause.source}[^]*Assert Failed`));
    }
  });
  await check("an endless name is refused, and only by the commands that explain", async () => {
    const [sym, witness] = [file("build/long.sym"), file("long.wtns")];
    writeFileSync(sym, readFileSync(files.sym, "utf8").replace("main.tag.out", `main${".a".repeat(10_000)}.out`));
    writeFileSync(witness, (await witnessOf(snarkjs, right, files.wasm)).data);
    const { error } = reportOf(zkp("wtns", "check", files.r1cs, witness, "--sym", sym, "--json"));
    assert.equal(error.subject, "sym");
    assert.match(error.message, /name of 20008 bytes/);
    assert.equal(zkp("r1cs", "print", files.r1cs, sym).status, 0);
  });
  await check("symbols may be compressed, and have CRLF and a byte order mark", () => {
    const sym = file("build/packed.sym.gz");
    writeFileSync(sym, gzipSync(`\ufeff${readFileSync(files.sym, "utf8").replaceAll("\n", "\r\n")}`));
    assert.equal(debug({ ...files, sym }, wrong).stdout, debug(files, wrong).stdout);
  });
  await check("a witness that passes the program but breaks the constraints is explained, and not written", () => {
    const [{ wasm }, { sym, r1cs }] = [filesOf("membership", "unchecked"), filesOf("membership", "O0")];
    const args = ["wtns", "debug", wasm, writeInputs({ ...right, scope: 6 }), file("never.wtns"), sym, "--r1cs", r1cs, "--json"];
    const { explanation } = reportOf(zkp(...args));
    assertStack(explanation, { main: "tag.out === nullifier;" });
    assertInputs(explanation, "scope nullifier secret");
    assert.ok(!existsSync(file("never.wtns")));
  });
  await check("one wrong value of a witness is found, at each level", async () => {
    const values = await valuesOf(filesOf("membership", "unchecked"), right);
    const name = "main.step[1].hash.t4[3]";
    values.set(name, 5n);
    for (const level of LEVELS) {
      const { r1cs, sym } = filesOf("membership", level);
      const { explanation } = reportOf(zkp("wtns", "check", r1cs, writeWitness(wiresOf(sym, values)), "--sym", sym, "--json"));
      assertStack(explanation, {
        "main.step[1].hash": "t4[i] <== t2[i]*t2[i];",
        "main.step[1]": "component hash = MiMC7(8);",
        main: "step[i] = MerkleStep();",
      });
      assert.ok(explanation.common_signals.some((signal) => signal.name === name));
      if (level !== "O2") assertInputs(explanation, "secret siblings[0..1] path[0..1]");
    }
  });
  await check("a source is taken from where the options say, and a changed line is not shown", () => {
    mkdirSync(file("elsewhere"));
    const source = readFileSync(circuitPath("membership"), "utf8");
    const sourceWith = (text) => {
      writeFileSync(file("elsewhere/top.circom"), 'include "lib.circom";');
      mkdirSync(file("library"), { recursive: true });
      writeFileSync(file("library/lib.circom"), text);
      const options = ["--circom", file("elsewhere/top.circom"), "-l", file("library"), "-l", file("build"), "--json"];
      return reportOf(debug(files, wrong, ...options)).explanation.stack[0];
    };
    assert.equal(sourceWith(source).file, file("library/lib.circom"));
    const moved = sourceWith(`\n${source}`);
    assert.deepEqual([moved.source, moved.line], [null, 8]);
  });
  await check("under the name snarkjs, standard output has no explanation", () => {
    const args = ["wd", files.wasm, writeInputs(wrong), file("out.wtns"), files.sym];
    const { status, stdout, stderr } = spawnSync(linkNamedSnarkjs(), args, { encoding: "utf8" });
    assert.equal(status, 1);
    assert.match(stdout, /^[^\n]*ERROR[^\n]*Assert Failed[^\n]*\n$/);
    assert.match(stderr, /fails in main\.step\[2\]/);
  });
}

async function checkSecrets(right) {
  const files = filesOf("membership", "O1");
  const wrong = { ...right, scope: 6 };
  const secret = RegExp(right.secret);
  const values = await valuesOf(filesOf("membership", "unchecked"), wrong);
  const wtns = writeWitness(wiresOf(files.sym, values));
  const anyValue = RegExp(`${right.secret}|\\d{30}`);
  await check("values are only in the explanation, and in no error", () => {
    for (const run of [
      (...more) => debug(files, wrong, ...more),
      (...more) => zkp("wtns", "check", files.r1cs, wtns, "--sym", files.sym, ...more),
    ]) {
      assert.match(run().stdout, secret);
      assert.doesNotMatch(run().stderr, anyValue);
      assert.doesNotMatch(JSON.stringify({ ...reportOf(run("--json")), explanation: null }), anyValue);
    }
    for (const args of [
      ["calculate", files.wasm, writeInputs(wrong), file("out.wtns")],
      ["check", files.r1cs, wtns],
    ]) {
      for (const { status, stdout, stderr } of [zkp("wtns", ...args), zkp("wtns", ...args, "--json")]) {
        assert.equal(status, 1);
        assert.doesNotMatch(stdout + stderr, anyValue);
      }
    }
  });

  process.env.ZKP_PROGRAM = zkpProgram;
  const { wtns: client } = await import(pathToFileURL(join(top, "clients/js/dist/node.js")));
  const logged = [];
  const logger = Object.fromEntries(["debug", "info", "warn", "error"].map((level) => [level, (line) => logged.push(line)]));
  const errorOf = (call) =>
    call.then(
      () => assert.fail("it has not failed"),
      (error) => error,
    );
  await check("wtns.explain() has the data of the commands, also for files in memory", async () => {
    const printed = reportOf(debug(files, wrong, "--r1cs", files.r1cs, "--json")).explanation;
    assert.deepEqual(await client.explain({ ...files, input: wrong }), printed);
    const inMemory = Object.fromEntries(Object.entries(files).map(([key, path]) => [key, readFileSync(path)]));
    const sources = { circom: file("circuits/membership.circom"), libraries: [file("node_modules")] };
    assert.deepEqual(await client.explain({ ...inMemory, ...sources, input: wrong }), printed);
    assert.equal((await client.explain({ ...inMemory, wtns: readFileSync(wtns) })).constraint.index, printed.constraint.index);
    assert.equal(await client.explain({ ...files, input: right }), undefined);
    await assert.rejects(client.explain({ ...files, sym: filesOf("payment", "O1").sym, input: wrong }), { reason: "mismatch" });
  });
  await check("wtns.debug() and wtns.check() have it too, but not in messages and logs", async () => {
    for (const [{ wasm, sym }, options, words] of [
      [files, {}, /Assert Failed/],
      [files, { r1cs: files.r1cs }, /Assert Failed/],
      [filesOf("membership", "unchecked"), { r1cs: filesOf("membership", "O0").r1cs }, /does not hold/],
    ]) {
      const error = await errorOf(client.debug(wrong, wasm, { type: "mem" }, sym, options, logger));
      assert.match(error.message, words);
      assert.match(error.explanation.text, secret);
      assert.equal(Boolean(error.explanation.constraint), Boolean(options.r1cs));
      logged.push(inspect(error), JSON.stringify(error));
    }
    const missing = await errorOf(client.debug({ ...right, siblings: [], scope: [] }, files.wasm, { type: "mem" }, files.sym));
    assert.match(missing.message, /Missing: scope, siblings$/);
    const found = [];
    assert.equal(await client.check(files.r1cs, wtns, logger, { sym: files.sym, onExplanation: (each) => found.push(each.kind) }), false);
    assert.deepEqual(found, ["constraint"]);
    await assert.rejects(client.check(files.r1cs, wtns, logger, { sym: filesOf("payment", "O1").sym }), { subject: "sym" });
    assert.doesNotMatch(logged.join("\n"), anyValue);
  });
}

await runChecks("explain", async () => {
  for (const folder of ["circuits", "build"]) mkdirSync(file(folder));
  symlinkSync(join(here, "node_modules"), file("node_modules"));
  const right = {};
  for (const [name, circuit] of Object.entries(mistakes)) {
    if (!circuit.isLarge || process.argv.includes("--all")) right[name] = await checkCircuit(name, circuit);
  }
  await checkFeatures();
  await checkSkippedWrites();
  await checkSmallCircuits();
  await checkFiles(right.membership);
  await checkSecrets(right.membership);
});
