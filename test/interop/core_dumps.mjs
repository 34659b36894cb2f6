// Checks whether the kernel would write a core dump of a running program.
import { strict as assert } from "node:assert";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, statSync } from "node:fs";
import { open } from "node:fs/promises";
import { dirname, join } from "node:path";
import { testdata } from "../harness/files.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import { file } from "./tools.mjs";
import { witness } from "./unsafe_keys.mjs";

// If a process forbids core dumps, its files in /proc belong to user 0 and group 0.
// To see that difference as root, the test runs the program in another group.
async function isDumpable([program, ...words], variables) {
  const files = [testdata("product.zkey"), file("witness.pipe"), file("proof.json"), file("public.json")];
  const gid = process.getuid() === 0 ? 65534 : undefined;
  const child = spawn(program, [...words, ...files], { gid, env: { ...process.env, ...variables }, stdio: "ignore" });
  const exited = once(child, "exit");
  const pipe = await open(file("witness.pipe"), "w"); // This waits until the program opens its witness.
  const owner = statSync(`/proc/${child.pid}/status`);
  await pipe.writeFile(readFileSync(witness));
  await pipe.close();
  assert.deepEqual(await exited, [0, null]);
  return owner.uid !== 0 || owner.gid !== 0;
}

export async function checkCoreDumps() {
  execFileSync("mkfifo", [file("witness.pipe")]);
  for (const command of [[zkpProgram, "groth16", "prove"], [join(dirname(zkpProgram), "prover")]]) {
    assert.equal(await isDumpable(command, { ZKP_CORE_DUMPS: "" }), false, command[0]);
    assert.equal(await isDumpable(command, { ZKP_CORE_DUMPS: "true" }), true, command[0]);
  }
}
