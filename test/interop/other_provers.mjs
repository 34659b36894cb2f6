// The commands and the network take the files of arkworks, gnark and circom-witnesscalc, and snarkjs judges the results.
import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import * as snarkjs from "snarkjs";
import { jsonIn, testdata } from "../harness/files.mjs";
import { withDev } from "../harness/network.mjs";
import { check, file, kindsOf, readJson, saved, zkp, zkpOk, zkpRefuses } from "./tools.mjs";

const KEYS = ["own.arkzkey", "circom.arkzkey", "product.arks.zkey"];
const outputs = () => [file("other_proof.json"), file("other_public.json")];
const inputs = () => saved("other_inputs.json", { x: 5, y: 7 });

function verificationKeyOf(path) {
  zkpOk("zkey", "export", "verificationkey", path, file("other_key.json"));
  return readJson("other_key.json");
}

async function assertAccepted(key, [proof, signals] = outputs()) {
  assert.deepEqual(jsonIn(signals), ["178"]);
  assert.ok(await snarkjs.groth16.verify(key, ["178"], jsonIn(proof)), "snarkjs refuses the proof");
}

async function checkProvingKeys(curve) {
  const data = (name) => testdata(name, curve);
  await check(`${curve}: the keys of arkworks prove, plainly and with each kind of cache`, async () => {
    assert.deepEqual(verificationKeyOf(data("arkworks/own.arkzkey")), verificationKeyOf(data("arkworks/own.vk")));
    assert.deepEqual(verificationKeyOf(data("arkworks/own.key")), verificationKeyOf(data("arkworks/own.vk")));
    zkpRefuses(/for Groth16/, "plonk", "prove", data("arkworks/own.arkzkey"), data("product.wtns"), ...outputs());
    assert.deepEqual(verificationKeyOf(data("arkworks/product.arks.zkey")), jsonIn(data("verification_key.json")));
    for (const name of KEYS) {
      const key = saved(`${curve}_${name}`, readFileSync(data(`arkworks/${name}`)));
      const circuit = ["--r1cs", data("product.r1cs"), "--wasm", data("product.wasm")];
      for (const options of [undefined, [], circuit, [...circuit, "--timing", "fastest"]]) {
        if (options) zkpOk("zkey", "prepare", key, ...options);
        zkpOk("groth16", "fullprove", inputs(), data("product.wasm"), key, ...outputs(), ...(options?.slice(circuit.length) ?? []));
        await assertAccepted(verificationKeyOf(key));
      }
    }
  });
  await check(`${curve}: snarkjs proves with a key that was imported from arkworks`, async () => {
    zkpRefuses(/own\.key: .*lacks the circuit's matrices/, "zkey", "import", "arkworks", data("arkworks/own.key"), file("no.zkey"));
    for (const name of ["own.key", ...KEYS]) {
      const zkey = file(`${curve}_${name}.zkey`);
      zkpOk("zkey", "import", "arkworks", data(`arkworks/${name}`), zkey, "--r1cs", data("product.r1cs"));
      const { stdout } = zkp("audit", "--json", zkey, data("product.r1cs"));
      assert.deepEqual(kindsOf(JSON.parse(stdout)), name === "product.arks.zkey" ? [] : ["development"]);
      const { proof } = await snarkjs.groth16.prove(zkey, data("product.wtns"));
      const key = verificationKeyOf(data(`arkworks/${name.replace("own.key", "own.vk")}`));
      assert.ok(await snarkjs.groth16.verify(key, ["178"], proof), name);
    }
  });
}

async function checkProofs(curve) {
  const data = (name) => testdata(name, curve);
  const sets = [
    ["arkworks/own.vk", "arkworks/own.public", "arkworks/own.raw.proof"],
    ["arkworks/own.raw.vk", "public.json", "arkworks/own.proof"],
    ["gnark/product.vk", "gnark/product.public", "gnark/product.raw.proof"],
    ["gnark/product.raw.vk", "public.json", "gnark/product.proof"],
    ["gnark/product.vk.json", "gnark/product.public", "gnark/product.proof.json"],
  ].map((names) => names.map(data));
  await check(`${curve}: the proofs of arkworks and gnark are verified, audited and exported`, () => {
    const [key, signals, proof] = sets[2].map((path) => readFileSync(path));
    const packed = [saved("key.gz", gzipSync(key)), saved("signals.hex", signals.toString("hex").replace(/.{60}/g, "$&\n"))];
    const cut = saved("cut.hex", proof.subarray(1).toString("hex"));
    zkpRefuses(/cut\.hex: this hexadecimal text .* incomplete/, "groth16", "verify", ...sets[2].with(2, cut));
    for (const set of [...sets, [...packed, saved("proof.hex", `0x${proof.toString("hex")}\r\n`)]]) {
      zkpOk("groth16", "verify", ...set);
      assert.notEqual(zkp("groth16", "verify", ...set.with(1, saved("wrong.json", ["179"]))).status, 0);
      assert.match(zkp("audit", set[0]).stdout, /^error: .*development key/);
    }
    zkpOk("export", "--for=sui", "--output", file(`sui_${curve}`), ...sets[0], "--allow-insecure-setup");
    assert.deepEqual(readFileSync(file(`sui_${curve}/proof.bin`)), readFileSync(data("arkworks/own.proof")));
    zkpOk("groth16", "verify", ...["verification_key", "public", "proof"].map((name) => file(`sui_${curve}/${name}.bin`)));
    const folder = file(`stellar_${curve}`);
    const exported = saved(
      "stellar.json",
      zkpOk("export", "--for=stellar", "--counts", "--output", folder, ...sets[0], "--allow-insecure-setup"),
    );
    const parts = ["verification_key", "public", "proof"].map((name) => `${folder}/${name}.bin`);
    zkpOk("groth16", "verify", "--for=stellar,counts", ...parts);
    zkpOk("groth16", "verify", "--for=stellar,counts", exported, exported, exported);
    zkpRefuses(/--for/, "groth16", "verify", ...parts);
    zkpRefuses(/invalid proof/, "groth16", "verify", "--for=stellar,counts,negate-a", ...parts);
    const pieces = JSON.parse(zkpOk("export", "--for=zkverify", ...sets[0], "--allow-insecure-setup"));
    const [{ alpha, beta, gamma, delta, ic }, { a, b, c }] = [pieces.verification_key, pieces.proof];
    const named = saved("zkverify_key.json", { curve, alpha_g1: alpha, beta_g2: beta, gamma_g2: gamma, delta_g2: delta, gamma_abc_g1: ic });
    zkpOk("groth16", "verify", named, sets[0][1], saved("zkverify_proof.json", { curve, proof: { a, b, c } }));
    const both = saved("both.json", `{"proof": ${readFileSync(sets[4][2])}, "publicSignals": ["178"]}`);
    zkpOk("groth16", "verify", sets[4][0], both, both);
  });
  await check(`${curve}: commitments, secret values and files in the wrong order are named`, () => {
    const verify = (...set) => ["groth16", "verify", ...set];
    zkpRefuses(/committed\.vk: .*commitments/, ...verify(...sets[2].with(0, data("gnark/committed.vk"))));
    zkpRefuses(/committed\.proof: .*commitments/, ...verify(...sets[2].with(2, data("gnark/committed.proof"))));
    zkpRefuses(/committed\.vk: .*commitments/, "audit", data("gnark/committed.vk"));
    zkpRefuses(/product\.witness: .*secret values/, ...verify(...sets[2].with(1, data("gnark/product.witness"))));
    zkpRefuses(/witness in gnark's JSON.* WriteTo/, ...verify(...sets[2].with(1, saved("named.json", { Product: 178 }))));
    zkpRefuses(/order of the files/, ...verify(...sets[0].toReversed()));
  });
}

async function checkGraphs(url) {
  const graph = testdata("graphs/product.wcd");
  await check("a graph gives the witness of circom, and no proof for inputs that the circuit refuses", () => {
    zkpOk("wtns", "calculate", graph, inputs(), file("graph.wtns"));
    assert.deepEqual(readFileSync(file("graph.wtns")), readFileSync(testdata("product.wtns")));
    zkpOk("groth16", "setup", testdata("graphs/bounded.r1cs"), file("bounded.zkey"));
    const prove = (x) => ["groth16", "fullprove", saved("x.json", { x }), testdata("graphs/bounded.wcd"), file("bounded.zkey")];
    zkpOk(...prove(3), ...outputs());
    zkpRefuses(/the inputs do not satisfy the circuit/, ...prove(4), ...outputs());
  });
  await check("a network proves with a graph and the keys of arkworks", async () => {
    for (const [i, name] of KEYS.entries()) {
      const key = testdata(`arkworks/${name}`);
      const r1cs = i === 0 ? [] : ["--r1cs", testdata("product.r1cs")];
      zkpOk("circuit", "add", `c${i}`, "--url", url, "--wasm", graph, "--zkey", key, ...r1cs);
      zkpOk("proof", "submit", `c${i}`, "--url", url, "--inputs", inputs(), "--output", file(`c${i}`));
      await assertAccepted(verificationKeyOf(key), [file(`c${i}/proof.json`), file(`c${i}/public.json`)]);
    }
    zkpOk("circuit", "add", "bounded", "--url", url, "--wasm", testdata("graphs/bounded.wcd"), "--zkey", file("bounded.zkey"));
    zkpRefuses(/the inputs do not satisfy/, "proof", "submit", "bounded", "--url", url, "--wait", "--inputs", saved("x.json", { x: 4 }));
  });
}

export async function checkOtherProvers() {
  for (const curve of ["bn128", "bls12381"]) {
    await checkProvingKeys(curve);
    await checkProofs(curve);
  }
  await withDev(file("other_provers"), checkGraphs);
}
