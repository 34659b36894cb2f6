// `zkp export`: its files, its errors, and its compressed points beside those of @noble/curves. test/chains has the real verifiers.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { gzipSync } from "node:zlib";
import { bls12_381 } from "../../clients/js/node_modules/@noble/curves/bls12-381.js";
import { outsideInJson, R, testFile } from "./bls12_381/curve.mjs";
import { check, file, zkp, zkpJson, zkpOk, zkpProgram } from "./tools.mjs";

const [key, signals, proof] = ["verification_key.json", "public.json", "proof.json"].map(testFile);
const read = (path) => JSON.parse(readFileSync(path, "utf8"));
const exported = (...files) => JSON.parse(zkpOk("export", "--for", "ton", ...files));

function written(name, content) {
  writeFileSync(file(name), Buffer.isBuffer(content) ? content : JSON.stringify(content));
  return file(name);
}

function compressed([x, y]) {
  const element = (value) => (Array.isArray(value) ? bls12_381.fields.Fp2.fromBigTuple(value.map(BigInt)) : BigInt(value));
  return bls12_381[Array.isArray(x) ? "G2" : "G1"].Point.fromAffine({ x: element(x), y: element(y) }).toHex(true);
}

function refusalOf(...files) {
  const { status, stdout } = zkp("export", "--for", "ton", "--json", "--output", file("refused"), ...files);
  assert.ok(status === 1 && !existsSync(file("refused")), stdout);
  const { reason, subject } = JSON.parse(stdout).error;
  return [reason, subject].join(" ").trim();
}

export async function checkChains() {
  const all = exported(key, signals, proof);

  await check("zkp export compresses points as noble does, and --output writes the same bytes", () => {
    const { vk_alpha_1, vk_beta_2, vk_gamma_2, vk_delta_2, IC } = read(key);
    const { pi_a, pi_b, pi_c } = read(proof);
    assert.equal(all.verification_key.bytes, [vk_alpha_1, vk_beta_2, vk_gamma_2, vk_delta_2, ...IC].map(compressed).join(""));
    assert.equal(all.proof.bytes, [pi_a, pi_b, pi_c].map(compressed).join(""));
    assert.deepEqual(zkpJson("export", "--for", "ton", key, signals, proof, "--output", file("new/ton")).export, all);
    for (const [name, part] of Object.entries({ verification_key: all.verification_key, proof: all.proof, public: all.public_signals })) {
      assert.equal(readFileSync(file(`new/ton/${name}.bin`), "hex"), part.bytes);
    }
  });

  await check("zkp export takes its files in any order and form", () => {
    const task = { task_id: "1", result: { proof: read(proof), public_signals: read(signals) } };
    assert.deepEqual(exported(proof, key, signals), all);
    assert.deepEqual(exported(written("task.json", task), testFile("product.zkey")), all);
    assert.deepEqual(exported(written("key.gz", gzipSync(readFileSync(testFile("product.zkey")))), file("task.json")), all);
    assert.deepEqual(exported(key, written("full.json", { proof: read(proof), publicSignals: read(signals) })), all);
    assert.deepEqual({ ...exported(key), ...exported(signals, proof) }, all);
    const run = (files, options) => JSON.parse(spawnSync(resolve(zkpProgram), ["export", "--for=ton", ...files], options).stdout);
    assert.deepEqual(run([], { cwd: join(key, "..") }), all);
    assert.deepEqual(run(["-", key], { input: JSON.stringify(task) }), all);
  });

  await check("zkp export refuses what is ambiguous, incomplete or invalid, and writes nothing", () => {
    for (const files of [[key, key], [proof], [key, signals], [proof, signals, file("task.json")]]) {
      assert.equal(refusalOf(...files), "wrong_arguments");
    }
    assert.equal(refusalOf(written("input.json", { secret: 1 })), "wrong_file");
    assert.equal(refusalOf(key, proof, written("changed.json", ["179"])), "invalid_proof proof");
    assert.equal(refusalOf(proof, written("large.json", [String(R + 178n)])), "malformed public_signals");
    assert.equal(refusalOf(testFile("product_plonk.zkey")), "mismatch verification_key");
    assert.equal(refusalOf(key, signals, testFile("../proof.json")), "unsupported_curve proof");
    const unnamed = written("unnamed.json", { ...read(proof), curve: undefined });
    assert.equal(zkpOk("export", "--for", "ton", signals, unnamed), zkpOk("export", "--for", "ton", signals, proof));
    for (const name of ["pi_a", "pi_b", "pi_c"]) {
      assert.match(refusalOf(signals, written("outside.json", { ...read(proof), [name]: outsideInJson(read(proof)[name]) })), / proof$/);
    }
    const outside = written("outside.json", { ...read(key), vk_alpha_1: outsideInJson(read(key).vk_alpha_1) });
    assert.equal(refusalOf(outside), "malformed verification_key");
  });

  await check("zkp export warns about a key with which anyone can forge proofs", () => {
    zkpOk("zkey", "export", "verificationkey", testFile("../product_0000.zkey"), file("unsafe.json"));
    for (const unsafe of [testFile("../product_0000.zkey"), file("unsafe.json")]) {
      assert.match(zkp("export", "--for", "sui", unsafe).stderr, /anyone can forge/);
    }
  });
}
