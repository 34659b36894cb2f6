// An operator of private proving. It opens its share and gives it to the ordinary prover of snarkjs, without blinding.
import { randomBytes } from "node:crypto";
import { after, afterEach } from "node:test";

import { bytesOf, digestOf, sha256, toWtns } from "../../../test/harness/files.mjs";
import { interop } from "../../../test/harness/programs.mjs";
import { product } from "./product.mjs";
import { openShare, publicBytesOf, sealAnswer } from "./receiver.mjs";
import { startServer, task } from "./server.mjs";

export const snarkjs = interop("snarkjs");
// The object with which snarkjs proves. It has threads.
let curve;
const loadCurve = () => (curve ??= snarkjs.curves.getCurveFromName("bn128"));
const endProver = async () => (await loadCurve()).terminate();

let proving = 0;
async function proveWithoutBlinding(zkey, witness) {
  const { Fr } = await loadCurve();
  if (++proving === 1) Object.assign(Fr, { random: () => Fr.zero, ordinary: Fr.random });
  try {
    return await snarkjs.groth16.prove(zkey, witness);
  } finally {
    if (--proving === 0) Fr.random = Fr.ordinary;
  }
}

/** The plain answer to a share: A, B and C in 256 bytes. */
export async function answerTo(share, zkey) {
  const { proof } = await proveWithoutBlinding(zkey, toWtns(share));
  const [a, b, c] = [proof.pi_a, proof.pi_b, proof.pi_c].map((point) => point.slice(0, 2).flat());
  return Buffer.from(bytesOf([...a, ...b, ...c]));
}

/**
 * Tests can replace what an operator does: `change` its plain answer, `seal` it otherwise, or `respond` with something
 * else than a finished task. After hang(), it does not respond until it is reset. `seen` has what it received: `headers`,
 * `sealed`, the plain `share`, and `reply`, which encrypts its answer.
 */
export async function startOperator(name, zkey) {
  const digest = sha256(zkey);
  const privateKey = randomBytes(32);
  const honest = { change: (answer) => answer, seal: sealAnswer, respond: (_, prove) => prove() };
  const operator = { ...honest, seen: [] };
  async function prove({ method, headers, body }) {
    if (method !== "POST") return { body: task("cancelled") };
    const form = await new Response(Buffer.from(body, "latin1"), { headers }).formData();
    const sealed = Buffer.from(await form.get("share").arrayBuffer());
    let opened;
    try {
      opened = { headers, sealed, ...openShare(privateKey, sealed, digest) };
    } catch (error) {
      return { body: task("failed", { error: { code: "invalid_input", message: error.message } }) };
    }
    operator.seen.push(opened);
    const answer = await operator.change(await answerTo(opened.share, zkey), opened);
    const result = { answer: (await operator.seal(opened.reply, answer)).toString("base64"), verified: false };
    return { body: task("completed", { result }) };
  }
  const server = await startServer((request) => operator.respond(request, () => prove(request)));
  return Object.assign(operator, {
    entry: { name, url: server.url, inputs_key: publicBytesOf(privateKey).toString("base64") },
    requests: server.requests,
    stop: server.stop,
    hang() {
      const later = new Promise((resolve) => (operator.awake = resolve));
      operator.respond = () => later.then(() => ({ body: task("cancelled") }));
    },
    /** Undoes what a test has replaced, and forgets what it has seen. */
    reset() {
      operator.awake?.();
      Object.assign(operator, honest, { seen: [] });
      server.requests.length = 0;
    },
  });
}

/** Three operators with this key of `product`, and the configuration that names them. */
export async function startOperators(zkey = product.zkeyBytes) {
  const operators = await Promise.all(["ada", "bob", "eve"].map((name) => startOperator(name, zkey)));
  const { wasm, r1cs, verification_key } = product;
  return {
    operators,
    config: {
      operators: operators.map(({ entry }) => entry),
      circuits: { product: { wasm, r1cs, verification_key, zkey: digestOf(zkey) } },
    },
    stop: () => operators.forEach((operator) => operator.stop()),
  };
}

/** The same for all tests of a file: each begins with honest operators. */
export async function useOperators() {
  const started = await startOperators();
  after(async () => {
    started.stop();
    await endProver();
  });
  afterEach(() => started.operators.forEach((operator) => operator.reset()));
  return started;
}
