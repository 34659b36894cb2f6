// What the first sections of a .zkey say.
import { BLS12_381_COORDINATE_BYTES, CURVES } from "../base/curves.js";
import { faultIn } from "../base/errors.js";
import type { Ranges } from "../base/platform.js";
import { SYSTEMS, type System } from "../base/systems.js";
import { Sections } from "./sections.js";

const systemOf = (number: number): System | undefined =>
  (Object.keys(SYSTEMS) as System[]).find((system) => SYSTEMS[system].zkeyProtocol === number);

export interface KeyKind {
  system?: System;
  /** snarkjs' other curve. */
  isBls12381?: boolean;
}

/** Says nothing of other files: provers say what is wrong with them. */
export async function kindOf(zkey: Ranges): Promise<KeyKind> {
  try {
    const file = await Sections.open(zkey, "zkey");
    const firstOf = async (section: number) => (await file.reader(section)).uint32();
    return { system: systemOf(await firstOf(1)), isBls12381: (await firstOf(2)) === BLS12_381_COORDINATE_BYTES };
  } catch {
    return {};
  }
}

/** The parts of a .zkey from which the library gets its verification key and its flaws. */
export interface KeyExcerpt {
  sections: Uint8Array;
  contributions: Uint8Array;
}

/** Reads only a small part of the file. Returns nothing if the library does not support the key's curve. */
export async function excerptOf(zkey: Ranges): Promise<KeyExcerpt | undefined> {
  const file = await Sections.open(zkey, "zkey");
  const number = (await file.reader(1)).uint32();
  const system = systemOf(number);
  if (!system) {
    const known = Object.values(SYSTEMS).map(({ title, zkeyProtocol }) => `${title} (${zkeyProtocol})`);
    const message = `the .zkey file is for proof system ${number}, want ${known.slice(0, -1).join(", ")} or ${known.at(-1)}`;
    throw faultIn("zkey", "malformed", message);
  }
  const header = await file.reader(2);
  const size = header.uint32();
  const prime = CURVES.some(({ coordinateBytes }) => coordinateBytes === size) && header.integer(size);
  if (!CURVES.some(({ q }) => q === prime)) return undefined;
  const { keySections, contributionsSection: section } = SYSTEMS[system];
  const contributions = new Uint8Array(section && file.has(section) ? await file.section(section) : []);
  return { sections: await file.excerpt(keySections), contributions };
}
