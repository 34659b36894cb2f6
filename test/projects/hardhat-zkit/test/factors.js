const { expect } = require("chai");
const { zkit } = require("hardhat");

const wrongInputs = require("../wrong_inputs.cjs");

const inputs = { factors: [3, 5], offset: 2 };

for (const system of ["groth16", "plonk"]) {
  describe(system, () => {
    let circuit;
    before(async () => (circuit = await zkit.getCircuit("Factors", system)));

    it("calculates a witness", async () => {
      await expect(circuit).with.witnessInputs(inputs).to.have.witnessOutputs({ product: 17 });
    });

    it("proves, and verifies only the right product", async () => {
      const proof = await circuit.generateProof(inputs);
      await expect(circuit).to.verifyProof(proof);
      await expect(circuit).to.not.verifyProof({ ...proof, publicSignals: ["18"] });
      expect((await circuit.generateCalldata(proof)).publicSignals.map(BigInt)).to.deep.equal([17n]);
    });

    for (const [words, wrong] of Object.entries(wrongInputs)) {
      it(words, async () => {
        await expect(circuit.calculateWitness(wrong)).to.be.rejectedWith(words);
        await expect(circuit.generateProof(wrong)).to.be.rejectedWith(words);
        await expect(circuit).to.not.generateProof(wrong);
      });
    }
  });
}
