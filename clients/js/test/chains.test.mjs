// exportFor() returns what `zkp export` prints, whichever prover does the work.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";

import { testdata } from "../../../test/harness/files.mjs";
import { program, PROVERS, succeeding, withProgram } from "./native.mjs";

const filesIn = (folder) => ["verification_key", "proof", "public"].map((name) => testdata(`${folder}${name}.json`));

/** Runs `body`, which has the contents of the files and returns a value for JSON. Bytes become hexadecimal digits. */
function resultOf(body, folder, env) {
  const script = `
    const { readFileSync } = await import("node:fs");
    const [verificationKey, proof, publicSignals] = ${JSON.stringify(filesIn(folder))}.map((path) => JSON.parse(readFileSync(path)));
    const blame = (promise) => promise.then(() => "accepted", ({ reason, subject }) => [reason, subject].join(" ").trim());
    const inHex = (_, value) => (value instanceof Uint8Array ? Buffer.from(value).toString("hex") : value);
    console.log(JSON.stringify(${body}, inHex));`;
  return JSON.parse(succeeding(script, { env }).stdout);
}

for (const [prover, needs, env] of PROVERS) {
  test(`exportFor with ${prover} agrees with zkp export`, { skip: needs.skip || withProgram.skip }, () => {
    for (const [target, folder] of [
      ["solana", ""],
      ["sui", ""],
      ["aptos", "bls12381/"],
      ["cardano", "bls12381/"],
    ]) {
      const printed = JSON.parse(execFileSync(program, ["export", "--for", target, ...filesIn(folder)]));
      const [key, rest] = [{ verificationKey: printed.verification_key }, { proof: printed.proof, publicSignals: printed.public_signals }];
      const calls = `await Promise.all([{ verificationKey, proof, publicSignals }, { verificationKey }, { proof, publicSignals: [178n] }]
        .map((given) => zkp.exportFor("${target}", given)))`;
      assert.deepEqual(resultOf(calls, folder, env), [{ ...key, ...rest }, key, rest]);
    }
  });

  test(`exportFor with ${prover} names what is wrong`, needs, () => {
    const calls = `await Promise.all([
      zkp.exportFor("ton", { verificationKey }),
      zkp.exportFor("sui", { verificationKey: { ...verificationKey, curve: "pallas" } }),
      zkp.exportFor("sui", { proof, publicSignals: Array(9).fill(1) }),
      zkp.exportFor("sui", { verificationKey, proof, publicSignals: ["179"] }),
      zkp.exportFor("ethereum", { verificationKey }),
      zkp.exportFor("sui", { proof }),
      zkp.exportFor("sui", verificationKey),
      zkp.exportFor("sui", { verification_key: verificationKey, proof, publicSignals }),
      zkp.exportFor("sui", { verificationKey: "circuit.zkey" }),
    ].map(blame))`;
    assert.deepEqual(resultOf(calls, "", env), [
      ...Array(2).fill("unsupported_curve verification_key"),
      "mismatch public_signals",
      "invalid_proof proof",
      ...Array(5).fill("wrong_arguments"),
    ]);
  });
}
