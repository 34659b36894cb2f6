// `zkp audit`: whether files belong together, unused public signals, and its exit status. forgeable.mjs has the unsafe keys.
import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import * as snarkjs from "snarkjs";
import { testdata } from "../harness/files.mjs";
import { theirTemplates } from "../harness/programs.mjs";
import { check, compileCircuit, compileText, file, saved, zkp, zkpOk } from "./tools.mjs";
import { r1cs, wasm } from "./unsafe_keys.mjs";

function audit(...paths) {
  const { status, stdout, stderr } = zkp("audit", "--json", ...paths);
  assert.ok(status === 0 || status === 1, stderr);
  const report = JSON.parse(stdout);
  assert.equal(report.passed, status === 0);
  const findings = report.findings.filter(({ kind }) => kind !== "single_contributor");
  return { ...report, findings, kinds: findings.map(({ kind }) => kind).join(" ") };
}

/** Returns the paths of the key in its three forms. */
function makeKey(system, circuit, name) {
  const [zkey, json, sol] = ["zkey", "json", "sol"].map((kind) => file(`${name}.${kind}`));
  zkpOk(system, "setup", circuit, file("honest.ptau"), zkey);
  if (system === "groth16") zkpOk("zkey", "contribute", zkey, zkey);
  zkpOk("zkey", "export", "verificationkey", zkey, json);
  zkpOk("zkey", "export", "solidityverifier", zkey, sol);
  return { zkey, json, sol };
}

const changed = (path, name, change) => saved(name, change(readFileSync(path)));

const contractOfSnarkjs = async (system, zkey) =>
  saved("theirs.sol", await snarkjs.zKey.exportSolidityVerifier(zkey, theirTemplates(system)));

async function checkBelonging(system) {
  const ptau = file("honest.ptau");
  const { zkey, json, sol } = makeKey(system, r1cs, "audited");
  const all = audit(ptau, sol, json, wasm, r1cs, zkey);
  assert.deepEqual([all.passed, all.kinds], [true, ""]);
  assert.match(all.checked.join("\n"), /has the code that zkp exports/);
  assert.match(audit(json).not_checked.join("\n"), /give the \.r1cs[^]*give the \.ptau/);

  // A coefficient of the first constraint's C, which a key for Groth16 has only in its points.
  const otherCircuit = changed(r1cs, "other.r1cs", (bytes) => ((bytes[143] ^= 0x10), bytes));
  assert.equal(audit("--trust-ptau", zkey, otherCircuit, ptau).kinds, "mismatch");
  // Its wire is private, so Groth16's verification key cannot show the change.
  const ofContract = audit("--trust-ptau", sol, otherCircuit, ptau);
  if (system === "groth16") assert.match(ofContract.not_checked.join("\n"), /nothing weaker: give the \.zkey/);
  else assert.equal(ofContract.kinds, "mismatch");
  assert.equal(audit("--trust-ptau", json, r1cs, ptau).kinds, "");
  assert.equal(audit(zkey, testdata("powers6.ptau")).kinds, "mismatch");
  assert.equal(audit(zkey, makeKey(system, otherCircuit, "other").sol).kinds, "mismatch");

  assert.equal(audit(json, await contractOfSnarkjs(system, zkey)).kinds, system === "groth16" ? "" : "aliased_signals");
  const tampered = changed(sol, "tampered.sol", (bytes) => `${bytes}`.replace("return valid;", "return true;"));
  assert.equal(audit(json, tampered).kinds, "unknown_code");
  const early = changed(sol, "early.sol", (bytes) => `${bytes}`.replace("bool valid;", "if (true) return true; bool valid = false;"));
  assert.equal(audit(early).kinds, "unknown_code");
  assert.match(audit("--strict", file("theirs.sol")).kinds, /unknown_code/);
  const marked = (bytes) => `// WARNING: do not edit.\n${bytes}`.replace("assembly {", 'assembly ("memory-safe") {');
  assert.equal(audit("--strict", changed(sol, "marked.sol", marked), zkey, r1cs, ptau).kinds, "");
  for (const some of [[sol], [r1cs], [zkey, r1cs], [zkey, ptau]]) {
    assert.equal(audit("--strict", "--trust-ptau", ...some).kinds, "incomplete", `${some}`);
  }
  assert.match(all.not_checked.join("\n"), /product\.wasm calculates this circuit/);
  assert.match(audit(json, tampered).not_checked.join("\n"), /The code of .*tampered\.sol/);
}

function checkUnusedSignals() {
  compileCircuit("loose");
  const { findings } = audit(file("loose.r1cs"), file("loose.sym"));
  assert.deepEqual(
    findings.map(({ severity, kind }) => `${severity} ${kind}`),
    ["error unused_output", "warning unused_signal"],
  );
  assert.match(findings[0].message, /: 2 \(main\.loose\)\./);
  assert.match(findings[1].message, /: 4 \(main\.recipient\)\./);
  for (const system of ["groth16", "plonk", "fflonk"]) {
    const { zkey } = makeKey(system, file("loose.r1cs"), "loose");
    const report = audit(zkey);
    assert.match(report.findings[0].message, /these positions: 2, 4\./, system);
    assert.match(report.not_checked.join("\n"), /an unused signal is an output/);
  }
}

async function checkWithoutPublicSignals() {
  compileText("hidden", "pragma circom 2.0.0; template T() { signal input x; x * x === 9; } component main = T();");
  const { zkey, sol } = makeKey("fflonk", file("hidden.r1cs"), "hidden");
  assert.equal(audit(zkey, sol, await contractOfSnarkjs("fflonk", zkey)).kinds, "");
}

async function checkRemovedRangeCheck() {
  const theirs = await contractOfSnarkjs("groth16", testdata("product.zkey"));
  for (const [check, replacement] of [
    [/^ *checkField\(.*/m, ""],
    [/^ *checkField\(/m, "//$&"],
    ["lt(v, r)", "1"],
  ]) {
    const edited = changed(theirs, "unchecked.sol", (bytes) => `${bytes}`.replace(check, replacement));
    assert.deepEqual(
      audit(edited).findings.map(({ severity, kind }) => `${severity} ${kind}`),
      ["error aliased_signals"],
    );
  }
  zkpOk("zkey", "export", "solidityverifier", testdata("product.zkey"), file("ours.sol"));
  const ours = changed(file("ours.sol"), "unchecked.sol", (bytes) => `${bytes}`.replace("lt(signal, r)", "1"));
  assert.equal(audit(ours).kinds, "unknown_code aliased_signals");
}

function checkOrdinaryFiles() {
  const [zkey, json] = [testdata("product_plonk.zkey"), testdata("plonk_verification_key.json")];
  const nameless = changed(json, "nameless.json", (bytes) => JSON.stringify({ ...JSON.parse(bytes), protocol: undefined }));
  assert.equal(audit(zkey, nameless, r1cs, r1cs).kinds, "");
  assert.match(audit(testdata("product.zkey"), r1cs).not_checked.join("\n"), /nothing weaker: give the prepared \.ptau/);
}

function checkMovedWarning() {
  zkpOk("zkey", "beacon", testdata("product_0000.zkey"), file("beacon.zkey"), "aabb", "10");
  zkpOk("zkey", "export", "solidityverifier", file("beacon.zkey"), file("beacon.sol"), "--allow-insecure-setup");
  const flattened = changed(file("beacon.sol"), "flattened.sol", (bytes) => `// File: beacon.sol\r\n\r\n  ${bytes}`);
  assert.equal(audit(flattened).kinds, "exported_warning");
}

function checkStatuses() {
  const key = testdata("product.zkey");
  assert.equal(zkp("audit", key).status, 0);
  assert.equal(zkp("audit", "--strict", key).status, 1); // it has one contributor
  zkpOk("groth16", "setup", r1cs, file("development.zkey"));
  assert.equal(audit(file("development.zkey")).kinds, "development");
  assert.equal(audit(changed(key, "damaged.zkey", (bytes) => ((bytes[1200] ^= 1), bytes))).kinds, "damaged");
  assert.equal(audit(changed(key, "chain.zkey", (bytes) => ((bytes[2920] ^= 1), bytes))).kinds, "invalid_ceremony");
  const unreadable = [
    [file("missing")],
    [testdata("proof.json")],
    [testdata("product.wtns")],
    [testdata("product.circom")],
    [key, r1cs, file("other.r1cs")],
    [changed(key, "empty", () => "")],
  ];
  for (const paths of unreadable) {
    const { status, stderr } = zkp("audit", ...paths);
    assert.deepEqual([status, stderr.includes(paths.at(-1))], [2, true], stderr);
  }
}

/** REQUIRES: the scratch folder has honest.ptau. */
export async function checkAudit() {
  for (const system of ["groth16", "plonk", "fflonk"]) {
    await check(`audit, ${system}: files of one circuit belong together, and others do not`, () => checkBelonging(system));
  }
  await check("audit: public signals that no constraint uses", checkUnusedSignals);
  await check("audit: contracts for FFLONK without public signals", checkWithoutPublicSignals);
  await check("audit: a contract's warning counts in any line", checkMovedWarning);
  await check("audit: a contract without its check of the signals", checkRemovedRangeCheck);
  await check("audit: a key without its protocol, and a file twice", checkOrdinaryFiles);
  await check("audit: exit statuses", checkStatuses);
}
