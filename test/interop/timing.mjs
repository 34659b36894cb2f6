// The option --timing of the commands for files. Work is compared by counts of instructions, and never by times.
import { strict as assert } from "node:assert";
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import * as snarkjs from "snarkjs";
import { countInstructions, countOfProcess, spreadInPercent } from "../harness/instructions.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import { powersOfTau } from "./shapes.mjs";
import { check, circuitPath, compileText, file, readJson, runChecks, saved, withKey, zkp, zkpJson, zkpOk } from "./tools.mjs";

const fastest = ["--timing", "fastest"];
const outputs = () => [file("proof.json"), file("public.json")];

// The masks are random, which moves the counts of such small circuits by about 0.2 %.
const expectSameWork = (percent) => assert.ok(percent < 1.5, `the counts differ by ${percent} %`);

function writeBallots(count) {
  const list = (value) => Array.from({ length: count }, (_, i) => value(i));
  const full = { choices: list(() => 2), weights: list(() => 255), tokens: list((i) => String(3n ** BigInt(200 + i) % 2n ** 253n)) };
  const empty = { choices: list(() => 0), weights: list(() => 0), tokens: list(() => 0) };
  saved("wrong.json", { ...full, weights: list(() => 256) });
  return [saved("empty.json", empty), saved("full.json", full)];
}

const compile = (name, source, ...options) => compileText(name, source, "--O1", ...options);

async function expectProof(system, zkey, ...args) {
  const { status, stderr } = zkp(system, ...args);
  assert.equal(status, 0, stderr);
  const key = await snarkjs.zKey.exportVerificationKey(zkey);
  assert.ok(await snarkjs[system].verify(key, readJson("public.json"), readJson("proof.json")));
  rmSync(file("proof.json"));
  return stderr;
}

async function checkGroth16(source) {
  const { r1cs, wasm, zkey } = withKey(compile("ballots", source));
  const inputs = writeBallots(32);
  const prepare = (...options) => zkpOk("zkey", "prepare", zkey, "--r1cs", r1cs, "--wasm", wasm, ...options);
  const cache = ["--cache", `${zkey}.prepared`];
  const spread = (...options) => spreadInPercent(countInstructions(zkpProgram, zkey, wasm, inputs, options));

  await check("prove, and rapidsnark's prover, do the same work unless they are asked to be fastest", () => {
    const witnesses = inputs.map((input) => input.replace(/json$/, "wtns"));
    inputs.forEach((input, i) => zkpOk("wtns", "calculate", wasm, input, witnesses[i]));
    const spreadOf = (command, settings) =>
      spreadInPercent(witnesses.map((wtns) => countOfProcess([...command, zkey, wtns, ...outputs()], settings)));
    assert.ok(spreadOf([join(dirname(zkpProgram), "prover")], { ZKP_TIMING: "fastest" }) > 5);
    expectSameWork(spreadOf([zkpProgram, "groth16", "prove"]));
    expectSameWork(spreadOf([join(dirname(zkpProgram), "prover")]));
  });
  await check("fullprove does the same work the first time, and with what it has kept in the user's cache", () => {
    const counts = (folderOf) =>
      inputs.map((input, i) =>
        countOfProcess([zkpProgram, "groth16", "fullprove", input, wasm, zkey, ...outputs()], {
          ZKP_DISK_CACHE_MIB: "",
          XDG_CACHE_HOME: folderOf(i),
        }),
      );
    const first = counts((i) => file(`cache${i}`));
    const later = counts((i) => file(`cache${1 - i}`));
    [first, later].map(spreadInPercent).forEach(expectSameWork);
    assert.ok(later[0] < 0.95 * first[0], `${later} are not less than ${first}`);
    const contents = (i) => readdirSync(file(`cache${i}/zkp`)).map((name) => [name, readFileSync(file(`cache${i}/zkp/${name}`))]);
    assert.deepEqual(contents(0), contents(1), "the cache depends on the inputs");
  });
  await check("the fastest timing says what it reveals, and its counts of instructions tell empty ballots from full ones", () => {
    assert.match(prepare(...fastest), /the time of a single proof can reveal private inputs/);
    assert.ok(spread(...fastest) > 50);
  });
  await check("a proof that does not ask for such a cache leaves it unused, and says so", async () => {
    const proveWith = (input) => ["fullprove", input, wasm, zkey, ...outputs()];
    expectSameWork(spreadInPercent(inputs.map((input) => countOfProcess([zkpProgram, "groth16", ...proveWith(input)]))));
    assert.match(await expectProof("groth16", zkey, ...proveWith(inputs[0])), /prepared is not used.*"fastest"/);
    assert.equal(await expectProof("groth16", zkey, ...proveWith(inputs[0]), ...fastest), "");
  });
  await check("a cache is uniform by default, and holds nothing random", () => {
    assert.doesNotMatch(prepare(), /reveal/);
    const first = readFileSync(cache[1]);
    expectSameWork(spread(...cache));
    prepare("--timing", "default");
    assert.deepEqual(readFileSync(cache[1]), first);
  });
  await check("snarkjs accepts uniform proofs, and wrong inputs get the usual error", async () => {
    for (const input of inputs) {
      zkpOk("wtns", "calculate", wasm, input, file("ours.wtns"));
      await snarkjs.wtns.calculate(JSON.parse(readFileSync(input, "utf8")), wasm, file("theirs.wtns"));
      assert.deepEqual(readFileSync(file("ours.wtns")), readFileSync(file("theirs.wtns")));
      assert.equal(await expectProof("groth16", zkey, "prove", zkey, file("ours.wtns"), ...outputs()), "");
      assert.equal(await expectProof("groth16", zkey, "fullprove", input, wasm, zkey, ...outputs()), "");
      rmSync(cache[1], { force: true });
    }
    assert.equal(zkpJson("groth16", "prove", zkey, file("ours.wtns"), ...outputs()).timing, "uniform");
    rmSync(outputs()[0]);
    assert.equal(zkpJson("bench", "groth16", zkey, file("ours.wtns"), "--runs", "1").timing, "uniform");
    assert.match(zkp("groth16", "fullprove", file("wrong.json"), wasm, zkey, ...outputs()).stderr, /Assert Failed/);
  });
  await check("a misspelt timing, and references without the fastest one, are refused", () => {
    assert.match(
      zkp("zkey", "prepare", zkey, "--wasm", wasm, "--reference", inputs[0], "--timing", "uniform").stderr,
      /references need the timing "fastest"/,
    );
    process.env.ZKP_TIMING = "unifrom";
    const { stderr } = zkp("groth16", "fullprove", inputs[0], wasm, zkey, ...outputs());
    delete process.env.ZKP_TIMING;
    assert.match(stderr, /ZKP_TIMING: want the timing/);
    assert.ok(!existsSync(cache[1]) && !existsSync(outputs()[0]));
  });
}

function checkBls12381(source) {
  const { wasm, zkey } = withKey(compile("other_curve", source, "--prime", "bls12381"));
  const spread = (...options) =>
    spreadInPercent(
      writeBallots(32).map((input) => countOfProcess([zkpProgram, "groth16", "fullprove", input, wasm, zkey, ...outputs(), ...options])),
    );
  assert.ok(spread(...fastest) > 5);
  expectSameWork(spread());
}

// Most columns of this circuit's table are 0 if its inputs are.
async function checkPlonkAndFflonk() {
  const body = "signal input x[60]; signal y[60]; signal output z; z <== 0; for (var i = 0; i < 60; i++) y[i] <== x[i] * x[i];";
  const { r1cs, wasm, zkey } = compile("squares", `pragma circom 2.0.0; template T() { ${body} } component main = T();`);
  const inputs = [0, 1].map((factor) => saved(`${factor}.json`, { x: Array.from({ length: 60 }, (_, i) => factor * i) }));
  for (const system of ["fflonk", "plonk"]) {
    await check(`snarkjs accepts uniform proofs of ${system}`, async () => {
      rmSync(zkey, { force: true });
      zkpOk(system, "setup", r1cs, powersOfTau(10), zkey);
      await expectProof(system, zkey, "fullprove", inputs[0], wasm, zkey, ...outputs());
    });
  }
  // FFLONK blinds whole columns, so its work is the same anyway.
  await check("PLONK does the same work unless it is asked to be fastest", () => {
    const [usual, masked] = [fastest, []].map((options) => spreadInPercent(countInstructions(zkpProgram, zkey, wasm, inputs, options)));
    assert.ok(usual > 10 && masked < 1.5, `the counts differ by ${usual} % and ${masked} %`);
  });
}

async function checkProgramWith(condition) {
  const count = `function count(x) { var n = 0; while (${condition}) n++; return n; }`;
  const template = "template T() { signal input x; signal output y; y <-- count(x); y * y === y; }";
  const { wasm, zkey } = withKey(compile("loop", `pragma circom 2.0.0; ${count} ${template} component main = T();`));
  const warning =
    /loop\.wasm: the time of the witness program can reveal its inputs.*loop.* in the function count, called in the template T/;
  assert.match(zkp("zkey", "prepare", zkey, "--wasm", wasm).stderr, warning);
  assert.match(await expectProof("groth16", zkey, "fullprove", saved("x.json", { x: 0 }), wasm, zkey, ...outputs()), warning);
  rmSync(zkey);
}

async function checkCacheOfOtherProgram() {
  const source = (hint) =>
    `pragma circom 2.0.0; template T() { signal input x; signal h <-- ${hint}; signal output y <== h * x; } component main = T();`;
  const { wasm: withBit, zkey } = withKey(compile("bit", source("x & 1")));
  const { wasm: withByte } = compile("byte", source("x & 255"));
  const inputs = saved("x.json", { x: 7 });
  zkpOk("zkey", "prepare", zkey, "--wasm", withBit);
  assert.match(await expectProof("groth16", zkey, "fullprove", inputs, withByte, zkey, ...outputs()), /is not used.*\.wasm/);
}

// Each line would be lost, repeated or misplaced if the steps ignored a condition or the order of components.
async function checkLogs() {
  const inner = 'template Inner() { signal input v; signal output w <== v * v; log("inner", w); }';
  const body = `signal input x; signal output y; log("begin"); component c = Inner(); c.v <== x; y <== c.w;
    for (var i = 0; i < 3; i++) { if (x > i) { log("above", i, x - 5); } else { log(i); } } log();`;
  const { wasm, zkey } = withKey(compile("logs", `pragma circom 2.1.0; ${inner} template T() { ${body} } component main = T();`));
  for (const x of [0, 2, 7]) {
    const command = ["fullprove", saved("x.json", { x }), wasm, zkey, ...outputs()];
    const [uniform, interpreted] = [[], fastest].map((options) => zkp("groth16", ...command, ...options));
    assert.match(interpreted.stdout + interpreted.stderr, new RegExp(`begin\ninner ${x * x}\n`));
    assert.deepEqual([uniform.stdout, uniform.stderr], [interpreted.stdout, interpreted.stderr]);
  }
}

await runChecks("timing", async () => {
  const ballots = readFileSync(circuitPath("ballots"), "utf8");
  await checkGroth16(ballots);
  await check("fullprove does the same work over BLS12-381", () => checkBls12381(ballots));
  await checkPlonkAndFflonk();
  await check("uniform steps log what the interpreter logs", checkLogs);
  await check("a cache whose ranges a valid witness breaks is dropped, with a warning", checkCacheOfOtherProgram);
  for (const condition of ["n < x", "n == x", "n != x"]) {
    await check(`a program that loops while ${condition} works, with a warning`, () => checkProgramWith(condition));
  }
});
