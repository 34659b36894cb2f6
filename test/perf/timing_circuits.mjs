// The circuits of timing.mjs, each with typical and with extreme inputs.
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";

import { compile, file, inFolder, run, zkp } from "./in_turn.mjs";

const { buildPoseidon } = createRequire(new URL("../interop/", import.meta.url))("circomlibjs");

const random = (i) => BigInt(`0x${createHash("sha256").update(String(i)).digest("hex")}`) >> 3n;
const list = (length, value) => Array.from({ length }, (_, i) => value(i));
const circomlib = (path, main) => `pragma circom 2.0.0; include "circomlib/circuits/${path}.circom"; component main ${main};`;

async function treeInputs() {
  const poseidon = await buildPoseidon();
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

const CIRCUITS = {
  message: {
    source: readFileSync(new URL("circuits/message.circom", import.meta.url), "utf8"),
    optimization: "--O1",
    inputs: () => ({ typical: message(900), zeros: message(0), short: message(20), ones: message(1736, 255) }),
  },
  tree: { source: circomlib("smt/smtverifier", "{public [root]} = SMTVerifier(64)"), optimization: "--O2", inputs: treeInputs },
  sha256: {
    source: circomlib("sha256/sha256", "= Sha256(512)"),
    optimization: "--O1",
    inputs: () => ({
      typical: { in: list(512, (i) => random(i) % 2n) },
      zeros: { in: list(512, () => 0) },
      ones: { in: list(512, () => 1) },
    }),
  },
};

/** Writes the files that timing.mjs needs, with a development key. */
export async function makeCircuit(name, folder) {
  if (!(name in CIRCUITS)) throw new Error(`${folder} has no circuit.zkey, and is not named ${Object.keys(CIRCUITS).join(" or ")}`);
  const { source, optimization, inputs } = CIRCUITS[name];
  const cases = Object.entries(await inputs());
  inFolder(folder, () => {
    mkdirSync(file("inputs"), { recursive: true });
    const asText = (_, value) => (typeof value === "bigint" ? String(value) : value);
    for (const [title, values] of cases) writeFileSync(file(`inputs/${title}.json`), JSON.stringify(values, asText));
    const r1cs = compile("circuit", source, "--wasm", optimization);
    renameSync(file("circuit_js/circuit.wasm"), file("circuit.wasm"));
    run([...zkp, "groth16", "setup", r1cs, file("circuit.zkey")]);
  });
}
