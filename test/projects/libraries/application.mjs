// Proves and verifies with one library, as its documentation says. Prints what snarkjs needs to check the proof.
//
//   node application.mjs LIBRARY
import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";

const require = createRequire(import.meta.url);
const readJson = (path) => JSON.parse(readFileSync(path, "utf8"));
const inputs = { x: 3, y: 5 };
const keyFile = "verification_key.json";

// Each returns a proof, and a function that verifies it with the library: as it is, or with a wrong public signal.
const libraries = {
  async "@solarity/zkit"() {
    const { CircuitZKit, Groth16Implementer } = await import("@solarity/zkit");
    cpSync("product.wasm", "zkit/product_js/product.wasm");
    cpSync("product.zkey", "zkit/product.groth16.zkey");
    cpSync(keyFile, "zkit/product.groth16.vkey.json");
    const settings = { circuitName: "product", circuitArtifactsPath: "zkit", verifierDirPath: "zkit" };
    const circuit = new CircuitZKit(settings, new Groth16Implementer());
    const result = await circuit.generateProof(inputs);
    assert.equal(BigInt((await circuit.generateCalldata(result)).publicSignals[0]), 48n);
    return { ...result, verify: (isWrong) => circuit.verifyProof(isWrong ? { ...result, publicSignals: ["1"] } : result) };
  },

  async circomkit() {
    const { Circomkit } = await import("circomkit");
    cpSync("product.wasm", "build/product/product_js/product.wasm");
    cpSync("product.zkey", "build/product/groth16_pkey.zkey");
    cpSync(keyFile, "build/product/groth16_vkey.json");
    const kit = new Circomkit();
    const folder = await kit.prove("product", "one", inputs);
    const [proof, publicSignals] = ["groth16_proof", "public"].map((name) => readJson(`${folder}/${name}.json`));
    const verify = (isWrong) => {
      if (isWrong) writeFileSync(`${folder}/public.json`, '["1"]');
      return kit.verify("product", "one");
    };
    return { proof, publicSignals, verify };
  },

  async "maci-circuits"() {
    const { extractVk, genProof, verifyProof } = require("maci-circuits");
    const result = await genProof({ inputs, useWasm: true, wasmPath: "product.wasm", zkeyPath: "product.zkey" });
    const key = await extractVk("product.zkey");
    return { ...result, verify: (isWrong) => verifyProof(isWrong ? ["1"] : result.publicSignals, result.proof, key) };
  },

  async "@iden3/js-jwz"() {
    const { proving, verifyGroth16Proof } = await import("@iden3/js-jwz");
    const files = ["product.zkey", "product.wasm"].map((name) => new Uint8Array(readFileSync(name)));
    const result = await proving.provingMethodGroth16AuthV2Instance.prove(Buffer.from(JSON.stringify(inputs)), ...files);
    const verify = (isWrong) => verifyGroth16Proof(isWrong ? { ...result, pub_signals: ["1"] } : result, readJson(keyFile));
    return { proof: result.proof, publicSignals: result.pub_signals, verify };
  },

  async "@semaphore-protocol/proof"() {
    const { Group } = await import("@semaphore-protocol/group");
    const { Identity } = await import("@semaphore-protocol/identity");
    const { generateProof, unpackGroth16Proof, verifyProof } = await import("@semaphore-protocol/proof");
    const circuit = "node_modules/@zk-kit/semaphore-artifacts/semaphore-10";
    const identity = new Identity("secret");
    const group = new Group([identity.commitment, 1n, 2n]);
    const result = await generateProof(identity, group, 7n, 8n, 10, { wasm: `${circuit}.wasm`, zkey: `${circuit}.zkey` });
    // The public signals are keccak256(7) >> 8 and keccak256(8) >> 8, of 32 bytes each.
    const hashes = [
      0xa66cc928b5edb82af9bd49922954155ab7b0942694bea4ce44661d9a8736c6n,
      0xf3f7a9fe364faab93b216da50a3214154f22a0a2b415b23a84c8169e8b636en,
    ];
    return {
      proof: unpackGroth16Proof(result.points),
      publicSignals: [result.merkleTreeRoot, result.nullifier, ...hashes.map(String)],
      keyFile: `${circuit}.json`,
      verify: (isWrong) => verifyProof(isWrong ? { ...result, nullifier: "1" } : result),
    };
  },
};

const { verify, ...result } = await libraries[process.argv[2]]();
assert.deepEqual([await verify(false), await verify(true)], [true, false]);
console.log(JSON.stringify({ keyFile, ...result }));
