// Messages that name the real cause of a common mistake, and files that need no message at all.
import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import * as snarkjs from "snarkjs";
import { jsonIn, sectionsOf, testdata } from "../../harness/files.mjs";
import { theirTemplates } from "../../harness/programs.mjs";
import { check, compileText, file, kindsOf, readJson, reportOf, saved, zkp, zkpOk } from "../tools.mjs";
import { filesOfEachKind } from "./file_kinds.mjs";

const textsOf = (curve) => ["verification_key", "public", "proof"].map((name) => testdata(`${name}.json`, curve));

function checkSwappedParts() {
  const [key, signals, proof] = textsOf();
  const swapped = (path, name, count) => {
    const json = jsonIn(path);
    for (const pair of json[name].slice(0, count)) pair.reverse();
    return saved("other.json", json);
  };
  for (const command of [
    ["groth16", "verify", key],
    ["export", "--for=solana"],
    ["zkey", "export", "soliditycalldata"],
  ]) {
    for (const count of [2, 3]) assert.match(zkp(...command, signals, swapped(proof, "pi_b", count)).stderr, /point B .*swapped/);
  }
  assert.match(zkp("groth16", "verify", swapped(key, "vk_delta_2", 2), signals, proof).stderr, /vk_delta_2.*swapped/);
}

function checkEnvelopes() {
  const [key, signalsPath, proofPath] = textsOf("bls12381");
  const [signals, proof] = [jsonIn(signalsPath), { ...jsonIn(proofPath), curve: undefined }];
  const want = zkpOk("export", "--for=stellar", signalsPath, proofPath);
  for (const both of [
    { proof, pub_signals: signals },
    { ...proof, publicSignals: signals },
    { result: { proof, public_signals: signals } },
  ]) {
    const path = saved("both.json", JSON.stringify(both).replace(/"(\d+)"/g, "$1"));
    for (const more of [[], [signalsPath]]) assert.equal(zkpOk("export", "--for=stellar", path, ...more), want);
    assert.equal(zkpOk("zkey", "export", "soliditycalldata", path), zkpOk("zkey", "export", "soliditycalldata", signalsPath, proofPath));
    zkpOk("groth16", "verify", key, path, path);
    for (const more of [[], [proofPath]])
      assert.match(reportOf("groth16", "verify", key, path, ...more).error.message, /name this file twice/);
    for (const other of [path, signalsPath]) assert.match(zkp("audit", key, other).stderr, /leave it out/);
  }
  const result = { proof, pub_signals: signals };
  for (const two of [
    { result, publicSignals: ["1"] },
    { ...result, publicSignals: "1" },
    { result, proof: {} },
    { ...result, pi_a: [] },
  ]) {
    assert.match(zkp("groth16", "verify", key, saved("two.json", two), file("two.json")).stderr, /two different/);
  }
  const wrong = saved("wrong.json", { proof, publicSignals: ["1"], vk: jsonIn(key) });
  assert.equal(reportOf("groth16", "verify", key, wrong, wrong).error.reason, "invalid_proof");
  assert.match(zkp("export", "--for=stellar", wrong).stderr, /its key is ignored/);
  assert.match(zkp("zkey", "export", "soliditycalldata", wrong, proofPath).stderr, /proof\.json: it is ignored/);
  assert.match(
    zkp("export", "--for=stellar", saved("two.json", { proof, pub_signals: signals, publicSignals: ["1"] })).stderr,
    /two different/,
  );
  zkpOk("groth16", "verify", saved("key.json", { ...jsonIn(key), curve: undefined }), signalsPath, saved("proof.json", proof));
  assert.match(zkp("groth16", "verify", textsOf()[0], signalsPath, file("proof.json")).stderr, /proof\.json: .*BLS12-381, want BN254/);
}

async function checkContractsOfSnarkjs() {
  for (const [system, name] of [
    ["groth16", "product.zkey"],
    ["plonk", "product_plonk.zkey"],
  ]) {
    const contract = await snarkjs.zKey.exportSolidityVerifier(testdata(name, "bls12381"), theirTemplates(system));
    assert.deepEqual(kindsOf(reportOf("audit", saved("theirs.sol", `/*${" ".repeat(5000)}*/${contract}`))), ["wrong_curve"]);
  }
}

function checkSpareParts() {
  const key = jsonIn(testdata("verification_key.json"));
  const report = reportOf("audit", saved("key.json", { ...key, nPublic: 2, vk_alphabeta_12: key.vk_alphabeta_12.toReversed(), note: 1 }));
  assert.deepEqual(kindsOf(report), ["wrong_member", "wrong_member"]);
  assert.match(report.not_checked.join("\n"), /does not read: note\./);
  for (const [system, id] of [
    ["plonk", 13],
    ["fflonk", 17],
  ]) {
    const bytes = readFileSync(testdata(`product_${system}.zkey`));
    sectionsOf(bytes).get(id)[300] ^= 1;
    assert.deepEqual(kindsOf(reportOf("audit", saved("spare.zkey", bytes))), ["damaged"]);
  }
}

function checkForeignFiles() {
  const { wtns, ...files } = filesOfEachKind("bls12381");
  for (const [kind, [path, words]] of Object.entries(files).filter(([name]) => !["zkey", "first"].includes(name))) {
    const { error } = reportOf("groth16", "prove", path, wtns[0], file("p.json"), file("s.json"));
    assert.ok(error.subject === "zkey" && words.test(error.message), `${kind}: ${error.message}`);
  }
  assert.match(zkp("audit", saved("fenced", `\`\`\`json\n${readFileSync(files.keyJson[0])}\n\`\`\``)).stderr, /code fence/);
}

async function checkOtherCompilations() {
  const source = "pragma circom 2.0.0; template T() { signal input a; signal output c <== a * a - 1; } component main = T();";
  compileText("sum", source);
  for (const command of [
    ["zkey", "verify"],
    ["audit", "--trust-ptau"],
  ]) {
    const { stdout, stderr } = zkp(...command, file("sum.r1cs"), testdata("product.ptau"), testdata("product.zkey"));
    assert.match(stdout + stderr, /--O1/);
  }
  // The scalars of Grumpkin are the coordinates of BN254, and those of Goldilocks have 8 bytes.
  for (const prime of ["goldilocks", "grumpkin"]) {
    compileText("sum", source, "--prime", prime);
    const lines = [];
    await snarkjs.r1cs.info(file("sum.r1cs"), { info: (line) => lines.push(`${line}\n`) });
    assert.equal(zkpOk("r1cs", "info", file("sum.r1cs")), `${lines.join("")}Public signals: c\n`);
    await snarkjs.wtns.calculate({ a: 0 }, file("sum_js/sum.wasm"), file("sum.wtns"));
    zkpOk("wtns", "export", "json", file("sum.wtns"), file("sum.json"));
    assert.deepEqual(readJson("sum.json").map(BigInt), await snarkjs.wtns.exportJson(file("sum.wtns")));
    assert.equal(reportOf("groth16", "setup", file("sum.r1cs"), file("sum.zkey")).error.reason, "unsupported_curve");
  }
}

export async function checkMessages() {
  await check("swapped parts of a point in G2 are named", checkSwappedParts);
  await check("one file can hold a proof and its signals, and needs no member curve", checkEnvelopes);
  await check("snarkjs' contracts for BLS12-381 get one error", checkContractsOfSnarkjs);
  await check("the audit reads the parts of a key that zkp does not need", checkSpareParts);
  await check("a file of another kind is named, and is the one to be blamed", checkForeignFiles);
  await check("other options and primes of circom", checkOtherCompilations);
}
