// What the client refuses or keeps private unless it is told otherwise, with each prover.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, cpSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { digestOf, jsonIn, R, scratchFolder, testdata } from "../../../test/harness/files.mjs";
import { dist, inProcess, PROVERS, runScript, withWasm, zkey } from "./native.mjs";
import { product } from "./product.mjs";
import { completed, startServer, task } from "./server.mjs";

const zkp = await import("../dist/node.js");
const read = (name) => jsonIn(testdata(`${name}.json`));
const files = JSON.stringify({ wasm: product.wasm, zkey, first: testdata("product_0000.zkey"), own: testdata("arkworks/own.arkzkey") });

/** Returns for each expression its value, or the reason and the variables of its error. */
function outcomes(expressions, env, before = "") {
  const { stdout, stderr } = runScript(
    `const { wasm, zkey, first, own } = ${files}; const large = { x: ${R + 5n}n, y: 7 }; ${before}
    const describe = (error) => [error.reason, ...new Set(error.message.match(/ZKP_\\w+/g))].join(" ");
    for (const call of [${expressions.map((text) => `async () => ${text}`)}]) console.log(String(await call().catch(describe)));`,
    { env },
  );
  assert.ok(stdout, stderr);
  return stdout.trim().split("\n");
}

for (const [prover, needs, env] of PROVERS) {
  test(`${prover} reduces an input only on request`, needs, () => {
    const calls = (option) => [
      `(await zkp.groth16.fullProve(large, wasm, zkey, null, null, { ${option} })).publicSignals`,
      `(await zkp.groth16.fullProve(large, wasm, zkey, null, { logSetSignal() {}, ${option} })).publicSignals`,
      `(await zkp.groth16.fullProve(large, wasm, zkey, null, null, { timing: "fastest", ${option} })).publicSignals`,
      `{ const wtns = { type: "mem" }; await zkp.wtns.calculate(large, wasm, wtns, { ${option} }); return (await zkp.wtns.exportJson(wtns))[1]; }`,
    ];
    const [refused, reduced] = [Array(4).fill("wrong_input ZKP_REDUCE_INPUTS"), Array(4).fill("178")];
    assert.deepEqual(outcomes([...calls(""), ...calls("reduceInputs: true")], env), [...refused, ...reduced]);
    assert.deepEqual(outcomes([...calls(""), ...calls("reduceInputs: false")], { ...env, ZKP_REDUCE_INPUTS: "yes" }), [
      ...reduced,
      ...refused,
    ]);
    assert.deepEqual(outcomes(calls(""), env, "zkp.configure({ reduceInputs: true });"), reduced);
  });

  test(`${prover} gives no verdict and no verifier for a forgeable key`, needs, () => {
    const before = `const verificationKey = await zkp.zKey.exportVerificationKey(first);
      const { proof, publicSignals } = await zkp.groth16.fullProve({ x: 5, y: 7 }, wasm, first);`;
    const calls = (option) => [
      `zkp.groth16.verify(verificationKey, publicSignals, proof, null, { ${option} })`,
      `zkp.verifyStrict(verificationKey, publicSignals, proof, { ${option} })`,
      `!!(await zkp.exportFor("sui", { verificationKey, ${option} }))`,
      `!!(await zkp.exportFor("sui", { verificationKey: await zkp.zKey.exportVerificationKey(own), ${option} }))`,
      `!!(await zkp.zKey.exportSolidityVerifier(first, { groth16: "any" }, null, { ${option} }))`,
      `!!(await zkp.zKey.exportSolidityVerifier(own, { groth16: "any" }, null, { ${option} }))`,
    ];
    const [refused, allowed] = [Array(6).fill("unsafe_key ZKP_ALLOW_INSECURE_SETUP"), Array(6).fill("true")];
    assert.deepEqual(outcomes([...calls(""), ...calls("allowInsecureSetup: true")], env, before), [...refused, ...allowed]);
    assert.deepEqual(outcomes(calls(""), { ...env, ZKP_ALLOW_INSECURE_SETUP: "1" }, before), allowed);
  });
}

test("a verification key shows that its key had only a beacon", withWasm, async () => {
  const [key, quiet] = [{ type: "mem" }, { warn() {} }];
  await zkp.zKey.beacon(testdata("product_0000.zkey"), key, "", "5eed", 10, quiet);
  const { proof, publicSignals } = await zkp.groth16.prove(key, testdata("product.wtns"), quiet);
  const exported = JSON.parse(JSON.stringify(await zkp.zKey.exportVerificationKey(key, quiet)));
  await assert.rejects(zkp.groth16.verify(exported, publicSignals, proof), { reason: "unsafe_key" });
  await assert.rejects(zkp.verifyStrict(exported, publicSignals, proof), { reason: "unsafe_key" });
});

test("a Number from 2^53 on is refused, also if it is round or inputs are reduced", async () => {
  for (const x of [2 ** 53, 1e18, -1e21, Object(1e18)]) {
    await assert.rejects(zkp.wtns.calculate({ x, y: 1 }, product.wasm, { type: "mem" }, { reduceInputs: true }), /lost digits/);
  }
});

for (const [system, kind] of [
  ["groth16", ""],
  ["plonk", "plonk_"],
  ["fflonk", "fflonk_"],
]) {
  test(`${system}.verify takes one text for each signal, and integers`, inProcess, async () => {
    const [key, proof, errors] = [read(`${kind}verification_key`), read(`${kind}proof`), []];
    const verify = (signals, options) => zkp[system].verify(key, signals, proof, { error: (text) => errors.push(text) }, options);
    for (const signal of ["178", 178, 178n]) assert.equal(await verify([signal]), true);
    for (const signal of ["0178", "0xb2", " 178", "+178", "178\n"]) {
      assert.deepEqual([await verify([signal]), await verify([signal], { lenient: true })], [false, true]);
      assert.match(errors.pop(), /lenient/);
    }
    for (const signals of [[["178"]], { 0: "178", length: 1 }]) assert.equal(await verify(signals), false);
  });
}

test("a witness file is private, and replaces no key", async () => {
  const folder = scratchFolder();
  const [fresh, old, key] = ["new.wtns", "old.wtns", "key"].map((name) => join(folder, name));
  writeFileSync(old, "old");
  chmodSync(old, 0o666);
  for (const path of [fresh, old]) {
    await zkp.wtns.calculate({ x: 5, y: 7 }, product.wasm, path);
    assert.deepEqual(readFileSync(path), readFileSync(testdata("product.wtns")));
    if (process.platform !== "win32") assert.equal(statSync(path).mode & 0o777, 0o600);
  }
  for (const precious of [zkey, testdata("product.ptau")]) {
    cpSync(precious, key);
    await assert.rejects(zkp.wtns.calculate({ x: 5, y: 7 }, product.wasm, key), /does not replace/);
    assert.deepEqual(readFileSync(key), readFileSync(precious));
  }
  assert.equal(readdirSync(folder).length, 3);
});

test("a revoked key warns in each call that returns a task, and nothing about it is stored", async (t) => {
  const state = (process.env.XDG_STATE_HOME = scratchFolder());
  const expiresAt = "2030-01-02T03:04:05Z";
  const revoked = { ...completed, key_revoked: true, expires_at: expiresAt, warnings: [{ pointer: "/circuit_type", detail: "revoked" }] };
  const server = await startServer(({ method, url }) => {
    assert.deepEqual(readdirSync(state), []);
    if (url.startsWith("/api/v1/results")) return { body: { results: [{ cursor: "c", task: revoked }], next_cursor: "c" } };
    if (url.startsWith("/api/v1/proofs/wait")) return { body: { tasks: [revoked], not_found: [] } };
    if (url === "/api/v1/proofs") return { body: { results: [{ task: task("pending") }] } };
    return { body: method === "POST" ? task("pending") : revoked };
  });
  t.after(server.stop);
  const [client, warnings] = [new zkp.Client({ url: server.url }), []];
  const onWarning = (text) => warnings.push(text);
  const results = [
    await client.prove("vote", { x: 1 }, { onWarning }),
    await client.proveWitness("vote", testdata("product.wtns"), { onWarning }),
    (await client.proveMany([{ circuit: "vote", inputs: { x: 1 } }], { onWarning }))[0].value,
    (await (await client.results({ follow: false, onWarning })).next()).value,
  ];
  assert.deepEqual(warnings, Array(4).fill("revoked"));
  assert.deepEqual(
    results.map((result) => [result.keyRevoked, result.expiresAt]),
    Array(4).fill([true, expiresAt]),
  );
});

test("fullProve on a server uses the caller's program if the server has another", async (t) => {
  let digest;
  const server = await startServer(({ method }) => ({
    body: method === "GET" ? { circuit: "vote@1", program_digest: digest } : completed,
  }));
  t.after(server.stop);
  t.after(() => zkp.configure({}));
  zkp.configure({ url: server.url });
  const sent = [];
  for (digest of [digestOf(readFileSync(product.wasm)), digestOf("another program")]) {
    await zkp.groth16.fullProve({ x: 5, y: 7 }, product.wasm, zkey);
    const { body } = server.requests.at(-1);
    sent.push([body.includes('"inputs"'), body.includes(readFileSync(testdata("product.wtns"), "latin1"))]);
  }
  assert.deepEqual(sent, [
    [true, false],
    [false, true],
  ]);
});

test("fullProve on a server registers the caller's program if another one has failed its trial", async (t) => {
  const rejected = { circuit: "vote@1", program_digest: digestOf("another program"), status: "rejected" };
  const registered = { circuit: "vote@2", program_digest: digestOf(readFileSync(product.wasm)), status: "trial" };
  const server = await startServer(({ method, url }) => ({
    body: method === "POST" ? completed : url.includes("sha256") ? rejected : registered,
  }));
  t.after(server.stop);
  t.after(() => zkp.configure({}));
  zkp.configure({ url: server.url });
  await zkp.groth16.fullProve({ x: 5, y: 7 }, product.wasm, zkey);
  assert.equal(server.requests.filter(({ method }) => method === "PUT").length, 1);
  assert.match(server.requests.at(-1).body, /vote@2.*"inputs"|"inputs".*vote@2/s);
});

for (const [way, PATH] of [
  ["the program flock", process.env.PATH],
  ["a name", ""],
]) {
  test(`in WebAssembly, one run at a time prepares an output, with ${way}`, withWasm, async (t) => {
    const cwd = scratchFolder();
    const start = (...words) => spawn(process.execPath, [join(dist, "cjs/zkp.cjs"), "powersoftau", ...words], { cwd, env: { PATH } });
    const finish = async (child) => {
      let text = "";
      child.stderr.on("data", (piece) => (text += piece));
      return [(await once(child, "close"))[0], text];
    };
    assert.equal((await finish(start("new", "bn128", "14", "large.ptau")))[0], 0);
    const slow = start("prepare", "phase2", "large.ptau", "out.ptau");
    t.after(() => slow.kill("SIGKILL"));
    // The notes are opened after the output is locked.
    while (!existsSync(join(cwd, "out.ptau.unfinished.notes"))) await new Promise(setImmediate);
    slow.kill(process.platform === "win32" ? 0 : "SIGSTOP");
    const quick = () => finish(start("prepare", "phase2", testdata("powers6.ptau"), "out.ptau"));
    assert.match((await quick())[1], /another process is working on this file/);
    slow.kill("SIGKILL");
    await once(slow, "close");
    assert.equal((await quick())[0], 0);
  });
}
