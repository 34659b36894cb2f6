// Finds the verification key in a proving key of arkworks. src/prover/systems/groth16/formats/arkworks_key.h has the layouts.
import { CURVES, type CurveParameters } from "../base/curves.js";
import type { Ranges } from "../base/platform.js";

const MAX_COUNT = 2 ** 28;
const [COUNT_BYTES, PAIR_BYTES] = [8, 40];

/** Returns NaN for a count that is too large or lies outside the bytes. */
function countIn(bytes: DataView, at: number): number {
  const count = at + COUNT_BYTES <= bytes.byteLength ? Number(bytes.getBigUint64(at, true)) : NaN;
  return count <= MAX_COUNT ? count : NaN;
}

const countAt = async (file: Ranges, at: number): Promise<number> =>
  at < file.size ? countIn(new DataView(await file.slice(at, at + COUNT_BYTES).arrayBuffer()), 0) : NaN;

/** Stands for the record of a ceremony, which such a key lacks: a mark in place of the circuit's hash, and no contributions. */
export const RECORD_OF_ARKWORKS = new TextEncoder().encode("arkworks".padEnd(64 + 4, "\0"));

/** TACEO's keys begin with three matrices and six counts. Returns NaN for other files. */
async function endOfMatrices(file: Ranges): Promise<number> {
  if (!((await countAt(file, 0)) * COUNT_BYTES < file.size)) return NaN;
  const bytes = new DataView(await file.slice(0, file.size).arrayBuffer());
  let at = 0;
  for (let matrix = 0; matrix < 3; ++matrix) {
    let rows = countIn(bytes, at);
    for (at += COUNT_BYTES; rows > 0 && at < file.size; --rows) at += COUNT_BYTES + countIn(bytes, at) * PAIR_BYTES;
  }
  return at + 6 * COUNT_BYTES;
}

/** Returns the key's curve and its beginning, up to the length of its list A, or nothing for another file. */
export async function headOfArkworksKey(file: Ranges): Promise<{ curve: CurveParameters; head: Uint8Array } | undefined> {
  for (const start of [await endOfMatrices(file), 0]) {
    for (const curve of CURVES) {
      for (const point of [curve.coordinateBytes, 2 * curve.coordinateBytes]) {
        const named = await countAt(file, start + 7 * point);
        const end = start + (9 + named) * point + COUNT_BYTES;
        if (!(named > 0 && (await countAt(file, end)) >= named)) continue;
        return { curve, head: new Uint8Array(await file.slice(start, end + COUNT_BYTES).arrayBuffer()) };
      }
    }
  }
  return undefined;
}
