// `zkp export`: its files, its errors, and its compressed points beside those of @noble/curves. test/chains has the real verifiers.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { bls12_381 } from "../../clients/js/node_modules/@noble/curves/bls12-381.js";
import { jsonIn } from "../harness/files.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import { outsideInJson, R, testFile } from "./bls12_381/curve.mjs";
import { check, file, saved, zkp, zkpJson, zkpOk } from "./tools.mjs";

const [key, signals, proof] = ["verification_key.json", "public.json", "proof.json"].map(testFile);
const exported = (...files) => JSON.parse(zkpOk("export", "--for", "ton", ...files));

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
    const { vk_alpha_1, vk_beta_2, vk_gamma_2, vk_delta_2, IC } = jsonIn(key);
    const { pi_a, pi_b, pi_c } = jsonIn(proof);
    assert.equal(all.verification_key.bytes, [vk_alpha_1, vk_beta_2, vk_gamma_2, vk_delta_2, ...IC].map(compressed).join(""));
    assert.equal(all.proof.bytes, [pi_a, pi_b, pi_c].map(compressed).join(""));
    assert.deepEqual(zkpJson("export", "--for", "ton", key, signals, proof, "--output", file("new/ton")).export, all);
    for (const [name, part] of Object.entries({ verification_key: all.verification_key, proof: all.proof, public: all.public_signals })) {
      assert.equal(readFileSync(file(`new/ton/${name}.bin`), "hex"), part.bytes);
    }
  });

  await check("zkp export takes its files in any order and form", () => {
    const task = { task_id: "1", result: { proof: jsonIn(proof), public_signals: jsonIn(signals) } };
    assert.deepEqual(exported(proof, key, signals), all);
    assert.deepEqual(exported(saved("task.json", task), testFile("product.zkey")), all);
    assert.deepEqual(exported(saved("key.gz", gzipSync(readFileSync(testFile("product.zkey")))), file("task.json")), all);
    assert.deepEqual(exported(key, saved("full.json", { proof: jsonIn(proof), publicSignals: jsonIn(signals) })), all);
    assert.deepEqual({ ...exported(key), ...exported(signals, proof) }, all);
    const run = (files, options) => JSON.parse(spawnSync(zkpProgram, ["export", "--for=ton", ...files], options).stdout);
    assert.deepEqual(run([], { cwd: join(key, "..") }), all);
    assert.deepEqual(run(["-", key], { input: JSON.stringify(task) }), all);
  });

  await check("zkp export refuses what is ambiguous, incomplete or invalid, and writes nothing", () => {
    for (const files of [[key, key], [proof], [key, signals], [proof, signals, file("task.json")]]) {
      assert.equal(refusalOf(...files), "wrong_arguments");
    }
    assert.equal(refusalOf(saved("input.json", { secret: 1 })), "wrong_file");
    assert.equal(refusalOf(key, proof, saved("changed.json", ["179"])), "invalid_proof proof");
    assert.equal(refusalOf(proof, saved("large.json", [String(R + 178n)])), "malformed public_signals");
    assert.equal(refusalOf(testFile("product_plonk.zkey")), "mismatch verification_key");
    assert.equal(refusalOf(key, signals, testFile("../proof.json")), "unsupported_curve proof");
    const unnamed = saved("unnamed.json", { ...jsonIn(proof), curve: undefined });
    assert.equal(zkpOk("export", "--for", "ton", signals, unnamed), zkpOk("export", "--for", "ton", signals, proof));
    for (const name of ["pi_a", "pi_b", "pi_c"]) {
      assert.match(refusalOf(signals, saved("outside.json", { ...jsonIn(proof), [name]: outsideInJson(jsonIn(proof)[name]) })), / proof$/);
    }
    const outside = saved("outside.json", { ...jsonIn(key), vk_alpha_1: outsideInJson(jsonIn(key).vk_alpha_1) });
    assert.equal(refusalOf(outside), "malformed verification_key");
  });

  await check("zkp export refuses a key with which anyone can forge proofs", () => {
    zkpOk("zkey", "export", "verificationkey", testFile("../product_0000.zkey"), file("unsafe.json"));
    for (const unsafe of [testFile("../product_0000.zkey"), file("unsafe.json")]) {
      assert.equal(JSON.parse(zkp("export", "--for", "sui", unsafe, "--json").stdout).error.reason, "unsafe_key");
    }
  });
}
