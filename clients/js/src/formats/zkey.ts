// What the first sections of a .zkey say.
import { CURVES, type CurveParameters } from "../base/curves.js";
import { faultIn, unknownCurve } from "../base/errors.js";
import type { Ranges } from "../base/platform.js";
import { SYSTEMS, type System } from "../base/systems.js";
import { headOfArkworksKey, RECORD_OF_ARKWORKS } from "./arkworks.js";
import { Sections } from "./sections.js";

const systemOf = (number: number): System | undefined =>
  (Object.keys(SYSTEMS) as System[]).find((system) => SYSTEMS[system].zkeyProtocol === number);

export interface KeyKind {
  system?: System;
}

/** Says nothing of other files: provers say what is wrong with them. */
export async function kindOf(zkey: Ranges): Promise<KeyKind> {
  try {
    const file = await Sections.open(zkey, "zkey");
    return { system: systemOf((await file.reader(1)).uint32()) };
  } catch {
    return {};
  }
}

/** The parts of a .zkey from which the library gets its verification key and its flaws. */
export interface KeyExcerpt {
  curve: CurveParameters;
  sections: Uint8Array;
  contributions: Uint8Array;
}

/** Reads only a small part of the file. */
export async function excerptOf(zkey: Ranges): Promise<KeyExcerpt> {
  const isZkey = new TextDecoder().decode(await zkey.slice(0, 4).arrayBuffer()) === "zkey";
  const foreign = isZkey ? undefined : await headOfArkworksKey(zkey);
  if (foreign) return { curve: foreign.curve, sections: foreign.head, contributions: RECORD_OF_ARKWORKS };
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
  const curve = CURVES.find(({ q }) => q === prime);
  if (!curve) throw unknownCurve("the prime of the .zkey file", "zkey");
  const { keySections, contributionsSection: section } = SYSTEMS[system];
  const contributions = new Uint8Array(section && file.has(section) ? await file.section(section) : []);
  return { curve, sections: await file.excerpt(keySections), contributions };
}
