// zkp refuses points outside the subgroups, and files of two curves together.
import { strict as assert } from "node:assert";
import { readFileSync, writeFileSync } from "node:fs";
import { sectionsOf, testdata } from "../../harness/files.mjs";
import { check, file, saved, zkp, zkpOk, zkpRefuses } from "../tools.mjs";
import { outsideInFile, outsideInJson, R, replaced, testFile } from "./curve.mjs";

const NOT_IN_GROUP = /not in (its|the) (sub)?group|not in G[12]|outside/;
const [G1, G2] = [2, 4]; // The numbers of a point.

// Returns the path of a copy in which one point is outside its group.
function changed(name, section, offset, count) {
  const bytes = readFileSync(testFile(name));
  const start = sectionsOf(bytes).get(section).byteOffset - bytes.byteOffset;
  return saved(`changed_${name}`, outsideInFile(bytes, start + offset, count));
}

// Yields a path of the JSON file for each of its points, with that point outside its group.
function* withEachPointOutside(name) {
  const json = JSON.parse(readFileSync(testFile(name)));
  const isPoint = (value) => Array.isArray(value) && value.length === 3 && [value[2]].flat()[0] === "1";
  const changes = Object.entries(json)
    .filter(([, value]) => isPoint(value))
    .map(([member, point]) => ({ [member]: outsideInJson(point) }));
  changes.push(...(json.IC ?? []).map((point, i) => ({ IC: replaced(json.IC, i, outsideInJson(point)) })));
  assert.ok(changes.length >= 3);
  for (const change of changes) yield saved("outside.json", { ...json, ...change });
}

export async function checkSubgroups() {
  const [r1cs, ptau, wtns, signals] = ["product.r1cs", "product.ptau", "product.wtns", "public.json"].map(testFile);
  const out = file("refused");
  for (const [system, prefix] of [
    ["groth16", ""],
    ["plonk", "plonk_"],
  ]) {
    const [key, proof] = [`${prefix}verification_key.json`, `${prefix}proof.json`];
    await check(`${system}: verify refuses each point of a proof or a key outside its group`, () => {
      zkpOk(system, "verify", testFile(key), signals, testFile(proof));
      for (const path of withEachPointOutside(proof)) zkpRefuses(NOT_IN_GROUP, system, "verify", testFile(key), signals, path);
      for (const path of withEachPointOutside(key)) zkpRefuses(NOT_IN_GROUP, system, "verify", path, signals, testFile(proof));
    });
  }

  await check("powers of tau with a point outside its group are refused", () => {
    for (const [section, count] of [
      [2, G1],
      [3, G2],
      [4, G1],
      [5, G1],
      [6, G2],
    ]) {
      const path = changed("product.ptau", section, section === 6 ? 0 : 48 * count, count);
      zkpRefuses(NOT_IN_GROUP, "powersoftau", "verify", path);
      zkpRefuses(NOT_IN_GROUP, "powersoftau", "contribute", path, out, "-e=text");
      zkpRefuses(NOT_IN_GROUP, "powersoftau", "prepare", "phase2", path, out);
    }
    zkpRefuses(NOT_IN_GROUP, "plonk", "setup", r1cs, changed("product.ptau", 2, 96, G1), out);
    // The first three points are those of the domains with one and two rows.
    zkpRefuses(NOT_IN_GROUP, "groth16", "setup", r1cs, changed("product.ptau", 12, 3 * 96, G1), out);
  });

  await check("a key with a point outside its group is refused, or gives the proof of the unchanged key", () => {
    const ALPHA = 4 + 48 + 4 + 32 + 12;
    const places = [
      [2, ALPHA, G1],
      [2, ALPHA + 96, G1],
      [2, ALPHA + 192, G2],
      [3, 0, G1],
      [5, 96, G1],
      [8, 0, G1],
      [9, 0, G1],
    ];
    for (const [section, offset, count] of places) {
      const path = changed("product.zkey", section, offset, count);
      assert.notEqual(zkp("zkey", "verify", r1cs, ptau, path).status, 0, `section ${section}`);
      if (section <= 3) zkpRefuses(NOT_IN_GROUP, "zkey", "export", "verificationkey", path, out);
      if (section >= 8) zkpRefuses(NOT_IN_GROUP, "zkey", "contribute", path, out, "-e=text");
      const command = ["groth16", "prove", path, wtns, file("cleared.json"), file("cleared_signals.json")];
      if (section <= 3) {
        zkpRefuses(NOT_IN_GROUP, ...command);
      } else {
        zkpOk(...command);
        zkpOk("groth16", "verify", testFile("verification_key.json"), signals, file("cleared.json"));
      }
    }
  });
}

export async function checkMixtures() {
  const [out, more] = [file("refused"), file("refused_too")];
  writeFileSync(file("product.json"), '{"x": 5, "y": 7}');
  writeFileSync(file("large.json"), `["${R - 1n}"]`);
  await check("an error names the file at fault, if a key is cut off or has a point outside its group", () => {
    writeFileSync(file("cut.zkey"), readFileSync(testFile("product.zkey")).subarray(0, 3000));
    zkpRefuses(/cut\.zkey: .*incomplete/, "groth16", "prove", file("cut.zkey"), testFile("product.wtns"), out, more);
    zkpRefuses(/changed_product\.zkey: .*subgroup/, "zkey", "prepare", changed("product.zkey", 9, 0, G1), "--output", out);
  });
  for (const [one, other] of [
    [testFile, testdata],
    [testdata, testFile],
  ]) {
    await check(`files of two curves get an error that names both, with ${one === testFile ? "BLS12-381" : "BN254"} first`, () => {
      for (const args of [
        ["groth16", "prove", one("product.zkey"), other("product.wtns"), out, more],
        ["plonk", "prove", one("product_plonk.zkey"), other("product.wtns"), out, more],
        ["groth16", "fullprove", file("product.json"), other("product.wasm"), one("product.zkey"), out, more],
        ["groth16", "setup", one("product.r1cs"), other("product.ptau"), out],
        ["plonk", "setup", one("product.r1cs"), other("product.ptau"), out],
        ["wtns", "check", one("product.r1cs"), other("product.wtns")],
        ["zkey", "verify", other("product.r1cs"), one("product.ptau"), one("product.zkey")],
        ["zkey", "verify", one("product.r1cs"), other("product.ptau"), one("product.zkey")],
        ["zkey", "prepare", one("product.zkey"), "--r1cs", other("product.r1cs"), "--output", out],
        ["zkey", "prepare", one("product.zkey"), "--wasm", other("product.wasm"), "--output", out],
        ["groth16", "verify", one("verification_key.json"), one("public.json"), other("proof.json")],
        ["groth16", "verify", one("verification_key.json"), file("large.json"), other("proof.json")],
        ["plonk", "verify", one("plonk_verification_key.json"), one("public.json"), other("plonk_proof.json")],
        ["audit", one("product.zkey"), other("verification_key.json")],
        ["audit", one("product.zkey"), other("product.ptau")],
      ]) {
        const { status, stdout, stderr } = zkp(...args);
        assert.ok(status !== 0 && /BN254.*BLS12-381|BLS12-381.*BN254/.test(stdout + stderr), `zkp ${args.join(" ")}`);
      }
    });
  }
  await check("FFLONK is refused for BLS12-381", () => {
    zkpRefuses(/FFLONK exists only for the curve BN254/, "fflonk", "setup", testFile("product.r1cs"), testFile("product.ptau"), out);
  });
}
