// zkp zkey prepare, and proofs with its cache.
import { strict as assert } from "node:assert";
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import * as snarkjs from "snarkjs";
import { brokenWitness } from "../harness/files.mjs";
import {
  check,
  circuitPath,
  compileCircuit,
  compileText,
  file,
  readJson,
  saved,
  skip,
  withKey,
  zkp,
  zkpJson,
  zkpOk,
  zkpRefuses,
  zkpWithKernels,
} from "./tools.mjs";

export async function checkPreparedKeys() {
  const { r1cs, wasm } = compileCircuit("poseidon", "--O1");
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
      assert.equal(zkpJson("bench", "groth16", zkey, wtns, "--cache", cache, "--runs", "1").timing, "uniform");
    });
  }
  for (const kernels of ["portable", "adx", "avx2fma", "avx512f", "avx512ifma"]) {
    const result = process.arch === "x64" ? zkpWithKernels(kernels, ...commands[1]) : null;
    if (result) await check(`the same cache works with ${kernels}`, () => expectProof(result));
    else skip(`a prepared key with ${kernels}: this CPU cannot run it`);
  }
  const right = readFileSync(cache);

  await check("a .r1cs that exceeds the memory is compared with the key, and the warning names a limit that is enough", () => {
    withKey({ ...compileCircuit("eddsa", "--O1"), zkey: file("large.zkey") });
    const prepare = (key, mib, ...more) => zkp("zkey", "prepare", key, "--r1cs", file("eddsa.r1cs"), "--memory-mb", mib, ...more);
    const withProgram = (timing) => ["--wasm", file("eddsa_js/eddsa.wasm"), "--timing", timing];
    for (const options of [["--timing", "uniform"], withProgram("fastest"), withProgram("default")]) {
      const warned = prepare(file("large.zkey"), "1", ...options).stderr;
      const [, needed] = warned.match(/eddsa\.r1cs was not used: raise --memory-mb to (\d+)\n/) ?? assert.fail(warned);
      const { status, stderr } = prepare(file("large.zkey"), needed, ...options);
      assert.equal(status, 0, stderr);
      assert.doesNotMatch(stderr, /zkp:/);
    }
    assert.match(prepare(zkey, "1").stderr, /eddsa\.r1cs: the constraint system is of another circuit/);
  });

  await check("a wrong witness is refused with a cache, too", () => {
    const result = zkp("groth16", "prove", zkey, saved("wrong.wtns", brokenWitness(wtns)), ...outputs);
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
    const unused = withKey(compileCircuit("unused", "--O1"));
    const result = zkp("zkey", "prepare", unused.zkey, "--wasm", unused.wasm);
    assert.equal(result.status, 0);
    assert.match(result.stderr, /unused.wasm is not in the cache: not all of its inputs/);
  });

  await check("prepare names a file of another circuit, and overwrites none of its inputs", () => {
    compileCircuit("comparators");
    copyFileSync(zkey, file("copy.zkey"));
    for (const [options, message] of [
      [["--r1cs", file("comparators.r1cs")], /comparators.r1cs: the constraint system is of another circuit/],
      [["--wasm", file("comparators_js/comparators.wasm")], /comparators.wasm: the witness program is of another circuit/],
      [["--r1cs", wasm], /want a constraint system \(.r1cs\), got a witness program/],
      [["--output", file("copy.zkey")], /copy.zkey is a proving key/],
    ]) {
      zkpRefuses(message, "zkey", "prepare", zkey, ...options);
      assert.ok(!existsSync(cache));
    }
  });

  await checkReferences({ otherWitness: wtns });
}

async function checkReferences({ otherWitness }) {
  const { r1cs, wasm, zkey } = withKey(compileCircuit("padded"));
  const cache = `${zkey}.prepared`;
  const key = await snarkjs.zKey.exportVerificationKey(zkey);
  const batch = (name, ...used) => saved(name, { items: Array.from({ length: 16 }, (_, i) => String(used[i] ?? 0)) });
  const full = (first) => Array.from({ length: 16 }, (_, i) => first + i);
  const [first, second] = [batch("first.json", 1), batch("second batch.json", 2, 3)];
  const [like, unlike] = [batch("like.json", 5n ** 100n), batch("unlike.json", ...full(20))];
  const witness = file("first.wtns");
  await snarkjs.wtns.calculate(readJson("first.json"), wasm, witness);
  const named = (...references) => references.flatMap((path) => ["--reference", path]);

  function prepare(...options) {
    const { status, stdout, stderr } = zkp("zkey", "prepare", zkey, ...options);
    assert.equal(status, 0, stderr);
    assert.doesNotMatch(stderr, /zkp:/);
    return { stdout, bytes: readFileSync(cache) };
  }

  for (const [name, options] of [
    ["inputs as its reference", ["--r1cs", r1cs, "--wasm", wasm, ...named(first)]],
    ["a witness as its reference, and no other file", named(witness)],
    ["several references", ["--r1cs", r1cs, "--wasm", wasm, ...named(witness, second, first)]],
  ]) {
    await check(`snarkjs accepts like and unlike proofs of a key that has ${name}`, async () => {
      const { stdout } = prepare(...options);
      assert.match(stdout, /saves about [3-9]\d % of the time of a proof whose witness is like it/);
      assert.match(stdout, /The cache reveals the reference/);
      for (const inputs of [first, like, unlike]) {
        const outputs = ["padded-proof.json", "padded-public.json"];
        const files = [inputs, wasm, zkey, ...outputs.map(file)];
        const { status, stderr } = zkp("groth16", "fullprove", ...files, "--timing", "fastest");
        assert.deepEqual([status, stderr], [0, ""]);
        assert.ok(await snarkjs.groth16.verify(key, readJson(outputs[1]), readJson(outputs[0])));
      }
    });
  }

  await check("a cache depends on the values of all references, and not on their form", () => {
    const cacheOf = (...references) => prepare("--wasm", wasm, ...named(...references)).bytes;
    writeFileSync(`${witness}.gz`, gzipSync(readFileSync(witness)));
    assert.ok(cacheOf(first).equals(cacheOf(`${witness}.gz`)));
    assert.ok(!cacheOf(first, second).equals(cacheOf(first)));
    assert.ok(!cacheOf(first, second).equals(cacheOf(second)));
  });

  await check("prepare says if references save nothing, and is silent without any", () => {
    const other = batch("other.json", ...full(40));
    assert.match(prepare("--wasm", wasm, ...named(unlike)).stdout, /shows little padding/);
    assert.match(prepare("--wasm", wasm, ...named(unlike, other)).stdout, /too little padding in common/);
    assert.doesNotMatch(prepare("--wasm", wasm).stdout, /reference/);
  });

  await check("prepare checks references with the .r1cs", () => {
    const source = readFileSync(circuitPath("padded"), "utf8");
    compileText("stale", source.replace("3 ** 100", "3 ** 101"));
    const [stale, itsWitness] = ["stale_js/stale.wasm", "stale.wtns"].map(file);
    const command = ["zkey", "prepare", zkey, "--r1cs", r1cs, "--json"];
    const { error } = JSON.parse(zkp(...command, "--wasm", stale, ...named(first)).stdout);
    assert.match(error.message, /first\.json: .*constraint.*padded\.r1cs may be of different circuits/);
    assert.deepEqual([error.reason, error.subject], ["mismatch", "wasm"]);

    zkpOk("wtns", "calculate", stale, first, itsWitness);
    const answer = JSON.parse(zkpOk(...command, ...named(itsWitness)));
    assert.match(JSON.stringify(answer.warnings), /stale\.wtns.*may gain less than predicted/);
    assert.equal(answer.size_bytes, readFileSync(cache).length);
    assert.ok(answer.saving > 0.3 && answer.saving < 1);
  });

  await check("prepare names the reference that is wrong, and keeps the earlier cache", () => {
    const before = readFileSync(cache);
    const asSecond = (path) => ["--wasm", wasm, ...named(witness, path)];
    for (const [options, message, reason, subject] of [
      [named(first), /first\.json: add --wasm/],
      [asSecond(saved("short.json", '{"items": [1]}')), /short\.json: .*items/, "wrong_input", "inputs"],
      [asSecond(saved("broken.json", "{")), /broken\.json/, "wrong_input", "inputs"],
      [asSecond(batch("refused.json", 13)), /refused\.json: /, "unsatisfied", "inputs"],
      [asSecond(file("absent.json")), /absent\.json/, "missing_file", "inputs"],
      [asSecond(r1cs), /padded\.r1cs: .*A reference is a file of inputs or a witness/, "wrong_file"],
      [asSecond(saved("cut.wtns", readFileSync(witness).subarray(0, 200))), /cut\.wtns/, "damaged_file", "wtns"],
      [asSecond(otherWitness), /prepared\.wtns: the witness has \d+ values/, "mismatch", "wtns"],
    ]) {
      const { status, stdout } = zkp("zkey", "prepare", zkey, ...options, "--json");
      const { error } = JSON.parse(stdout);
      assert.notEqual(status, 0);
      assert.match(error.message, message);
      if (reason) assert.equal(error.reason, reason);
      if (subject) assert.equal(error.subject, subject);
      assert.ok(readFileSync(cache).equals(before));
    }
  });
}
