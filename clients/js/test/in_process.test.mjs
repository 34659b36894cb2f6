// The functions of snarkjs in this process: with the addon if there is one, and else with WebAssembly.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, renameSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { gzipSync } from "node:zlib";

import { brokenWitness, R, scratchFolder, testdata } from "../../../test/harness/files.mjs";
import { endCurves, interop } from "../../../test/harness/programs.mjs";
import * as zkp from "../dist/node.js";
import { inProcess, otherKey, slowWasm, verificationKey, zkey } from "./native.mjs";
import { product } from "./product.mjs";

const { groth16, wtns, zKey } = zkp;
const snarkjs = interop("snarkjs");
const folder = scratchFolder();
const { wasm, zkeyBytes } = product;
const key = JSON.parse(verificationKey);
const inputs = { x: 2, y: 5 };
after(endCurves);

async function usesProductKey(file) {
  const { proof, publicSignals } = await groth16.fullProve(inputs, wasm, file);
  return groth16.verify(key, publicSignals, proof);
}

test("snarkjs accepts the proofs from paths and bytes, compressed or not", inProcess, async () => {
  const packed = (path) => {
    const copy = join(folder, `a ${path.slice(-4)}.gz`);
    writeFileSync(copy, gzipSync(readFileSync(path)));
    return copy;
  };
  const unaligned = (path) => Buffer.concat([Buffer.alloc(3), readFileSync(path)]).subarray(3);
  const [expected, witness] = [{ type: "mem" }, { type: "mem" }];
  await snarkjs.wtns.calculate(inputs, wasm, expected);
  for (const form of [(path) => path, unaligned, packed, (path) => readFileSync(packed(path))]) {
    await wtns.calculate(inputs, form(wasm), witness);
    assert.deepEqual(witness.data, expected.data);
    assert.deepEqual(await zKey.exportVerificationKey(form(zkey)), key);
    for (const { proof, publicSignals } of [
      await groth16.fullProve(inputs, form(wasm), form(zkey)),
      await groth16.prove(form(zkey), witness),
    ]) {
      assert.deepEqual(publicSignals, ["23"]);
      assert.equal(await snarkjs.groth16.verify(key, publicSignals, proof), true);
    }
  }
});

for (const system of ["plonk", "fflonk"]) {
  test(`${system}: snarkjs and the client accept each other's proofs`, inProcess, async () => {
    const file = testdata(`product_${system}.zkey`);
    const points = await zKey.exportVerificationKey(file);
    for (const [prover, verifier] of [
      [zkp, snarkjs],
      [snarkjs, zkp],
    ]) {
      const { proof } = await prover[system].fullProve(inputs, wasm, file);
      assert.equal(await verifier[system].verify(points, ["23"], proof), true);
      assert.equal(await zkp[system].verify(points, ["24"], proof), false);
    }
  });
}

test("a wrong point of a key is an error only if a well-formed proof uses it", inProcess, async () => {
  const { proof, publicSignals } = await groth16.fullProve({ x: 1, y: -3 }, wasm, zkey);
  assert.deepEqual(publicSignals, ["0"]);
  for (const wrong of [["1", "1", "1"], ["1"], "text", undefined]) {
    const damaged = { ...key, IC: [key.IC[0], wrong] };
    assert.equal(await groth16.verify(damaged, ["0x0"], proof, null, { lenient: true }), true);
    assert.equal(await groth16.verify(damaged, [0], { ...proof, pi_c: proof.pi_a }), false);
    await assert.rejects(groth16.verify(damaged, [1], proof), { code: "native", message: /IC\/1/ });
    assert.equal(await groth16.verify(damaged, [R], proof), false);
    for (const malformed of [{ pi_a: wrong }, { pi_b: wrong }, { pi_c: wrong }, { pi_a: [0, 1, 0] }]) {
      assert.equal(await groth16.verify(damaged, [1], { ...proof, ...malformed }), false);
    }
  }
});

for (const system of ["groth16", "plonk", "fflonk"]) {
  test(`${system}: Jacobian coordinates give the verdict and the call data of affine ones`, inProcess, async () => {
    const file = system === "groth16" ? zkey : testdata(`product_${system}.zkey`);
    const { proof, publicSignals } = await zkp[system].fullProve(inputs, wasm, file);
    const { G1, G2 } = await snarkjs.curves.getCurveFromName("bn128");
    // Each point becomes 2 P - P, which ffjavascript does not normalise, in BigInts.
    const jacobian = (value) => {
      if (typeof value === "string") return value;
      if (!Array.isArray(value)) return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, jacobian(part)]));
      const group = Array.isArray(value[0]) ? G2 : G1;
      const affine = group.fromObject(value.map((part) => (group === G2 ? part.map(BigInt) : BigInt(part))));
      const point = group.toObject(group.sub(group.double(affine), affine));
      assert.ok([point[2]].flat()[0] > 1n);
      return point;
    };
    const other = { ...jacobian(proof), protocol: undefined };
    assert.equal(await zkp[system].verify(await zKey.exportVerificationKey(file), publicSignals, other), true);
    const callData = (library, ...args) => library[system].exportSolidityCallData(...(system === "fflonk" ? args.reverse() : args));
    assert.equal(await callData(zkp, other, ["0x17"]), await callData(snarkjs, proof, publicSignals));
  });
}

test("a key with a point at infinity, which no prover accepts, is exported as by snarkjs", inProcess, async () => {
  const GAMMA_AT = 12 + 16 + 12 + 84 + 2 * 64 + 128;
  const unsafe = new Uint8Array(zkeyBytes).fill(0, GAMMA_AT, GAMMA_AT + 128);
  const warnings = [];
  const exported = await zKey.exportVerificationKey(unsafe, { warn: (line) => warnings.push(line) });
  assert.equal(JSON.stringify(exported), JSON.stringify(await snarkjs.zKey.exportVerificationKey(unsafe)));
  assert.match(warnings.join(), /gamma is infinity/);
  const withoutBeta = new Uint8Array(zkeyBytes).fill(0, GAMMA_AT - 128, GAMMA_AT);
  await assert.rejects(zKey.exportVerificationKey(withoutBeta), { code: "native", reason: "malformed", subject: "zkey" });
});

test("errors name the file, and are not cached", inProcess, async () => {
  const late = join(folder, "late.zkey");
  for (const [files, message] of [
    [[wasm, late], /late\.zkey/],
    [[wasm, product.r1cs], /product\.r1cs.*want a proving key/],
    [[wasm, zkeyBytes.subarray(0, 1000)], /the \.zkey in memory.*section/],
    [[zkeyBytes, zkey], /the \.wasm in memory.*want a witness program/],
  ]) {
    await assert.rejects(groth16.fullProve(inputs, ...files), { code: "native", message });
  }
  const witness = brokenWitness(testdata("product.wtns"));
  await assert.rejects(groth16.prove(zkey, witness), { code: "native", message: /satisf|verify/ });
  writeFileSync(late, zkeyBytes);
  assert.equal(await usesProductKey(late), true);
});

test("all lines of log() arrive in order before the result, or the error", inProcess, async (t) => {
  const expected = Array.from({ length: 3000 }, (_, index) => `line ${index}`);
  let print;
  t.mock.method(console, "log", (line) => print(line));
  for (const y of [1, 13]) {
    for (const call of [groth16.fullProve, wtns.calculate]) {
      const lines = [];
      print = (line) => lines.push(line);
      const third = call === wtns.calculate ? { type: "mem" } : zkey;
      const outcome = await call({ x: expected.length, y }, slowWasm(), third).catch((error) => error);
      assert.deepEqual([outcome instanceof Error, lines], [y === 13, expected]);
    }
  }
  print = () => assert.fail("no console");
  await assert.rejects(groth16.fullProve(inputs, slowWasm(), zkey), { message: "no console" });
});

test("calls at the same time get their own proofs", inProcess, async () => {
  const made = await Promise.all(Array.from({ length: 20 }, (_, y) => groth16.fullProve({ x: 1, y }, wasm, zkey)));
  const verdicts = made.map(({ proof }, y) => groth16.verify(key, [y + 3], proof));
  assert.deepEqual(await Promise.all(verdicts), Array(20).fill(true));
});

test("a key that has changed is loaded again", inProcess, async () => {
  const [path, array] = [join(folder, "changing.zkey"), new Uint8Array(zkeyBytes.length)];
  for (const content of [zkeyBytes, otherKey, zkeyBytes]) {
    writeFileSync(`${path}.new`, content);
    utimesSync(`${path}.new`, 1, 1);
    renameSync(`${path}.new`, path);
    array.set(content);
    assert.deepEqual([await usesProductKey(path), await usesProductKey(array)], Array(2).fill(content === zkeyBytes));
  }
});

test("a relative path means the folder at the time of the call", inProcess, async (t) => {
  const before = process.cwd();
  t.after(() => process.chdir(before));
  for (const content of [zkeyBytes, otherKey]) {
    process.chdir(mkdtempSync(join(folder, "cwd")));
    writeFileSync("circuit.zkey", content);
    assert.equal(await usesProductKey("circuit.zkey"), content === zkeyBytes);
  }
});
