/** The order of BN254's scalar field: circom's default prime. */
export const SCALAR_ORDER = 21888242871839275222246405745257275088548364400416034343698204186575808495617n;

/** The order of the field of its coordinates. */
export const FIELD_ORDER = 21888242871839275222246405745257275088696311157297823662689037894645226208583n;

/** Whether this is one of the names that snarkjs has for BN254. */
export function namesBn254(name: unknown): boolean {
  return /^(alt)?bn(128|254)$/i.test(String(name).replace(/\W|_/g, ""));
}

/** The representative of a number modulo `order`, from 0 to order - 1. */
export function reduce(value: bigint, order: bigint): bigint {
  const rest = value % order;
  return rest < 0n ? rest + order : rest;
}

/** Reads a number of `words` 32-bit words, the lowest first. */
export function fromWords(words: number, word: (index: number) => number): bigint {
  let value = 0n;
  for (let i = words - 1; i >= 0; --i) value = (value << 32n) | BigInt(word(i) >>> 0);
  return value;
}
