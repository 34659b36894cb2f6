// A repair adds a constraint and no wire, so the old key would go on making valid proofs.
import { strict as assert } from "node:assert";
import { readFileSync, rmSync } from "node:fs";
import * as snarkjs from "snarkjs";
import { compileTextInto } from "../../harness/programs.mjs";
import { powersOfTau } from "../shapes.mjs";
import { check } from "../tools.mjs";
import { Project, withEachProver } from "./folder.mjs";

const source = (rule) => `pragma circom 2.0.0;
template Pay() { signal input amount, fee, flag; signal output rest <== amount - fee; signal output paid <== amount * flag; ${rule} }
component main = Pay();`;
const REPAIR = "flag * (flag - 1) === 0;";
const inputs = { amount: 10, fee: 0, flag: 1 };

async function checkPlainFiles() {
  const folder = new Project("plain", { "input.json": inputs });
  const compile = (text) => compileTextInto(folder.root, "pay", text, "--O1");
  const { wasm, r1cs } = compile(source(""));
  folder.ok("groth16", "setup", r1cs, "development.zkey");
  const keys = [["groth16", "development.zkey"]];
  for (const system of ["groth16", "plonk"]) {
    folder.ok(system, "setup", r1cs, powersOfTau(6), `${system}_0.zkey`);
    keys.push([system, `${system}_0.zkey`]);
  }
  folder.ok("zkey", "contribute", "groth16_0.zkey", "groth16_0.zkey", "-e=text");
  folder.ok("export", "--for", "web", "groth16_0.zkey", wasm);
  keys.push(["groth16", "groth16_0.web.zkey"]);

  const prove = (client, system, zkey) => client[system].fullProve(inputs, wasm, folder.path(zkey));
  async function assertRefused(stale) {
    for (const [system, zkey] of stale) {
      folder.refuses(/the key is stale.*pay\.r1cs/, system, "fullprove", "input.json", wasm, zkey);
      await withEachProver((client) => assert.rejects(prove(client, system, zkey), /the key is stale.*pay\.r1cs/));
    }
  }
  for (const [system, zkey] of keys) await withEachProver((client) => prove(client, system, zkey));
  compile(source(REPAIR));
  await assertRefused(keys);
  folder.refuses(/the key is stale/, "export", "--for", "web", "groth16_0.zkey", wasm);
  // A key of Groth16 from a ceremony does not show its linear constraints, but the proof is then invalid.
  compile(source("").replace("amount - fee", "amount - 2 * fee"));
  await assertRefused(keys.filter(([, zkey]) => !zkey.startsWith("groth16")));
  rmSync(r1cs);
  for (const [system, zkey] of keys) folder.ok(system, "fullprove", "input.json", wasm, zkey);
}

async function checkNamedKey() {
  const project = new Project("named key", { "zkp.toml": "[circuits.pay]\n", "circuits/pay.circom": source(""), "input.json": inputs });
  project.ok("groth16", "setup", "pay", powersOfTau(6), "first.zkey");
  project.ok("zkey", "contribute", "first.zkey", "final.zkey", "-e=text");
  const key = readFileSync(project.path("final.zkey"));

  project.write({ "zkp-build/pay/development.zkey": key });
  project.refuses(/has contributions, so no build replaces it/, "build");
  assert.deepEqual(readFileSync(project.path("zkp-build/pay/development.zkey")), key);

  project.write({ "zkp.toml": '[circuits.pay]\nkey = "final.zkey"\n' });
  project.ok("prove", "pay", "input.json");
  assert.deepEqual(project.json("zkp-build/pay/verification_key.json"), await snarkjs.zKey.exportVerificationKey(key));
  for (const changed of [source(REPAIR), source("").replace("amount - fee", "amount - 2 * fee")]) {
    project.write({ "circuits/pay.circom": changed });
    for (const words of [["build"], ["build"], ["prove", "pay", "input.json"]]) project.refuses(/final\.zkey is stale/, ...words);
  }
  project.write({ "circuits/pay.circom": source("") });
  project.ok("build", "--locked");
  assert.deepEqual(readFileSync(project.path("final.zkey")), key);
}

export async function checkStaleKeys() {
  await check("without a project, the command and the library refuse a key for other constraints", checkPlainFiles);
  await check("a build never replaces a ceremony's key, and says when it is stale", checkNamedKey);
}
