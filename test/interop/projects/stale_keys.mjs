// A repair adds a constraint and no wire, so the old key would go on making valid proofs.
import { strict as assert } from "node:assert";
import { existsSync, readFileSync, rmSync } from "node:fs";
import * as snarkjs from "snarkjs";
import { compileTextInto } from "../../harness/programs.mjs";
import { powersOfTau } from "../shapes.mjs";
import { check } from "../tools.mjs";
import { Project, withEachProver } from "./folder.mjs";

const source = (rule) => `pragma circom 2.0.0;
template Pay() { signal input amount, fee, flag; signal output rest <== amount - fee; signal output paid <== amount * flag; ${rule} }
component main = Pay();`;
const REPAIR = "flag * (flag - 1) === 0;";
const OTHER_FEE = source("").replace("amount - fee", "amount - 2 * fee");
const inputs = { amount: 10, fee: 0, flag: 1 };

async function checkPlainFiles() {
  const folder = new Project("plain/pay", { "input.json": inputs });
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
  folder.ok("wtns", "calculate", wasm, "input.json", "pay.wtns");
  for (const name of ["pay_final.zkey", "pay.groth16.zkey", "groth16_pkey.zkey"]) {
    folder.write({ [name]: readFileSync(folder.path("groth16_0.zkey")) });
    folder.refuses(/the key is stale/, "groth16", "prove", name, "pay.wtns");
    folder.refuses(/the key is stale/, "zkey", "export", "solidityverifier", name);
    await withEachProver(({ groth16 }) => assert.rejects(groth16.prove(folder.path(name), folder.path("pay.wtns")), /the key is stale/));
  }
  const unrelated = "pay_1024.zkey"; // Its number is a parameter of another circuit, so pay.r1cs says nothing about it.
  folder.write({ [unrelated]: readFileSync(folder.path("groth16_0.zkey")) });
  folder.ok("groth16", "prove", unrelated, "pay.wtns");
  await withEachProver(({ groth16 }) => groth16.prove(folder.path(unrelated), folder.path("pay.wtns")));
  // A key of Groth16 from a ceremony does not show its linear constraints.
  compile(OTHER_FEE);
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
  project.ok("build");
  assert.deepEqual(project.json("zkp-build/pay/verification_key.json"), await snarkjs.zKey.exportVerificationKey(key));
  for (const changed of [source(REPAIR), OTHER_FEE]) {
    project.write({ "circuits/pay.circom": changed });
    for (const words of [["build"], ["build"], ["prove", "pay", "input.json"]]) project.refuses(/final\.zkey is stale/, ...words);
  }
  project.write({ "circuits/pay.circom": source("") });
  project.ok("build", "--locked");
  assert.deepEqual(readFileSync(project.path("final.zkey")), key);

  project.write({ "zkp.toml": '[circuits.pay]\nkey = "first.zkey"\n' });
  project.refuses(/first\.zkey: .*So it gets no contract/, "build");
  assert.ok(!existsSync(project.path("zkp-build/pay/verifier.sol")));
}

// The edit changes only what the key does not show.
function checkEditBeforeNaming() {
  const project = new Project("late key", { "zkp.toml": "[circuits.pay]\n", "circuits/pay.circom": source("") });
  const name = (key, table = "pay") =>
    project.write({ "zkp.toml": `[circuits.${table}]\nsource = "circuits/pay.circom"\nkey = "${key}"\n` });
  project.ok("ceremony", "init", "ceremony", "pay", "--ptau", powersOfTau(6), "--trust-ptau");
  project.ok("zkey", "contribute", "ceremony/public/pay_0000.zkey", "ceremony/public/pay_final.zkey", "-e=text");
  project.ok("export", "--for", "web", "ceremony/public/pay_final.zkey");
  project.write({ "circuits/pay.circom": OTHER_FEE, "input.json": inputs });
  project.ok("build");
  project.refuses(/is stale/, "groth16", "fullprove", "input.json", "pay", "pay_final.web.zkey");
  for (const table of ["pay", "renamed"]) {
    name("pay_final.web.zkey", table);
    project.refuses(/is stale/, "build");
  }

  rmSync(project.path("zkp.lock"));
  name("ceremony/public/pay_final.zkey");
  project.refuses(/is stale/, "build");

  rmSync(project.path("zkp.lock"));
  name("pay_final.web.zkey");
  for (let run = 0; run < 2; ++run) assert.match(project.ok("build"), /has not seen its setup\. Confirm it with `zkp zkey verify pay/);
  project.refuses(/has not seen its setup/, "build", "--locked");
  project.write({ "circuits/pay.circom": source("") });
  project.refuses(/is stale/, "build");
  project.ok("zkey", "verify", "pay", powersOfTau(6), "ceremony/public/pay_final.zkey");
  assert.doesNotMatch(project.ok("build"), /warning/);
  project.ok("build", "--locked");
}

export async function checkStaleKeys() {
  await check("without a project, the command and the library refuse a key for other constraints", checkPlainFiles);
  await check("a build never replaces a ceremony's key, and says when it is stale", checkNamedKey);
  await check("a project knows the constraints of a ceremony, whenever its key is named", checkEditBeforeNaming);
}
