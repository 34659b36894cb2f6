// Setups, and circuits and keys in other formats: the same bytes as from snarkjs, and a ceremony in bellman's format in turn with it.
// Needs the files of makeCeremony().
import { strict as assert } from "node:assert";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import * as snarkjs from "snarkjs";
import { testdata } from "../harness/files.mjs";
import { snarkjsCommand, zkpProgram } from "../harness/programs.mjs";
import { check, compileText, file, zkp, zkpOk } from "./tools.mjs";

/** @param {string} ours @param {string} theirs */
const assertSame = (ours, theirs) => assert.ok(fs.readFileSync(file(ours)).equals(fs.readFileSync(file(theirs))), ours);

/** @param {string[]} args */
function runSnarkjs(...args) {
  const [node, program] = snarkjsCommand;
  // snarkjs exits without waiting for a full pipe, and so would lose the end of a long output.
  const output = fs.openSync(file("x-printed"), "w");
  const result = spawnSync(node, [program, ...args], { encoding: "utf8", stdio: ["ignore", output, "pipe"] });
  fs.closeSync(output);
  const printed = fs.readFileSync(file("x-printed"), "utf8");
  assert.equal(result.status, 0, printed + result.stderr);
  return printed;
}

/** The hash that zkp has printed under this title. @param {string} title @param {string} output */
const hashIn = (title, output) => output.split(title)[1].replace(/\s/g, "").slice(0, 128);
/** @param {Uint8Array} hash */
const hex = (hash) => Buffer.from(hash).toString("hex");

// Without private wires, without public signals, and without constraints.
const smallCircuits = {
  open: "template T() { signal input a; a * a === a; } component main {public [a]} = T();",
  closed: "template T() { signal input a, b; a * b === 6; } component main = T();",
  free: "template T() { signal input a; } component main {public [a]} = T();",
};

async function checkSetups() {
  await check("groth16 setup writes the key of snarkjs, also with the least memory", () => {
    for (const limit of [[], ["--memory-mb", "48"]]) {
      zkpOk("groth16", "setup", file("circuit.r1cs"), file("final.ptau"), file("x0.zkey"), ...limit);
      assertSame("x0.zkey", "initial.zkey");
    }
  });
  for (const [name, source] of Object.entries(smallCircuits)) {
    await check(`the smallest circuits have the key, the hash and the parameters of snarkjs: ${name}`, async () => {
      compileText(name, `pragma circom 2.0.0; ${source}`);
      const inputs = [file(`${name}.r1cs`), testdata("product.ptau")];
      const output = zkpOk("groth16", "setup", ...inputs, file(`${name}.zkey`));
      assert.equal(hashIn("Circuit Hash:", output), hex(await snarkjs.zKey.newZKey(...inputs, file("x-theirs.zkey"))));
      assertSame(`${name}.zkey`, "x-theirs.zkey");
      zkpOk("zkey", "export", "bellman", file("x-theirs.zkey"), file("x-ours.mpcparams"));
      await snarkjs.zKey.exportBellman(file("x-theirs.zkey"), file("x-theirs.mpcparams"));
      assertSame("x-ours.mpcparams", "x-theirs.mpcparams");
    });
  }
  await check("a setup that is interrupted or killed leaves the folder as it was", async () => {
    for (const signal of ["SIGINT", "SIGKILL"]) {
      const folder = fs.mkdtempSync(file("interrupted-"));
      const key = join(folder, "key.zkey");
      fs.copyFileSync(file("circuit.zkey"), key);
      const child = spawn(zkpProgram, ["groth16", "setup", file("circuit.r1cs"), "-", key]);
      const exit = once(child, "exit");
      child.stdin.on("error", () => {});
      // The command has opened its output when it reads the powers, which are more than a pipe holds.
      await new Promise((resolve) => child.stdin.write(fs.readFileSync(file("final.ptau")), resolve));
      child.kill(signal);
      child.stdin.end();
      assert.notEqual((await exit)[0], 0);
      assert.deepEqual(fs.readdirSync(folder), ["key.zkey"]);
      assert.ok(fs.readFileSync(key).equals(fs.readFileSync(file("circuit.zkey"))));
    }
  });
}

async function checkTexts() {
  for (const [kind, path] of [
    ["r1cs", file("circuit.r1cs")],
    ["r1cs", file("free.r1cs")],
    ["r1cs", testdata("gates.r1cs")],
    ["zkey", file("open.zkey")],
    ["zkey", file("closed.zkey")],
  ]) {
    await check(`${kind} export json writes the file of snarkjs: ${path.split("/").pop()}`, () => {
      zkpOk(kind, "export", "json", path, file("x-ours.json"));
      runSnarkjs(kind, "export", "json", path, file("x-theirs.json"));
      assertSame("x-ours.json", "x-theirs.json");
    });
  }
  await check("zkey export json has the values of snarkjs for a real circuit", async () => {
    zkpOk("zkey", "export", "json", file("circuit.zkey"), file("x-ours.json"));
    const theirs = await snarkjs.zKey.exportJson(file("circuit.zkey"));
    assert.equal(fs.readFileSync(file("x-ours.json"), "utf8"), JSON.stringify(theirs, null, 1));
  });
  await check("r1cs print prints the lines of snarkjs", () => {
    const theirs = runSnarkjs("r1cs", "print", file("circuit.r1cs")).match(/\[ .*/g) ?? [];
    assert.ok(theirs.length > 500);
    assert.deepEqual(zkpOk("r1cs", "print", file("circuit.r1cs")).trimEnd().split("\n"), theirs);
  });
  await check("file info lists the sections that snarkjs lists, and names the fault of a cut file", () => {
    const sections = (/** @type {string} */ output) => output.split("\n").filter((line) => /^(section|File) /.test(line));
    for (const name of ["initial.zkey", "circuit.r1cs", "final.ptau", "circuit.wtns"]) {
      assert.deepEqual(sections(zkpOk("file", "info", file(name))), sections(runSnarkjs("file", "info", file(name))));
    }
    fs.writeFileSync(file("x-cut"), fs.readFileSync(file("circuit.zkey")).subarray(0, 2000));
    const { status, stdout, stderr } = zkp("file", "info", file("x-cut"));
    assert.equal(status, 1);
    assert.match(stdout, /#4 !!/);
    assert.match(stderr, /cut: section 4 has \d+ bytes left/);
  });
}

async function checkBellman() {
  const { exportBellman, bellmanContribute, importBellman, verifyFromInit } = snarkjs.zKey;
  await check("zkey export bellman writes the file of snarkjs", async () => {
    zkpOk("zkey", "export", "bellman", file("circuit.zkey"), file("0.mpcparams"));
    await exportBellman(file("circuit.zkey"), file("x-theirs.mpcparams"));
    assertSame("0.mpcparams", "x-theirs.mpcparams");
  });
  await check("both contribute in turn, import the same key, and accept it", async () => {
    const output = zkpOk("zkey", "bellman", "contribute", "BN-128", file("0.mpcparams"), "-e=text");
    const curve = await snarkjs.curves.getCurveFromName("bn128");
    const theirHash = await bellmanContribute(curve, file("0.response"), file("2.mpcparams"), "more text");
    fs.writeFileSync(file("2.gz"), gzipSync(fs.readFileSync(file("2.mpcparams"))));
    zkpOk("zkey", "import", "bellman", file("circuit.zkey"), file("2.gz"), file("x-ours.zkey"), "-n=Zoë");
    assert.ok(await importBellman(file("circuit.zkey"), file("2.mpcparams"), file("x-theirs.zkey"), "Zoë"));
    assertSame("x-ours.zkey", "x-theirs.zkey");
    const files = [file("initial.zkey"), file("1.ptau"), file("x-ours.zkey")];
    assert.ok(await verifyFromInit(...files));
    const report = zkpOk("zkey", "verify", "init", ...files);
    assert.equal(hashIn("#2 Zoë:", report), hashIn("Contribution Hash:", output));
    assert.equal(hashIn("#3 Zoë:", report), hex(theirHash));
  });
  await check("files of other ceremonies, kinds and curves are refused", () => {
    for (const [cause, ...args] of [
      [/first key does not match/, "zkvi", file("open.zkey"), file("final.ptau"), file("circuit.zkey")],
      [/another ceremony/, "zkib", file("open.zkey"), file("2.mpcparams"), file("no.zkey")],
      [/want parameters .* got a proving key/, "zkbc", "bn128", file("circuit.zkey"), file("no")],
      [/only the curves BN254/, "zkbc", "bls12377", file("0.mpcparams"), file("no")],
      [/for another curve than BLS12-381/, "zkbc", "bls12381", file("0.mpcparams"), file("no")],
    ]) {
      assert.match(zkp(...args).stderr, cause);
    }
  });
}

async function checkOtherSystems() {
  await check("commands for Groth16 alone say that a key is for PLONK, and file info shows it", async () => {
    const [key, out] = [file("x-plonk.zkey"), file("no.zkey")];
    await snarkjs.plonk.setup(testdata("product.r1cs"), file("final.ptau"), key);
    assert.match(zkpOk("file", "info", key), /Protocol: +plonk/);
    for (const args of [
      ["zkc", key, out],
      ["zkb", key, out, "01", "10"],
      ["zkv", file("circuit.r1cs"), file("final.ptau"), key],
      ["zkvi", key, file("final.ptau"), file("circuit.zkey")],
      ["zkeb", key, file("no")],
      ["zkej", key, file("no")],
      ["zkib", key, file("0.mpcparams"), out],
      ["zkey", "prepare", key],
    ]) {
      assert.match(zkp(...args).stderr, /want a key for Groth16, got one for PLONK/, args[0]);
    }
  });
}

export async function checkExports() {
  await checkSetups();
  await checkTexts();
  await checkBellman();
  await checkOtherSystems();
}
