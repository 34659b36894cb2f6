// The addon and WebAssembly give the same verdicts, and the witnesses of the calculator in JavaScript.
// ../spellings.mjs compares these with snarkjs.
import { strict as assert } from "node:assert";
import { Q, R } from "../../harness/files.mjs";
import { respelled } from "../spelled.mjs";
import { check } from "../tools.mjs";
import { inEach, printed, product, productJson, witnessData, witnessOf } from "./places.mjs";

function statements() {
  const [key, signals, proof] = ["verification_key.json", "public.json", "proof.json"].map(productJson);
  const [x, y] = proof.pi_a.map(BigInt);
  const signal = BigInt(signals[0]);
  const spellings = [
    BigInt,
    (digits) => `0x${BigInt(digits).toString(16)}`,
    (digits) => ` 00${digits} `,
    (digits) => (digits.length < 9 ? Number(digits) : digits),
    (digits) => ({ toString: () => digits }),
  ];
  const withProof = (verdict) => (changed) => [verdict, key, signals, { ...proof, ...changed }];
  const withKey = (verdict) => (changed) => [verdict, { ...key, ...changed }, signals, proof];
  const otherZ = [...proof.pi_b.slice(0, 2), ["1", "1"]];
  const offCurve = ["1", "1", "1"];
  return [
    ...spellings.map((spell) => [true, ...respelled([key, signals, proof], spell)]),
    [true, key, BigUint64Array.of(signal), proof],
    ...[{ pi_a: [x, y] }, { pi_a: [(4n * x) % Q, (8n * y) % Q, 2] }, { curve: "bls12381", protocol: 7n }].map(withProof(true)),
    ...[{ curve: undefined }, { curve: "ALT_BN128" }, { curve: "bn-254", nPublic: 9, protocol: "x" }].map(withKey(true)),
    ...[[], [signal, 0], [signal + 1n], [signal + R], [signal - R], [2n ** 999n], [""], [null], [1.5], [true]].map((other) => [
      false,
      key,
      other,
      proof,
    ]),
    ...[[x + Q, y, 1], [x, y, 2], [x, y, 1, 1], [x], [0, 1, 0], [0, 0], offCurve, proof.pi_c, "text", undefined].map((pi_a) =>
      withProof(false)({ pi_a }),
    ),
    ...[proof.pi_a, key.vk_beta_2, proof.pi_b.map(([a, b]) => [b, a]), otherZ].map((pi_b) => withProof(false)({ pi_b })),
    [false, key, signals, null],
    ...[{ vk_delta_2: key.vk_gamma_2 }, { vk_alpha_1: [0, 1, 0] }].map(withKey("an error")), // Anyone can forge proofs for these.
    withKey(false)({ IC: [] }),
    [false, { ...key, IC: [key.IC[0], offCurve] }, [0], proof],
    ...[{ vk_alpha_1: offCurve }, { vk_beta_2: undefined }, { IC: undefined }].map(withKey("an error")),
    ["an error", key, undefined, proof],
  ];
}

/** `nowhere` has only JavaScript. */
export async function checkVerdicts(places, nowhere) {
  await check("groth16.verify has the same verdicts everywhere", () =>
    inEach(places, async ({ groth16 }) => {
      for (const [i, [expected, ...statement]] of statements().entries()) {
        assert.equal(await groth16.verify(...statement, null, { lenient: true }).catch(() => "an error"), expected, `statement ${i}`);
      }
    }),
  );
  await check("wtns.calculate has the same witnesses, warnings and errors everywhere", async () => {
    const a = [1, 2, 3, 4, 5, 6];
    const calls = [
      ...[-1, R + 1n, "0x10", 1e18, true, 1.5, "", [1, 2]].map((x) => [{ x, y: 2 }, product.wasm]),
      ...[{ x: 1 }, { x: 1, y: 2, z: 3 }, { x: 1, y: 2, z: [] }, null].map((inputs) => [inputs, product.wasm]),
      [{ x: R + 1n, y: 2 }, product.wasm, { reduceInputs: true }],
      [{ a, b: 256 }, witnessData("weigh.wasm")],
      [{ a, b: 256 }, witnessData("choose-0.5.46.wasm")],
      [{ x: 1, y: 2 }, product.zkey],
    ];
    // Each calculator has its own messages, but all of them have the words of snarkjs.
    const essenceOf = ({ reason, subject, message }) => [reason, subject, /Assert Failed.*|\((Not|Too) .*?\)/s.exec(message)?.[0]];
    const resultsOf = async (zkp) => {
      const results = [];
      const calculate = async () => {
        for (const call of calls) results.push(await witnessOf(zkp, ...call).catch(essenceOf));
      };
      const isOfInputs = (warning) => !warning.includes("The time of the witness program"); // Only a prover can make that uniform.
      await printed("log", async () => results.push((await printed("warn", calculate)).filter(isOfInputs)));
      return results;
    };
    const expected = await nowhere.use(resultsOf);
    assert.equal(expected.at(-1).length, 1, "warnings");
    await inEach(places, async (zkp) => assert.deepEqual(await resultsOf(zkp), expected));
  });
}
