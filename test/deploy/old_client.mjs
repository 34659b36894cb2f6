// The JavaScript client of a release works with the network at ZKP_URL, and snarkjs verifies its proofs.
// upgrade_test.py runs this in a folder with the files of the circuit `vote`, which it has registered.
//
//   node old_client.mjs RELEASE TREE CA.crt
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";

const [release, tree, ca] = process.argv.slice(2);
const require = createRequire(new URL("../interop/package.json", import.meta.url));
const snarkjs = require("snarkjs");
const old = require(join(tree, "clients/js/dist/cjs/node.js"));
const client = new old.Client({ url: process.env.ZKP_URL, key: process.env.ZKP_API_KEY });
const inputs = { a: 5, b: 7, rounds: 0 };

async function expectValid(system, { proof, publicSignals }, folder = ".") {
  assert.deepEqual(publicSignals, ["35", "5"]);
  const key = JSON.parse(readFileSync(`${folder}/${system}_key.json`, "utf8"));
  assert.ok(await snarkjs[system].verify(key, publicSignals, proof));
}

// The threads of snarkjs' curves would keep the process alive.
const endCurves = () => Promise.all([globalThis.curve_bn128, globalThis.curve_bls12381].map((curve) => curve?.terminate?.()));
const check = (name, body) => test(name, () => body().finally(endCurves));

check("Client gets a proof with a receipt", async () => {
  const made = await client.prove("groth16", inputs);
  await expectValid("groth16", made);
  assert.equal((await old.verifyReceipt(made, readFileSync(ca, "utf8"))).circuit, "groth16@1");
});

check("groth16.fullProve() proves on the network", async () => {
  await expectValid("groth16", await old.groth16.fullProve(inputs, "vote.wasm", "groth16.zkey"));
});

if (Number(release) >= 3) {
  check("plonk.fullProve() proves on the network", async () => {
    await expectValid("plonk", await old.plonk.fullProve(inputs, "vote.wasm", "plonk.zkey"));
  });

  check("a large witness is uploaded", async () => {
    let sentBytes = 0;
    await expectValid("plonk", await client.proveWitness("plonk", "large.wtns", { onUpload: (sent) => ({ sentBytes } = sent) }));
    assert.equal(sentBytes, readFileSync("large.wtns").length);
  });

  check("a circuit is registered, proves a batch, has its usage, and is deleted", async () => {
    await client.register("batch", "vote.wasm", "fflonk.zkey");
    const outcomes = await client.proveMany([0, 1].map(() => ({ circuit: "batch", inputs })));
    for (const { value } of outcomes) await expectValid("fflonk", value);
    const { usage } = await client.usage({ by: "circuit" });
    assert.equal(usage.find((row) => row.circuit === "batch@1").proofs, 2);
    assert.deepEqual((await client.deleteCircuit("batch")).deleted, ["batch@1"]);
  });
}

if (Number(release) >= 4) {
  check("a circuit over BLS12-381 is registered with a reference, and proves", async () => {
    const circuit = await client.register("referenced", "bls/vote.wasm", "bls/groth16.zkey", { references: [inputs] });
    await expectValid("groth16", await client.prove(circuit, inputs), "bls");
  });
}
