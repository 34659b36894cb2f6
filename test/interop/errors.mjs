// The reasons and subjects of errors, from the commands and over HTTP. They do not depend on the names of folders.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

import { brokenWitness, top } from "../harness/files.mjs";
import { withDev } from "../harness/network.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import { check, compileText, file, zkpOk } from "./tools.mjs";

const root = () => file("errors");

function run(words) {
  const { status, stdout, stderr } = spawnSync(zkpProgram, words, { cwd: root(), encoding: "utf8" });
  return { status, stdout, stderr };
}

function makeFiles(folder) {
  const path = (name) => join(folder, name);
  const read = (name) => readFileSync(path(name));
  const changed = (name, change) => ((bytes) => (change(bytes), bytes))(read(name));
  mkdirSync(folder, { recursive: true });
  const data = join(top, "test/data");
  for (const name of readdirSync(data).filter((each) => each.includes("."))) copyFileSync(join(data, name), path(name));
  for (const name of ["weigh.wasm", "weigh.r1cs", "weigh.wtns"]) copyFileSync(join(top, "test/data/programs", name), path(name));
  const a = [1, 2, 3, 4, 5, 6];
  const made = {
    "input.json": '{"x": 5, "y": 7}',
    "few.json": '{"x": 5}',
    "large.json": JSON.stringify({ a, b: 256 }),
    "zero.json": '{"x": 5, "y": 0}',
    "other.json": '["1"]',
    "page.zkey": "<html>",
    "short.zkey": read("product.zkey").subarray(0, 900),
    "short.wasm": read("product.wasm").subarray(0, 900),
    "short.gz": gzipSync(read("product.ptau")).subarray(0, 900),
    "wrong.wtns": brokenWitness(path("product.wtns")),
    "curve.r1cs": changed("product.r1cs", (bytes) => (bytes[bytes.indexOf("010000f093f5e143", "hex")] ^= 2)),
    "forged.zkey": changed("product.zkey", (bytes) => (bytes[bytes.lastIndexOf("last") + 5] ^= 1)),
  };
  for (const [name, content] of Object.entries(made)) writeFileSync(path(name), content);
  // Both circuits have the same wires, so only a proof shows that a key belongs to the other one.
  for (const [name, lines] of Object.entries({ divides: "z <-- x \\ y; z * y === x;", adds: "z <== x * y + 1;" })) {
    const template = `template T() { signal input x, y; signal output z; ${lines} }`;
    copyFileSync(compileText(name, `pragma circom 2.0.0; ${template} component main = T();`).wasm, path(`${name}.wasm`));
  }
  zkpOk("groth16", "setup", file("divides.r1cs"), path("divides.zkey"));
  zkpOk("groth16", "setup", path("weigh.r1cs"), path("weigh.zkey"));
  zkpOk("powersoftau", "prepare", "phase2", path("powers6.ptau"), path("6.ptau"));
  zkpOk("powersoftau", "truncate", path("6.ptau"));
  zkpOk("powersoftau", "export", "challenge", path("product.ptau"), path("a.challenge"));
  zkpOk("powersoftau", "challenge", "contribute", "bn128", path("a.challenge"), path("a.response"));
  zkpOk("powersoftau", "new", "bn128", "2", path("new.ptau"));
}

// Each case has a command, whose files have a full stop, and the reason, the subject and the file that its error names.
const CASES = [
  ["wtns check product.r1cs product.wtns"],
  ["zkey verify product.r1cs product.ptau product.zkey"],
  ["powersoftau verify product.ptau"],
  ["groth16 verify verification_key.json public.json proof.json"],
  ["wtns check product.r1cs wrong.wtns", "unsatisfied", "wtns", "wrong.wtns"],
  ["wtns check product.r1cs weigh.wtns", "mismatch", "wtns", "weigh.wtns"],
  ["wtns check product.r1cs absent.wtns", "missing_file", "wtns", "absent.wtns"],
  ["wtns check curve.r1cs product.wtns", "unsupported_curve", "r1cs", "curve.r1cs"],
  ["wtns calculate product.wasm few.json out.wtns", "wrong_input", "inputs", "few.json"],
  ["wtns calculate weigh.wasm large.json out.wtns", "unsatisfied", "inputs", "weigh.wasm"],
  ["wtns calculate divides.wasm zero.json out.wtns", "program_failed", "wasm", "divides.wasm"],
  ["groth16 fullprove input.json product.wasm weigh.zkey p.json s.json", "mismatch", "wasm"],
  ["groth16 fullprove zero.json adds.wasm divides.zkey p.json s.json", "unsatisfied", "inputs"],
  ["audit product.wtns", "wrong_file", undefined, "product.wtns"],
  ["wtns calculate product.wasm absent.json out.wtns", "missing_file", "inputs", "absent.json"],
  ["wtns calculate product.wasm input.json absent/out.wtns", "io_error", undefined, "absent/out.wtns"],
  ["groth16 prove page.zkey product.wtns p.json s.json", "wrong_file", "zkey", "page.zkey"],
  ["groth16 prove short.zkey product.wtns p.json s.json", "damaged_file", "zkey", "short.zkey"],
  ["plonk prove product.zkey product.wtns p.json s.json", "wrong_file", "zkey", "product.zkey"],
  ["groth16 prove product.zkey wrong.wtns p.json s.json", "unsatisfied", "wtns"],
  ["groth16 fullprove input.json product.wasm short.zkey p.json s.json", "damaged_file", "zkey", "short.zkey"],
  ["groth16 verify verification_key.json other.json proof.json", "invalid_proof", "proof"],
  ["groth16 verify proof.json public.json proof.json", "wrong_file", "verification_key", "proof.json"],
  ["groth16 verify verification_key.json input.json proof.json", "wrong_file", "public_signals", "input.json"],
  ["groth16 setup weigh.r1cs product.ptau out.zkey", "too_few_powers", "ptau", "product.ptau"],
  ["plonk setup weigh.r1cs product.ptau out.zkey", "too_few_powers", "ptau", "product.ptau"],
  ["groth16 setup product.r1cs powers6.ptau out.zkey", "unprepared_powers", "ptau", "powers6.ptau"],
  ["powersoftau contribute 6_03.ptau out.ptau", "truncated_powers", "ptau", "6_03.ptau"],
  ["powersoftau verify short.gz", "damaged_file", "ptau", "short.gz"],
  ["powersoftau import response new.ptau a.response out.ptau", "mismatch", "response", "a.response"],
  ["powersoftau new bn128 99 out.ptau", "wrong_arguments"],
  ["zkey verify product.r1cs product.ptau forged.zkey", "invalid_ceremony", "zkey"],
  ["zkey verify product.r1cs product.ptau product_0000.zkey", "unsafe_key", "zkey"],
  ["zkey import bellman product.zkey input.json out.zkey", "wrong_file", "mpcparams", "input.json"],
];

function outcomeIn(folder, command) {
  const words = command.split(" ").map((word) => (word.includes(".") ? `${folder}/${word}` : word));
  const { status, stdout } = run([...words, "--json"]);
  return { status, ...JSON.parse(stdout.replaceAll(`${folder}/`, "FOLDER/")) };
}

async function checkCommands() {
  makeFiles(join(root(), "plain"));
  const plain = CASES.map(([command]) => outcomeIn("plain", command));

  await check("--json gives the reason and the subject of an error, and its message names the file", () => {
    for (const [i, [command, reason, subject, name]] of CASES.entries()) {
      const { status, error } = plain[i];
      assert.deepEqual([status !== 0, error?.reason, error?.subject], [Boolean(reason), reason, subject], command);
      if (name) assert.ok(error.message.startsWith(`FOLDER/${name}: `), `${command}: ${error.message}`);
    }
  });

  await check("commands give the same results in folders that are named like their messages", () => {
    const messages = new Set(plain.flatMap(({ error }) => error?.message.split("\n")[0].replaceAll("FOLDER/", "").slice(0, 200) ?? []));
    const named = [...messages].map((text) => text.replace(/["/]/g, " ")).join("/");
    for (const folder of ["r1cs: zkey: ptau", "response: uncompressed", named]) {
      mkdirSync(join(root(), folder), { recursive: true });
      for (const name of readdirSync(join(root(), "plain"))) copyFileSync(join(root(), "plain", name), join(root(), folder, name));
      for (const [i, [command]] of CASES.entries()) assert.deepEqual(outcomeIn(folder, command), plain[i], command);
    }
  });

  await check("a file whose name is a word of the message is still named", () => {
    copyFileSync(join(root(), "plain/short.zkey"), join(root(), "section"));
    assert.match(run(["zkey", "export", "verificationkey", "section"]).stderr, /^zkp: section: zkey: section \d+ has/);
  });

  await check("--json keeps standard output and standard error for JSON", () => {
    const guide = readFileSync(join(top, "docs/guides/errors.md"), "utf8");
    const [, command, printed] = /```sh\nzkp (.*)\n```\n\n```json\n(.*?)```/s.exec(guide);
    assert.deepEqual(run(command.replace("witness", "plain/product").split(" ")), { status: 1, stdout: printed, stderr: "" });

    writeFileSync(join(root(), "weigh.json"), JSON.stringify({ a: [1, 2, 3, 4, 5, 6], b: 7 }));
    const logged = run(["wtns", "calculate", "plain/weigh.wasm", "weigh.json", "out.wtns", "--json"]);
    assert.deepEqual(JSON.parse(logged.stderr), { type: "log", message: "b is 7" });
    assert.equal(JSON.parse(run(["zkey", "export", "json", "plain/product.zkey", "-", "--json"]).stdout).error.reason, "wrong_arguments");
    const ignored = run(["r1cs", "info", "plain/product.r1cs", "-x", "--json"]);
    assert.deepEqual([ignored.stderr, JSON.parse(ignored.stdout).warnings[0].about], ["", "-x"]);
    assert.equal(JSON.parse(run(["proof", "status", "--json"]).stdout).error.reason, "wrong_arguments");
    assert.equal(outcomeIn("plain", "r1cs info product.r1cs").counts.constraints, 2);
    assert.equal(outcomeIn("plain", "file info product.zkey").sections.length, 10);
    const { calldata } = outcomeIn("plain", "zkey export soliditycalldata public.json proof.json");
    assert.equal(calldata, readFileSync(join(root(), "plain/calldata.txt"), "utf8").trim());
    const { warnings } = outcomeIn("plain", "groth16 prove product_0000.zkey product.wtns p.json s.json");
    assert.deepEqual([warnings[0].reason, warnings[0].about], ["unsafe_key", "FOLDER/product_0000.zkey"]);
  });
}

async function checkNetwork(url) {
  const ask = (...words) => JSON.parse(run([...words, "--url", url, "--json"]).stdout);
  const blameOf = ({ reason, subject }) => [reason, subject];
  await check("problem documents, failed tasks and --json have reasons and subjects", async () => {
    assert.deepEqual(blameOf(await (await fetch(`${url}/api/v1/absent`)).json()), ["unknown_route", undefined]);
    const upload = await fetch(`${url}/api/v1/uploads/00000000-0000-4000-8000-000000000000`);
    assert.equal((await upload.json()).reason, "upload_lost");

    const add = (zkey, ...more) => ask("circuit", "add", "weigh", "--wasm", "plain/weigh.wasm", "--zkey", zkey, ...more);
    assert.deepEqual(blameOf(add("plain/product.zkey").error), ["mismatch", "wasm"]);
    assert.deepEqual(blameOf(add("plain/short.zkey").error), ["damaged_file", "zkey"]);
    assert.equal(add("plain/weigh.zkey").circuit, "weigh@1");
    const addOther = (wasm, zkey) => ask("circuit", "add", "other", "--wasm", `plain/${wasm}`, "--zkey", `plain/${zkey}`);
    assert.deepEqual(blameOf(addOther("product.wasm", "product_0000.zkey").error), ["unsafe_key", "zkey"]);
    assert.deepEqual(blameOf(addOther("short.wasm", "product.zkey").error), ["malformed", "wasm"]);
    assert.equal(addOther("divides.wasm", "divides.zkey").circuit, "other@1");
    const { error } = ask("proof", "submit", "other", "--inputs", "plain/zero.json", "--wait");
    assert.deepEqual(blameOf(error), ["program_failed", "wasm"]);

    const submit = (inputs) => ask("proof", "submit", "weigh", "--inputs", inputs, "--wait").error;
    writeFileSync(join(root(), "few.json"), '{"b": 7}');
    assert.deepEqual(blameOf(submit("few.json")), ["wrong_input", "inputs"]);
    assert.match(submit("few.json").message, /Not all inputs have been set/);
    assert.deepEqual(blameOf(submit("plain/large.json")), ["unsatisfied", "inputs"]);
  });
}

export async function checkErrors() {
  await checkCommands();
  await withDev(file("errors-data"), checkNetwork);
}
