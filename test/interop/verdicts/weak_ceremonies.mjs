// Valid ceremonies whose contributors have used weak secrets. snarkjs makes the contributions, with a broken generator.
import { strict as assert } from "node:assert";
import { copyFileSync, readFileSync, renameSync } from "node:fs";
import * as snarkjs from "snarkjs";
import { sectionsOf, testdata } from "../../harness/files.mjs";
import { withDev } from "../../harness/network.mjs";
import { check, file, kindsOf, reportOf, saved, zkp, zkpOk } from "../tools.mjs";

const BEACON = null;

/** A step is a beacon, or the secrets of one contribution. A missing secret is random. */
export async function contributeWeakly({ Fr }, path, steps) {
  const [command, library] = path.endsWith(".zkey") ? ["zkey", snarkjs.zKey] : ["powersoftau", snarkjs.powersOfTau];
  for (const step of steps) {
    if (step === BEACON) {
      zkpOk(command, "beacon", path, path, "c0ffee", "10");
      continue;
    }
    const [secrets, { fromRng }] = [[...step], Fr];
    Fr.fromRng = (generator) => secrets.shift() ?? fromRng.call(Fr, generator);
    await library.contribute(path, file("next"), "name", "text").finally(() => (Fr.fromRng = fromRng));
    renameSync(file("next"), path);
  }
  return path;
}

async function checkPhase2(curve, r1cs, ptau) {
  const [{ Fr }, x] = [curve, curve.Fr.random()];
  const keyOf = (...steps) => (copyFileSync(file("first.zkey"), file("weak.zkey")), contributeWeakly(curve, file("weak.zkey"), steps));
  for (const steps of [
    [[Fr.e(2)], [Fr.e(100_000)], BEACON],
    [[x], BEACON, [Fr.inv(x)], BEACON],
  ]) {
    const key = await keyOf(...steps);
    assert.deepEqual(kindsOf(reportOf("audit", key)), ["guessed_secret", "weak_contribution"]);
    assert.equal(reportOf("zkey", "verify", r1cs, ptau, key).error.reason, "unsafe_key");
  }
  const partly = reportOf("audit", await keyOf([], [Fr.e(3)], BEACON));
  assert.deepEqual([partly.status, ...kindsOf(partly)], [0, "weak_contribution", "single_contributor"]);
}

async function checkPhase1(curve) {
  const [{ Fr }, x] = [curve, curve.Fr.random()];
  const onlyBeta = (secret) => [undefined, undefined, secret];
  for (const steps of [
    [[Fr.e(2)], [Fr.e(3)], BEACON],
    [onlyBeta(x), BEACON, onlyBeta(Fr.inv(x)), BEACON],
  ]) {
    zkpOk("powersoftau", "new", curve.name, "1", file("weak.ptau"));
    const powers = await contributeWeakly(curve, file("weak.ptau"), steps);
    assert.deepEqual(kindsOf(reportOf("audit", powers)), ["guessed_secret", "weak_contribution"]);
    assert.equal(reportOf("powersoftau", "verify", powers).error.reason, "unsafe_key");
  }
}

/** Returns a copy of a key with the contributions of another. They are the last section. */
function withRecordOf(key, other) {
  const [bytes, record] = [readFileSync(key), sectionsOf(readFileSync(other)).get(10)];
  const head = bytes.subarray(0, -sectionsOf(bytes).get(10).length);
  head.writeUInt32LE(record.length, head.length - 8);
  return saved("copy.zkey", Buffer.concat([head, record]));
}

async function checkLabels(curve, r1cs, ptau) {
  const first = file("first.zkey");
  const keyOf = (name, ...steps) => contributeWeakly(curve, saved(name, readFileSync(first)), steps);
  const [good, weak] = [await keyOf("kept.zkey", [], BEACON), await keyOf("weak.zkey", [curve.Fr.e(2)], BEACON)];
  await withDev(file(`labels_${curve.name}`), async (url) => {
    const circuit = (...words) => zkp("circuit", ...words, "--url", url);
    const add = (name, key, ...more) => circuit("add", name, "--zkey", key, "--wasm", testdata("product.wasm", curve.name), ...more);
    for (const other of [first, weak]) {
      assert.match(add("copy", withRecordOf(good, other)).stdout, /development:/);
      assert.match(add("good", good).stdout, /contributed:/);
    }
    add("weak", weak, "--allow-insecure-setup");
    assert.match(circuit("show", "weak@1", "--json").stdout, /can be guessed/);
    assert.match(add("stripped", withRecordOf(weak, first), "--json").stdout, /another file.*can be guessed/);
    // A copy whose first contribution is made to look weak must not lock out the original for good.
    const edited = readFileSync(good);
    sectionsOf(edited)
      .get(10)
      .set(
        sectionsOf(readFileSync(weak))
          .get(10)
          .subarray(0, 68 + 2 * curve.G1.F.n8),
      );
    assert.match(add("edited", saved("edited.zkey", edited)).stderr, /allow_insecure_setup/);
    assert.match(add("good", good).stderr, /another file/);
    const restored = add("good", good, "--r1cs", r1cs, "--ptau", ptau, "--restore-label");
    assert.match(restored.stdout, /contributed:/, restored.stderr);
  });
}

function checkFirstKey({ G1 }, ptau) {
  const verify = (first) => (
    zkpOk("zkey", "contribute", first, file("next.zkey")),
    zkp("zkey", "verify", "init", first, ptau, file("next.zkey"))
  );
  assert.match(verify(file("first.zkey")).stdout, /^OK: the key follows from the first key\. The first key was not checked/m);
  const bytes = readFileSync(file("first.zkey"));
  const [sections, size] = [sectionsOf(bytes), 2 * G1.F.n8];
  sections
    .get(2)
    .subarray(-9 * size)
    .set(sections.get(3).subarray(0, size));
  assert.match(verify(saved("other_alpha.zkey", bytes)).stderr, /other_alpha\.zkey: alpha1 of the first key does not match/);
}

export async function checkWeakCeremonies(name) {
  const [curve, r1cs, ptau] = [await snarkjs.curves.getCurveFromName(name), testdata("product.r1cs", name), testdata("product.ptau", name)];
  zkpOk("groth16", "setup", r1cs, ptau, file("first.zkey"));
  await check(`${name}: a beacon hides no weak contribution to a key`, () => checkPhase2(curve, r1cs, ptau));
  await check(`${name}: a beacon hides no weak contribution to powers of tau`, () => checkPhase1(curve));
  await check(`${name}: copies of a key share its flaws on a network, but not a missing or foreign record`, () =>
    checkLabels(curve, r1cs, ptau),
  );
  await check(`${name}: zkey verify init compares alpha, and claims no circuit`, () => checkFirstKey(curve, ptau));
}
