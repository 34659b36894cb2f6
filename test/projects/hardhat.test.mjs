// Projects with hardhat-zkit and hardhat-circom, as npm has them, run their own tests with snarkjs and after `switch`.
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";

import { top } from "../harness/files.mjs";
import { interop, realSnarkjs } from "../harness/programs.mjs";
import { Project } from "./project.mjs";

// With CI set, Hardhat sends no telemetry and looks for no news. Without contracts, it downloads no compiler.
const hardhat = "CI=true node_modules/.bin/hardhat";

async function hardhatProject(t, name) {
  const project = new Project(t, "npm-11");
  project.env.XDG_CONFIG_HOME = join(project.scratch, "config");
  await project.install(name);
  cpSync(join(top, "test/projects/hardhat/Factors.circom"), project.path("circuits/Factors.circom"));
  cpSync(join(top, "test/projects/hardhat/wrong_inputs.cjs"), project.path("wrong_inputs.cjs"));
  const snarkjs = `node "${realSnarkjs}/cli.js"`;
  await project.run(`
    mkdir ptau
    ${snarkjs} powersoftau new bn128 8 0.ptau
    ${snarkjs} powersoftau contribute 0.ptau 1.ptau -e=test
    ${snarkjs} powersoftau prepare phase2 1.ptau ptau/powers-of-tau-8.ptau`);
  return project;
}

/** Runs the project's tests, of which there are `count`, and names those that fail. */
async function assertTestsPass(project, count) {
  const { stdout, stderr } = await project.run(`echo null >results.json; ${hardhat} test --no-compile || true`);
  const results = JSON.parse(project.read("results.json"));
  assert.ok(results, stdout + stderr);
  assert.deepEqual(
    results.failures.map(({ fullTitle, err }) => `${fullTitle}: ${err.message}`),
    [],
  );
  assert.equal(results.passes.length, count);
}

describe("Hardhat", { concurrency: 2 }, () => {
  test("hardhat-zkit", async (t) => {
    const project = await hardhatProject(t, "hardhat-zkit");
    project.write({ "../bin/circom": `#!/bin/sh\nexec node "${interop.resolve("circom2/cli.js")}" "$@"\n` });
    // Unless it finds exactly one compiler in this way, hardhat-zkit downloads one.
    assert.equal((await project.run("whereis circom")).stdout, `circom: ${project.scratch}/bin/circom\n`);
    const buildAndTest = async () => {
      await project.run(`${hardhat} zkit make --force`);
      await assertTestsPass(project, 12);
    };
    await t.test("with snarkjs", buildAndTest);
    assert.doesNotMatch((await project.run(project.steps().join("\n"))).stdout, /probably needs/);
    await t.test("after the switch, with the keys of snarkjs", () => assertTestsPass(project, 12));
    await t.test("after the switch, with new keys", buildAndTest);
  });

  test("hardhat-circom", async (t) => {
    const project = await hardhatProject(t, "hardhat-circom");
    project.write({ "circuits/input.json": { factors: [3, 5], offset: 2 } });
    await project.run("cd circuits; cp Factors.circom groth16.circom; cp Factors.circom plonk.circom");
    const buildAndTest = async (contract, plonkProof) => {
      await project.run(`${hardhat} circom`);
      assert.match(project.read("contracts/Groth16Verifier.sol"), contract);
      assert.match(project.read("contracts/PlonkVerifier.sol"), plonkProof);
      await assertTestsPass(project, 7);
    };
    const asBefore = () => buildAndTest(/^contract Verifier /m, /function verifyProof\(bytes /);
    await t.test("with snarkjs", asBefore);

    const steps = project.steps();
    const [change, install, check] = steps.slice(-3);
    const { stdout } = await project.run(steps.slice(0, -1).join("\n"));
    await t.test("after the switch, it keeps its snarkjs and its contracts", async () => {
      await asBefore();
      const named = /hardhat-circom@3.3.2 asks for snarkjs \^0.5.0, and keeps it\n.*PLONK.*\n.*Groth16Verifier/;
      assert.match(stdout, named);
      assert.match((await project.run(check, 3)).stdout, named);
    });
    await t.test("on request, it gets zkp-network", async () => {
      const replaced = await project.run(`${change} --replace hardhat-circom\n${install}\n${check}`);
      // Its Groth16 keys have only a beacon.
      assert.equal(replaced.stdout.match(/^hardhat-circom@3.3.2 probably needs ZKP_ALLOW_INSECURE_SETUP=true: /gm)?.length, 2);
      const refused = await project.run(`${hardhat} circom 2>&1`, 1);
      assert.match(refused.stdout, /ZKP_ALLOW_INSECURE_SETUP/);
      project.env.ZKP_ALLOW_INSECURE_SETUP = "true";
      await buildAndTest(/^contract Groth16Verifier /m, /function verifyProof\(\s*uint256\[24\] /);
    });
  });
});
