// Inputs of Factors.circom that have no witness, by the words that the error of snarkjs has for them.
module.exports = {
  "Assert Failed": { factors: [1, 5], offset: 2 },
  "Not all inputs have been set": { factors: [3, 5] },
  "Not enough values for input signal": { factors: [3], offset: 2 },
  "Too many values for input signal": { factors: [3, 5, 7], offset: 2 },
};
