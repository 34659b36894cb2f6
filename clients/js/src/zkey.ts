import { blobOf, forSnarkjs } from "./artifact.js";
import { pair } from "./bn254.js";
import { FIELD_ORDER } from "./field.js";
import { offerCurve } from "./global_curve.js";
import { Sections } from "./sections.js";
import { loadSnarkjs } from "./snarkjs.js";
import type { InputFile, Logger, VerificationKey } from "./types.js";

const GROTH16 = 1;
const BLS12_381_BYTES = 48; // of a coordinate
// The inverse of 2^256: coordinates are in Montgomery form, multiplied by 2^256.
const FROM_MONTGOMERY = 20988524275117001072002809824448087578619730785600314334253784976379291040311n;

class Reader {
  private at = 0;
  private readonly view: DataView;
  constructor(bytes: ArrayBuffer) {
    this.view = new DataView(bytes);
  }
  uint32(): number {
    this.at += 4;
    return this.view.getUint32(this.at - 4, true);
  }
  number(): bigint {
    let value = 0n;
    for (let i = 3; i >= 0; --i) value = (value << 64n) | this.view.getBigUint64(this.at + 8 * i, true);
    this.at += 32;
    return value;
  }
  private coordinate(): string {
    return String((this.number() * FROM_MONTGOMERY) % FIELD_ORDER);
  }
  g1(): string[] {
    const [x, y] = [this.coordinate(), this.coordinate()];
    return x === "0" && y === "0" ? ["0", "1", "0"] : [x, y, "1"];
  }
  g2(): string[][] {
    const [x, y] = [0, 1].map(() => [this.coordinate(), this.coordinate()]);
    return [...x, ...y].every((c) => c === "0")
      ? [
          ["0", "0"],
          ["1", "0"],
          ["0", "0"],
        ]
      : [x, y, ["1", "0"]];
  }
}

/** Whether this is a Groth16 key on BLS12-381, snarkjs' other curve. Provers say what is wrong with other files. */
export async function isBls12381(zkey: Blob): Promise<boolean> {
  try {
    const file = await Sections.open(zkey, "zkey");
    const firstOf = async (section: number) => new Reader(await file.section(section)).uint32();
    return (await firstOf(1)) === GROTH16 && (await firstOf(2)) === BLS12_381_BYTES;
  } catch {
    return false;
  }
}

/** Returns snarkjs' verification_key.json. Reads only the header and the points of the public signals. */
export async function exportVerificationKey(zkeyName: InputFile, logger?: Logger): Promise<VerificationKey> {
  const file = await Sections.open(await blobOf(zkeyName), "zkey");
  const section = async (number: number) => new Reader(await file.section(number));
  const isGroth16 = (await section(1)).uint32() === GROTH16;
  const header = await section(2);
  const isBn254 = isGroth16 && header.uint32() === 32 && header.number() === FIELD_ORDER;
  if (!isBn254) {
    const snarkjs = await loadSnarkjs(`a key ${isGroth16 ? "on another curve than BN254" : "of PLONK or FFLONK"}`);
    return snarkjs.zKey.exportVerificationKey(await forSnarkjs(zkeyName), logger);
  }
  offerCurve();

  header.uint32();
  header.number(); // the order of the scalar field, after its size
  header.uint32(); // the number of signals
  const nPublic = header.uint32();
  header.uint32(); // the size of the domain
  const alpha = header.g1();
  header.g1(); // beta in G1
  const [beta, gamma] = [header.g2(), header.g2()];
  header.g1(); // delta in G1
  const delta = header.g2();
  const points = await section(3);
  return {
    protocol: "groth16",
    curve: "bn128",
    nPublic,
    vk_alpha_1: alpha,
    vk_beta_2: beta,
    vk_gamma_2: gamma,
    vk_delta_2: delta,
    vk_alphabeta_12: pair(alpha, beta),
    IC: Array.from({ length: nPublic + 1 }, () => points.g1()),
  };
}
