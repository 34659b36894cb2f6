// Seeded inputs for noble.test.mjs: random ones, and ones that reach rare carries.
import { createHash, randomInt } from "node:crypto";

import { bls12_381 } from "../../clients/js/node_modules/@noble/curves/bls12-381.js";
import { bn254 } from "../../clients/js/node_modules/@noble/curves/bn254.js";

export const curveName = process.env.ZKP_CURVE ?? "bn254";
export const curve = { bn254, bls12_381 }[curveName];
export const { Fr, Fp: Fq, Fp2: Fq2, Fp6: Fq6, Fp12: Fq12 } = curve.fields;
export const seed = process.env.ZKP_SEED || String(randomInt(2 ** 32));

export const times = (count, make) => Array.from({ length: count }, (_, i) => make(i));

// Each test has its own, so that its values do not depend on which tests ran before it.
export class Values {
  #draws = 0;

  constructor(name) {
    this.name = name;
  }

  below(end) {
    const digest = createHash("sha512").update(`${seed} ${this.name} ${this.#draws++}`).digest("hex");
    return BigInt(`0x${digest}`) % BigInt(end);
  }

  oneOf(choices) {
    return choices[Number(this.below(choices.length))];
  }

  // An integer below `order` at which a carry or a comparison is about to change.
  edge(order) {
    const bits = order.toString(2).length;
    const near = this.below(5) - 2n;
    const candidate = this.oneOf([
      () => near,
      () => order / 2n + near,
      () => (1n << this.below(bits)) + near,
      () => order - (1n << this.below(bits)),
      () => this.#extremeLimbs(bits),
      () => this.#extremeLimbs(bits),
    ])();
    return ((candidate % order) + order) % order;
  }

  // Backends have limbs of these widths, and shift elements by up to four bits when they load them.
  #extremeLimbs(bits) {
    const width = this.oneOf([26n, 29n, 32n, 48n, 51n, 52n, 64n]);
    const ones = (1n << width) - 1n;
    let value = 0n;
    for (let at = 0n; at < bits + 6; at += width) value |= this.oneOf([0n, 1n, ones, ones, ones - 1n, this.below(ones)]) << at;
    return BigInt.asUintN(bits - 1, value >> this.oneOf([0n, 2n, 4n]));
  }

  // Most are edges in Montgomery form, which is what the limbs hold.
  element(field) {
    if (field === Fq12) return { c0: this.element(Fq6), c1: this.element(Fq6) };
    if (field === Fq6) return { c0: this.element(Fq2), c1: this.element(Fq2), c2: this.element(Fq2) };
    if (field === Fq2) return { c0: this.element(Fq), c1: this.element(Fq) };
    const stored = () => field.mul(this.edge(field.ORDER), MONTGOMERY_INVERSES.get(field.ORDER));
    return this.oneOf([() => this.below(field.ORDER), () => this.edge(field.ORDER), stored, stored])();
  }

  // Two elements. Often their sum, difference or product is an edge too.
  operands(field) {
    const [a, c] = [this.element(field), this.element(field)];
    const quotient = () => (field.is0(a) ? c : field.div(c, a));
    return [a, this.oneOf([() => c, () => field.sub(c, a), () => field.sub(a, c), quotient, quotient])()];
  }

  // MSMs read scalars in standard form.
  scalar() {
    return this.oneOf([() => this.below(Fr.ORDER), () => this.edge(Fr.ORDER)])();
  }

  // A point of the curve whose x is often an edge. If the group has a cofactor, it is almost never in the group.
  curvePoint(Point) {
    const field = Point.Fp;
    for (;;) {
      const x = this.element(field);
      const square = field.add(field.mul(field.sqr(x), x), Point.CURVE().b);
      if (isSquare(field, square)) return Point.fromAffine({ x, y: field.sqrt(square) });
    }
  }

  groupPoint(Point) {
    return Point.CURVE().h === 1n ? this.curvePoint(Point) : Point.BASE.multiplyUnsafe(1n + this.below(Fr.ORDER - 1n));
  }
}

const MONTGOMERY_INVERSES = new Map([Fr, Fq].map((field) => [field.ORDER, field.inv(field.create(1n << BigInt(8 * field.BYTES)))]));

// Euler's criterion. An element of Fq2 is a square if its norm is one.
export function isSquare(field, value) {
  const norm = field === Fq2 ? Fq.add(Fq.sqr(value.c0), Fq.sqr(value.c1)) : value;
  return Fq.pow(norm, (Fq.ORDER - 1n) / 2n) !== Fq.ORDER - 1n;
}
