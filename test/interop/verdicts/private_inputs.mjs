// Neither a message nor a failure tells a private input.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { sectionsOf, testdata } from "../../harness/files.mjs";
import { outsideInFile } from "../bls12_381/curve.mjs";
import { check, compileText, file, linkNamedSnarkjs, saved, zkp, zkpOk } from "../tools.mjs";

const SECRET = "918273645546372819";
const outputOf = ({ stdout, stderr }) => stdout + stderr;

function checkInlineInputs() {
  const [wasm, text] = [testdata("product.wasm"), `{ "x": ${SECRET}, "y": [${SECRET}] }`];
  // A shell turns unquoted JSON into the words x:1 y:2.
  for (const words of [
    [text],
    text.split(" "),
    [`{x:${SECRET}}`],
    [`'${text}'`],
    [`[${SECRET}]`],
    [`x:${SECRET}`, `y:[${SECRET}]`],
    [`x=${SECRET}`],
  ]) {
    for (const command of [
      ["wtns", "calculate", wasm],
      ["groth16", "fullprove"],
      ["proof", "submit", "c", "--inputs"],
      ["proof", "submit", "c"],
    ]) {
      const output = outputOf(zkp(...command, ...words));
      assert.ok(output.includes("may be private") && !output.includes(SECRET), output);
    }
  }
  assert.doesNotMatch(outputOf(zkp("proof", "submit", "c", `--inputs=${text}`, "--json")), new RegExp(SECRET));
  zkpOk("zkey", "contribute", testdata("product.zkey"), file("named.zkey"), "--name", "[bot]", `-e=${text}`);
}

function checkDebugAsSnarkjs() {
  compileText("pin", "pragma circom 2.0.0; template T() { signal input pin; pin * pin === 4; } component main = T();");
  const words = ["wtns", "debug", file("pin_js/pin.wasm"), saved("pin.json", { pin: SECRET }), file("pin.wtns"), file("pin.sym")];
  const output = outputOf(spawnSync(linkNamedSnarkjs(), words, { encoding: "utf8" }));
  assert.ok(output.includes("main.pin") && !/\d{12}/.test(output), output);
  assert.ok(zkp(...words).stdout.includes(SECRET));
}

function checkSmallOrders() {
  const original = readFileSync(testdata("product.zkey", "bls12381"));
  for (const [id, wire, numbers] of [
    [5, 2, 2],
    [6, 2, 2],
    [7, 2, 4],
    [8, 0, 2],
    [9, 0, 2],
  ]) {
    const at = sectionsOf(original).get(id).byteOffset - original.byteOffset + 48 * numbers * wire;
    const key = saved("small_order.zkey", outsideInFile(original, at, numbers));
    // zkey prepare loads a key as libraries and workers do.
    assert.match(zkp("zkey", "prepare", key).stderr, /not in its subgroup/);
    for (const x of [0, 1, 2, 3]) {
      const [signals, proof] = [file("signals.json"), file("proof.json")];
      zkpOk("groth16", "fullprove", saved("x.json", { x, y: 0 }), testdata("product.wasm", "bls12381"), key, proof, signals);
      zkpOk("groth16", "verify", testdata("verification_key.json", "bls12381"), signals, proof);
    }
  }
}

export async function checkPrivateInputs() {
  await check("inputs in place of a path are not repeated", checkInlineInputs);
  await check("wtns debug shows no value under the name snarkjs", checkDebugAsSnarkjs);
  await check("a point of small order in a key does not test the witness", checkSmallOrders);
}
