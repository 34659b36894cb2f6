// Compares our fields, curves and pairing with those of ffjavascript, which snarkjs uses. noble only chooses the inputs.
import { createRequire } from "node:module";

import { compare } from "./calculator.mjs";
import { curve, curveName, Fq, Fq2, Fq12, Fr, times } from "./values.mjs";

const { buildBls12381, buildBn128 } = createRequire(new URL("../interop/", import.meta.url))("ffjavascript");
const other = await { bn254: buildBn128, bls12_381: buildBls12381 }[curveName](true); // without threads

// ffjavascript has lists where noble has the members c0, c1 and c2.
const toLists = (value) => (typeof value === "bigint" ? value : Object.values(value).map(toLists));
const toMembers = (value) => (Array.isArray(value) ? Object.fromEntries(value.map((part, i) => [`c${i}`, toMembers(part)])) : value);

const FIELDS = { Fr: [Fr, other.Fr], Fq: [Fq, other.F1], Fq2: [Fq2, other.F2], Fq12: [Fq12, other.F12] };

for (const [name, [field, theirs]] of Object.entries(FIELDS)) {
  compare(`${name}, beside ffjavascript`, (values, expect) => {
    const plain = (element) => toMembers(theirs.toObject(element));
    for (const [a, b] of times(field === Fq12 ? 20 : 200, () => values.operands(field))) {
      const [x, y] = [a, b].map((value) => theirs.fromObject(toLists(value)));
      for (const operation of field === Fq12 ? ["mul"] : ["add", "sub", "mul"]) {
        expect(`${name}.${operation}`, [a, b], plain(theirs[operation](x, y)));
      }
      expect(`${name}.sqr`, [a], plain(theirs.square(x)));
      if (!field.is0(a)) expect(`${name}.inv`, [a], plain(theirs.inv(x)));
    }
  });
}

const theirPoint = (name, point) => other[name].fromObject(toLists(point.toAffine()));

for (const name of ["G1", "G2"]) {
  compare(`${name}, beside ffjavascript`, (values, expect) => {
    const group = other[name];
    const plain = (point) => {
      const [x, y] = group.toObject(group.toAffine(point));
      return { x: toMembers(x), y: toMembers(y) };
    };
    const points = times(20, () => values.groupPoint(curve[name].Point));
    const scalars = points.map(() => 1n + values.below(Fr.ORDER - 1n));
    const theirs = points.map((point) => theirPoint(name, point));
    const products = theirs.map((point, i) => group.timesScalar(point, scalars[i]));
    for (const [i, point] of points.entries()) {
      expect(`${name}.times`, [point, scalars[i]], plain(products[i]));
      expect(`${name}.twice_plus`, [point, plain(products[i])], plain(group.add(group.double(theirs[i]), products[i])));
    }
    expect(`${name}.msm`, [points, scalars], plain(products.reduce((sum, product) => group.add(sum, product))));
  });
}

compare("pairings, beside ffjavascript", (values, expect) => {
  for (const [g1, g2] of times(4, () => [values.groupPoint(curve.G1.Point), values.groupPoint(curve.G2.Point)])) {
    expect("pairing", [[{ g1, g2 }]], toMembers(other.F12.toObject(other.pairing(theirPoint("G1", g1), theirPoint("G2", g2)))));
  }
});
