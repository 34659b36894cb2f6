// Call data needs affine points. A proof may have others, and its call data should not have to load the prover.
import { invert } from "@noble/curves/abstract/modular.js";

import { FIELD_ORDER, reduce } from "../formats/field.js";
import { integerOf } from "../formats/integer.js";

/** a + b i, where i * i = -1. In G1, b is 0. */
type Complex = bigint[];

const times = ([a, b = 0n]: Complex, [c, d = 0n]: Complex): Complex =>
  [a * c - b * d, a * d + b * c].map((part) => reduce(part, FIELD_ORDER));

function inverseOrZero([a, b = 0n]: Complex): Complex {
  return a === 0n && b === 0n ? [0n] : times([a, -b], [invert(a * a + b * b, FIELD_ORDER)]);
}

function element(value: unknown): bigint {
  const integer = integerOf(value);
  if (typeof integer === "string") throw new TypeError(`want an integer, got ${integer}`);
  if (integer < 0n || integer >= FIELD_ORDER) throw new RangeError("want a number that is in its field");
  return integer;
}

/** [x / z^2, y / z^3] for [x, y, z] in G1 or G2. An affine point is not checked, so it can be of any curve. */
export function toAffine<Coordinate extends string | string[]>(point: Coordinate[]): Coordinate[] {
  if ([point[2] === undefined ? 1 : point[2]].flat().every((part, i) => Number(part) === 1 - i)) return point;
  const isG2 = Array.isArray(point[0]);
  const [x, y, z] = point.map((coordinate) => [coordinate].flat().map(element));
  if (point.length > 3 || [x, y, z].some(({ length }) => length !== (isG2 ? 2 : 1))) {
    throw new RangeError("want a point with 2 or 3 coordinates");
  }
  const inverse = inverseOrZero(z);
  const square = times(inverse, inverse);
  const affine = [times(x, square), times(y, times(square, inverse))].map((parts) => parts.map(String));
  return affine.map((parts) => (isG2 ? parts : parts[0]) as Coordinate);
}
