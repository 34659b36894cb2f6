// What the first sections of a .zkey say.
import { faultIn, reading, type ZkpError } from "../base/errors.js";
import { platform, type Library, type Ranges } from "../base/platform.js";
import type { System } from "../base/systems.js";
import type { InputFile, Logger, Untyped } from "../base/types.js";
import { judge, warnOfKey, warnOfUnjudgedKey, type Flaw } from "../provers/flaws.js";
import { input, jsonFrom } from "../provers/zkp.js";
import { offerCurve } from "../snarkjs/curve/global_curve.js";
import { F1, Fr } from "../snarkjs/curve/montgomery.js";
import { findSnarkjs, loadSnarkjs } from "../snarkjs/original.js";
import { rangesOf, forSnarkjs, oncePerFile } from "./artifact.js";
import { FIELD_ORDER, SCALAR_ORDER } from "./field.js";
import { Sections, type Reader } from "./sections.js";

const SYSTEMS: Record<number, System | undefined> = { 1: "groth16", 2: "plonk", 10: "fflonk" };
const CONTRIBUTIONS = 10; // a section
const BLS12_381_BYTES = 48; // of a coordinate
const [G1_BYTES, NON_SQUARE, MOST_POWER] = [64, 5, 28];

const scalar = (reader: Reader): string => String(Fr.valueOfStored(reader.integer()));
const coordinate = (reader: Reader): string => String(F1.valueOfStored(reader.integer()));

function g1(reader: Reader): string[] {
  const [x, y] = reader.list(2, () => coordinate(reader));
  return x === "0" && y === "0" ? ["0", "1", "0"] : [x, y, "1"];
}

function g2(reader: Reader): string[][] {
  const [x, y] = reader.list(2, () => reader.list(2, () => coordinate(reader)));
  const isInfinity = [...x, ...y].every((part) => part === "0");
  return isInfinity ? [x, ["1", "0"], y] : [x, y, ["1", "0"]];
}

const named = <Value>(names: string, reader: Reader, read: (reader: Reader) => Value): Record<string, Value> =>
  Object.fromEntries(names.split(" ").map((name) => [name, read(reader)]));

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
    return { system: SYSTEMS[await firstOf(1)], isBls12381: (await firstOf(2)) === BLS12_381_BYTES };
  } catch {
    return {};
  }
}

/** Adds vk_alphabeta_12, which is e(alpha, beta), to a key for Groth16. Returns the key's flaws. */
async function completeInLibrary(key: Untyped, file: Sections, library: Library, logger?: Logger | null): Promise<string[]> {
  if (key.protocol === "groth16") {
    const { vk_alpha_1: alpha, vk_beta_2: beta } = key;
    const part = JSON.stringify({ vk_alpha_1: alpha, vk_beta_2: beta, vk_gamma_2: beta, vk_delta_2: beta, IC: [alpha] });
    const completed = await library.call("zkp_js_complete_key", [new TextEncoder().encode(part)]);
    key.vk_alphabeta_12 = JSON.parse(new TextDecoder().decode(completed)).vk_alphabeta_12;
  }
  const flaws = await flawsIn(file, key);
  if (!flaws) warnOfUnjudgedKey(logger);
  return flaws?.map(({ text }) => text) ?? [];
}

/** The same for a client that has neither the addon nor WebAssembly. It asks the program, or else snarkjs. */
async function completeElsewhere(key: Untyped, zkey: InputFile, logger?: Logger | null): Promise<string[]> {
  const flaws: string[] = [];
  const onFlaw = (flaw: string) => void flaws.push(flaw);
  const withoutProgram = async (error: ZkpError) => {
    if (error.code !== "no_prover") throw error;
    warnOfUnjudgedKey(logger);
    if (key.protocol !== "groth16") return key;
    const snarkjs = await findSnarkjs();
    if (!snarkjs) throw error;
    return snarkjs.zKey.exportVerificationKey(await forSnarkjs(zkey));
  };
  const words = ["zkey", "export", "verificationkey", input(zkey)];
  const exported = await jsonFrom(words, logger, { onFlaw }).catch(withoutProgram);
  if (key.protocol === "groth16") key.vk_alphabeta_12 = exported.vk_alphabeta_12;
  return flaws;
}

function groth16Part(header: Reader, points: Reader, nPublic: number): object {
  const vk_alpha_1 = g1(header);
  header.skip(G1_BYTES); // beta
  const [vk_beta_2, vk_gamma_2] = [g2(header), g2(header)];
  header.skip(G1_BYTES); // delta
  const vk_delta_2 = g2(header);
  const IC = points.list(nPublic + 1, () => g1(points));
  return { vk_alpha_1, vk_beta_2, vk_gamma_2, vk_delta_2, vk_alphabeta_12: undefined, IC };
}

function plonkishPart(header: Reader, system: System, domainSize: number): object {
  const power = Math.log2(domainSize);
  if (!Number.isInteger(power) || power > MOST_POWER) {
    const message = `the domain of the .zkey file has ${domainSize} points, want a power of 2 up to 2^${MOST_POWER}`;
    throw faultIn("zkey", "malformed", message);
  }
  const w = Fr.toString(Fr.exp(Fr.e(NON_SQUARE), (SCALAR_ORDER - 1n) >> BigInt(power))); // generates the domain
  header.skip(8); // the numbers of additions and of gates
  const shared = { power, ...named("k1 k2", header, scalar) };
  return system === "plonk"
    ? { ...shared, ...named("Qm Ql Qr Qo Qc S1 S2 S3", header, g1), X_2: g2(header), w }
    : { ...shared, w, ...named("w3 w4 w8 wr", header, scalar), X_2: g2(header), C0: g1(header) };
}

/** The verification key, without vk_alphabeta_12. Nothing for another curve than BN254. */
async function readKey(file: Sections): Promise<Untyped> {
  const number = (await file.reader(1)).uint32();
  const protocol = SYSTEMS[number];
  if (!protocol) {
    const message = `the .zkey file is for proof system ${number}, want Groth16 (1), PLONK (2) or FFLONK (10)`;
    throw faultIn("zkey", "malformed", message);
  }
  const header = await file.reader(2);
  if (header.uint32() !== F1.n8 || header.integer() !== FIELD_ORDER) return undefined;
  header.skip(4 + Fr.n8 + 4); // the order of the scalar field after its size, and the number of signals
  const [nPublic, domainSize] = [header.uint32(), header.uint32()];
  const rest =
    protocol === "groth16"
      ? groth16Part(header, await file.reader(3), nPublic)
      : plonkishPart(header, protocol, domainSize);
  return { protocol, curve: "bn128", nPublic, ...rest };
}

async function flawsIn(file: Sections, key: Untyped): Promise<Flaw[] | undefined> {
  const hasContributions = key.protocol === "groth16" && file.has(CONTRIBUTIONS);
  const contributions = new Uint8Array(hasContributions ? await file.section(CONTRIBUTIONS) : []);
  return judge(JSON.stringify(key), contributions);
}

/** The flaws that a prover warns about. Says nothing of other files: provers say what is wrong with them. */
export const publicFlawsOf = oncePerFile(async (zkey): Promise<string[]> => {
  try {
    const file = await Sections.open(zkey, "zkey");
    const flaws = (await flawsIn(file, await readKey(file))) ?? [];
    return flaws.filter(({ isDevelopment }) => !isDevelopment).map(({ text }) => text);
  } catch {
    return [];
  }
});

/** Reads only what the verification key needs, and warns about the flaws that it returns. */
export async function exportKey(zkeyName: InputFile, logger?: Logger | null): Promise<{ key: Untyped; flaws: string[] }> {
  const file = await Sections.open(await reading("zkey", rangesOf(zkeyName)), "zkey");
  const key = await readKey(file);
  if (!key) {
    const snarkjs = await loadSnarkjs("a key on another curve than BN254", "zkey");
    return { key: await snarkjs.zKey.exportVerificationKey(await forSnarkjs(zkeyName), logger), flaws: [] };
  }
  await offerCurve();
  const library = await platform().findLibrary();
  const flaws = await (library ? completeInLibrary(key, file, library, logger) : completeElsewhere(key, zkeyName, logger));
  warnOfKey(flaws, logger);
  return { key, flaws };
}

/** Returns snarkjs' verification_key.json, of any proof system. */
export async function exportVerificationKey(zkeyName: InputFile, logger?: Logger | null): Promise<Untyped> {
  return (await exportKey(zkeyName, logger)).key;
}
