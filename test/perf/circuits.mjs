// The circuits that the benchmarks make by themselves, each with typical inputs, and some with extreme ones.
import { copyFileSync, existsSync, readFileSync, renameSync } from "node:fs";
import { basename, join } from "node:path";

import { jsonIn, sha256, toJson, top, writeFiles } from "../harness/files.mjs";
import { compileTextInto, interop } from "../harness/programs.mjs";
import { run, zkp } from "./in_turn.mjs";

/** Different numbers of full length. */
const random = (i) => BigInt(`0x${sha256(String(i))}`) >> 3n;
const list = (length, value) => Array.from({ length }, (_, i) => value(i));
const sourceOf = (path) => readFileSync(join(top, "test", `${path}.circom`), "utf8");
export const circomlib = (path, main) => `pragma circom 2.0.0; include "circomlib/circuits/${path}.circom"; component main ${main};`;

export const merkleSource = (depth) => sourceOf("perf/circuits/merkle").replace("Path(20)", `Path(${depth})`);
export const merkleInputs = (depth) => ({ leaf: 7, siblings: list(depth, random), sides: list(depth, (i) => random(i) % 2n) });
/** A Merkle path that nearly fills 2^power rows of Groth16 with --O1, where a level has 525 constraints. */
export const merkleFilling = (power) => merkleSource(Math.floor(2 ** power / 525));

async function treeInputs() {
  const poseidon = await interop("circomlibjs").buildPoseidon();
  const hash = (...values) => poseidon.F.toObject(poseidon(values));
  const none = { enabled: 1, fnc: 1, root: 0, siblings: list(64, () => 0), oldKey: 0, oldValue: 0, isOld0: 1, key: 0, value: 0 };
  function leaf(depth, key) {
    const siblings = list(64, (i) => (i < depth ? random(i) : 0));
    let root = hash(key, key, 1);
    for (let i = depth - 1; i >= 0; i -= 1) root = (key >> BigInt(i)) & 1n ? hash(siblings[i], root) : hash(root, siblings[i]);
    return { ...none, fnc: 0, isOld0: 0, root, siblings, key, value: key };
  }
  return { typical: leaf(10, random(-1)), zeros: { ...none, enabled: 0, fnc: 0, isOld0: 0 }, empty: none, full: leaf(63, 2n ** 253n - 1n) };
}

const message = (length, byte) => ({ bytes: list(1736, (i) => (i < length ? (byte ?? random(i) % 256n) : 0)), salt: random(-1) });
const block = (bit) => ({ in: list(512, bit) });
const member = { secret: random(-1) >> 8n, merkleProofLength: 20, merkleProofIndex: 54321, merkleProofSiblings: list(20, random) };

export const CIRCUITS = {
  // It has no source here: its files are the published ones, among which there is no .r1cs.
  semaphore: { inputs: () => ({ typical: { ...member, message: 1, scope: 2 } }) },
  // 62,528 constraints, whose values are bits.
  sha256: {
    source: circomlib("sha256/sha256", "= Sha256(512)"),
    inputs: () => ({ typical: block((i) => random(i) % 2n), zeros: block(() => 0), ones: block(() => 1) }),
  },
  // 499,200 constraints of Poseidon, whose values have full length.
  large: { source: merkleSource(960), inputs: () => ({ typical: merkleInputs(960) }) },
  squares: {
    source: sourceOf("interop/circuits/squares").replace("Squares(1000)", "Squares(60000)"),
    inputs: () => ({ typical: { a: random(-1), b: 11 } }),
  },
  message: {
    source: sourceOf("perf/circuits/message"),
    inputs: () => ({ typical: message(900), zeros: message(0), short: message(20), ones: message(1736, 255) }),
  },
  tree: { source: circomlib("smt/smtverifier", "{public [root]} = SMTVerifier(64)"), optimization: "--O2", inputs: treeInputs },
};

/**
 * Returns the paths of a folder's circuit, and its input.json as `inputs`. A folder without a key first gets the circuit of its
 * name, with a development key, and with all its inputs in inputs/.
 */
export async function circuitIn(folder) {
  const name = basename(folder);
  const [wasm, zkey, r1cs, input] = ["circuit.wasm", "circuit.zkey", "circuit.r1cs", "input.json"].map((each) => join(folder, each));
  if (!existsSync(zkey)) {
    if (!(name in CIRCUITS)) throw new Error(`${folder} has no circuit.zkey, and is not named ${Object.keys(CIRCUITS).join(" or ")}`);
    const { source, optimization = "--O1", inputs } = CIRCUITS[name];
    const cases = await inputs();
    for (const [title, values] of Object.entries(cases)) writeFiles(folder, { [`inputs/${title}.json`]: toJson(values) });
    writeFiles(folder, { "input.json": toJson(cases.typical) });
    if (source) {
      renameSync(compileTextInto(folder, "circuit", source, optimization).wasm, wasm);
      run([...zkp, "groth16", "setup", r1cs, zkey]);
    } else {
      const published = join(top, "test/projects/libraries/node_modules/@zk-kit/semaphore-artifacts/semaphore-20");
      copyFileSync(`${published}.wasm`, wasm);
      copyFileSync(`${published}.zkey`, zkey);
    }
  }
  return { name, folder, wasm, zkey, r1cs: existsSync(r1cs) ? r1cs : undefined, inputs: existsSync(input) && jsonIn(input) };
}
