require("hardhat-circom");

const circuit = (protocol) => ({ name: protocol, protocol, circuit: "Factors.circom", input: "input.json" });

module.exports = {
  circom: { ptau: "../ptau/powers-of-tau-8.ptau", circuits: [circuit("groth16"), circuit("plonk")] },
  mocha: { timeout: 0, reporter: "json", reporterOptions: { output: "results.json" } },
};
