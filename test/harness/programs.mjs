// The programs that the tests in JavaScript run: zkp, and the circom and snarkjs of test/interop.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { promises, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, join, resolve } from "node:path";

import { jsonIn, testdata, top } from "./files.mjs";

export const zkpProgram = resolve(process.env.ZKP || join(top, "build/release/bin/zkp"));
/** Loads a package of test/interop. */
export const interop = createRequire(join(top, "test/interop/"));
const packages = join(top, "test/interop/node_modules");
export const realSnarkjs = join(packages, "snarkjs");
export const snarkjsCommand = [process.execPath, join(realSnarkjs, "build/cli.cjs")];

// snarkjs leaves a file open when it refuses it, and Node throws when it collects such a handle. So these handles are kept.
const { open } = promises;
const handlesOfSnarkjs = [];
promises.open = (...args) => {
  const handle = open(...args);
  if (new Error().stack.split("\n")[2]?.includes("fastfile")) handlesOfSnarkjs.push(handle);
  return handle;
};

/** Compiles NAME.circom into the folder. Returns the paths of circom's files, and one for the circuit's key. */
export function compileInto(folder, path, ...options) {
  const quickStart = ["--no-wasm-tier-up", "--no-wasm-dynamic-tiering"]; // Optimising circom takes longer than running it.
  const libraries = ["", "circomlib/circuits", "@zk-kit/binary-merkle-root.circom/src"].map((name) => realpathSync(join(packages, name)));
  const words = [path, "--r1cs", "--wasm", "--sym", "-o", folder, ...libraries.flatMap((library) => ["-l", library]), ...options];
  const result = spawnSync(process.execPath, [...quickStart, "circom2/cli.js", ...words], { encoding: "utf8", cwd: packages });
  assert.equal(result.status, 0, `circom: ${result.stdout}${result.stderr}`);
  const name = basename(path, ".circom");
  const [r1cs, wasm, sym, zkey] = [".r1cs", `_js/${name}.wasm`, ".sym", ".zkey"].map((ending) => join(folder, name + ending));
  return { r1cs, wasm, sym, zkey };
}

/** Does the same for the text of a circuit. */
export function compileTextInto(folder, name, source, ...options) {
  writeFileSync(join(folder, `${name}.circom`), source);
  return compileInto(folder, join(folder, `${name}.circom`), ...options);
}

const templatesIn = (folder, system) => ({ [system]: readFileSync(join(folder, `verifier_${system}.sol.ejs`), "utf8") });
/** The second argument of zKey.exportSolidityVerifier(). */
export const ourTemplates = (system) => templatesIn(join(top, "api/solidity"), system);
export const theirTemplates = (system) => templatesIn(join(realSnarkjs, "templates"), system);

/** Ends the threads of snarkjs' curves, which would keep the process alive. */
export async function endCurves() {
  for (const curve of [globalThis.curve_bn128, globalThis.curve_bls12381]) await curve?.terminate();
}

let firstCurve;
/** `key` is a verification key or its path. */
export async function assertSnarkjsAccepts({ proof, publicSignals }, key = testdata("verification_key.json")) {
  // Two first calls of snarkjs at once would each start threads, and those of one would never end.
  await (firstCurve ??= interop("snarkjs").curves.getCurveFromName("bn128"));
  const points = typeof key === "string" ? jsonIn(key) : key;
  assert.equal(await interop("snarkjs")[points.protocol].verify(points, publicSignals, proof), true, "snarkjs refuses the proof");
}
