// globalThis.curve_bn128 and `curves`. Each story is a process, which ends only if no thread of a curve is left.
import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { Q, R } from "../../harness/files.mjs";
import { check, here } from "../tools.mjs";
import { product, productJson } from "./places.mjs";

const start = (library) => `
  const assert = require("node:assert/strict");
  const path = require("node:path");
  const files = ${JSON.stringify([product.wasm, product.zkey])};
  const statement = ${JSON.stringify(["verification_key.json", "public.json", "proof.json"].map(productJson))};
  const zkp = () => require(${JSON.stringify(library)});
  const ffjavascript = (folder = ".") =>
    require(path.join(${JSON.stringify(here)}, "node_modules", folder, "ffjavascript/build/main.cjs"));
  const prove = () => zkp().groth16.fullProve({ x: 3, y: 5 }, ...files);
  const verify = async () => assert.ok(await zkp().groth16.verify(...statement));
  const assertReal = ({ Fr }) => assert.equal(Fr.toString(Fr.mul(Fr.e(6), Fr.e(7))), "42");
  const end = async () => {
    await globalThis.curve_bn128.terminate();
    assert.equal(globalThis.curve_bn128, null);
  };`;

// They hold for snarkjs, too.
const stories = {
  "terminate() after each function, and then the next call": `
    for (const call of [prove, verify, () => zkp().zKey.exportVerificationKey(files[1]), prove]) {
      await call();
      assert.equal(globalThis.curve_bn128.name, "bn128");
      await end();
    }`,
  "all names of the curve": `
    const { getCurveFromName, getCurveFromR, getCurveFromQ } = zkp().curves;
    const curves = [await getCurveFromR(${R}n), await getCurveFromQ(${Q}n)];
    for (const name of ["bn128", "BN254", "alt_bn128", "Alt-BN 128"]) curves.push(await getCurveFromName(name));
    for (const { name, q, r } of curves) assert.deepEqual([name, q, r], ["bn128", ${Q}n, ${R}n]);
    await assert.rejects(getCurveFromName("secp256k1"), /secp256k1/);
    await curves[0].terminate();`,
  "ffjavascript is loaded first, and has no curve": `
    ffjavascript();
    await prove();
    await end();
    await prove();
    assertReal(await ffjavascript().buildBn128());
    await end();`,
  "ffjavascript is loaded after a proof": `
    await prove();
    ffjavascript();
    await end();
    await verify();
    assertReal(await ffjavascript().getCurveFromName("bn128"));
    await (await zkp().curves.getCurveFromName("bn128")).terminate();`,
  "a library computes with whatever the variable has after a proof": `
    ffjavascript();
    await prove();
    const { G1, G2, pairingEq } = globalThis.curve_bn128 ?? (await ffjavascript().buildBn128());
    assert.equal(await pairingEq(G1.g, G2.g, G1.neg(G1.g), G2.g), true);
    assert.equal(await pairingEq(G1.g, G2.g, G1.g, G2.g), false);
    await end();
    assert.equal(false.terminate, undefined);`,
  "ffjavascript has its curve before a proof": `
    zkp();
    const curve = await ffjavascript().buildBn128();
    await prove();
    assert.ok(globalThis.curve_bn128 === curve);
    await end();`,
};

function run({ folder, env, url }, library, story) {
  writeFileSync(
    join(folder, "story.cjs"),
    `${start(library)} ${url ? `require("zkp-network").configure({ url: "${url}" });` : ""} (async () => { ${story} })();`,
  );
  const options = { cwd: folder, env: { ...process.env, ...env }, timeout: 300_000 };
  return promisify(execFile)(process.execPath, ["story.cjs"], options);
}

export async function checkCurve(alone, withSnarkjs) {
  for (const [name, story] of Object.entries(stories)) {
    await check(`like snarkjs: ${name}`, async () => {
      await run(withSnarkjs.nowhere, "snarkjs", story);
      for (const place of [alone.native, alone.server, withSnarkjs.native]) await run(place, "zkp-network", story);
    });
  }
  await check("curves: arithmetic comes from snarkjs, or an error says so", async () => {
    const curve = 'const curve = await zkp().curves.getCurveFromName("bn128");';
    await run(withSnarkjs.native, "zkp-network", `${curve} assertReal(curve); await end();`);
    await run(alone.native, "zkp-network", `${curve} assert.throws(() => curve.G1, /G1 of a curve needs snarkjs/);`);
  });
  await check("curves: ffjavascript builds BLS12-381 after a proof over that curve, without snarkjs", async () => {
    const story = `
      const { buildBls12381 } = ffjavascript();
      await zkp().groth16.fullProve({ x: 3, y: 5 }, ...files.map((file) => path.join(file, "../bls12381", path.basename(file))));
      const { G1 } = await buildBls12381();
      assert.ok(G1.isValid(G1.g));
      await globalThis.curve_bls12381.terminate();`;
    await run(alone.native, "zkp-network", story);
  });
  await check("curves: loading snarkjs keeps the curve of another copy of ffjavascript", async () => {
    const story = `
      const curve = await ffjavascript("circomlibjs/node_modules").buildBn128();
      await zkp().curves.getCurveFromName("bn128");
      assert.ok(globalThis.curve_bn128 === curve);
      await end();`;
    await run(withSnarkjs.native, "zkp-network", story);
  });
  await check("curves: import and require() share the variable, and leave Boolean alone", async () => {
    const story = `
      await (await import("zkp-network")).groth16.fullProve({ x: 3, y: 5 }, ...files);
      await prove();
      await end();
      assert.equal(false.terminate, undefined);`;
    await run(alone.native, "zkp-network", story);
  });
}
