// The network in one process: what it answers over HTTP, judged by snarkjs, circomlibjs and solc.
import { strict as assert } from "node:assert";
import { buildPoseidon } from "circomlibjs";
import * as snarkjs from "snarkjs";
import { sha256 } from "../harness/files.mjs";
import { Api, withDev } from "../harness/network.mjs";
import { inputs as commitmentInputs } from "./ceremony.mjs";
import { check, file, zkpJson, zkpOk } from "./tools.mjs";
import { compileVerifier } from "./solidity.mjs";

async function judge(url, task) {
  const key = await (await fetch(url + task.verification_key)).json();
  const { proof, public_signals: signals } = task.result;
  assert.equal(task.result.verified, true);
  assert.ok(await snarkjs.groth16.verify(key, signals, proof), "snarkjs refuses the proof");
  const wrong = [...signals];
  wrong[0] = (BigInt(wrong[0]) + 1n).toString();
  assert.ok(!(await snarkjs.groth16.verify(key, wrong, proof)));
  const verifier = await fetch(url + task.verification_key.replace("verification_key.json", "verifier.sol?allow_insecure_setup=true"));
  compileVerifier(await verifier.text(), signals.length);
  const calldata = await (await fetch(`${url}/api/v1/proof/${task.task_id}/calldata`)).text();
  assert.equal(calldata, `${await snarkjs.groth16.exportSolidityCallData(proof, signals)}\n`);
}

async function merkleRoot(texts) {
  const poseidon = await buildPoseidon();
  const element = (text) =>
    /^\d+$/.test(text)
      ? BigInt(text)
      : BigInt("0x" + sha256(text).slice(0, 62));
  let nodes = texts.map(element);
  while (nodes.length < 2 || (nodes.length & (nodes.length - 1)) !== 0) nodes.push(0n);
  while (nodes.length > 1) {
    nodes = Array.from({ length: nodes.length / 2 }, (_, i) =>
      BigInt(poseidon.F.toString(poseidon([nodes[2 * i], nodes[2 * i + 1]]))));
  }
  return nodes[0].toString();
}

const requests = [
  { circuit_type: "test", public_inputs: ["1"] },
  { circuit_type: "merkle_proof", inputs: { leaves: ["10", "20", "30"], leaf_index: "2" } },
  { circuit_type: "range_proof", inputs: { value: "21", salt: "77", min: "18", max: "99" } },
  { circuit_type: "addition", inputs: { a: "2", b: "3", sum: "5" } },
  { circuit_type: "poseidon_preimage", inputs: { preimage: ["1", "2", "3"] } },
];

// What a project publishes: a witness program, and the key of a ceremony.
const published = () => ["--wasm", file("circuit_js/circuit.wasm"), "--zkey", file("circuit.zkey")];

async function refused(url, inputs) {
  const { status, json } = await new Api(url).send("POST", "/api/v1/proof", { circuit_type: "commitment", inputs });
  assert.equal(status, 422, JSON.stringify(json));
  return json.errors.map(({ pointer, detail }) => `${pointer}: ${detail}`);
}

async function checkPublishedCircuit(url, { verificationKey }) {
  const schemaOf = (name) => zkpJson("circuit", "show", name, "--url", url).input_schema;
  await check("a published circuit is registered without its constraints, and snarkjs accepts its proofs", async () => {
    const added = zkpJson("circuit", "add", "commitment", ...published(), "--url", url);
    assert.equal(added.setup, "contributed");
    assert.match(added.not_checked, /r1cs/);
    const { salt, ...others } = commitmentInputs;
    assert.deepEqual(await refused(url, others), ["/inputs: an input of 1 value is missing"]);
    const task = await new Api(url).prove({ circuit_type: "commitment", inputs: commitmentInputs });
    await judge(url, task);
    assert.deepEqual(await (await fetch(url + task.verification_key)).json(), verificationKey);
  });
  await check("the first task gives the inputs their names", async () => {
    const schema = schemaOf("commitment");
    assert.deepEqual([...schema.required].sort(), Object.keys(commitmentInputs).sort());
    const { salt, ...others } = commitmentInputs;
    assert.deepEqual(await refused(url, { ...others, label: ["1", "2"], slat: salt }), [
      "/inputs/label: has 2 values, want 1",
      "/inputs/slat: the circuit has no input of this name",
      "/inputs/salt: is missing: want 1 value",
    ]);
  });
  await check("circom's .sym file gives the inputs their names and types, also after a task", async () => {
    for (const name of ["symbols", "commitment"]) {
      zkpOk("circuit", "add", name, ...published(), "--sym", file("circuit.sym"), "--url", url);
      const { properties } = schemaOf(name);
      assert.deepEqual(Object.keys(properties).sort(), Object.keys(commitmentInputs).sort());
      assert.deepEqual(properties.salt.type, ["string", "integer", "boolean"]);
    }
  });
}

export async function checkNetwork(ceremony) {
  await withDev(file("dev"), async (url) => {
    await check("a Merkle tree proved over HTTP: snarkjs accepts it, circomlibjs finds its root", async () => {
      const leaves = { public_inputs: ["1", "2", "3"], private_inputs: ["secret1", "secret2"] };
      const task = await new Api(url).prove({ circuit_type: "merkle_tree", ...leaves });
      await judge(url, task);
      const root = await merkleRoot([...leaves.public_inputs, ...leaves.private_inputs]);
      assert.deepEqual(task.result.public_signals, [root, "1", "2", "3"]);
    });
    await checkPublishedCircuit(url, ceremony);
    for (const request of requests) {
      await check(`${request.circuit_type} proved over HTTP: snarkjs accepts it`, async () => {
        await judge(url, await new Api(url).prove(request));
      });
    }
  });
}
