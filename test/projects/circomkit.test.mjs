// circomkit, as npm has it, goes from a circuit to its contract with each proof system, in a project without the real
// snarkjs. An EVM runs the contracts.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { testdata } from "../harness/files.mjs";
import { assertSnarkjsAccepts, interop } from "../harness/programs.mjs";
import { compile, deploy, wordsOf } from "../interop/evm.mjs";
import { Project } from "./project.mjs";

const snarkjs = "node_modules/.bin/snarkjs";
const circomkit = "node_modules/.bin/circomkit";

test("circomkit", async (t) => {
  const project = new Project(t, "npm-11");
  await project.install("circomkit");
  await project.run(project.steps().slice(0, -1).join("\n"));
  const report = await project.check(0);
  assert.deepEqual([report.fallback, report.command], [null, "zkp-network"]);

  project.write({
    "../bin/circom": `#!/bin/sh\nexec node "${interop.resolve("circom2/cli.js")}" "$@"\n`,
    "circuits/product.circom": readFileSync(testdata("product.circom"), "utf8").replace(/component main.*/, ""),
    "circuits.json": { product: { file: "product", template: "Product" } },
    "inputs/product/one.json": { x: 3, y: 5 },
  });
  await project.run(`
    ${snarkjs} powersoftau new bn128 7 0.ptau
    ${snarkjs} powersoftau contribute 0.ptau 1.ptau
    ${snarkjs} powersoftau prepare phase2 1.ptau final.ptau`);

  for (const protocol of ["groth16", "plonk", "fflonk"]) {
    await t.test(protocol, async () => {
      project.write({ "circomkit.json": { protocol, optimization: 1 } });
      await project.run(`${circomkit} setup product final.ptau; ${circomkit} prove product one`);
      const built = (name) => `build/product/${name}`;
      const [proof, signals] = [built(`one/${protocol}_proof.json`), built("one/public.json")];
      const result = { proof: JSON.parse(project.read(proof)), publicSignals: JSON.parse(project.read(signals)) };
      assert.deepEqual([result.proof.protocol, result.publicSignals], [protocol, ["48"]]);
      await assertSnarkjsAccepts(result, project.path(built(`${protocol}_vkey.json`)));

      await project.run(`${circomkit} contract product`);
      const verifyProof = await deploy(compile(project.read(built(`${protocol}_verifier.sol`))));
      const calldata = wordsOf((await project.run(`${circomkit} calldata product one`)).stdout);
      assert.equal((await verifyProof(calldata)).valid, true);
      assert.equal((await verifyProof([...calldata.slice(0, -1), 49n])).valid, false);

      assert.match((await project.run(`${circomkit} verify product one`)).stdout, /successful/);
      project.write({ [signals]: ["49"] });
      assert.match((await project.run(`${circomkit} verify product one`)).stdout, /failed/);
    });
  }
});
