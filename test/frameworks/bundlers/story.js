// Runs steps in their order, in a page or in Node. It loads each library only when a step needs it.
import { curves, groth16 } from "snarkjs";

import key from "./key.js";

function expect(actual, wanted) {
  if (actual !== wanted) throw new Error(`got ${actual}, want ${wanted}`);
}

async function compute({ G1, G2, Fr, pairingEq }) {
  const product = G1.timesFr(G1.g, Fr.e(42));
  const [a, b] = [G1.timesFr(G1.g, Fr.e(6)), G2.timesFr(G2.g, Fr.e(7))];
  expect(await pairingEq(a, b, G1.neg(product), G2.g), true);
  expect(await pairingEq(a, b, product, G2.g), false);
}

const circuit = [{ x: 3, y: 5 }, "product.wasm", "product.zkey"];
const made = [];

const STEPS = {
  prove: async () => made.push(await groth16.fullProve(...circuit)),
  async verify() {
    for (const { publicSignals, proof } of made) expect(await groth16.verify(key, publicSignals, proof), true);
  },
  async "zk-kit"() {
    globalThis.process ??= { browser: true }; // it asks for this in pages, too
    const { prove, verify } = await import("@zk-kit/groth16");
    made.push(await prove(...circuit));
    expect(await verify(key, made.at(-1)), true);
    expect(await verify(key, { ...made.at(-1), publicSignals: ["1"] }), false);
  },
  async poseidon() {
    // The other files of circomlibjs need modules of Node.
    const poseidon = await (await import("./node_modules/circomlibjs/src/poseidon_wasm.js")).buildPoseidon();
    expect(poseidon.F.toString(poseidon([1, 2])).slice(0, 19), "7853200120776062878");
  },
  either: async () => compute(globalThis.curve_bn128 ?? (await (await import("ffjavascript")).buildBn128())),
  curves: async () => compute(await curves.getCurveFromName("bn128")),
  "has-threads": () => expect(globalThis.curve_bn128.tm.workers.length > 0, true),
  async terminate() {
    await globalThis.curve_bn128.terminate();
    expect(globalThis.curve_bn128, null);
  },
};

/** @param {string} steps */
globalThis.tell = async (steps) => {
  for (const name of steps.split(" ")) await STEPS[name]();
  expect(false.terminate, undefined);
  return made;
};
