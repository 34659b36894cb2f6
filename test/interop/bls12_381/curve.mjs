// The numbers of BLS12-381, and points of its curves that are outside the groups.
import { bls12_381 } from "../../../clients/js/node_modules/@noble/curves/bls12-381.js";
import { testdata, toBytes, toNumber } from "../../harness/files.mjs";

const { Fp, Fp2, Fr } = bls12_381.fields;
export const [Q, R] = [Fp.ORDER, Fr.ORDER];

/** A copy of the list in which these elements replace as many from `at` on. */
export const replaced = (list, at, ...elements) => [...list.slice(0, at), ...elements, ...list.slice(at + elements.length)];

/** A circuit of shapes.mjs for this curve. */
export const onCurve = (circuit) => ({ ...circuit, prime: "bls12381" });
/** The path of a file that snarkjs has made for the circuit z = x * x * y + 3. */
export const testFile = (name) => testdata(name, "bls12381");

// On the curve of G1, a point of order 3. It changes no pairing, so only a check of the subgroup can notice it.
const ORDER_3 = bls12_381.G1.Point.fromAffine({ x: 0n, y: 2n });
// The twist has a point with x = 2, which is not in G2. Multiplying it by r leaves only its part outside that group.
const TWO = Fp2.fromBigTuple([2n, 0n]);
const ON_TWIST = bls12_381.G2.Point.fromAffine({ x: TWO, y: Fp2.sqrt(Fp2.add(Fp2.pow(TWO, 3n), bls12_381.G2.Point.CURVE().b)) });
const OFF_G2 = ON_TWIST.multiplyUnsafe(R - 1n).add(ON_TWIST);

/** Moves a point out of its group, but not off its curve. It has 2 numbers in G1, and 4 in G2. */
export function outsideGroup(numbers) {
  if (numbers.length === 2) {
    const { x, y } = bls12_381.G1.Point.fromAffine({ x: numbers[0], y: numbers[1] }).add(ORDER_3).toAffine();
    return [x, y];
  }
  const point = bls12_381.G2.Point.fromAffine({ x: Fp2.fromBigTuple(numbers.slice(0, 2)), y: Fp2.fromBigTuple(numbers.slice(2)) });
  const { x, y } = point.add(OFF_G2).toAffine();
  return [x.c0, x.c1, y.c0, y.c1];
}

/** Does the same with a point of snarkjs' JSON. */
export function outsideInJson([x, y, z]) {
  const moved = outsideGroup([x, y].flat().map(BigInt)).map(String);
  return moved.length === 2 ? [...moved, z] : [moved.slice(0, 2), moved.slice(2), z];
}

const MONTGOMERY = Fp.create(1n << 384n);

/** Does the same in a copy of a file, with `count` numbers in Montgomery form from the byte `at` on. */
export function outsideInFile(original, at, count) {
  const bytes = Buffer.from(original);
  const places = Array.from({ length: count }, (_, i) => at + 48 * i);
  const moved = outsideGroup(places.map((place) => Fp.div(toNumber(bytes.subarray(place, place + 48)), MONTGOMERY)));
  for (const [i, place] of places.entries()) bytes.set(toBytes(Fp.mul(moved[i], MONTGOMERY), 48), place);
  return bytes;
}
