// Receipts and private proving, on three networks: node's crypto and openssl verify what the workers sign, and zkp what
// node signs.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { createPrivateKey, sign, verify, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import * as snarkjs from "snarkjs";
import { digestOf } from "../harness/files.mjs";
import { configureOperators, withOperators } from "./operators.mjs";
import { check, compileCircuit, file, readJson, saved, withKey, zkpJson, zkpOk, zkpRefuses } from "./tools.mjs";

// The payload of a JWS whose certificate openssl accepts for this CA.
function read(receipt, ca) {
  const [header, payload, signature] = receipt.split(".");
  const { alg, x5c } = JSON.parse(Buffer.from(header, "base64url"));
  const certificate = new X509Certificate(Buffer.from(x5c[0], "base64"));
  const { stdout, stderr } = spawnSync("openssl", ["verify", "-x509_strict", "-CAfile", ca, saved("signer.crt", certificate.toString())]);
  assert.match(`${stdout}`, /: OK\n$/, `${stderr}`);
  assert.equal(certificate.subjectAltName, "URI:zkp://worker/worker-1");
  assert.equal(alg, "EdDSA");
  const isRight = (text) => verify(null, text, certificate.publicKey, Buffer.from(signature, "base64url"));
  assert.ok(isRight(`${header}.${payload}`));
  assert.ok(!isRight(`${header}.${payload}A`));
  return JSON.parse(Buffer.from(payload, "base64url"));
}

function signLike(receipt, payload, keyFile) {
  const text = `${receipt.split(".")[0]}.${Buffer.from(JSON.stringify(payload)).toString("base64url")}`;
  return `${text}.${sign(null, text, createPrivateKey(readFileSync(keyFile))).toString("base64url")}`;
}

const fails = (cause, ...args) => assert.equal(zkpRefuses(cause, ...args), 1);

async function checkProof({ url, name }) {
  const data = file(name);
  await check("a worker's receipt: node and openssl accept it, and zkp accepts it for its proof only", () => {
    zkpOk("proof", "submit", "test", "--public", "3", "--output", file("signed"), "--url", url);
    const receipt = readFileSync(file("signed/receipt.jws"), "utf8");
    const { proof, public_signals: signals, ...others } = read(receipt, `${data}/ca.crt`);
    assert.deepEqual(proof, readJson("signed/proof.json"));
    assert.deepEqual(signals, readJson("signed/public.json"));
    assert.deepEqual(Object.keys(others), [
      "task", "circuit", "key", "worker", "attempt", "started_at", "finished_at",
    ]);
    const task = zkpJson("proof", "status", others.task, "--url", url);
    assert.equal(others.circuit, task.circuit);
    assert.ok(task.verification_key.includes(others.key));

    const given = ["receipt", "verify", file("signed/receipt.jws"), "--ca"];
    const files = ["--proof", file("signed/proof.json"), "--public", file("signed/public.json")];
    assert.match(zkpOk(...given, `${data}/ca.crt`, ...files), /signed by the worker worker-1\n *task +\S+, attempt 1\n/);
    fails(/the receipt is not for this file/, ...given, `${data}/ca.crt`, "--proof", file("signed/public.json"));
    fails(/not signed by the CA/, ...given, file("blaise/ca.crt"));
  });
}

async function checkPrivately(operators) {
  const names = operators.map(({ name }) => name);
  const circuit = withKey(compileCircuit("squares"));
  const configuration = configureOperators(operators, "squares", circuit);
  saved("inputs.json", { a: "3", b: "4" });

  await check("three networks prove together: snarkjs accepts the proof, and node the three receipts", async () => {
    const options = ["--inputs", file("inputs.json"), "--private", configuration];
    zkpOk("proof", "submit", "squares", ...options, "--output", file("private"));
    const [key, signals, proof] = ["verification_key", "public", "proof"].map((name) => readJson(`private/${name}.json`));
    assert.ok(await snarkjs.groth16.verify(key, signals, proof));
    const receipts = names.map((name) => readFileSync(file(`private/receipt_${name}.jws`), "utf8"));
    receipts.forEach((receipt, i) => {
      const { key: zkey, share, answer } = read(receipt, file(`${names[i]}/ca.crt`));
      assert.equal(zkey, digestOf(readFileSync(circuit.zkey)));
      assert.match(share, /^sha256:[0-9a-f]{64}$/);
      assert.equal(Buffer.from(answer, "base64").length, 256);
    });
    assert.equal(new Set(receipts.map((receipt) => receipt.split(".")[1].length)).size, 1);
  });
  await check("canaries: honest operators pass, and a wrong answer that a worker has signed is evidence", async () => {
    const report = zkpOk("operator", "check", configuration, "squares", "--zkey", file("squares.zkey"));
    assert.equal(report, names.map((name) => `${name}: right answer, with a valid receipt\n`).join(""));

    // What a dishonest operator would sign.
    const data = file("ada");
    const receipt = readFileSync(file("private/receipt_ada.jws"), "utf8");
    const share = Buffer.alloc(32 * (await snarkjs.r1cs.info(file("squares.r1cs"))).nVars);
    const lie = { ...read(receipt, `${data}/ca.crt`), share: digestOf(share) };
    const signed = saved("lie.jws", signLike(receipt, lie, `${data}/receipt.key`));
    const given = ["receipt", "verify", signed, "--ca", `${data}/ca.crt`, "--zkey", file("squares.zkey")];
    fails(/the worker worker-1 has signed a wrong answer to this share/, ...given, "--share", saved("share.bin", share));
    fails(/the receipt is not for this share/, ...given, "--share", file("inputs.json"));
  });
}

export const checkReceipts = () =>
  withOperators("http://localhost", async (operators) => {
    await checkProof(operators[0]);
    await checkPrivately(operators);
  });
