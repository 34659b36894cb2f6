import type { IField } from "@noble/curves/abstract/modular.js";
import { bn254 } from "@noble/curves/bn254.js";

import { SCALAR_ORDER } from "./field.js";
import { integerOf } from "./integer.js";
import type { Groth16Proof, NumericString, PublicSignals, VerificationKey } from "./types.js";

const { G1, G2 } = bn254;
const { Fp, Fp2 } = bn254.fields;
type Fp2Element = typeof Fp2.ONE;
export type G1Point = InstanceType<typeof G1.Point>;
export type G2Point = InstanceType<typeof G2.Point>;

// Never reduces: a contract would refuse the number, and a nullifier could be spent twice.
function element(value: unknown, order: bigint): bigint {
  const integer = integerOf(value);
  if (typeof integer === "string") throw new TypeError(`want an integer, got ${integer}`);
  if (integer < 0n || integer >= order) throw new RangeError("want a number that is in its field");
  return integer;
}
const fp = (value: NumericString): bigint => element(value, Fp.ORDER);
function fp2(pair: NumericString[]): Fp2Element {
  if (pair.length !== 2) throw new RangeError("want a list of 2");
  return { c0: fp(pair[0]), c1: fp(pair[1]) };
}

function toAffine<T>(field: IField<T>, [x, y, z = field.ONE, ...more]: T[]): { x: T; y: T } {
  if (more.length > 0) throw new RangeError("want 2 or 3 coordinates");
  const inverse = field.is0(z) ? field.ZERO : field.inv(z);
  return { x: field.mul(x, field.sqr(inverse)), y: field.mul(y, field.pow(inverse, 3n)) };
}

// Points are [x, y], or [x, y, z] in Jacobian coordinates. Infinity is [0, 0], or has z = 0. These throw if a point is not
// on its curve or, in G2, not in the subgroup.
export function g1(coordinates: NumericString[]): G1Point {
  const point = G1.Point.fromAffine(toAffine(Fp, coordinates.map(fp)));
  if (!point.is0()) point.assertValidity();
  return point;
}
export function g2(coordinates: NumericString[][]): G2Point {
  const point = G2.Point.fromAffine(toAffine(Fp2, coordinates.map(fp2)));
  if (!point.is0()) point.assertValidity();
  return point;
}

// The coordinates that a contract wants. Those of an affine point are not checked, so it can be of any curve.
const isAffine = (z: unknown = 1): boolean => [z].flat().every((part, i) => Number(part) === 1 - i);
export function affineG1(point: NumericString[]): NumericString[] {
  if (isAffine(point[2])) return point;
  const { x, y } = toAffine(Fp, point.map(fp));
  return [x, y].map(String);
}
export function affineG2(point: NumericString[][]): NumericString[][] {
  if (isAffine(point[2])) return point;
  const { x, y } = toAffine(Fp2, point.map(fp2));
  return [x, y].map(({ c0, c1 }) => [c0, c1].map(String));
}

/**
 * Verifies a Groth16 proof: e(A, B) = e(alpha, beta) e(IC(publics), gamma) e(C, delta), from
 * https://eprint.iacr.org/2016/260, section 3.2.
 */
export function verifyProof(key: VerificationKey, publicSignals: PublicSignals, proof: Groth16Proof): boolean {
  if (publicSignals.length + 1 !== key.IC.length) return false;
  let publics: bigint[], a: G1Point, b: G2Point, c: G1Point;
  try {
    publics = Array.from(publicSignals, (signal) => element(signal, SCALAR_ORDER));
    [a, b, c] = [g1(proof.pi_a), g2(proof.pi_b), g1(proof.pi_c)];
  } catch {
    return false;
  }
  if (a.is0() || b.is0() || c.is0()) return false;
  const inputs = publics.reduce((sum, signal, i) => {
    return signal === 0n ? sum : sum.add(g1(key.IC[i + 1]).multiplyUnsafe(signal));
  }, g1(key.IC[0]));
  const pairs: [G1Point, G2Point][] = [
    [a.negate(), b],
    [g1(key.vk_alpha_1), g2(key.vk_beta_2)],
    [inputs, g2(key.vk_gamma_2)],
    [c, g2(key.vk_delta_2)],
  ];
  // A pairing with the point at infinity is 1.
  const product = bn254.pairingBatch(
    pairs.filter((pair) => !pair[0].is0() && !pair[1].is0()).map(([g1, g2]) => ({ g1, g2 })),
  );
  return bn254.fields.Fp12.eql(product, bn254.fields.Fp12.ONE);
}

/** e(alpha, beta) in the order in which snarkjs writes the coefficients. */
export function pair(alpha: NumericString[], beta: NumericString[][]): string[][][] {
  const { c0, c1 } = bn254.pairing(g1(alpha), g2(beta));
  return [c0, c1].map((half) => [half.c0, half.c1, half.c2].map(({ c0, c1 }) => [String(c0), String(c1)]));
}
