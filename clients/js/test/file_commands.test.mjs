// The commands for files in WebAssembly, as a program. test/interop/tutorial.mjs can also run with it in place of zkp.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import { scratchFolder, sectionsOf, testdata, withSections } from "../../../test/harness/files.mjs";
import { dist, program, withProgram, withWasm, zkey } from "./native.mjs";

const script = join(dist, "cjs/zkp.cjs");
const folder = scratchFolder();
const withBoth = { skip: withWasm.skip || withProgram.skip };
const onUnix = { skip: withWasm.skip || (process.platform === "win32" && "it is about Unix") };
const [r1cs, ptau, wasm, wtns] = ["r1cs", "ptau", "wasm", "wtns"].map((kind) => testdata(`product.${kind}`));
const verificationKey = testdata("verification_key.json");
const input = '{"x": 3, "y": 5}';

/** Starts commands in a new folder. `command` is the program and its first arguments. */
function workplace(command = [process.execPath, script]) {
  const cwd = fs.mkdtempSync(join(folder, "in "));
  const run = (args, options) => {
    const { status, stdout, stderr } = spawnSync(command[0], [...command.slice(1), ...args], { cwd, ...options });
    return { status, stdout: stdout.toString("latin1"), stderr: stderr.toString() };
  };
  const succeed = (args, options) => {
    const { status, stdout, stderr } = run(args, options);
    assert.equal(status, 0, stderr);
    return stdout;
  };
  const path = (name) => join(cwd, name);
  const files = () => Object.fromEntries(fs.readdirSync(cwd).map((name) => [name, fs.readFileSync(path(name))]));
  return { cwd, run, succeed, path, files };
}

test("keys have the bytes of snarkjs' keys, and give valid proofs", withWasm, () => {
  const { succeed, files } = workplace();
  succeed(["groth16", "setup", r1cs, ptau, "a key ü.zkey"]);
  assert.deepEqual(files(), { "a key ü.zkey": fs.readFileSync(testdata("product_0000.zkey")) });
  succeed(["g16f", "-", wasm, zkey], { input });
  assert.match(succeed(["g16v", verificationKey]), /^OK/);
});

test("outputs, messages and exit statuses are those of zkp", withBoth, () => {
  const references = ["--reference", wtns, "--reference", "-"];
  const lines = [
    ["powersoftau", "new", "bn128", "5", "0.ptau"],
    ["powersoftau", "beacon", "0.ptau", "1.ptau", "0a0b", "17", "-n=Ann\\Zoë"],
    ["powersoftau", "prepare", "phase2", "1.ptau", "2.ptau"],
    ["powersoftau", "verify", "2.ptau"],
    ["plonk", "setup", r1cs, "2.ptau", "plonk.zkey"],
    ["zkey", "beacon", zkey, "next.zkey", "0c", "10"],
    ["zkey", "export", "verificationkey", "next.zkey", "/dev/stdout"],
    ["zkey", "prepare", zkey, "-o", "cache", "--wasm", wasm, ...references],
    ["zkey", "prepare", zkey, "-o", "refused", "--reference", "-"],
    ["r1cs", "print", r1cs, testdata("product.sym")],
    ["groth16", "verify", "absent.json"],
    ["groth16", "prove", ptau, wtns],
    ["zkey", "beacon", "next.zkey", "./next.zkey", "0c", "10"],
    ["wtns", "export", "json", wtns, "2.ptau"],
    ["wtns", "export", "json", wtns, "absent/witness.json"],
    ["r1cs", "inf"],
  ];
  const [ours, theirs] = [workplace(), workplace([program])];
  const withoutProgress = (result) => ({ ...result, stderr: result.stderr.replace(/^.*\[[#-]{20}\].*\n/gm, "") });
  for (const line of lines) {
    const resultOf = ({ run }) => withoutProgress(run(line, { input }));
    assert.deepEqual(resultOf(ours), resultOf(theirs), line.join(" "));
  }
  assert.deepEqual(ours.files(), theirs.files());
  assert.ok(ours.files().cache);
});

test("the check of a circuit writes what zkp writes, and removes earlier evidence", withBoth, () => {
  const sections = sectionsOf(fs.readFileSync(r1cs));
  sections.get(1).writeUInt32LE(0, sections.get(1).length - 4); // The header ends with the number of constraints.
  const unconstrained = withSections("r1cs", 1, [...sections.set(2, Buffer.alloc(0))]);
  const [ours, theirs] = [workplace(), workplace([program])].map(({ run, path }) => {
    fs.mkdirSync(path("old"));
    fs.writeFileSync(path("old/finding-9-not_unique-a.wtns"), "");
    fs.writeFileSync(path("product.r1cs"), unconstrained);
    for (const name of ["product.sym", "product.circom"]) fs.copyFileSync(testdata(name), path(name));
    const results = ["old", "new/folder"].map((to) => run(["r1cs", "check", "product.r1cs", "--output", to, "--sarif", "log.sarif"]));
    const evidence = ["old", "new/folder"].map((folder) => fs.readdirSync(path(folder)).sort());
    return { results, evidence, log: fs.readFileSync(path("log.sarif"), "utf8") };
  });
  assert.deepEqual(ours, theirs);
  assert.deepEqual(ours.evidence[0], ours.evidence[1]);
  assert.ok(ours.evidence[0].includes("finding-1-not_unique-b.wtns"));
  assert.match(ours.log, /"uri": "product\.circom"/);
});

test("a witness goes through pipes", withWasm, () => {
  const { succeed } = workplace();
  const witness = Buffer.from(succeed(["wtns", "calculate", wasm, "/dev/stdin", "-"], { input }), "latin1");
  assert.match(succeed(["wtns", "export", "json", "-", "/dev/stdout"], { input: gzipSync(witness) }), /"1",\s+"48"/);
});

test("an output follows a link, and only its owner can read a witness", onUnix, () => {
  const { succeed, path } = workplace();
  fs.symlinkSync("real.wtns", path("link.wtns"));
  succeed(["wtns", "calculate", wasm, "-", "link.wtns"], { input });
  assert.equal(fs.statSync(path("real.wtns")).mode & 0o777, 0o600);
});

test("it unpacks gzip in several parts, and says what it cannot unpack", withWasm, () => {
  const { run, succeed, path } = workplace();
  const key = fs.readFileSync(testdata("product_fflonk.zkey"));
  const packed = Buffer.concat([gzipSync(key.subarray(0, 999)), gzipSync(key.subarray(999))]);
  const exportKey = (bytes) => {
    fs.writeFileSync(path("key"), bytes);
    return ["zkey", "export", "verificationkey", "key", "-"];
  };
  assert.equal(succeed(exportKey(packed)), succeed(exportKey(key)));
  assert.match(run(exportKey(packed.subarray(0, -20))).stderr, /gzip.*is incomplete/);
  assert.match(run(exportKey(Buffer.from(packed).fill(0, 40, 400))).stderr, /gzip.*is damaged/);
  assert.match(run(exportKey(Buffer.from("fd377a585a000004e6d6b446", "hex"))).stderr, /xz.*unpack it first/);
});

test("what it cannot do is an error that names the program zkp", withWasm, () => {
  const { run, path } = workplace();
  fs.copyFileSync(zkey, path("large.zkey"));
  fs.truncateSync(path("large.zkey"), 2 ** 32 + fs.statSync(zkey).size); // in 32 bits, it has the right size
  for (const [args, message] of [
    [["groth16", "prove", "large.zkey", wtns], /^zkp: large\.zkey: .*at most 4 GiB.*program zkp/],
    [["proof", "submit", "--help"], /^zkp: `zkp proof` needs the program zkp/],
  ]) {
    const { status, stderr } = run(args);
    assert.match(stderr, message);
    assert.equal(status, 1);
  }
});

test("a signal ends a command, which leaves nothing", onUnix, async () => {
  for (const [signal, ending] of [
    ["SIGINT", [1, null]],
    ["SIGHUP", [null, "SIGHUP"]],
  ]) {
    const { cwd, files } = workplace();
    const watcher = fs.watch(cwd);
    const child = spawn(process.execPath, [script, "zkey", "beacon", zkey, "next.zkey", "0a", "50"], { cwd });
    const ended = once(child, "close");
    await Promise.race([once(watcher, "change"), ended]);
    watcher.close();
    child.kill(signal);
    assert.deepEqual([await ended, files()], [ending, {}]);
  }
});

test("a command ends silently if nobody reads its output", onUnix, async () => {
  const child = spawn(process.execPath, [script, "zkey", "export", "json", zkey, "-"]);
  child.stdout.destroy();
  const [errors, [status]] = await Promise.all([child.stderr.toArray(), once(child, "close")]);
  assert.deepEqual([status, errors.join("")], [141, ""]);
});

// Here, C: is a folder.
test("on Windows, paths have backslashes and drives", onUnix, () => {
  const pretend = 'data:text/javascript,Object.defineProperty(process, "platform", { value: "win32" })';
  const start = `import(${JSON.stringify(pretend)}).then(() => require(process.argv[1]))`;
  const { run, succeed, path } = workplace([process.execPath, "-e", start, "--", script]);
  fs.mkdirSync(path("C:/v1.0"), { recursive: true });
  succeed(["zkey", "beacon", zkey, "C:\\v1.0\\next", "0a", "10", "--name", "a\\b"]);
  assert.ok(fs.readFileSync(path("C:/v1.0/next")).includes("a\\b"));
  assert.match(run(["groth16", "prove", zkey, wtns, "C:\\v1.0\\out", "C:/v1.0/out"]).stderr, /also another output/);
});

test("the commands snarkjs and zkp-network need no program zkp", withWasm, () => {
  const files = [verificationKey, testdata("public.json"), testdata("proof.json")];
  for (const name of ["cli.cjs", "command.cjs"]) {
    const { run } = workplace([process.execPath, join(dist, "cjs", name)]);
    const env = { ZKP_WASM: "true", ZKP_PROGRAM: "absent" };
    const { status, stdout, stderr } = run(["groth16", "verify", ...files], { env });
    assert.deepEqual([status, stderr], [0, ""]);
    assert.match(stdout, name === "cli.cjs" ? /snarkJS.*: OK!\n$/ : /^OK: the proof is valid\n$/);
  }
});
