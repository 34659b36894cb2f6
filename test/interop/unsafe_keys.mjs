// Makes keys of product.circom in each wrong way, and forges proofs with them.
import { readFileSync, writeFileSync } from "node:fs";
import { ChaCha, buildBn128, utils } from "ffjavascript";
import { createHash } from "node:crypto";
import { sectionsOf, testdata } from "../harness/files.mjs";
import { file, zkpOk } from "./tools.mjs";

export const [r1cs, wasm, witness] = ["r1cs", "wasm", "wtns"].map((kind) => testdata(`product.${kind}`));

const { Fr, G1, G2 } = await buildBn128(true);
const BEACON = "5eed";
const TUTORIAL_BEACON = "0102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";

/** What everybody can calculate: the secrets that a beacon draws. */
function secretsOf(beacon) {
  let hash = Buffer.from(beacon, "hex");
  for (let i = 0; i < 1024; ++i) hash = createHash("sha256").update(hash).digest();
  const generator = new ChaCha(Array.from({ length: 8 }, (_, i) => hash.readUInt32BE(4 * i)));
  return [1, 2, 3].map(() => Fr.fromRng(generator));
}

/** `steps` are commands such as ["contribute"] or ["beacon", value]. */
function makePowers(name, ...steps) {
  const path = file(`${name}.ptau`);
  zkpOk("powersoftau", "new", "bn128", "6", path);
  for (const [command, value] of steps) zkpOk("powersoftau", command, path, path, ...(value ? [value, "10"] : []));
  zkpOk("powersoftau", "prepare", "phase2", path, path);
  return path;
}

/** Powers of a chosen tau, for PLONK and FFLONK. They list no contribution. */
function powersOf(name, tau) {
  const path = file(`${name}.ptau`);
  zkpOk("powersoftau", "new", "bn128", "6", path);
  const bytes = readFileSync(path);
  for (const [group, section] of [
    [G1, sectionsOf(bytes).get(2)],
    [G2, sectionsOf(bytes).get(3).subarray(0, 256)],
  ]) {
    const size = 2 * group.F.n8;
    for (let i = 0; i * size < section.length; ++i) {
      section.set(group.toAffine(group.timesFr(group.g, Fr.exp(tau, i))), i * size);
    }
  }
  writeFileSync(path, bytes);
  return path;
}

/**
 * Each case has its `flaw`, as `zkp audit` calls it, and `shownBy`: the least file that shows it. `secrets` are those that a
 * forger knows.
 */
export function makeUnsafeKeys() {
  const one = Fr.one;
  const [tau, alpha, beta] = secretsOf(BEACON);
  const [tutorialSecret] = secretsOf(TUTORIAL_BEACON);
  const honest = makePowers("honest", ["contribute"]);
  const none = makePowers("none");
  const beacon = makePowers("beacon", ["beacon", BEACON]);
  const tutorial = makePowers("tutorial", ["beacon", TUTORIAL_BEACON]);
  const groth16 = [
    ["no phase 2", honest, [], "no_phase_2", "key", { delta: one }],
    ["no phase 1", none, [["contribute"]], "no_phase_1", "key", { beta: one }],
    ["only a beacon in phase 2", honest, [["beacon", BEACON]], "only_beacons", "zkey", { delta: tau }],
    ["only the tutorial's beacon", honest, [["beacon", TUTORIAL_BEACON]], "only_beacons", "key", { delta: tutorialSecret }],
    ["only a beacon in phase 1", beacon, [["contribute"]], "only_beacons", "ptau", { alpha, beta }],
  ].map(([title, ptau, steps, flaw, shownBy, secrets]) => ({ system: "groth16", title, ptau, steps, flaw, shownBy, secrets }));
  const universal = [
    ["no contribution", none, "no_phase_1", "key", one],
    ["only a beacon", beacon, "only_beacons", "ptau", tau],
    ["only the tutorial's beacon", tutorial, "only_beacons", "key", tutorialSecret],
    ["tau = 7", powersOf("seven", Fr.e(7)), "guessed_secret", "key", Fr.e(7)],
  ].flatMap(([title, ptau, flaw, shownBy, secret]) =>
    ["plonk", "fflonk"].map((system) => ({ system, title, ptau, steps: [], flaw, shownBy, secrets: { tau: secret } })),
  );
  const safe = ["groth16", "plonk", "fflonk"].map((system) => ({
    system,
    title: "a ceremony",
    ptau: honest,
    steps: system === "groth16" ? [["contribute"], ["beacon", BEACON]] : [],
  }));
  return { cases: [...groth16, ...universal, ...safe], revealingPowers: powersOf("root", Fr.w[5]) };
}

const textOf = (group, point) => utils.stringifyBigInts(group.toObject(group.toAffine(point)));
const pointOf = (group, text) => group.fromObject(utils.unstringifyBigInts(text));

/** A proof of any signals without a witness. It solves e(A, B) = e(alpha, beta) e(L, gamma) e(C, delta), where gamma is 1. */
export function forgeGroth16(key, signals, secrets) {
  const [alpha, beta, delta] = [pointOf(G1, key.vk_alpha_1), pointOf(G2, key.vk_beta_2), pointOf(G2, key.vk_delta_2)];
  const terms = ["1", ...signals].map((signal, i) => G1.timesFr(pointOf(G1, key.IC[i]), Fr.e(signal)));
  const sum = terms.reduce((a, b) => G1.add(a, b));
  const merged = secrets.beta && G1.add(G1.timesFr(alpha, secrets.beta), sum);
  const [a, b, c] = merged ? [merged, G2.add(G2.g, delta), merged] : [alpha, beta, G1.neg(G1.timesFr(sum, Fr.inv(secrets.delta)))];
  return { pi_a: textOf(G1, a), pi_b: textOf(G2, b), pi_c: textOf(G1, c), protocol: "groth16", curve: "bn128" };
}

/**
 * Turns a proof of PLONK or FFLONK into one of other signals. With a known tau, the verifier's equation is linear in the last
 * openings, and no challenge but PLONK's u depends on them. So this watches snarkjs' verifier for the residue of its equation,
 * and moves the openings until that is zero.
 */
export async function forgeOpening(snarkjs, system, key, signals, honest, tau) {
  const curve = await snarkjs.curves.getCurveFromName("bn128");
  const { pairingEq } = curve;
  const residueOf = async (proof) => {
    let residue;
    const challenges = {};
    curve.pairingEq = (first, _inG2, second) => {
      // FFLONK has its pairs in the other order.
      residue = system === "plonk" ? G1.add(G1.timesFr(first, tau), second) : G1.add(first, G1.timesFr(second, tau));
      return false;
    };
    const note = (line) => {
      const [, name, digits] = /^(?:··· challenges\.)?(xi|u|y): +(\w+)$/.exec(line) ?? [];
      if (name) challenges[name] = Fr.e(BigInt(system === "plonk" ? `0x${digits}` : digits));
    };
    await snarkjs[system].verify(key, signals, proof, { info: note, debug: note, warn() {}, error() {} });
    curve.pairingEq = pairingEq;
    return { residue, ...challenges };
  };
  const moved = (point, residue, factor) => textOf(G1, G1.add(pointOf(G1, point), G1.timesFr(residue, Fr.neg(Fr.inv(factor)))));
  const { residue, xi, u, y } = await residueOf(honest);
  if (system === "fflonk") {
    const W2 = moved(honest.polynomials.W2, residue, Fr.sub(tau, y));
    return { ...honest, polynomials: { ...honest.polynomials, W2 } };
  }
  // PLONK's residue is that of one opening plus u times that of the other. A second u separates them.
  const shifted = await residueOf({ ...honest, Wxi: textOf(G1, G1.add(pointOf(G1, honest.Wxi), G1.g)) });
  const change = G1.sub(G1.sub(shifted.residue, residue), G1.timesFr(G1.g, Fr.sub(xi, tau)));
  const second = G1.timesFr(change, Fr.inv(Fr.sub(shifted.u, u)));
  return {
    ...honest,
    Wxi: moved(honest.Wxi, G1.sub(residue, G1.timesFr(second, u)), Fr.sub(xi, tau)),
    Wxiw: moved(honest.Wxiw, second, Fr.sub(Fr.mul(xi, Fr.w[key.power]), tau)),
  };
}
