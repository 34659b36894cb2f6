// Circuits over BLS12-381 on networks: ordinary tasks, witnesses, and private proving.
import { strict as assert } from "node:assert";
import * as snarkjs from "snarkjs";
import { Client, provePrivately } from "../../../clients/js/dist/node.js";
import { R as R_OF_BN254, testdata } from "../../harness/files.mjs";
import { Api } from "../../harness/network.mjs";
import { configureOperators, withOperators } from "../operators.mjs";
import { powersOfTau, proven, signals } from "../shapes.mjs";
import { check, file, readJson, saved, withKey, zkpOk, zkpRefuses } from "../tools.mjs";
import { onCurve, R, testFile } from "./curve.mjs";

async function checkTasks(url) {
  const client = new Client({ url });
  const { get } = new Api(url);
  for (const protocol of ["groth16", "plonk"]) {
    await check(`network: ${protocol}: tasks with inputs and with a witness get proofs that snarkjs accepts`, async () => {
      const { paths, key } = proven(protocol, onCurve(signals(5)), powersOfTau(9, "bls12381"));
      const files = ["--wasm", paths.wasm, "--zkey", paths.zkey, "--r1cs", paths.r1cs];
      const added = zkpOk("circuit", "add", protocol, ...files, "--allow-insecure-setup", "--url", url); // Groth16's key has no contribution.
      const name = `${protocol}@1`;
      assert.match(added, new RegExp(`Proof system +${protocol}\\nCurve +bls12381\\n`));
      const circuit = await get(`/api/v1/circuits/${name}`);
      assert.deepEqual([circuit.proof_system, circuit.curve], [protocol, "bls12381"]);
      assert.match(await (await fetch(`${url}${circuit.verifier}?allow_insecure_setup=true`)).text(), /proofs over BLS12-381/);

      // The prime of BN254 would give other public signals, and warn about the third.
      const warnings = [];
      const made = await client.prove(
        name,
        { x: 3, given: [9, -1, R_OF_BN254 + 1n, R + 2n, 0] },
        { reduceInputs: true, onWarning: (text) => warnings.push(text) },
      );
      assert.deepEqual(made.publicSignals, [9n, R - 1n, R_OF_BN254 + 1n, 2n, 0n].map(String));
      assert.deepEqual(
        warnings.flatMap((text) => text.match(/given\/\d/) ?? []),
        ["given/3"],
      );
      for (const { proof, publicSignals } of [made, await client.proveWitness(name, paths.wtns)]) {
        assert.ok(await snarkjs[protocol].verify(key, publicSignals, proof));
      }
      await assert.rejects(client.proveWitness(name, testdata("product.wtns")), /BN254, want BLS12-381/);
    });
  }
  await check("network: the worker announces each curve's proof systems, and a mixture is not registered", async () => {
    const [worker] = (await get("/api/v1/cluster")).workers;
    assert.deepEqual(worker.proof_systems, ["fflonk", "groth16", "groth16/bls12-381", "plonk", "plonk/bls12-381"]);
    const files = ["--wasm", testdata("product.wasm"), "--zkey", testFile("product.zkey")];
    zkpRefuses(/BN254, want BLS12-381/, "circuit", "add", "mixed", ...files, "--url", url);
  });
}

async function checkPrivateProving(operators) {
  const inputs = { x: 1, y: -4 };
  const circuit = withKey({ wasm: testFile("product.wasm"), r1cs: testFile("product.r1cs"), zkey: file("product.zkey") });
  const configuration = configureOperators(operators, "product", circuit);
  const assertValid = async ({ proof, publicSignals }) => {
    assert.deepEqual(publicSignals, [String(R - 1n)]);
    assert.ok(await snarkjs.groth16.verify(readJson("product_key.json"), publicSignals, proof));
  };
  await check("private proving: snarkjs accepts the proofs that zkp and JavaScript get from three operators", async () => {
    zkpOk("proof", "submit", "product", "--inputs", saved("input.json", inputs), "--private", configuration, "--output", file("private"));
    await assertValid({ proof: readJson("private/proof.json"), publicSignals: readJson("private/public.json") });
    await assertValid(await provePrivately(configuration, "product", inputs));
  });
}

export const checkNetwork = () =>
  withOperators("http://localhost", async (operators) => {
    await checkTasks(operators[0].url);
    await checkPrivateProving(operators);
  });
