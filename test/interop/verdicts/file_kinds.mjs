// One file of each kind, with the words that name it. Those of gnark, arkworks and circom's C++ have only their layout.
import { readFileSync } from "node:fs";
import { digestOf, jsonIn, testdata } from "../../harness/files.mjs";
import { file, saved, zkpOk } from "../tools.mjs";
import { seededBytes } from "./seeded.mjs";

const big = (value, size) => Buffer.from(value.toString(16).padStart(2 * size, "0"), "hex");
const little = (value) => big(value, 8).reverse();

function foreignContents(curve, arkworksKey) {
  const points = (count) => seededBytes(count * (curve === "bn128" ? 32 : 48));
  const key = jsonIn(testdata("verification_key.json", curve));
  return {
    arkzkey: [[arkworksKey, points(2), little(5), points(40)], /key of arkworks/],
    gnarkKey: [[points(9), big(2, 4), points(2), big(0, 8)], /verification key of gnark/],
    gnarkProvingKey: [[big(8, 8), seededBytes(96), big(5, 32), points(40)], /proving key of gnark/],
    gnarkPlonkKey: [[big(0, 8), big(1, 8), big(8, 8), seededBytes(64), big(1, 8), big(5, 32), points(40)], /PLONK key of gnark/],
    gnarkProof: [[points(4), big(0, 4), points(1)], /proof of gnark/],
    gnarkConstraints: [[little(500), little(0), little(16), little(3), seededBytes(500)], /constraint system of gnark/],
    gnarkWitness: [[big(1, 4), big(1, 4), big(2, 4), big(3, 32), big(9, 32)], /witness of gnark/],
    dat: [[Buffer.alloc(240), seededBytes(8), little(2), little(1), Buffer.alloc(6000)], /\.dat/],
    graph: [[Buffer.from("wtns.graph.001"), Buffer.alloc(99)], /witness graph/],
    rustGraph: [[Buffer.from("d5ab01022001", "hex"), Buffer.alloc(31), Buffer.from([0, 1, 0, 2]), seededBytes(99)], /witness graph/],
    noise: [[Buffer.from("{"), seededBytes(998)], /unknown kind|has 999 bytes|not in the format/],
    prose: ["zkey files are in the folder build.\n", /unknown kind|line 1|has 36 bytes/],
    source: ['#include "stdlib.fc";\nint f() { return 1; }\n', /unknown kind|line 1(?!.*comment)|has 44 bytes/],
    empty: ["", /empty/],
    gnarkKeyJson: [{ G1: { K: [] }, G2: { Gamma: {} } }, /got JSON|key in gnark's JSON|key of gnark/],
    gnarkProofJson: [{ Ar: {}, Bs: {}, Krs: {} }, /got JSON|proof in gnark's JSON|proof of gnark/],
    severalKeysJson: [{ ...key, IC: [key.IC, key.IC], vk_delta_2: [key.vk_delta_2, key.vk_delta_2] }, /got JSON|several verification keys/],
    inputJson: [{ x: 5, y: 7 }, /got JSON|unknown kind/],
  };
}

/** Returns { kind: [path, words] }. No path tells the kind or the curve. */
export function filesOfEachKind(curve) {
  const [data, made] = [(name) => testdata(name, curve), (name) => file(`made_${name}`)];
  zkpOk("zkey", "export", "solidityverifier", data("product.zkey"), made("sol"));
  zkpOk("zkey", "export", "bellman", data("product.zkey"), made("bellman"));
  zkpOk("groth16", "setup", data("product.r1cs"), data("product.ptau"), made("first"));
  zkpOk("powersoftau", "export", "challenge", data("product.ptau"), made("challenge"));
  zkpOk("powersoftau", "challenge", "contribute", curve, made("challenge"), made("response"));
  const exported = zkpOk(
    "export",
    "--for=sui",
    "--output",
    made("sui"),
    ...["verification_key", "proof", "public"].map((name) => data(`${name}.json`)),
  );
  const key = jsonIn(data("verification_key.json"));
  zkpOk("export", "--for=stellar,counts", "--output", made("counted"), data("verification_key.json"));
  const infinite = saved("infinite.json", { ...key, IC: key.IC.with(0, ["0", "1", "0"]) });
  zkpOk("export", "--for=stellar", "--output", made("infinite"), infinite, "--allow-insecure-setup");
  const ours = Object.entries({
    ...(curve === "bn128" && {
      fflonkZkey: [data("product_fflonk.zkey"), /proving key \(|for FFLONK/i],
      fflonkKeyJson: [data("fflonk_verification_key.json"), /got JSON|got a verification key|FFLONK/i],
      fflonkProofJson: [data("fflonk_proof.json"), /got JSON|got a proof|FFLONK/i],
    }),
    zkey: [data("product.zkey"), /proving key \(|one for Groth16|not the first/],
    first: [made("first"), /proving key \(|one for Groth16|no contribution/],
    plonkZkey: [data("product_plonk.zkey"), /proving key \(|for PLONK/i],
    r1cs: [data("product.r1cs"), /got a constraint system \(/],
    ptau: [data("product.ptau"), /got a powers of tau/],
    wtns: [data("product.wtns"), /got a witness \(/],
    wasm: [data("product.wasm"), /got a witness program/],
    sym: [testdata("product.sym"), /got a symbol file/],
    circom: [testdata("product.circom"), /got circom source/],
    sol: [made("sol"), /got a Solidity/],
    bellman: [made("bellman"), /got Bellman/],
    challenge: [made("challenge"), /unknown|has \d+ bytes|not in the format/],
    response: [made("response"), /unknown|has \d+ bytes|not in the format/],
    keyJson: [data("verification_key.json"), /got JSON|got a verification key|GROTH16/],
    proofJson: [data("proof.json"), /got JSON|got a proof|GROTH16/],
    publicJson: [data("public.json"), /got JSON|got a list/],
    plonkKeyJson: [data("plonk_verification_key.json"), /got JSON|got a verification key|PLONK/i],
    plonkProofJson: [data("plonk_proof.json"), /got JSON|got a proof|PLONK/i],
    exportedKey: [made("sui/verification_key.bin"), /verification key of arkworks/],
    countedKey: [made("counted/verification_key.bin"), /looks like points|has \d+ bytes/],
    keyWithInfinity: [made("infinite/verification_key.bin"), /looks like points|has \d+ bytes/],
    exportedProof: [made("sui/proof.bin"), /looks like points|proof of arkworks|has \d+ bytes/],
    exportedSignals: [made("sui/public.bin"), /unknown kind|has 32 bytes/],
  }).map(([kind, [path, words]]) => [kind, [readFileSync(path), words]]);
  const contents = { ...Object.fromEntries(ours), exportJson: [exported, /got JSON|output of `zkp export`/] };
  Object.assign(contents, foreignContents(curve, contents.exportedKey[0]));
  contents.cutZkey = [contents.zkey[0].subarray(0, 50), /proving key \(|incomplete|left of the file/];
  const save = (content, i) => saved(`file_${curve.length}_${i}.bin`, Array.isArray(content) ? Buffer.concat(content) : content);
  return Object.fromEntries(Object.entries(contents).map(([kind, [content, words]], i) => [kind, [save(content, i), words]]));
}

/** Registers the circuit `c` with three networks. Returns the kinds of files that come with networks, and the proof that fits the receipt. */
export function filesOfNetworks(networks, files) {
  const [zkey, wasm, r1cs, key, inputs] = ["zkey", "wasm", "r1cs", "keyJson", "inputJson"].map((kind) => files[kind][0]);
  const operators = networks.map(({ url, folder }, i) => {
    zkpOk("circuit", "add", "c", "--url", url, "--zkey", zkey, "--wasm", wasm);
    return JSON.parse(zkpOk("operator", "--data-dir", folder, "--name", `operator${i}`, "--url", url));
  });
  const c = { wasm, r1cs, verification_key: key, zkey: digestOf(readFileSync(zkey)) };
  const signed = `${networks[0].folder}_proof`;
  zkpOk("proof", "submit", "c", "--url", networks[0].url, "--inputs", inputs, "--output", signed);
  return {
    proofJson: [saved("signed.bin", readFileSync(`${signed}/proof.json`)), files.proofJson[1]],
    receipt: [saved("network_1.bin", readFileSync(`${signed}/receipt.jws`)), /unknown kind|line 1|has \d+ bytes|not in the format/],
    ca: [saved("network_2.bin", operators[0].receipts_ca), /PEM/],
    operatorsJson: [saved("network_3.bin", { operators, circuits: { c } }), files.inputJson[1]],
    batchJson: [saved("network_4.bin", { tasks: [{ circuit_type: "c", inputs: jsonIn(inputs) }] }), files.inputJson[1]],
  };
}
