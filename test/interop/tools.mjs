// Running zkp, checks as tests of node:test, and paths below the scratch folder.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { existsSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { jsonIn, scratchFolder, toJson, top } from "../harness/files.mjs";
import { compileInto, compileTextInto, endCurves, zkpProgram } from "../harness/programs.mjs";

// The folder test/interop.
export const here = join(top, "test/interop");

if (!existsSync(zkpProgram)) throw new Error(`there is no ${zkpProgram}; build it, or set ZKP`);

let folder = "";
export const file = (name) => join(folder, name);
export const readJson = (name) => jsonIn(file(name));

// Writes bytes, text or JSON to the scratch folder, and returns the path.
export function saved(name, content) {
  writeFileSync(file(name), typeof content === "string" || ArrayBuffer.isView(content) ? content : toJson(content));
  return file(name);
}

// A circuit of circuits/.
export const circuitPath = (name) => join(here, "circuits", `${name}.circom`);

// These compile into the scratch folder.
export const compileCircuit = (name, ...options) => compileInto(folder, circuitPath(name), ...options);
export const compileText = (name, source, ...options) => compileTextInto(folder, name, source, ...options);

// Gives a compiled circuit a development key.
export function withKey(circuit) {
  zkpOk("groth16", "setup", circuit.r1cs, circuit.zkey);
  return circuit;
}

// A link to zkp that has the name snarkjs.
export function linkNamedSnarkjs() {
  if (!existsSync(file("snarkjs"))) symlinkSync(zkpProgram, file("snarkjs"));
  return file("snarkjs");
}

// Arguments that name files of the scratch folder are given by file().
export function zkp(...args) {
  const result = spawnSync(zkpProgram, args, { encoding: "utf8" });
  if (result.error) throw result.error;
  return result;
}
// With the kernels that `name` says, or nothing if this CPU cannot run them.
export function zkpWithKernels(name, ...args) {
  const result = spawnSync(zkpProgram, args, { encoding: "utf8", env: { ...process.env, ZKP_KERNELS: name } });
  if (result.error) throw result.error;
  if (result.stderr.includes("this one lacks it")) return null;
  assert.equal(result.status, 0, `zkp ${args.join(" ")}: ${result.stderr}`);
  return result;
}
export function zkpOk(...args) {
  const result = zkp(...args);
  assert.equal(result.status, 0, `zkp ${args.join(" ")}: ${result.stderr}`);
  return result.stdout;
}
export function zkpRefuses(cause, ...args) {
  const { status, stderr } = zkp(...args);
  assert.notEqual(status, 0, `zkp ${args.join(" ")}`);
  assert.match(stderr, cause, `zkp ${args.join(" ")}: ${stderr}`);
  return status;
}
// Runs the body, which may be asynchronous, with the variable that lets programs use unsafe keys.
export function withInsecureSetup(body) {
  const reset = () => delete process.env.ZKP_ALLOW_INSECURE_SETUP;
  process.env.ZKP_ALLOW_INSECURE_SETUP = "true";
  let result;
  try {
    result = body();
  } finally {
    if (!(result instanceof Promise)) reset();
  }
  return result instanceof Promise ? result.finally(reset) : result;
}
// The exit status of a command, with the members of its report.
export function reportOf(...words) {
  const { status, stdout } = zkp(...words, "--json");
  return { status, ...JSON.parse(stdout) };
}
export const kindsOf = ({ findings }) => findings.map(({ kind }) => kind);
// What a command prints for programs.
export const zkpJson = (...args) => JSON.parse(zkpOk(...args, "--json"));

// Lets Node notice which connections a server has closed while a program ran: fetch() would send its request over one of
// them. Node reads its sockets after the first callback, and calls the second one after that.
const noticeClosedConnections = () => new Promise((resolve) => setImmediate(() => setImmediate(resolve)));

let suite; // the test of node:test that runChecks() has started

// Runs the body as a subtest.
export async function check(what, body) {
  await noticeClosedConnections();
  await suite.test(what, () => body());
}

export const skip = (what) => console.log(`SKIPPED ${what}`);

// Runs the body with a new scratch folder.
export async function inScratchFolder(body) {
  folder = scratchFolder();
  await body().finally(endCurves);
}

// Runs the body, which calls check(), as a test in a scratch folder.
export async function runChecks(name, body) {
  await test(name, (t) => {
    suite = t;
    return inScratchFolder(body);
  });
  // A check that has failed may have left a server or a browser behind, which would keep the process alive.
  setTimeout(() => {
    console.log(`FAILED ${name}: the process does not end, because of ${process.getActiveResourcesInfo()}`);
    process.exit(1);
  }, 60_000).unref();
}
