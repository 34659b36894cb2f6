// The option `timing` in each place. No test measures a time: a uniform witness shows itself by logging nothing.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";

import { jsonIn, testdata } from "../../../test/harness/files.mjs";
import { endCurves, interop } from "../../../test/harness/programs.mjs";
import { addonPath, copyOfKey, dist, inProcess, PROVERS, succeeding, withAddon, zkey } from "./native.mjs";
import { product } from "./product.mjs";
import { completed, problem, startServer } from "./server.mjs";
import { load } from "./source.mjs";

const text = JSON.stringify;
const main = join(dist, "cjs/node.js");
const withLoop = testdata("../../src/bindings/c/testdata/skip.wasm");
const UNIFORM = { timing: "uniform" };
const LOG = "y is 7\n";
const WARNING = /^zkp-network: .*skip\.wasm: the time of the witness program can reveal its inputs.*\n$/;
after(endCurves);

/** Runs a script in which prove() proves a circuit that logs, and whose loop depends on an input. */
function run(script, env, key = zkey) {
  const start = `const [wasm, key, inputs, uniform] = ${text([withLoop, key, { x: 5, y: 7 }, UNIFORM])};
    const prove = (options, file = key) => zkp.groth16.fullProve(inputs, wasm, file, null, null, options);
    const showCode = ({ code }) => console.log(code);`;
  return succeeding(start + script, { env });
}

for (const [place, needs, env] of PROVERS) {
  test(`${place}: the option, configure() and ZKP_TIMING make a call uniform, and warn once of a loop`, needs, () => {
    for (const [script, more] of [
      ["await prove(uniform); await prove(); await zkp.groth16.fullProve(inputs, wasm, key, null, uniform);"],
      ["await prove(); zkp.configure(uniform); zkp.configure({}); zkp.configure({ timing: undefined }); await prove();"],
      ["await prove(); await zkp.groth16.fullProve(inputs, wasm, key, uniform);"],
      ["await prove(); await prove({ timing: 'default' });", { ZKP_TIMING: "uniform" }],
    ]) {
      const { stdout, stderr } = run(script, { ...env, ...more });
      assert.equal(stdout, LOG, script);
      assert.match(stderr, WARNING);
    }
  });

  test(`${place}: a preparation warns if it has too little memory for the .r1cs`, needs, () => {
    const prepare = (memoryBytes) =>
      run(`await zkp.prepareKey(key, ${text({ ...UNIFORM, r1cs: product.r1cs, memoryBytes })});`, env).stderr;
    assert.equal(prepare(2 ** 20), "");
    assert.match(prepare(100), /^zkp-network: .*\.zkey: the \.r1cs was not used: raise the preparation's memory to 1 MiB\n$/);
  });

  test(`${place}: snarkjs accepts uniform proofs of each system and curve`, needs, async () => {
    for (const [curve, system] of [
      ["", ""],
      ["", "plonk"],
      ["", "fflonk"],
      ["bls12381/", ""],
    ]) {
      const key = jsonIn(testdata(`${curve}${system && `${system}_`}verification_key.json`));
      const [wasm, wtns] = ["wasm", "wtns"].map((kind) => text(testdata(`${curve}product.${kind}`)));
      const script = `const { fullProve, prove: fromWitness } = zkp.${key.protocol};
        console.log(JSON.stringify([await fullProve({ x: 5, y: 7 }, ${wasm}, key), await fromWitness(key, ${wtns})]));`;
      const { stdout } = run(script, { ...env, ZKP_TIMING: "uniform" }, testdata(`${curve}product${system && `_${system}`}.zkey`));
      for (const { proof, publicSignals } of JSON.parse(stdout))
        assert.ok(await interop("snarkjs")[key.protocol].verify(key, publicSignals, proof));
    }
  });
}

test("the addon warns of a loop also if the witness fails", withAddon, () => {
  for (const call of ["groth16.fullProve({}, wasm, key, null, null, uniform)", "wtns.calculate({}, wasm, { type: 'mem' }, uniform)"]) {
    const { stdout, stderr } = run(`await zkp.${call}.catch(() => console.log("failed"));`, {});
    assert.equal(stdout, "failed\n");
    assert.match(stderr, WARNING, call);
  }
});

for (const [place, needs, env] of PROVERS) {
  test(`${place}: a uniform cache beside the key makes the first witness uniform, and only "fastest" has a notice`, needs, () => {
    const header = readFileSync(testdata("../../src/statement/timing.h"), "utf8").match(/kFastestTimingNotice =(.*?");/s)[1];
    const notice = header
      .match(/".*"/g)
      .map((part) => JSON.parse(part))
      .join("");
    const key = copyOfKey();
    for (const [timing, stderr, log] of [
      ["default", "", LOG],
      [undefined, `zkp-network: ${notice}\n`, LOG],
      ["uniform", "", ""],
      [undefined, "", ""],
    ]) {
      const prepare = `await zkp.prepareKey(key, ${text({ timing, saveTo: `${key}.prepared` })});`;
      assert.deepEqual(run(prepare.repeat(2), env, key), { stdout: "", stderr });
      assert.equal(run("await prove(); await prove(uniform);", env, key).stdout, log);
    }
  });

  test(`${place}: a key that was prepared as uniform stays so after it has left the memory`, needs, () => {
    const script = `for (const file of [key, require("fs").readFileSync(key)]) { await zkp.prepareKey(file, uniform); await prove({}, file); }`;
    assert.equal(run(script, { ...env, ZKP_CACHE_MB: "0" }).stdout, "");
  });

  test(`${place}: a uniform witness is that of snarkjs`, needs, () => {
    const script = `const file = { type: "mem" }; await zkp.wtns.calculate(inputs, wasm, file, uniform); console.log(file.data.join());`;
    const { stdout, stderr } = run(script, env);
    assert.equal(stdout, `${readFileSync(testdata("product.wtns")).join()}\n`);
    assert.match(stderr, WARNING);
  });
}

test("a worker thread inherits the timing, also if it has other settings", withAddon, () => {
  const inWorker = `const zkp = require(${text(main)}); zkp.configure({}); zkp.groth16.fullProve(...require("worker_threads").workerData);`;
  const { stdout, stderr } = run(`zkp.configure(uniform);
    new (require("worker_threads").Worker)(${text(inWorker)}, { eval: true, workerData: [inputs, wasm, key] });`);
  assert.equal(stdout, "");
  assert.match(stderr, WARNING);
});

test("an unknown timing is an error in each call", () => {
  const script = `const wrong = { timing: "unifrom" };
    const calls = [() => prove(), () => prove(wrong), () => zkp.configure(wrong), () => zkp.prepareKey(key, wrong),
      () => zkp.wtns.calculate(inputs, wasm, { type: "mem" }, wrong), () => zkp.provePrivately({}, "product", inputs, wrong)];
    for (const call of calls) await Promise.resolve().then(call).catch(({ reason }) => console.log(reason));`;
  assert.equal(run(script, { ZKP_TIMING: "Uniform" }).stdout, "wrong_arguments\n".repeat(6));
});

test("a traced witness and a preparation without effect are refused", inProcess, () => {
  const script = `await zkp.groth16.fullProve(inputs, wasm, key, null, { logSetSignal() {} }, uniform).catch(showCode);
    zkp.configure({ url: "http://127.0.0.1:0" });
    await zkp.prepareKey(key, uniform).catch(showCode);`;
  assert.equal(run(script).stdout, "no_prover\n".repeat(2));
});

test('a preparation in idle time has the timing "default" and the program', withAddon, async (context) => {
  const [{ AddonProver }, addon] = [await load("provers/node/addon_prover.ts"), interop(addonPath)];
  let idle;
  const prepareInIdleTime = (...args) => (idle = { key: args[0], program: args[4], ended: addon.prepareInIdleTime(...args) }).ended;
  const limits = { proofsAtOnce: 1, verificationsAtOnce: 1, cacheBytes: 2 ** 30, autoPrepare: true };
  const native = new AddonProver({ ...addon, proofsBeforePreparing: 1, prepareInIdleTime }, limits);
  await native.fullProve('{"x": "2", "y": "5"}', product.wasm, zkey, () => {}, { timing: "fastest" });
  const alive = setInterval(() => {}, 1000); // The preparation does not keep the event loop alive.
  context.after(() => clearInterval(alive));
  await idle.ended;
  assert.deepEqual([addon.checkCache(idle.key), addon.timingOf(idle.key), Boolean(idle.program)], [true, "default", true]);
});

test("a uniform registration sends its timing", async (context) => {
  const body = { circuit: "vote@1", timing: "uniform" };
  const server = await startServer(() => ({ body }));
  context.after(server.stop);
  const client = new (interop(main).Client)({ url: server.url });
  assert.throws(() => new (interop(main).Client)({ url: server.url, ...UNIFORM }), { reason: "wrong_arguments" });
  const register = (options = UNIFORM) => client.register("vote", product.wasm, zkey, options);
  await assert.rejects(register({ timing: "unifrom" }), { reason: "wrong_arguments" });
  assert.equal(await client.timingOf(await register()), "uniform");
  assert.match(server.requests.at(-2).body, /name="timing"\r\n\r\nuniform\r\n/);
});

const inputs = { x: 5, y: 7 };
const largeWitness = Buffer.alloc(9 * 2 ** 20, "wtns");
const valueOf = ([{ value, reason }]) => value ?? Promise.reject(reason);
const SUBMISSIONS = {
  prove: (client, options) => client.prove("vote", inputs, options),
  proveWitness: (client, options) => client.proveWitness("vote", testdata("product.wtns"), options),
  "proveWitness with an upload": (client, options) => client.proveWitness("vote", largeWitness, options),
  proveMany: (client, options) => client.proveMany([{ circuit: "vote", inputs }], options).then(valueOf),
  submit: (client, options) => client.submit("vote", inputs, options),
  submitWitness: (client, options) => client.submitWitness("vote", testdata("product.wtns"), options),
  "groth16.fullProve": (_, options) => interop(main).groth16.fullProve(inputs, product.wasm, zkey, null, null, options),
  "groth16.prove": (_, options) => interop(main).groth16.prove(zkey, testdata("product.wtns"), null, options),
};

/** Starts a gateway for a visitor, who may not look at circuits. It ends each task as `task`, unless it has a `refusal`. */
async function startGateway(context) {
  const gateway = { task: completed };
  const server = await startServer(({ url }) => {
    const { task, refusal } = gateway;
    if (url.includes("/circuits/")) return problem(403, "permission_denied", "");
    if (url.includes("/uploads")) return { body: { upload_id: "u1", part_bytes: 1, missing_parts: [] } };
    if (url.includes("/wait")) return { body: { tasks: [task], not_found: [] } };
    if (url.includes("/proof/")) return url.endsWith(task.task_id) ? { body: task } : problem(404, "not_found", "");
    if (!url.endsWith("/proofs")) return refusal ?? { body: task };
    const errors = refusal?.body.errors.map(({ pointer, detail }) => ({ pointer: `/tasks/0${pointer}`, detail }));
    return { body: { results: [refusal ? { problem: { ...refusal.body, errors } } : { task }] } };
  });
  context.after(server.stop);
  const zkp = interop(main);
  zkp.configure({ url: server.url, key: "zkt_token" });
  context.after(() => zkp.configure({}));
  const lastTask = () => server.requests.findLast(({ url }) => /\/proofs?$/.test(url)).body;
  return Object.assign(gateway, { client: new zkp.Client({ url: server.url }), requests: server.requests, lastTask });
}

function setVariable(context, timing) {
  process.env.ZKP_TIMING = timing;
  context.after(() => delete process.env.ZKP_TIMING);
}

for (const [name, submit] of Object.entries(SUBMISSIONS)) {
  test(`${name}: a visitor's uniform task has the timing, and names no version`, async (context) => {
    const { client, requests, lastTask } = await startGateway(context);
    for (const [variable, timing, isSent] of [
      ["", "uniform", true],
      ["uniform", undefined, true],
      ["uniform", "default", false],
      ["fastest", undefined, false],
    ]) {
      setVariable(context, variable);
      await submit(client, { timing });
      assert.equal(/"timing":"(\w+)"/.exec(lastTask())?.[1], isSent ? "uniform" : undefined);
      assert.match(lastTask(), /"circuit_type":"(vote|sha256:\w+)"/);
    }
    assert.ok(requests.every(({ url }) => !url.includes("/circuits/")));
    await assert.rejects(submit(client, { timing: "unifrom" }), { reason: "wrong_arguments" });
  });

  test(`${name}: a refusal of the timing is known by its status and pointer`, async (context) => {
    const gateway = await startGateway(context);
    for (const [status, code, pointer, expected] of [
      [409, "conflict", "/timing", { code: "no_prover", message: /not available: the cause$/ }],
      [422, "invalid_argument", "/timing", { code: "invalid_argument" }],
      [409, "conflict", "/circuit_type", { code: "conflict" }],
    ]) {
      gateway.refusal = problem(status, code, "", [{ pointer, detail: "the cause" }]);
      await assert.rejects(submit(gateway.client, UNIFORM), { ...expected, status });
      if (name.endsWith("upload")) assert.equal(gateway.requests.at(-1).method, "DELETE");
    }
  });
}

test("a share has no timing", async (context) => {
  const { client, lastTask } = await startGateway(context);
  setVariable(context, "uniform");
  for (const share of [new Uint8Array(4), largeWitness]) {
    await client.proveShare("sha256:00", share, { idempotencyKey: "once" });
    assert.doesNotMatch(lastTask(), /timing/);
  }
});

test("onWarning hears once for each circuit that the time of its witness varies", async (context) => {
  const gateway = await startGateway(context);
  for (const [index, call] of [SUBMISSIONS.prove, SUBMISSIONS.proveWitness, SUBMISSIONS.proveMany].entries()) {
    const [circuit, onWarning] = [`varies@${index}`, context.mock.fn()];
    for (const [varies, count] of [
      [false, 0],
      [true, 1],
      [true, 1],
    ]) {
      gateway.task = { ...completed, circuit, witness_time_varies: varies };
      await call(gateway.client, { ...UNIFORM, onWarning });
      assert.equal(onWarning.mock.callCount(), count);
    }
    assert.match(onWarning.mock.calls[0].arguments[0], new RegExp(`^${circuit}: .*can reveal its inputs`));
  }
});
