// The prime fields of BN254 with the interface of snarkjs' curves. An element is its value times 2^256, in 32 bytes with the
// lowest first. Keys store numbers in the same form.
import { invert, pow } from "@noble/curves/abstract/modular.js";
import { bytesToNumberLE, numberToBytesLE } from "@noble/curves/utils.js";

import { FIELD_ORDER, SCALAR_ORDER, reduce } from "../../formats/field.js";

type Element = Uint8Array;
type Integer = bigint | number | string;

const BYTES = 32;
const FACTOR = 2n ** 256n;

export class Field {
  readonly n8 = BYTES;
  readonly zero: Element;
  readonly one: Element;
  readonly negone: Element;
  private readonly inverseFactor: bigint;

  constructor(readonly p: bigint) {
    this.inverseFactor = invert(FACTOR, p);
    [this.zero, this.one, this.negone] = [0, 1, -1].map((value) => this.e(value));
  }

  e(value: Integer | Element, radix?: number): Element {
    if (ArrayBuffer.isView(value)) return value;
    const isBareHex = radix === 16 && typeof value === "string" && !value.startsWith("0x");
    return this.fromObject(isBareHex ? `0x${value}` : value);
  }

  fromObject = (value: Integer): Element => numberToBytesLE(reduce(BigInt(value) * FACTOR, this.p), BYTES);
  /** The value of an element whose bytes were read as a number. */
  valueOfStored = (stored: bigint): bigint => (stored * this.inverseFactor) % this.p;
  toObject = (a: Element): bigint => this.valueOfStored(bytesToNumberLE(a));
  toString = (a: Element, radix?: number): string => this.toObject(a).toString(radix);
  fromRprLE = (bytes: Uint8Array, at = 0): Element => this.e(bytesToNumberLE(bytes.subarray(at, at + BYTES)));
  toRprLE = (bytes: Uint8Array, at: number, a: Element): void =>
    bytes.set(numberToBytesLE(this.toObject(a), BYTES), at);

  eq = (a: Element, b: Element): boolean => this.toObject(a) === this.toObject(b);
  isZero = (a: Element): boolean => this.eq(a, this.zero);
  add = (a: Element, b: Element): Element => this.e(this.toObject(a) + this.toObject(b));
  sub = (a: Element, b: Element): Element => this.e(this.toObject(a) - this.toObject(b));
  mul = (a: Element, b: Element): Element => this.e(this.toObject(a) * this.toObject(b));
  div = (a: Element, b: Element): Element => this.mul(a, this.inv(b));
  neg = (a: Element): Element => this.sub(this.zero, a);
  square = (a: Element): Element => this.mul(a, a);
  inv = (a: Element): Element => this.e(invert(this.toObject(a), this.p));
  exp = (a: Element, exponent: Integer): Element => this.e(pow(this.toObject(a), BigInt(exponent), this.p));
}

export const Fr = new Field(SCALAR_ORDER);
export const F1 = new Field(FIELD_ORDER);
