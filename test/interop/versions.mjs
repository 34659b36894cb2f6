// Witness programs of several versions of circom, buses, and a circuit near the compiler's limits: zkp, the JavaScript
// client and the network against snarkjs.
import { strict as assert } from "node:assert";
import { readFileSync } from "node:fs";
import * as snarkjs from "snarkjs";
import * as client from "../../clients/js/dist/node.js";
import { Api, withDev } from "../harness/network.mjs";
import { compileInto } from "../harness/programs.mjs";
import { witnessData, witnessOf } from "./like_snarkjs/places.mjs";
import { check, compileText, file, saved, zkp, zkpOk } from "./tools.mjs";

const a = ["-2", `${2n ** 200n}`, "-2147483649", "2147483648", "5", "2147483647"];
const chosen = [0, 7, 200].map((b) => ({ a, b }));
const flat = { path: [1, 2, 3, 4, 5, 6], stops: [7, 8, 9, 0], k: 2 };
const point = (x, y) => ({ y, x });
const mixed = { ...flat, stops: [point(7, 8), point(9, 0)] };
const fields = { k: 2, stops: mixed.stops, path: { marks: [5, 6], ends: [point(1, 2), point(3, 4)] } };

const bytesBy = async (library, wasm, inputs) => Buffer.from((await witnessOf(library, inputs, wasm)).data);
const calculate = (wasm, inputs) => zkp("wtns", "calculate", wasm, saved("version.json", inputs), file("version.wtns"));

async function assertWitness(wasm, inputs, expected = bytesBy(snarkjs, wasm, inputs)) {
  const result = calculate(wasm, inputs);
  assert.equal(result.status, 0, result.stderr);
  assert.deepEqual(readFileSync(file("version.wtns")), await expected);
  assert.deepEqual(await bytesBy(client, wasm, inputs), await expected);
}

async function assertRefused(wasm, inputs, says) {
  const { status, stderr } = calculate(wasm, inputs);
  assert.equal(status, 1);
  assert.match(stderr, says);
  await assert.rejects(bytesBy(client, wasm, inputs), says);
}

async function checkOldPrograms() {
  for (const name of ["choose-0.5.46.wasm", "weigh-2.0.3.wasm"]) {
    const wasm = witnessData(name);
    await check(`${name}: the witnesses of snarkjs, and errors that name the cause`, async () => {
      for (const inputs of chosen) await assertWitness(wasm, inputs);
      await assertRefused(wasm, { a, b: 256 }, /(choose.circom:16:2|Range_0 line: 7)$/m);
      await assertRefused(wasm, { a: a.slice(1), b: [1, 2] }, /a'? has 5 values, want 6/);
      await assertRefused(wasm, { a, product: 1 }, /has no input '?product/);
      await assertRefused(wasm, { a }, /inputs are missing/);
    });
  }
  await check("circom 0.5.9: the wires are in order, which they are not with snarkjs", async () => {
    const expected = bytesBy(snarkjs, witnessData("choose-0.5.46.wasm"), chosen[1]);
    await assertWitness(witnessData("choose-0.5.9.wasm"), chosen[1], expected);
  });
  await check("circom 0.5: a constraint can come before the value of its signal", async () => {
    await assertWitness(witnessData("early-0.5.46.wasm"), { a: 3 });
    await assertRefused(witnessData("early-0.5.46.wasm"), { a: 13 }, /early.circom:5:2$/m);
  });
}

async function checkNewPrograms() {
  await check("a bus is a list or an object", async () => {
    const wasm = witnessData("buses.wasm");
    for (const inputs of [flat, mixed, fields]) await assertWitness(wasm, inputs, bytesBy(snarkjs, wasm, flat));
    await assertRefused(wasm, { path: flat.path, stops: flat.stops, "stops[0].x": 1 }, /stops\[0\]\.x'? overlap/);
    await assertRefused(wasm, { ...flat, stops: [point(7, 8)] }, /stops'? are missing: got 2 values, want 4/);
  });
  await check("1100 input signals, and a sum of 200 terms", async () => {
    const names = Array.from({ length: 1100 }, (_, i) => `v${i}`);
    const body = `signal input ${names}; signal output sum <== ${names.slice(-200).join(" + ")};`;
    compileText("many", `pragma circom 2.2.0; template Many() { ${body} } component main = Many();`);
    await assertWitness(file("many_js/many.wasm"), Object.fromEntries(names.map((name, i) => [name, i])));
  });
}

async function checkRegistered(url, name, { r1cs, wasm, options = [], tasks, wrong }) {
  const zkey = file(`${name}.zkey`);
  zkpOk("groth16", "setup", r1cs, zkey);
  zkpOk("circuit", "add", name, "--wasm", wasm, "--zkey", zkey, ...options, "--url", url);
  const key = await snarkjs.zKey.exportVerificationKey(zkey);
  await check(`${name}: the network checks the inputs, and snarkjs accepts its proofs`, async () => {
    for (const inputs of tasks) {
      const task = await new Api(url).prove({ circuit_type: name, inputs });
      assert.ok(await snarkjs.groth16.verify(key, task.result.public_signals, task.result.proof));
    }
    const refused = await new Api(url).send("POST", "/api/v1/proof", { circuit_type: name, inputs: wrong });
    assert.equal(refused.status, 422, JSON.stringify(refused.json));
  });
}

export async function checkVersions() {
  await checkOldPrograms();
  await checkNewPrograms();
  const buses = compileInto(file("."), witnessData("buses.circom"));
  await withDev(file("versions"), async (url) => {
    await checkRegistered(url, "choose", {
      r1cs: witnessData("choose.r1cs"),
      wasm: witnessData("choose-0.5.46.wasm"),
      tasks: chosen,
      wrong: { a },
    });
    await checkRegistered(url, "buses", {
      ...buses,
      options: ["--sym", buses.sym],
      tasks: [fields, flat, mixed],
      wrong: { ...flat, stops: [point(7, 8)] },
    });
  });
}
