// The circuit z = x * y * x + 3, where only z is public, and its wires as bytes.
import { readFileSync } from "node:fs";
import { R, testdata, toBytes, toNumber } from "../../../test/harness/files.mjs";

export const product = {
  wasm: testdata("product.wasm"),
  r1cs: testdata("product.r1cs"),
  verification_key: testdata("verification_key.json"),
  zkeyBytes: new Uint8Array(readFileSync(testdata("product.zkey"))),
};
/** The values of all wires: 1, z, x, y and x * y. */
export const witnessOf = (x, y) => [1n, x * y * x + 3n, x, y, x * y];

export const modulo = (number) => ((number % R) + R) % R;

export const numbersOf = (bytes) =>
  Array.from({ length: bytes.length / 32 }, (_, i) => toNumber(bytes.subarray(32 * i, 32 * i + 32)));

/** Tests prove this value, and then look for it. */
export const SECRET = 5n ** 100n;
/** Whether the buffer has the value, in standard or in Montgomery form. */
export const reveals = (buffer, value) =>
  [value, modulo(value << 256n)].some((form) => buffer.includes(toBytes(form)));
