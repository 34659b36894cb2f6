// The test vectors of EIP-2537, as go-ethereum ships them. `scripts/ci interop vectors` downloads them. We do not map to curves.
import { strict as assert } from "node:assert";
import { join } from "node:path";
import { jsonIn, testdata } from "../harness/files.mjs";
import { R } from "../interop/bls12_381/curve.mjs";
import { check, reportOf, runChecks, saved, skip } from "../interop/tools.mjs";
import { compare } from "../noble/calculator.mjs";

// The input of each operation repeats these types.
const OPERATIONS = {
  G1Add: ["G1", "G1"],
  G1Mul: ["G1", "Fr"],
  G1MultiExp: ["G1", "Fr"],
  G2Add: ["G2", "G2"],
  G2Mul: ["G2", "Fr"],
  G2MultiExp: ["G2", "Fr"],
  Pairing: ["G1", "G2"],
};
const vectorsIn = (name) => jsonIn(join(process.env.ZKP_EIP_2537, `${name}.json`));

/** Returns a list of values for each type. */
function decode(hex, types) {
  let at = 0;
  const number = (digits = 128) => BigInt(`0x${hex.slice(at, (at += digits))}`);
  const pair = () => ({ c0: number(), c1: number() });
  const read = { Fr: () => number(64) % R, G1: () => ({ x: number(), y: number() }), G2: () => ({ x: pair(), y: pair() }) };
  const lists = types.map(() => []);
  while (at < hex.length) for (const [i, type] of types.entries()) lists[i].push(read[type]());
  return lists;
}

compare("sums, products and pairings", (_values, expect) => {
  let count = 0;
  for (const [operation, types] of Object.entries(OPERATIONS)) {
    for (const { Input, Expected } of vectorsIn(`bls${operation}`)) {
      const [[first, second], [group]] = [decode(Input, types), types];
      count += 1;
      if (operation === "Pairing") {
        expect("pairing_is_one", [first.map((g1, i) => ({ g1, g2: second[i] }))], BigInt(`0x${Expected}`));
      } else if (operation.endsWith("Add")) {
        expect(`${group}.add_all`, [first, second], decode(Expected, [group])[0]);
      } else {
        expect(`${group}.msm`, [first, second], decode(Expected, [group])[0][0]);
        if (first.length === 1) expect(`${group}.times`, [first[0], second[0]], decode(Expected, [group])[0][0]);
      }
    }
  }
  console.log(`${count} valid vectors of EIP-2537`);
});

/** Returns whether zkp reads a verification key with this point. */
function isRead({ x, y }) {
  const numbers = [x, y].map((part) => (typeof part === "bigint" ? `${part}` : [`${part.c0}`, `${part.c1}`]));
  const key = { ...jsonIn(testdata("verification_key.json", "bls12381")), [typeof x === "bigint" ? "vk_alpha_1" : "vk_delta_2"]: numbers };
  const { status, error } = reportOf("export", "--for=ton", "--allow-insecure-setup", saved("key.json", key));
  assert.ok(status === 0 || error.reason === "malformed");
  return status === 0;
}
const pointsIn = (hex, types) =>
  decode(hex, types)
    .flat()
    .filter((value) => typeof value === "object");

await runChecks("readers", () =>
  check("invalid points are refused, and valid ones are read", () => {
    for (const { Input } of vectorsIn("blsPairing").slice(0, 15)) assert.ok(pointsIn(Input, OPERATIONS.Pairing).every(isRead));
    const all = Object.entries(OPERATIONS).flatMap(([name, types]) => vectorsIn(`fail-bls${name}`).map((vector) => ({ ...vector, types })));
    const withPoints = all.filter(({ ExpectedError }) => ExpectedError !== "invalid input length");
    for (const { Name, Input, types } of withPoints) assert.ok(!pointsIn(Input, types).every(isRead), Name);
    console.log(`${withPoints.length} invalid vectors of EIP-2537`);
    skip(`${all.length - withPoints.length} calls of a wrong length, because zkp reads no call of a precompiled contract`);
  }),
);
