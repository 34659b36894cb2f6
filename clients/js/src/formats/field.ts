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
