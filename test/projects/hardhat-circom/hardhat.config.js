require("hardhat-circom");

// The compiler of hardhat-circom never ends if it gets the same file twice, so each protocol has a copy.
const circuit = (protocol) => ({ name: protocol, protocol, circuit: `${protocol}.circom`, input: "input.json" });

module.exports = {
  circom: { ptau: "../ptau/powers-of-tau-8.ptau", circuits: [circuit("groth16"), circuit("plonk")] },
  mocha: { timeout: 0, reporter: "json", reporterOptions: { output: "results.json" } },
};
