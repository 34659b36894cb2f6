// Libraries from npm that need an old snarkjs or a fork, or that have a copy of its prover.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assertSnarkjsAccepts } from "../harness/programs.mjs";
import { Project } from "./project.mjs";

const APPLICATION = `
  const hash = require("circomlib").mimc7.hash(1, 2).toString();
  const { Semaphore } = require("@zk-kit/protocols");
  // The library verifies four public signals. Our circuit has one, so the key gets three more, which are 0.
  const [key, { proof, publicSignals }] = ["./verification_key.json", "./result.json"].map(require);
  const signals = { merkleRoot: publicSignals[0], nullifierHash: "0", signalHash: "0", externalNullifier: "0" };
  const longerKey = { ...key, nPublic: 4, IC: [...key.IC, key.vk_alpha_1, proof.pi_a, proof.pi_c] };
  Semaphore.verifyProof(longerKey, { proof, publicSignals: signals }).then((isValid) => {
    console.log(JSON.stringify({ hash, isValid }));
    process.exit();
  });
`;

test("libraries with an old snarkjs or a copy of it", async (t) => {
  const project = new Project(t, "npm-11");
  await project.install("versions");
  project.copyCircuit();
  const real = "node_modules/@zk-kit/protocols";
  project.write({
    "application.js": APPLICATION,
    "prove.js": `require(require.resolve("snarkjs", { paths: ["${real}"] })).groth16.prove("product.zkey", "product.wtns")
      .then((result) => { console.log(JSON.stringify(result)); process.exit(); });`,
  });
  project.write({ "result.json": await project.node("prove.js") });
  const before = await project.node("application.js");
  assert.equal(before.isValid, true);

  const { stdout } = await project.run(project.steps().slice(0, -1).join("\n"));
  const report = JSON.parse((await project.run("npx zkp-network check --json || true")).stdout);

  await t.test("circomlib 0.0.20 keeps snarkjs 0.1, and works as before", async () => {
    assert.deepEqual(await project.node("application.js"), before);
    assert.match(stdout, /^circomlib@0.0.20 asks for snarkjs \^0.1.20, and keeps it$/m);
    assert.deepEqual(report.steps, []);
  });

  await t.test("a library that uses only Groth16 of snarkjs 0.4 is named, and gets zkp-network", async () => {
    assert.match(stdout, /^@zk-kit\/protocols@1.11.1 asks for snarkjs \^0.4.\d+, and gets zkp-network$/m);
    assert.equal(report.importers.find((one) => one.package === "@zk-kit/protocols@1.11.1").replaced, true);
    await assertSnarkjsAccepts(await project.node("prove.js"));
  });

  await t.test("check lists all copies of the prover, and nothing else", () => {
    const copies = Object.fromEntries(report.copies.map((one) => [one.package, one.files.sort()]));
    const bundles = ["dist/index.browser.mjs", "dist/index.node.js", "dist/index.node.mjs"];
    const chunks = ["dist/esm/index-CQrg64NA.js", "dist/node/index-BtC_fNPW.js", "dist/types/index-DPeRIREC.js"];
    assert.deepEqual(copies, {
      "@0xbow/privacy-pools-core-sdk@1.5.0": chunks,
      "@zk-kit/groth16@0.3.0": bundles,
      "@zk-kit/groth16@0.5.0": bundles,
    });
  });
});

// @zk-email/helpers takes its fork from GitHub. A repository on this machine stands in for that.
test("@zk-email/helpers keeps its fork from git", async (t) => {
  const project = new Project(t, "npm-11");
  const url = `git+file://${project.scratch}/fork`;
  project.write({
    "package.json": {},
    "../fork/package.json": { name: "snarkjs", version: "0.7.0" },
    "../fork/index.js": "exports.readsChunks = true;",
    "application.js": `const path = require.resolve("snarkjs", { paths: ["node_modules/@zk-email/helpers"] });
      console.log(require(path).readsChunks ?? false);`,
  });
  project.env.npm_config_ignore_scripts = "true";
  await project.run(`
    (cd ../fork; git init -q; git add .; git -c user.name=test -c user.email=test@localhost commit -qm fork)
    tar -xzf "$(npm pack --silent @zk-email/helpers@6.4.2)"
    (cd package; npm pkg delete dependencies; npm pkg set "dependencies.snarkjs=${url}")
    tar -czf helpers.tgz --remove-files package
    npm install ./helpers.tgz`);
  assert.equal(await project.node("application.js"), true);

  const { stdout } = await project.run(project.steps().slice(0, -1).join("\n"));
  await project.reinstallElsewhere();
  assert.equal(await project.node("application.js"), true);
  assert.ok(stdout.includes(`@zk-email/helpers@6.4.2 asks for snarkjs ${url}, and keeps it`), stdout);
  assert.deepEqual((await project.check(3)).steps, []);
});
