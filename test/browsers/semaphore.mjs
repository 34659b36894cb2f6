// Semaphore's packages, as they are published, with our package under the name snarkjs.
import assert from "node:assert/strict";
import { cpSync, existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

import { assertSnarkjsAccepts } from "../harness/programs.mjs";
import { loadVite, tools } from "./bundlers.mjs";
import { libraries, project, published, startSite, write } from "./project.mjs";

const DEPTH = 20;
const APPLICATION = `
  import { Group } from "@semaphore-protocol/group";
  import { Identity } from "@semaphore-protocol/identity";
  import { generateProof, verifyProof } from "@semaphore-protocol/proof";
  globalThis.vote = async (artifacts) => {
    const identity = new Identity("secret");
    const group = new Group([1n, 2n, identity.commitment, 4n, 5n]);
    const proof = await generateProof(identity, group, 7, 11, ${DEPTH}, artifacts);
    return { proof, verdicts: [await verifyProof(proof), await verifyProof({ ...proof, message: "8" })] };
  };`;

const root = join(project, "semaphore");
const alias = { snarkjs: "zkp-network" };

/** Each writes main.js into the folder, and returns the files that it has read. */
const BUILDS = {
  async esbuild(outdir) {
    const options = { absWorkingDir: root, entryPoints: ["main.js"], bundle: true, splitting: true, format: "esm", metafile: true };
    return Object.keys((await tools("esbuild").build({ ...options, outdir, alias })).metafile.inputs);
  },
  async vite(outDir) {
    const build = { outDir, rollupOptions: { input: join(root, "main.js"), output: { entryFileNames: "main.js" } } };
    const { output } = await (await loadVite()).build({ root, configFile: false, logLevel: "error", build, resolve: { alias } });
    return output.flatMap((chunk) => chunk.moduleIds ?? []);
  },
};

/** The real snarkjs is installed too, as a dependency of Semaphore's packages. */
async function bundle(name) {
  const folder = join(root, name);
  if (existsSync(folder)) return folder;
  if (!existsSync(root)) {
    cpSync(libraries, join(root, "node_modules"), { recursive: true, filter: (path) => path !== published });
    write({ "semaphore/main.js": APPLICATION });
  }
  const packages = (await BUILDS[name](folder)).map((path) => path.split("node_modules/").at(-1).split("/")[0]);
  const provers = ["zkp-network", "snarkjs", "ffjavascript", "circom_runtime"];
  assert.deepEqual(
    provers.filter((prover) => packages.includes(prover)),
    ["zkp-network"],
  );
  return folder;
}

/** Semaphore's proof as snarkjs has it. */
function unpack({ points: p, merkleTreeRoot, nullifier, message, scope }) {
  const { keccak256, toBeHex } = createRequire(libraries)("ethers");
  const hash = (value) => String(BigInt(keccak256(toBeHex(value, 32))) >> 8n);
  const proof = {
    pi_a: [p[0], p[1], "1"],
    pi_b: [
      [p[3], p[2]],
      [p[5], p[4]],
      ["1", "0"],
    ],
    pi_c: [p[6], p[7], "1"],
  };
  return { proof, publicSignals: [merkleTreeRoot, nullifier, hash(message), hash(scope)] };
}

export async function testSemaphore(test, browser) {
  for (const name of Object.keys(BUILDS)) {
    await test(`Semaphore's library, bundled by ${name}, proves without snarkjs, which accepts the proof`, async (t) => {
      const site = await startSite(t, { "/": await bundle(name) });
      await browser.open(site.put("/index.html", `<!doctype html><script type="module" src="main.js"></script>${browser.tag}`));
      const artifacts = { wasm: `/published/semaphore-${DEPTH}.wasm`, zkey: `/published/semaphore-${DEPTH}.zkey` };
      const { proof, verdicts } = await browser.run((artifacts) => globalThis.vote(artifacts), artifacts);
      assert.deepEqual(verdicts, [true, false]);
      await assertSnarkjsAccepts(unpack(proof), join(published, `semaphore-${DEPTH}.json`));
    });
  }
}
