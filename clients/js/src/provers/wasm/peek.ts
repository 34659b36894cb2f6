import type { CurveParameters } from "../../base/curves.js";
import { curveInHead } from "../../formats/curve_of_file.js";
import { unpacked } from "../../formats/unpack.js";
import type { Source } from "./host.js";

export interface Peeked {
  /** It replaces the given source, and still has all pieces. */
  source: Source;
  curve?: CurveParameters;
}

/** Looks for the curve in the beginning of a key or a witness. Errors are left to the reader of the whole file. */
export async function peek(source: Source): Promise<Peeked> {
  const rest = source.pieces[Symbol.asyncIterator]();
  const taken: Promise<IteratorResult<Uint8Array>>[] = [];
  let isPeeking = true;
  async function* beginning(): AsyncGenerator<Uint8Array> {
    while (isPeeking) {
      const { done, value } = await taken[taken.push(rest.next()) - 1];
      if (done || !isPeeking) return;
      yield new Uint8Array(value); // The piece may be transferred while this copy is still being unpacked.
    }
  }
  // A generator would not pass on return() before its first next(), and the file would stay open.
  const pieces: AsyncIterableIterator<Uint8Array> = {
    [Symbol.asyncIterator]: () => pieces,
    next: () => taken.shift() ?? rest.next(),
    return: async () => (await rest.return?.()) ?? { done: true, value: undefined },
  };
  const content = unpacked(beginning(), source.name);
  const first = await content.next().catch(() => undefined);
  isPeeking = false;
  content.return(undefined).catch(() => {});
  return { source: { ...source, pieces }, curve: first?.value && curveInHead(first.value) };
}
