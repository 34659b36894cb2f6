// `zkp r1cs check` on circuits that circom compiles. snarkjs checks each witness that it writes.
//
//   ZKP=build/release/bin/zkp node test/interop/circuit_check.mjs
import { strict as assert } from "node:assert";
import { existsSync, readdirSync, readFileSync, statSync, utimesSync } from "node:fs";
import * as snarkjs from "snarkjs";
import { sectionsOf, toBytes, withSections } from "../harness/files.mjs";
import { bugs, sourceOf } from "./circuit_bugs.mjs";
import { check, compileText, file, readJson, runChecks, saved, zkp, zkpOk, zkpRefuses } from "./tools.mjs";

const compiled = (name, version, ...options) => compileText(`${name}_${version}`, sourceOf(bugs[name], version), ...options);
const faulty = (name) => file(`${name}_faulty.r1cs`);

function checked(...words) {
  const { status, stdout, stderr } = zkp("r1cs", "check", "--json", ...words);
  assert.ok(status === 0 || status === 1, stdout + stderr);
  const report = JSON.parse(stdout);
  assert.equal(report.passed, status === 0);
  return { ...report, ids: report.findings.map(({ id }) => id.replace(/\+\d+$/, "")).sort() };
}

async function assertEvidence(r1cs, { severity, witnesses }) {
  const silent = { info() {}, warn() {} };
  for (const path of witnesses) assert.ok(await snarkjs.wtns.check(r1cs, path, silent), path);
  if (severity !== "error") return;
  const { nOutputs, nPubInputs, nPrvInputs, map } = await snarkjs.r1cs.exportJson(r1cs);
  const [a, b] = await Promise.all(witnesses.slice(0, 2).map((path) => snarkjs.wtns.exportJson(path)));
  const inputs = (values) => values.filter((_, wire) => wire > nOutputs && map[wire] <= nOutputs + nPubInputs + nPrvInputs);
  assert.deepEqual(inputs(a), inputs(b));
  assert.notDeepEqual(a.slice(1, nOutputs + 1), b.slice(1, nOutputs + 1));
  assert.equal(statSync(witnesses[0]).mode & 0o077, 0);
}

async function checkBug(name) {
  const { r1cs } = compiled(name, "faulty", "--O1");
  const report = checked(r1cs, "--output", file(name));
  assert.deepEqual(report.ids, bugs[name].finds.toSorted());
  assert.equal(report.passed, !bugs[name].finds[0].startsWith("not_unique"));
  assert.equal(checked(r1cs, "--strict").passed, false);
  for (const finding of report.findings) {
    await assertEvidence(r1cs, finding);
    if (!/^(unused_|free_|only_asserted:main\.)/.test(finding.id)) assert.ok(finding.witnesses.length > 0, `${finding.id} has no example`);
  }
  if (name.startsWith("pool_") && name !== "pool_step") return; // The three have one repaired version.
  const repaired = checked(compiled(name, "repaired", "--O1").r1cs, "--strict");
  assert.deepEqual([repaired.passed, repaired.ids], [true, []]);
}

function checkRemovedInputs() {
  const sum = { body: "signal input a, b; signal output sum <== a + b; signal output copy <== a;" };
  for (const [level, verdict] of Object.entries({ O0: "proved_unique", O1: "undecided", O2: "undecided" })) {
    const report = checked(compileText("sum", sourceOf(sum), `--${level}`).r1cs);
    assert.deepEqual([report.passed, report.outputs.at(-1).verdict], [true, verdict], level);
  }
  const onlySum = "signal input a, b; signal output sum <== a + b;";
  assert.ok(!checked(compileText("sum", sourceOf({ body: onlySum }), "--O2").r1cs).ids.includes("unused_input:main.a"));
  const rest = "signal input z, w; signal two <== sum - a - b + 2; signal twice <== two * z; signal output product <== twice * w;";
  assert.ok(checked(compileText("round", sourceOf({ body: onlySum + rest }), "--O2round", "1").r1cs).passed);
}

function checkOlderProgram() {
  const { r1cs } = compileText("copy", sourceOf({ body: "signal input x; signal output y <-- x * x;" }), "--O1");
  assert.equal(checked(r1cs).passed, false);
  const repaired = compileText("repaired", sourceOf({ body: "signal input x; signal output y <== x;" }), "--O1");
  utimesSync(file("copy_js/copy.wasm"), 1, 1);
  assert.ok(checked(repaired.r1cs, "--wasm", file("copy_js/copy.wasm")).passed);
}

function checkProgramWithoutChecks() {
  const body = "signal input square, chosen; signal output root <-- square \\ 2; root * root === square; root === chosen;";
  assert.ok(checked(compileText("unchecked", sourceOf({ body }), "--O1", "--sanity_check", "0").r1cs).passed);
}

function checkUnusedInputInLongCircuit() {
  const body = `signal input a, b, unused; signal squares[401], copies[400]; squares[0] <== a;
    for (var i = 0; i < 400; i++) { copies[i] <== squares[i]; squares[i + 1] <== copies[i] * copies[i]; }
    signal hint <-- b; signal output y <== hint * squares[400] + b;`;
  assert.ok(checked(compileText("long", sourceOf({ body }), "--O1").r1cs).ids.includes("free_signal:main.hint"));
}

function checkInputThatIsAnOutput() {
  const body = `signal input amount;
    signal output total <== amount;
    signal output fee <-- amount \\ 128;
    signal rest <-- amount % 128;
    _ <== Num2Bits(32)(fee);
    _ <== Num2Bits(7)(rest);
    amount === fee * 128 + rest;`;
  const { r1cs } = compileText("fee", sourceOf({ body }), "--O1");
  for (const words of [[], ["--inputs", saved("x.json", { amount: 1000 })]]) {
    assert.deepEqual(new Set(checked(r1cs, ...words).findings.map(({ severity }) => severity)), new Set(["undecided"]));
  }
}

function checkTimeLimit() {
  const body = "signal input x; var y = x; while (y != 0) y += 2; signal z <-- y; z === x * x;";
  const words = [compileText("endless", sourceOf({ body }), "--O1").r1cs, "--inputs", saved("x.json", { x: 1 }), "--time-limit", "1"];
  const [plain, strict] = [checked(...words), checked(...words, "--strict")];
  assert.deepEqual([plain.timed_out, plain.passed, strict.passed], [true, true, false]);
}

function checkHintThatLoopsOnOtherInputs() {
  const body = `signal input x, base; var rest = x; var count = 0;
    while (rest >= base) { rest = rest \\ base; count++; }
    signal output digits <-- count; signal output y <== x * base;`;
  const report = checked(compileText("loop", sourceOf({ body }), "--O1").r1cs);
  assert.deepEqual([report.timed_out, report.ids], [false, ["not_unique:main.digits"]]);
}

function checkTraceThatEndsEarly() {
  const body = `signal input x, base; signal half <-- x \\ 2; half === 3; var rest = x;
    while (rest >= base) rest = rest \\ base;
    signal late <-- rest; x === 2 * half + late;`;
  assert.ok(!checked(compileText("early", sourceOf({ body }), "--O1").r1cs).ids.includes("only_asserted:main.half"));
}

// circom 0.5 writes the header first, and numbers signals as they are declared.
function checkLabelsOfOldCompiler() {
  const body = "signal input y; signal output bad <-- y; signal output good <== y * y; bad * bad === good;";
  const sections = sectionsOf(readFileSync(compileText("new", sourceOf({ body, public: "y" }), "--O1").r1cs));
  const labels = Buffer.concat([0, 2, 3, 1].map((label) => toBytes(label, 8)));
  const r1cs = saved(
    "old.r1cs",
    withSections("r1cs", 1, [
      [1, sections.get(1)],
      [2, sections.get(2)],
      [3, labels],
    ]),
  );
  saved("old.sym", "1,3,0,main.y\n2,1,0,main.bad\n3,2,0,main.good\n");
  assert.deepEqual(checked(r1cs).outputs, [
    { name: "main.bad", verdict: "not_unique" },
    { name: "main.good", verdict: "proved_unique" },
  ]);
}

function checkOtherCompilations() {
  assert.deepEqual(checked(compiled("comparator", "faulty", "--O0").r1cs).ids, bugs.comparator.finds);
  assert.equal(checked(compiled("remainder", "faulty", "--O1", "--prime", "bls12381").r1cs).outputs[0].verdict, "not_unique");
  const bits = { body: "signal input x; signal output y <== LessThan(8)([x, 7]);", public: "x" };
  assert.equal(checked(compileText("bits", sourceOf(bits), "--O2").r1cs).outputs[0].verdict, "proved_unique");
}

function checkFormulasAfterOptimiser() {
  const body = `signal input key, message, signature[3];
    signal point[2]; (point[0], point[1]) <== BabyPbk()(key);
    EdDSAPoseidonVerifier()(1, point[0], point[1], signature[0], signature[1], signature[2], message);`;
  const source = sourceOf({ body, templates: 'include "eddsaposeidon.circom";' });
  assert.doesNotMatch(JSON.stringify(checked(compileText("signed", source, "--O2round", "1").r1cs).findings), /program calculates/);
}

function checkProgram() {
  const body = "signal input x; assert(x != 7); signal output y <== x * x; signal half <-- x / 2; 2 * half === x;";
  const { r1cs } = compileText("program", sourceOf({ body }), "--O1");
  const withInputs = (path, x) => checked(path, "--inputs", saved("x.json", { x }));
  assert.deepEqual(withInputs(r1cs, 4).ids, []);
  const refused = withInputs(r1cs, 7);
  assert.deepEqual([refused.passed, refused.ids], [false, ["missing_constraint:x.json"]]);
  assert.equal(checked(r1cs, "--inputs", saved("x.json", { x: 7 }), "--inputs", saved("y.json", { x: 7 })).ids.length, 2);
  assert.doesNotMatch(JSON.stringify(withInputs(r1cs, 987654321)), /987654321/);
  const other = compileText("other", sourceOf({ body: body.replace("2 * half", "3 * half") }), "--O1");
  const stale = checked(other.r1cs, "--wasm", file("program_js/program.wasm"), "--inputs", saved("x.json", { x: 4 }));
  assert.deepEqual([stale.passed, stale.ids], [false, ["rejected_witness:x.json"]]);
  assert.equal(zkpRefuses(/x\.json.*unknown/, "r1cs", "check", r1cs, "--inputs", saved("x.json", { unknown: 1 })), 2);
}

function checkAcceptedFindings() {
  const accepted = saved("accepted.json", '\ufeff{"not_unique:main.q": "The contract refuses b = 0.",\r\n"undecided:main.gone": "Old."}');
  const report = checked(faulty("quotient"), "--strict", "--accepted", accepted, "--sarif", file("log.sarif"));
  assert.deepEqual([report.passed, report.findings[0].accepted], [true, "The contract refuses b = 0."]);
  assert.match(JSON.stringify(report.warnings), /undecided:main\.gone/);
  assert.equal(checked(faulty("square_root"), "--accepted", accepted).passed, false);
  const [{ ruleId, level, locations, suppressions }] = readJson("log.sarif").runs[0].results;
  const { artifactLocation, region } = locations[0].physicalLocation;
  assert.deepEqual([ruleId, level, suppressions.length], ["not_unique", "error", 1]);
  assert.match(readFileSync(decodeURI(artifactLocation.uri), "utf8").split("\n")[region.startLine - 1], /q <--/);
  for (const [text, cause] of Object.entries({
    '{"not_unique:main.q": " "}': /no reason/,
    "[]": /want an object/,
    '{"q": "x"}': /no id/,
  })) {
    assert.equal(zkpRefuses(cause, "r1cs", "check", faulty("quotient"), "--accepted", saved("wrong.json", text)), 2);
  }
}

function checkNewInstanceOfAcceptedFinding() {
  const accepted = saved("accepted.json", { "unbounded_operand:main.x": "It is a time." });
  for (const count of [1, 2]) {
    const body = `signal input x[${count}]; signal output y[${count}]; for (var i = 0; i < ${count}; i++) y[i] <== LessThan(252)([x[i], 5]);`;
    assert.equal(checked(compileText("more", sourceOf({ body }), "--O1").r1cs, "--strict", "--accepted", accepted).passed, count === 1);
  }
}

function checkPlacesAndOldEvidence() {
  const body = `signal input a, b; component test = IsZero();
    test.in <-- a;
    signal output y <== test.out * b + a;
    _ <== IsEqual()([a, b]);`;
  const source = sourceOf({ body });
  const { findings } = checked(compileText("places", source, "--O1").r1cs, "--output", file("evidence"));
  const lines = findings.map((finding) => source.split("\n")[finding.source.line - 1].trim());
  assert.deepEqual(lines, ["test.in <-- a;", "_ <== IsEqual()([a, b]);"]);
  assert.equal(readdirSync(file("evidence")).length, 2);
  saved("evidence/own.wtns", "");
  checked(file("quotient_repaired.r1cs"), "--output", file("evidence"));
  assert.deepEqual(readdirSync(file("evidence")), ["own.wtns"]);
}

function checkLinesOfCopiesAndAssertions() {
  const templates = `template Inner() { signal input in; signal square <== in * in;
    signal output out <-- square; }`;
  const body = `signal input a;
    assert(a < 1000);
    signal output y <== Inner()(a);`;
  const source = sourceOf({ templates, body });
  const { findings } = checked(compileText("lines", source, "--O1").r1cs, "--inputs", saved("x.json", { a: 1000 }));
  const lineOf = (kind) => source.split("\n")[findings.find((finding) => finding.kind === kind).source.line - 1];
  assert.match(lineOf("not_unique"), /out <-- square/);
  for (const kind of ["missing_constraint", "only_asserted"]) assert.match(lineOf(kind), /assert/);
}

function checkFilesBeside() {
  const alone = saved("alone.r1cs", readFileSync(faulty("quotient")));
  assert.deepEqual(checked(alone).ids, ["not_unique:1"]);
  assert.equal(zkpRefuses(/add --wasm/, "r1cs", "check", alone, "--inputs", saved("x.json", {})), 2);
  const stale = saved("alone.sym", readFileSync(file("verdict_faulty.sym")));
  assert.match(JSON.stringify(checked(alone).warnings), /alone\.sym/);
  assert.equal(zkpRefuses(/another circuit/, "r1cs", "check", alone, "--sym", stale), 2);
}

function checkOtherCommands() {
  const r1cs = faulty("quotient");
  const accepted = ["--accepted", saved("accepted.json", { "not_unique:main.q": "The contract refuses b = 0." })];
  assert.equal(zkpRefuses(/do not ship/, "audit", r1cs), 1);
  assert.match(zkpOk("audit", r1cs, ...accepted), /note: .*The contract refuses/);
  assert.match(zkpOk("audit", faulty("packing")), /warning: .*main\.bytes\[0\] \(likewise main\.bytes\[1\.\.2\]\) is packed/);
  assert.match(zkp("groth16", "setup", r1cs, file("key.zkey")).stderr, /main\.q is a quotient/);
  zkpOk("powersoftau", "new", "bn128", "4", file("new.ptau"));
  zkpOk("powersoftau", "contribute", file("new.ptau"), file("one.ptau"));
  zkpOk("powersoftau", "prepare", "phase2", file("one.ptau"), file("final.ptau"));
  const init = ["ceremony", "init", file("ceremony"), "--ptau", file("final.ptau"), r1cs];
  zkpRefuses(/main\.q is a quotient/, ...init);
  assert.ok(!existsSync(file("ceremony")));
  zkpOk(...init, ...accepted);
}

await runChecks("circuit_check", async () => {
  for (const name of Object.keys(bugs))
    await check(`r1cs check: the fault ${name} is found, and its repair is clean`, () => checkBug(name));
  await check("r1cs check: an output in the place of a private input is not accused", checkRemovedInputs);
  await check("r1cs check: nor are the signals that follow from such an output", checkInputThatIsAnOutput);
  await check("r1cs check: nor is an output that only an older program shows to be no input", checkOlderProgram);
  await check("r1cs check: nor one that only a program without checks shows to be no input", checkProgramWithoutChecks);
  await check("r1cs check: an unused input hides no free signal", checkUnusedInputInLongCircuit);
  await check("r1cs check: --strict fails if the time runs out", checkTimeLimit);
  await check("r1cs check: inputs on which the program and the constraints disagree", checkProgram);
  await check("r1cs check: accepted findings, and SARIF", checkAcceptedFindings);
  await check("r1cs check: an accepted finding does not cover a new instance", checkNewInstanceOfAcceptedFinding);
  await check("r1cs check: lines of the circuit's own source, and no evidence of an earlier check", checkPlacesAndOldEvidence);
  await check("r1cs check: the line of a <-- behind copies, and of a failed assertion", checkLinesOfCopiesAndAssertions);
  await check("r1cs check: missing and stale files beside the .r1cs", checkFilesBeside);
  await check("audit, setup and ceremony init check the circuit", checkOtherCommands);
  await check("r1cs check: an optimiser makes no sound assignment look like a <--", checkFormulasAfterOptimiser);
  await check("r1cs check: a hint that loops on made-up inputs hides no error", checkHintThatLoopsOnOtherInputs);
  await check("r1cs check: nor does it get an earlier hint accused", checkTraceThatEndsEarly);
  await check("r1cs check: the labels of circom 0.5", checkLabelsOfOldCompiler);
  await check("r1cs check: --O0, --O2 and BLS12-381", checkOtherCompilations);
});
