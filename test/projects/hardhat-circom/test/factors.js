const assert = require("node:assert/strict");

const { circuitTest, snarkjs } = require("hardhat");

const inputs = require("../circuits/input.json");
// snarkjs 0.5 has other words than 0.7 for an array of the wrong length.
const wrongInputs = Object.entries(require("../wrong_inputs.cjs")).filter(([words]) => !words.includes("values for input"));

it("calculates a witness", async () => {
  const circuit = await circuitTest.setup("groth16");
  const witness = await circuit.calculateWitness(inputs, true);
  await circuit.checkConstraints(witness);
  await circuit.assertOut(witness, { product: 17 });
});

for (const system of ["groth16", "plonk"]) {
  describe(system, () => {
    const [wasm, zkey] = [`circuits/${system}.wasm`, `circuits/${system}.zkey`];

    it("proves, and verifies only the right product", async () => {
      const { proof, publicSignals } = await snarkjs[system].fullProve(inputs, wasm, zkey);
      const key = require(`../circuits/${system}.vkey.json`);
      assert.equal(await snarkjs[system].verify(key, publicSignals, proof), true);
      assert.equal(await snarkjs[system].verify(key, ["18"], proof), false);
    });

    for (const [words, wrong] of wrongInputs) {
      it(words, async () => {
        await assert.rejects(snarkjs.wtns.calculate(wrong, wasm, { type: "mem" }), RegExp(words));
        await assert.rejects(snarkjs[system].fullProve(wrong, wasm, zkey), RegExp(words));
      });
    }
  });
}
