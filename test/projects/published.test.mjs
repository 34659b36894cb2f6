// A program outside the clone proves a published circuit in its own process. ZKP_SOURCE is "packages", or "git" for the
// last commit of this clone as a git URL, which compiles for minutes.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";

import { top } from "../harness/files.mjs";
import { assertSnarkjsAccepts } from "../harness/programs.mjs";
import { packages, Project } from "./project.mjs";

const isGit = process.env.ZKP_SOURCE === "git";
const tarballs = join(packages, `zkp-network-{linux-${process.arch}-,}[0-9]*.tgz`);
const source = isGit ? `git+file://${top.replace(/\/$/, "")}` : tarballs;
const circuit = "node_modules/@zk-kit/semaphore-artifacts/semaphore-1";

const APPLICATION = `
  import { groth16 } from "zkp-network";
  const inputs = { secret: 1, merkleProofLength: 0, merkleProofIndex: 0, merkleProofSiblings: [0], message: 2, scope: 3 };
  console.log(JSON.stringify(await groth16.fullProve(inputs, "${circuit}.wasm", "${circuit}.zkey")));
`;

test("Semaphore's circuit, whose proof snarkjs accepts", async (t) => {
  const project = new Project(t, "npm-11");
  project.write({ "package.json": {}, "application.mjs": APPLICATION });
  if (isGit) {
    // The installation compiles, so it gets this machine's emscripten and the compiler's cache.
    project.env.ZKP_EMXX = execFileSync(join(top, "scripts/wasm"), ["--setup"], { encoding: "utf8" }).trim();
    project.env.XDG_CACHE_HOME = process.env.XDG_CACHE_HOME;
  }
  await project.run(`npm install ${source} @zk-kit/semaphore-artifacts@4.13.0`);
  assert.equal((await project.check(0)).proofs.why, "in the process of Node");
  await assertSnarkjsAccepts(await project.node("application.mjs"), project.path(`${circuit}.json`));
  project.env.ZKP_WASM = "true";
  assert.equal((await project.check(0)).proofs.place, "wasm");
  await assertSnarkjsAccepts(await project.node("application.mjs"), project.path(`${circuit}.json`));
});

test("a git URL is not installed where neither the addon nor WebAssembly can be built", { skip: !isGit }, async (t) => {
  const project = new Project(t, "npm-11");
  project.env.ZKP_EMXX = "/absent/em++";
  project.write({ "package.json": {}, "../bin/cmake": "#!/bin/sh\necho 'no compiler' >&2; exit 1" });
  const { stderr } = await project.run(`npm install snarkjs@${source}`, 1);
  assert.match(stderr, /No prover could be built[^]*no compiler[^]*apt install cmake [^]*needs emscripten[^]*scripts\/package --client/);
});
