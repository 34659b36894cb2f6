// The test vectors of Zcash's encoding: the valid ones of zkcrypto's bls12_381, and the invalid ones of ethereum/bls12-381-tests, as
// gnark-crypto ships them. zkp writes this encoding in exports. It reads it in ceremonies, where compressed points have other flags.
import { strict as assert } from "node:assert";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { jsonIn, testdata } from "../harness/files.mjs";
import { check, file, runChecks, saved, skip, zkp, zkpOk } from "../interop/tools.mjs";

const COUNT = 1000;
const [COMPRESSED, INFINITY, LARGER_Y] = [0x80, 0x40, 0x20];

/** Returns 0, 1, 2 ... times the generator. */
function validPoints(group, form) {
  const bytes = readFileSync(join(process.env.ZKP_ZCASH_VALID, `g${group}_${form}_valid_test_vectors.dat`));
  return Array.from({ length: COUNT }, (_, i) => bytes.subarray((i * bytes.length) / COUNT, ((i + 1) * bytes.length) / COUNT));
}

function checkExports() {
  const [g1, g2] = [1, 2].map((group) =>
    validPoints(group, "uncompressed").map((bytes, i) =>
      bytes
        .toString("hex")
        .match(/.{96}/g)
        .map((hex) => (i === 0 ? "0" : `0x${hex}`)),
    ),
  );
  const key = jsonIn(testdata("verification_key.json", "bls12381"));
  for (const [target, form] of [
    ["ton", "compressed"],
    ["stellar", "uncompressed"],
  ]) {
    const want = [1, 2].map((group) => validPoints(group, form).map((bytes) => bytes.toString("hex")));
    for (let first = 0; first < COUNT; first += 2) {
      const [gamma, delta] = g2.slice(first, first + 2).map(([x1, x0, y1, y0]) => [
        [x0, x1],
        [y0, y1],
      ]);
      const path = saved("key.json", { ...key, vk_gamma_2: gamma, vk_delta_2: delta, IC: g1.slice(first, first + 2) });
      const got = JSON.parse(zkpOk("export", "--for", target, path, "--allow-insecure-setup")).verification_key;
      assert.deepEqual(
        [got.ic, [got.gamma, got.delta]],
        want.map((list) => list.slice(first, first + 2)),
      );
    }
  }
  console.log(`${4 * COUNT} valid vectors of Zcash's encoding`);
}

function startCeremony(power) {
  zkpOk("powersoftau", "new", "bls12381", `${power}`, file("new.ptau"));
  zkpOk("powersoftau", "export", "challenge", file("new.ptau"), file("challenge"));
  zkpOk("powersoftau", "challenge", "contribute", "bls12381", file("challenge"), file("response"));
}

/** Returns where the powers in G1 or G2 begin in a challenge or a response. */
const placeOf = (group, power, g1Bytes) => 64 + (group - 1) * (2 ** (power + 1) - 1) * g1Bytes;

function importCompressed(points, group, power) {
  const response = readFileSync(file("response"));
  const withOurFlags = (bytes) => [(bytes[0] & ~(COMPRESSED | LARGER_Y)) | ((bytes[0] & LARGER_Y) << 2), ...bytes.subarray(1)];
  response.set(points.flatMap(withOurFlags), placeOf(group, power, 48));
  return zkp("powersoftau", "import", "response", file("new.ptau"), saved("changed", response), file("next.ptau"), "--nocheck");
}

function checkValidPointsInCeremonies() {
  startCeremony(10);
  for (const group of [1, 2]) {
    assert.equal(importCompressed(validPoints(group, "compressed").slice(1), group, 10).status, 0);
    zkpOk("powersoftau", "export", "challenge", file("next.ptau"), file("next"));
    assert.equal(readFileSync(file("next")).indexOf(Buffer.concat(validPoints(group, "uncompressed").slice(1))), placeOf(group, 10, 96));
    zkpOk("powersoftau", "challenge", "contribute", "bls12381", file("next"), file("next_response"));
  }
}

/** Only parameters of bellman can have the point at infinity. This puts it in place of alpha or beta, uncompressed. */
function isReadAsInfinity(bytes, group) {
  zkpOk("zkey", "export", "bellman", testdata("product.zkey", "bls12381"), file("parameters"));
  const parameters = readFileSync(file("parameters"));
  parameters.set([bytes[0] ^ COMPRESSED, ...bytes.subarray(1), ...Buffer.alloc(bytes.length)], 192 * (group - 1));
  return !zkp("zkey", "bellman", "contribute", "bls12381", saved("changed", parameters), file("out")).stderr.includes("not a point");
}

function checkInvalidPoints() {
  startCeremony(1);
  const counts = { run: 0, skipped: 0 };
  for (const group of [1, 2]) {
    const folder = join(process.env.ZKP_ZCASH_INVALID, `deserialization_G${group}`);
    for (const name of readdirSync(folder)) {
      const text = readFileSync(join(folder, name), "utf8");
      const bytes = Buffer.from(/[0-9a-f]{90,}/.exec(text)[0], "hex");
      const fits = bytes.length === 48 * group && (bytes[0] & (COMPRESSED | INFINITY)) !== 0;
      counts[fits ? "run" : "skipped"] += 1;
      if (!fits) continue;
      const isRead = bytes[0] & INFINITY ? isReadAsInfinity(bytes, group) : importCompressed([bytes], group, 1).status === 0;
      assert.equal(isRead, text.includes("output: true"), `G${group}: ${name}`);
    }
  }
  console.log(`${counts.run} vectors of invalid and unusual points`);
  skip(`${counts.skipped} points with a wrong length or without the flag of compression, which our formats cannot hold`);
}

await runChecks("zcash", async () => {
  await check("exports have the published bytes", checkExports);
  await check("ceremonies read the valid points", checkValidPointsInCeremonies);
  await check("ceremonies refuse the invalid points", checkInvalidPoints);
});
