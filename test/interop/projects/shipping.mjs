// What leaves a project: the contract, types, files for a page, a ceremony, and versions on a network.
import { strict as assert } from "node:assert";
import { readdirSync, readFileSync, renameSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import * as client from "../../../clients/js/dist/node.js";
import { sha256, testdata } from "../../harness/files.mjs";
import { Api, withDev } from "../../harness/network.mjs";
import { assertSnarkjsAccepts } from "../../harness/programs.mjs";
import { compile, deploy, optimized, plain } from "../evm.mjs";
import { powersOfTau } from "../shapes.mjs";
import { check, file, kindsOf } from "../tools.mjs";
import { Project, withEachProver } from "./folder.mjs";

const SOURCE = `pragma circom 2.0.0;
template Pay() { signal input withdrawn, fee, secret; signal output noteHash[2] <== [secret * withdrawn, secret * fee]; }`;
const MANIFEST =
  '[circuits.pay]\ntemplate = "Pay"\npublic = ["withdrawn", "fee"]\nimplements = "IVerifier.sol:IVerifier"\nkey = "pay.zkey"\n';
const INTERFACE = `// SPDX-License-Identifier: MIT
pragma solidity ^0.8.0;
interface IVerifier {
  function verifyProof(uint256[2] calldata, uint256[2][2] calldata, uint256[2] calldata, uint256[4] calldata) external view returns (bool);
}`;
const inputs = { withdrawn: 600, fee: 10, secret: 2 };
const NAMED = { "noteHash[0]": "1200", "noteHash[1]": "20", withdrawn: "600", fee: "10" };
const wordsIn = (hex) => hex.match(/(?!0x)[0-9a-f]{64}/g).map((word) => BigInt(`0x${word}`));

async function checkContract(project) {
  const source = project.read("zkp-build/pay/verifier.sol");
  assert.match(source, /^contract PayVerifier is IVerifier \{$[^]*NOTE_HASH = 0;[^]*WITHDRAWN = 2;\s+uint256 internal constant FEE = 3;/m);
  const call = project.report("zkey", "export", "soliditycalldata");
  const { signature, encoded, data } = call;
  const result = { proof: project.json("proof.json"), publicSignals: project.json("public.json") };
  assert.deepEqual(await client.exportCalldata(result), { signature, arguments: call.arguments, encoded, data });
  assert.deepEqual(JSON.parse(project.ok("zkey", "export", "soliditycalldata", "--as", "arguments")), JSON.parse(`[${call.calldata}]`));

  project.ok("zkey", "contribute", "pay.zkey", "other.zkey", "-e=text");
  for (const settings of [plain, { ...optimized, viaIR: true }]) {
    const contract = compile(source, settings, { imports: { "IVerifier.sol": INTERFACE } });
    assert.equal(data, `0x${contract.selectors[signature]}${encoded.slice(2)}`);
    assert.ok((await (await deploy(contract))(wordsIn(encoded.slice(2)))).valid);
    project.write({ "code.json": { jsonrpc: "2.0", id: 1, result: `0x${contract.deployedCode}` } });
    const report = project.report("audit", "pay", "code.json");
    assert.ok(report.checked.includes("code.json has all 9 points of the key of pay.zkey."), report.checked);
    assert.ok(report.not_checked.some((line) => line.startsWith("Whether code.json uses those points")));
    assert.ok(kindsOf(project.report("audit", "other.zkey", "code.json")).includes("mismatch"));
  }
  project.write({ "none.hex": "0x\n", "moved.sol": source.replace("FEE = 3", "FEE = 2") });
  assert.ok(kindsOf(project.report("audit", "pay.zkey", "none.hex")).includes("no_code"));
  assert.ok(kindsOf(project.report("audit", "pay", "moved.sol")).includes("mismatch"));
  const kindsWith = (parent) => {
    if (parent) project.write({ "IVerifier.sol": parent });
    return kindsOf(project.report("audit", "--strict", "--trust-ptau", "pay", powersOfTau(6))).filter(
      (kind) => kind !== "single_contributor",
    );
  };
  assert.deepEqual(kindsWith(), ["incomplete"]);
  assert.deepEqual(kindsWith(INTERFACE.replace("interface", "abstract contract")), ["unknown_code"]);
  assert.deepEqual(kindsWith(INTERFACE), []);
}

async function checkWebFiles(project) {
  project.ok("export", "--for", "web", "other.zkey", "--output", "site");
  renameSync(project.path("site/other.web.zkey"), project.path("site/pay.web.zkey"));
  project.ok("export", "--for", "web", "pay", "--output", "site", "--base-url", project.path("site"));
  assert.deepEqual(readdirSync(project.path("site")), ["other.web.json", "pay.web.json", "pay.web.wasm", "pay.web.zkey"]);
  const files = project.json("site/pay.web.json");
  for (const pinned of Object.values(files)) assert.equal(sha256(readFileSync(pinned.url)), pinned.sha256);
  const key = project.path("zkp-build/pay/verification_key.json");
  await withEachProver(async ({ groth16 }) => {
    await assertSnarkjsAccepts(await groth16.fullProve(inputs, files.wasm, files.zkey), key);
    const exchanged = { ...files.zkey, url: project.path("pay.zkey") };
    await assert.rejects(groth16.fullProve(inputs, files.wasm, exchanged), { reason: "damaged_file" });
  });
  project.ok("groth16", "fullprove", "input.json", files.wasm.url, files.zkey.url);
  assert.deepEqual(await project.verified("pay"), Object.values(NAMED));
  assert.ok(project.report("audit", "pay.zkey", "site/pay.web.zkey").checked.includes("site/pay.web.zkey is the compact key of pay.zkey."));
  project.refuses(/this is a compact key/, "zkey", "contribute", files.zkey.url, "next.zkey", "-e=text");
}

async function checkVersions(project, url) {
  const network = (...words) => [...words, "--url", url];
  project.ok(...network("circuit", "add", "pay", "--zkey", "site/pay.web.zkey"));
  assert.match(project.ok(...network("circuit", "show", "pay")), /Public signals +noteHash\[0\], noteHash\[1\], withdrawn, fee$/m);
  const task = await new Api(url).prove({ circuit_type: "pay", inputs });
  assert.deepEqual(task.result.named_signals, NAMED);
  assert.deepEqual((await new client.Client({ url }).prove("pay", inputs)).namedSignals, NAMED);

  project.ok("build");
  project.replace("circuits/pay.circom", "withdrawn, fee", "fee, withdrawn");
  project.ok("groth16", "setup", "pay", powersOfTau(6), "first.zkey");
  project.ok("zkey", "contribute", "first.zkey", "pay.zkey", "-e=text");
  const moves = /withdrawn moves from place 2 to 3, fee moves from place 3 to 2/;
  assert.match(project.ok(...network("circuit", "add", "pay", "--inputs", "input.json")), moves);
  project.refuses(moves, ...network("circuit", "use", "pay@2"));
  assert.match(project.ok(...network("circuit", "use", "pay@2", "--force")), moves);
  assert.deepEqual((await new Api(url).prove({ circuit_type: "pay", inputs })).result.named_signals, NAMED);
}

export async function checkShipping() {
  const project = new Project("pay", { "zkp.toml": MANIFEST, "circuits/pay.circom": SOURCE, "input.json": inputs });
  await check("a ceremony takes a circuit's name, and publishes its witness program", () => {
    project.ok("ceremony", "init", "ceremony", "pay", "--ptau", powersOfTau(6), "--trust-ptau");
    assert.equal(project.read("ceremony/public/pay.wasm"), project.read("zkp-build/pay/pay.wasm"));
    const verify = () => kindsOf(project.report("ceremony", "verify", "ceremony", "--r1cs", "pay"));
    assert.ok(!verify().some((kind) => kind.endsWith("_circuit")), verify());
    project.write({ "ceremony/public/pay.wasm": readFileSync(project.path("zkp-build/pay/pay.wasm")).fill(0, 100, 101).fill(1, 101, 102) });
    assert.ok(verify().includes("wrong_circuit"), verify());
  });
  project.ok("groth16", "setup", "pay", powersOfTau(6), "first.zkey");
  project.ok("zkey", "contribute", "first.zkey", "pay.zkey", "-e=text");

  await check("the generated module gives a proof's signals their names", async () => {
    assert.deepEqual(project.report("prove", "pay", "input.json").named_signals, NAMED);
    const code = stripTypeScriptTypes(project.read("zkp-build/pay/signals.ts"));
    const { nameSignals } = await import(`data:text/javascript,${encodeURIComponent(code)}`);
    assert.deepEqual(nameSignals(project.json("public.json")), { noteHash: ["1200", "20"], withdrawn: "600", fee: "10" });
    assert.throws(() => nameSignals(["1"]), RangeError);
  });
  await check("the contract implements an interface, and its deployed code has the key", () => checkContract(project));
  await check("a compact key proves everywhere, and a pinned file cannot be exchanged", () => checkWebFiles(project));
  await check("a compact key for BLS12-381 proves too", async () => {
    const [zkey, wasm, key] = ["product.zkey", "product.wasm", "verification_key.json"].map((name) => testdata(name, "bls12381"));
    project.ok("export", "--for", "web", zkey);
    await withEachProver(async ({ groth16 }) =>
      assertSnarkjsAccepts(await groth16.fullProve({ x: 5, y: 7 }, wasm, project.path("product.web.zkey")), key),
    );
  });
  await check("a network names the signals, and a version that moves them needs --force", () =>
    withDev(file("network"), (url) => checkVersions(project, url)),
  );
}
