// The functions that run the program zkp, and the readers beside them. test/interop compares their results with snarkjs.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { appendFileSync, cpSync, mkdirSync, readdirSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { scratchFolder, testdata } from "../../../test/harness/files.mjs";
import { powersOfTau, provePrivately, r1cs, wtns, zKey } from "../dist/node.js";
import { dist, program, runScript, verificationKey, withProgram, withWasm, zkey } from "./native.mjs";
import { product } from "./product.mjs";

const folder = scratchFolder();
const temporary = join(folder, "tmp");
mkdirSync(temporary);
Object.assign(process.env, { ZKP_PROGRAM: program, TMPDIR: temporary });

const mem = () => ({ type: "mem" });

/** A test for the program zkp, and one for WebAssembly. */
function testBoth(name, body) {
  test(name, withProgram, body);
  test(`${name}, in WebAssembly`, withWasm, async () => {
    const before = process.env.ZKP_WASM;
    process.env.ZKP_WASM = "true";
    await body().finally(() => (process.env.ZKP_WASM = before ?? "false"));
  });
}

/** Runs `body` with a program that notes what it gets, and then becomes zkp. */
async function watched(body) {
  const notes = (name) => join(folder, name);
  const script = `#!/bin/sh
    printf '%s\\n' "$@" >"${notes("arguments")}"; printf %s "$ZKP_ENTROPY" >"${notes("entropy")}"
    ls -lL /dev/fd/ "$TMPDIR"/* | grep '^-' >"${notes("files")}"
    exec "${program}" "$@"`;
  writeFileSync(notes("watcher"), script, { mode: 0o755 });
  process.env.ZKP_PROGRAM = notes("watcher");
  await body().finally(() => (process.env.ZKP_PROGRAM = program));
  return Object.fromEntries(["arguments", "entropy", "files"].map((name) => [name, readFileSync(notes(name), "utf8")]));
}

test("entropy reaches zkp, but not in its arguments", withProgram, async () => {
  const contribute = (entropy) => watched(() => zKey.contribute(zkey, mem(), "Ann", entropy));
  const seen = [];
  for (const entropy of ["open sesame", "open sesame\0!", "x".repeat(2 ** 20), Uint8Array.of(0, 255), 7]) {
    const notes = await contribute(entropy);
    assert.match(notes.entropy, /^[0-9a-f]{128}$/);
    assert.ok(!notes.arguments.includes("sesame") && !notes.arguments.includes(notes.entropy));
    seen.push(notes.entropy);
  }
  assert.equal(new Set(seen).size, seen.length);
  assert.equal((await contribute(undefined)).entropy, "");
});

test("each command that contributes reads ZKP_ENTROPY", withProgram, () => {
  const commands = ["zkey contribute", "zkey bellman contribute", "powersoftau contribute", "powersoftau challenge contribute"];
  for (const command of commands) assert.match(execFileSync(program, [...command.split(" "), "--help"]).toString(), /ZKP_ENTROPY/);
});

test("a witness in memory is in no file", withProgram, async () => {
  const witness = readFileSync(testdata("product.wtns"));
  const { files } = await watched(async () => assert.equal(await wtns.check(testdata("product.r1cs"), witness), true));
  assert.equal(files, "");
});

testBoth("names may look like options, and relative paths survive a chdir()", async () => {
  const before = process.cwd();
  process.chdir(folder);
  writeFileSync("-e=a 'b'.zkey", readFileSync(zkey));
  const call = zKey.beacon("-e=a 'b'.zkey", "-", "--help", "0a", 10);
  process.chdir(before);
  assert.equal((await call).length, 64);
  assert.ok(readFileSync(join(folder, "-")).includes("--help"));
});

testBoth("a file in memory can be the input and the output of a call", async () => {
  const key = { type: "mem", data: new Uint8Array(readFileSync(zkey)) };
  await zKey.contribute(key, key);
  assert.equal(key.data.constructor, Uint8Array);
  assert.notDeepEqual((await zKey.exportVerificationKey(key)).vk_delta_2, JSON.parse(verificationKey).vk_delta_2);
});

testBoth("what is no verdict is an error that names the file, and leaves nothing", async () => {
  const [ptau, constraints, output] = [testdata("product.ptau"), testdata("product.r1cs"), mem()];
  for (const [call, message] of [
    [() => powersOfTau.verify(join(folder, "absent.ptau")), /absent\.ptau/],
    [() => powersOfTau.verify(zkey), /product\.zkey/],
    [() => powersOfTau.verify(readFileSync(zkey)), /the file in memory/],
    [() => zKey.newZKey(constraints, zkey, output), /product\.zkey/],
    [() => zKey.newZKey(constraints, ptau, join(folder, "absent/key.zkey")), /absent/],
    [() => zKey.newZKey(constraints, ptau, "/dev/full"), /\/dev\/full/],
    [() => zKey.beacon(zkey, "/dev/full", "", "0a", 10), /\/dev\/full/],
    [() => wtns.check(constraints, join(folder, "absent.wtns")), /absent\.wtns/],
    [() => powersOfTau.newAccumulator("bn128", 99, output), /99/],
  ]) {
    await assert.rejects(call, { code: "native", message });
  }
  await assert.rejects(powersOfTau.newAccumulator(undefined, 2, output), /want a curve/);
  assert.deepEqual([output, readdirSync(temporary)], [mem(), []]);
});

testBoth("the logger gets what zkp says, and its error ends the call", async () => {
  const lines = [];
  const logger = { info: (line) => lines.push(line), warn: (line) => lines.push(`warn ${line}`) };
  const files = ["product.r1cs", "product.ptau", "product_0000.zkey"].map(testdata);
  assert.equal(await zKey.verifyFromR1cs(...files, logger), true);
  assert.match(lines[0], /^warn .*anyone can forge proofs/);
  assert.match(lines[1], /^Circuit Hash: (\s+[0-9a-f]{8}){16}$/);
  await assert.rejects(zKey.verifyFromR1cs(...files, { warn: () => assert.fail("of the logger") }), /of the logger/);
});

test("a caller that is killed leaves no copy of a key in memory", withProgram, () => {
  const [killer, seen, left] = ["killer", "seen", "left"].map((name) => join(folder, name));
  mkdirSync(left);
  writeFileSync(killer, `#!/bin/sh\ncat /dev/fd/3 >${seen}\nkill -9 $PPID\n`, { mode: 0o700 });
  const script = `require(${JSON.stringify(join(dist, "cjs/node.js"))}).zKey.exportJson(Buffer.from("key"));`;
  assert.equal(spawnSync(process.execPath, ["-e", script], { env: { ZKP_PROGRAM: killer, TMPDIR: left } }).signal, "SIGKILL");
  assert.equal(readFileSync(seen, "utf8"), "key");
  assert.equal(readdirSync(left, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile()).length, 0);
});

test("a program that ends without a report gives no verdict, and its error has none of its events", withProgram, () => {
  const broken = join(folder, "broken");
  const script = 'console.log(await zkp.powersOfTau.verify("a.ptau").catch((error) => error.message));';
  for (const [body, message] of [
    ["exit 0", /ended with status 0, and gave no report\n$/],
    ["echo no library >&2; exit 127", /ended with status 127, and gave no report\nno library\n$/],
    [`printf '{"type":"log","message":"secret"}\\n{"type":"log","message":"sec' >&2; kill -9 $$`, /signal SIGKILL, and gave no report\n$/],
  ]) {
    writeFileSync(broken, `#!/bin/sh\n${body}`, { mode: 0o700 });
    assert.match(runScript(script, { env: { ZKP_PROGRAM: broken } }).stdout, message);
  }
  assert.match(runScript(script, { env: { ZKP_PROGRAM: join(folder, "missing") } }).stdout, /ENOENT/);
});

test("without zkp and WebAssembly, the error says what to install", () => {
  const main = join(folder, "node.cjs");
  cpSync(join(dist, "cjs/node.js"), main);
  const { stdout } = runScript('await zkp.zKey.exportJson("a").catch((error) => console.log(error.code, error.message));', { main });
  assert.match(stdout, /^no_prover `zkey export` needs Node, and there the program zkp.*@zkp-network/);
});

test("private proving reads a key as Windows saves it, and refuses other proof systems before it sends anything", async () => {
  const verification_key = join(folder, "plonk.json");
  const operators = ["A", "E", "I"].map((name) => ({ name, url: `unused:${name}`, inputs_key: `${name.repeat(43)}=` }));
  const circuit = { wasm: product.wasm, r1cs: testdata("product.r1cs"), zkey: `sha256:${"0".repeat(64)}`, verification_key };
  const [plain, marked] = ["", "\ufeff"].map((mark) => `${mark}{"protocol": "plonk"}\r\n`);
  for (const content of [plain, marked, Buffer.from(marked, "utf16le"), Buffer.from(marked, "utf16le").swap16()]) {
    writeFileSync(verification_key, content);
    const call = provePrivately({ operators, circuits: { circuit } }, "circuit", { x: 1, y: 2 });
    await assert.rejects(call, { code: "invalid_argument", message: /only for Groth16.*PLONK/ });
  }
});

test("the verification key is found behind 4 GiB", async () => {
  // A section of zeros, which takes no space on disk, before the others.
  const [whole, gap, path] = [readFileSync(zkey), 2 ** 32 + 5, join(folder, "large.zkey")];
  const head = Buffer.concat([whole.subarray(0, 12)], 24);
  head.writeUInt32LE(whole.readUInt32LE(8) + 1, 8);
  head.writeBigUInt64LE(BigInt(gap), 16);
  writeFileSync(path, head);
  truncateSync(path, head.length + gap);
  appendFileSync(path, whole.subarray(12));
  assert.deepEqual(await zKey.exportVerificationKey(path), JSON.parse(verificationKey));
});

test("a damaged .r1cs gives a result, or an error about the file", async () => {
  const whole = readFileSync(testdata("product.r1cs"));
  const damaged = Array.from(whole, (_, at) => [whole.subarray(0, at), Buffer.from(whole).fill(0xff, at, at + 1)]).flat();
  let refused = 0;
  for (const bytes of damaged.slice(1)) {
    await r1cs.exportJson(bytes).catch((error) => {
      assert.match(error.message, /\.r1cs file/);
      ++refused;
    });
  }
  assert.ok(refused > whole.length, `${refused} were refused`);
});

test("pages render contracts, and load EJS only for that", async () => {
  assert.ok(!readFileSync(join(dist, "browser.js"), "utf8").includes("escapeXML"));
  assert.ok(readFileSync(join(dist, "ejs.js"), "utf8").includes("escapeXML"));
  const page = await import("../dist/browser.js");
  const groth16 = "<% for (const point of IC) { %><%= point.length %><% } %> <%= '<' %>";
  assert.equal(await page.zKey.exportSolidityVerifier(readFileSync(zkey), { groth16 }), "33 &lt;");
});
