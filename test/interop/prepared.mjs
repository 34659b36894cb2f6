// zkp zkey prepare, and proofs with its cache.
import { strict as assert } from "node:assert";
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import * as snarkjs from "snarkjs";
import { check, circuitPath, compileCircuit, file, readJson, skip, zkp, zkpJson, zkpOk, zkpWithKernels } from "./tools.mjs";

export async function checkPreparedKeys() {
  compileCircuit(circuitPath("poseidon"), "--O1");
  const [r1cs, wasm] = [file("poseidon.r1cs"), file("poseidon_js/poseidon.wasm")];
  const [zkey, cache, input, wtns] = ["a key.zkey", "a key.zkey.prepared", "prepared.json", "prepared.wtns"].map(file);
  const outputs = [file("prepared-proof.json"), file("prepared-public.json")];
  writeFileSync(input, JSON.stringify({ inputs: [1, 2, 3] }));
  zkpOk("groth16", "setup", r1cs, zkey);
  await snarkjs.wtns.calculate(readJson("prepared.json"), wasm, wtns);
  const key = await snarkjs.zKey.exportVerificationKey(zkey);
  const signals = [String((await snarkjs.wtns.exportJson(wtns))[1])];
  const commands = [
    ["groth16", "prove", zkey, wtns, ...outputs],
    ["groth16", "fullprove", input, wasm, zkey, ...outputs],
  ];

  async function expectProof(result, warning = /^$/) {
    assert.equal(result.status, 0, result.stderr);
    assert.match(result.stderr, warning);
    assert.deepEqual(readJson("prepared-public.json"), signals);
    assert.ok(await snarkjs.groth16.verify(key, signals, readJson("prepared-proof.json")));
    rmSync(outputs[0]);
  }
  async function expectProofs(warning) {
    for (const command of commands) await expectProof(zkp(...command), warning);
  }

  for (const [name, options] of [
    ["alone", []],
    ["in little memory", ["--r1cs", r1cs, "--memory-mb", "1"]],
    ["with its .r1cs and .wasm", ["--r1cs", r1cs, "--wasm", wasm]],
  ]) {
    await check(`snarkjs accepts the proofs of a key that is prepared ${name}`, async () => {
      const { stdout, stderr } = zkp("zkey", "prepare", zkey, ...options);
      assert.match(stdout, /a key\.zkey\.prepared: \d+\.\d MiB/, stderr);
      assert.doesNotMatch(stderr, /zkp:/);
      await expectProofs();
      if (options.includes("--memory-mb")) return assert.ok(statSync(cache).size <= 2 ** 19);
      const phases = zkpJson("bench", "groth16", zkey, wtns, "--cache", cache, "--runs", "1").phases_seconds;
      assert.equal(phases.msm_h + phases.msm_b1, 0);
    });
  }
  for (const kernels of ["portable", "adx", "avx2fma", "avx512ifma"]) {
    const result = process.arch === "x64" ? zkpWithKernels(kernels, ...commands[1]) : null;
    if (result) await check(`the same cache works with ${kernels}`, () => expectProof(result));
    else skip(`a prepared key with ${kernels}: this CPU cannot run it`);
  }
  const right = readFileSync(cache);

  await check("a wrong witness is refused with a cache, too", () => {
    const changed = readFileSync(wtns);
    changed[changed.length - 32] ^= 1;
    writeFileSync(file("wrong.wtns"), changed);
    const result = zkp("groth16", "prove", zkey, file("wrong.wtns"), ...outputs);
    assert.match(result.stderr, /^zkp: the witness of .* does not satisfy the circuit of .*\n$/);
    assert.ok(!existsSync(outputs[0]));
  });

  await check("a cache that cannot be used is named and ignored, and prepare replaces it", async () => {
    zkpOk("groth16", "setup", r1cs, file("other.zkey"));
    zkpOk("zkey", "prepare", file("other.zkey"), "--memory-mb", "1");
    const flipped = Buffer.from(right);
    flipped[right.length >> 1] ^= 4;
    for (const [content, reason] of [
      [flipped, "it is damaged or incomplete"],
      [right.subarray(0, -1), "it is damaged or incomplete"],
      ["", "it is not the cache of a prepared key"],
      [readFileSync(file("other.zkey.prepared")), "it is of another key"],
    ]) {
      writeFileSync(cache, content);
      await expectProofs(new RegExp(`^zkp: .*a key.zkey.prepared is not used: ${reason}. \`zkp zkey prepare\` makes a new one\n$`));
    }
    writeFileSync(cache, "garbage");
    zkpOk("zkey", "prepare", zkey, "--r1cs", r1cs, "--wasm", wasm, "--threads", "1");
    assert.ok(readFileSync(cache).equals(right));
    rmSync(cache);
    mkdirSync(cache);
    await expectProofs(/a key.zkey.prepared is not used/);
    rmSync(cache, { recursive: true });
  });

  await check("a compressed key has the cache of its content", async () => {
    writeFileSync(`${zkey}.gz`, gzipSync(readFileSync(zkey)));
    writeFileSync(`${zkey}.gz.prepared`, right);
    await expectProof(zkp("groth16", "prove", `${zkey}.gz`, wtns, ...outputs));
  });

  await check("a program is left out if circom has removed one of its inputs", () => {
    compileCircuit(circuitPath("unused"), "--O1");
    zkpOk("groth16", "setup", file("unused.r1cs"), file("unused.zkey"));
    const result = zkp("zkey", "prepare", file("unused.zkey"), "--wasm", file("unused_js/unused.wasm"));
    assert.equal(result.status, 0);
    assert.match(result.stderr, /unused.wasm is not in the cache, and remains interpreted: not all of its inputs/);
  });

  await check("prepare names a file of another circuit, and overwrites none of its inputs", () => {
    compileCircuit(circuitPath("comparators"));
    copyFileSync(zkey, file("copy.zkey"));
    for (const [options, message] of [
      [["--r1cs", file("comparators.r1cs")], /comparators.r1cs: the constraint system is of another circuit/],
      [["--wasm", file("comparators_js/comparators.wasm")], /comparators.wasm: the witness program is of another circuit/],
      [["--r1cs", wasm], /want a constraint system \(.r1cs\), got a witness program/],
      [["--output", file("copy.zkey")], /copy.zkey is a proving key/],
    ]) {
      const result = zkp("zkey", "prepare", zkey, ...options);
      assert.notEqual(result.status, 0);
      assert.match(result.stderr, message);
      assert.ok(!existsSync(cache));
    }
  });
}
