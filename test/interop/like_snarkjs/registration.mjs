// Keys that the server does not know.
import { strict as assert } from "node:assert";
import { mkdirSync } from "node:fs";
import * as snarkjs from "snarkjs";
import { testdata } from "../../harness/files.mjs";
import { check, file, zkpOk } from "../tools.mjs";
import { product, productJson, witnessData } from "./places.mjs";

let keys = 0;
function newKey(name) {
  const folder = file(`key${++keys}`);
  mkdirSync(folder);
  zkpOk("groth16", "setup", testdata("product.r1cs"), `${folder}/${name}`);
  return `${folder}/${name}`;
}

export async function checkRegistration({ groth16 }, url) {
  const listed = async () => (await (await fetch(`${url}/api/v1/circuits?limit=200`)).json()).circuits;
  const registered = async () => (await listed()).map(({ circuit }) => circuit).filter(Boolean);
  const prove = (zkey, x = 3, wasm = product.wasm) => groth16.fullProve({ x, y: 5 }, wasm, zkey);
  async function assertProves(zkey) {
    const { proof, publicSignals } = await prove(zkey);
    assert.ok(await snarkjs.groth16.verify(await snarkjs.zKey.exportVerificationKey(zkey), publicSignals, proof), zkey);
  }

  await check("registration: a key may be in a file of any name", async () => {
    const families = (await listed()).map(({ circuit_type }) => circuit_type);
    assert.ok(families.includes("test"));
    for (const name of [...families, "1st", "", "a b@2", "ключ", "x".repeat(99)]) {
      await assertProves(newKey(`${name}.zkey`));
    }
  });
  await check("registration: files of the same name are different circuits, and the first gets that name", async () => {
    const zkeys = [1, 2, 3].map(() => newKey("circuit_final.zkey"));
    await Promise.all(zkeys.map(assertProves));
    const names = (await registered()).filter((name) => name.startsWith("circuit_final"));
    assert.equal(names.length, 3);
    for (const name of names) assert.match(name, /^circuit_final(-[0-9a-f]{16})?@1$/);
    assert.ok(names.includes("circuit_final@1"));
  });
  await check("registration: first calls at the same time upload the key once", async () => {
    const zkey = newKey("crowd.zkey");
    const { fetch } = globalThis;
    // The upload waits until all calls have learned that the key is unknown.
    let [uploads, refused, release] = [0, 0];
    const allRefused = new Promise((resolve) => (release = resolve));
    globalThis.fetch = async (address, init) => {
      if (init.method === "PUT") {
        ++uploads;
        await allRefused;
      }
      const response = await fetch(address, init);
      if (address.includes("sha256") && response.status === 404 && ++refused === 12) release();
      return response;
    };
    const xs = Array.from({ length: 12 }, (_, x) => x);
    const proofs = await Promise.all(xs.map((x) => prove(zkey, x))).finally(() => (globalThis.fetch = fetch));
    assert.deepEqual(
      proofs.map(({ publicSignals }) => Number(publicSignals)),
      xs.map((x) => x * 5 * x + 3),
    );
    assert.equal(uploads, 1);
  });
  await check("registration: a first call with the wrong program or wrong inputs does not spoil the key", async () => {
    const zkey = newKey("mistaken.zkey");
    await assert.rejects(prove(zkey, 3, witnessData("weigh.wasm")));
    await assert.rejects(prove(zkey, [3, 3]));
    await assertProves(zkey);
  });
  await check("registration: groth16.prove names a command, after which it works", async () => {
    const zkey = newKey("unknown.zkey");
    const proveWitness = () => groth16.prove(zkey, testdata("product.wtns"));
    const error = await proveWitness().catch((error) => error);
    assert.equal(error.code, "not_found");
    const words = /`zkp (.*)`/.exec(error.message)[1].split(" ");
    zkpOk(...words.map((word) => ({ NAME: "chosen", "FILE.wasm": product.wasm })[word] ?? word));
    assert.deepEqual((await proveWitness()).publicSignals, productJson("public.json"));
  });
}
