// The `zkp` and the JavaScript client of a release work with the network at ZKP_URL. snarkjs verifies their proofs.
//
//   ZKP=TREE/build/release/bin/zkp node test/releases/old_clients.mjs TREE CA.crt
import { strict as assert } from "node:assert";
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";

import {
  check,
  circuitPath,
  compileCircuit,
  file,
  here,
  readJson,
  runChecks,
  zkpJson,
  zkpOk,
} from "../interop/tools.mjs";

const [tree, ca] = process.argv.slice(2);
const require = createRequire(join(here, "package.json"));
const snarkjs = require("snarkjs");
const old = require(resolve(tree, "clients/js/dist/cjs/node.js"));
const inputs = { a: 3, b: 4 };

await runChecks("old clients", async () => {
  process.env.XDG_STATE_HOME = file("state");
  const [wasm, zkey, input] = ["squares_js/squares.wasm", "squares.zkey", "input.json"].map(file);
  compileCircuit(circuitPath("squares"));
  zkpOk("groth16", "setup", file("squares.r1cs"), zkey);
  writeFileSync(input, JSON.stringify(inputs));
  const key = await snarkjs.zKey.exportVerificationKey(zkey);

  await check("zkp registers a circuit, and gets a proof with a receipt", async () => {
    zkpOk("circuit", "add", "squares", "--wasm", wasm, "--zkey", zkey, "--input", input);
    const task = zkpJson("proof", "submit", "squares", "--inputs", input, "--output", file("proof"));
    assert.ok(await snarkjs.groth16.verify(key, readJson("proof/public.json"), readJson("proof/proof.json")));
    zkpOk("receipt", "verify", file("proof/receipt.jws"), "--ca", ca);
    assert.ok(zkpOk("proof", "list", "--circuit", "squares").includes(task.task_id));
    assert.match(zkpOk("circuit", "list"), /squares/);
  });
  await check("zkp asks the coordinators", () => {
    assert.equal(zkpJson("cluster", "status").members.length, 3);
    assert.match(zkpOk("worker", "list"), /active/);
  });
  await check("Client gets a proof with a receipt", async () => {
    const client = new old.Client({ url: process.env.ZKP_URL, key: process.env.ZKP_API_KEY });
    const made = await client.prove("squares", inputs);
    assert.ok(await snarkjs.groth16.verify(key, made.publicSignals, made.proof));
    assert.equal((await old.verifyReceipt(made, readFileSync(ca, "utf8"))).circuit, "squares@1");
  });
  await check("groth16.fullProve() proves on the network", async () => {
    const { proof, publicSignals } = await old.groth16.fullProve(inputs, wasm, zkey);
    assert.ok(await snarkjs.groth16.verify(key, publicSignals, proof));
    assert.equal(zkpJson("proof", "list", "--circuit", "squares").tasks.length, 4);
  });
});
