// The verifiers of other chains accept what `zkp export` writes, and refuse a changed signal. `scripts/ci interop chains` installs them.
import { strict as assert } from "node:assert";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { R as BN_ORDER } from "../harness/files.mjs";
import { onCurve, R as BLS_ORDER } from "../interop/bls12_381/curve.mjs";
import { powersOfTau, proven, signals } from "../interop/shapes.mjs";
import { check, file, runChecks, zkpOk } from "../interop/tools.mjs";
import * as verifiers from "./verifiers.mjs";

const CURVES = {
  bn128: { order: BN_ORDER, targets: ["solana", "arkworks", "sui", "aptos", "stellar", "zkverify"] },
  bls12381: { order: BLS_ORDER, targets: ["arkworks", "sui", "aptos", "ton", "cardano", "stellar", "zkverify"] },
};
// Each proof has new random points, so several proofs have all flags of compressed points.
const PROOFS = 4;

/** Adds a number to the last signal of an export, also in its folder. */
function withChangedSignal(exported, folder, difference) {
  const isLittleEndian = ["arkworks", "sui", "aptos", "zkverify"].includes(exported.target);
  const turned = (hex) => (isLittleEndian ? Buffer.from(hex, "hex").reverse().toString("hex") : hex);
  const values = [...exported.public_signals.values];
  values.push(turned((BigInt(`0x${turned(values.pop())}`) + difference).toString(16).padStart(64, "0")));
  writeFileSync(join(folder, "public.bin"), values.join(""), "hex");
  return { ...exported, public_signals: { values, bytes: values.join("") } };
}

async function checkTarget(target, order, paths) {
  const [accepts, folder] = [verifiers[target], file(target)];
  for (let round = 0; round < PROOFS; ++round) {
    zkpOk("groth16", "prove", paths.zkey, paths.wtns, paths.proof, paths.signals);
    const exported = JSON.parse(
      zkpOk("export", "--for", target, "--output", folder, "--allow-insecure-setup", paths.key, paths.signals, paths.proof),
    );
    assert.equal(await accepts(exported, folder), true);
    if (round > 0) continue;
    for (const difference of [1n, order]) assert.equal(await accepts(withChangedSignal(exported, folder, difference), folder), false);
  }
}

verifiers.buildRustVerifiers();
await runChecks("chains", async () => {
  for (const [curve, { order, targets }] of Object.entries(CURVES)) {
    for (const count of [1, 8]) {
      const circuit = curve === "bn128" ? signals(count) : { ...onCurve(signals(count)), name: `bls_${count}` };
      const { paths } = proven("groth16", circuit, powersOfTau(6, curve));
      // Until its first contribution, a key has the same gamma and delta, which would hide a swap of the two.
      zkpOk("zkey", "contribute", paths.zkey, file("final.zkey"), "-e=some text");
      zkpOk("zkey", "export", "verificationkey", file("final.zkey"), paths.key);
      for (const target of targets.filter((name) => name !== "ton" || count === 1)) {
        await check(`${target}, ${curve}, ${count} signals`, () => checkTarget(target, order, { ...paths, zkey: file("final.zkey") }));
      }
    }
  }
});
