// The option `timing` in each place. No test measures a time: a uniform witness shows itself by its warning of a loop.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";

import { jsonIn, scratchFolder, testdata } from "../../../test/harness/files.mjs";
import { compileTextInto, endCurves, interop } from "../../../test/harness/programs.mjs";
import { addonPath, copyOfKey, dist, inProcess, PROVERS, succeeding, withAddon, zkey } from "./native.mjs";
import { product } from "./product.mjs";
import { completed, problem, startServer } from "./server.mjs";
import { load } from "./source.mjs";

const text = JSON.stringify;
const main = join(dist, "cjs/node.js");
const withLoop = testdata("../../src/bindings/c/testdata/skip.wasm");
const UNIFORM = { timing: "uniform" };
const FASTEST = { timing: "fastest" };
const LOG = "y is 7\n";
const WARNING = /^zkp-network: .*skip\.wasm: the time of the witness program can reveal its inputs.*\n$/;
const UNUSED_CACHE = /^zkp-network: .*\.zkey: its cache serves only proofs that ask for the timing "fastest".*\n/m;
const NOTICE = (() => {
  const literals = readFileSync(testdata("../../src/statement/timing.h"), "utf8").match(/kFastestTimingNotice =(.*?");/s)[1];
  return `zkp-network: ${literals
    .match(/".*"/g)
    .map((part) => JSON.parse(part))
    .join("")}\n`;
})();
after(endCurves);

/** Runs a script in which prove() proves a circuit that logs, and whose loop depends on an input. */
function run(script, env, key = zkey) {
  const start = `const [wasm, key, inputs, uniform, fastest] = ${text([withLoop, key, { x: 5, y: 7 }, UNIFORM, FASTEST])};
    const prove = (options, file = key) => zkp.groth16.fullProve(inputs, wasm, file, null, null, options);
    const calculate = (options, file = wasm) => zkp.wtns.calculate(inputs, file, { type: "mem" }, options);
    const showCode = ({ code }) => console.log(code);`;
  return succeeding(start + script, { env });
}

for (const [place, needs, env] of PROVERS) {
  test(`${place}: a call is uniform unless it asks for "fastest", logs, and warns once of a loop`, needs, () => {
    for (const [script, more] of [
      ["await prove(); await prove();"],
      ["await calculate(); await calculate();"],
      ["await prove(fastest); await zkp.groth16.fullProve(inputs, wasm, key, null, uniform, fastest);"],
      ["await prove(); await prove({ timing: 'default' });", { ZKP_TIMING: "fastest" }],
      ["await prove(); zkp.configure(uniform); zkp.configure({}); await prove();", { ZKP_TIMING: "fastest" }],
      ["await prove(); await zkp.groth16.fullProve(inputs, wasm, key, uniform);", { ZKP_TIMING: "fastest" }],
    ]) {
      const { stdout, stderr } = run(script, { ...env, ...more });
      assert.equal(stdout, LOG + LOG, script);
      assert.match(stderr, WARNING, script);
    }
  });

  test(`${place}: the option, configure() and ZKP_TIMING ask for "fastest"`, needs, () => {
    for (const [script, more] of [
      ["await prove(fastest); await calculate(fastest);"],
      ["zkp.configure(fastest); await prove(); await calculate();"],
      ["await prove(); await calculate();", { ZKP_TIMING: "fastest" }],
    ]) {
      assert.deepEqual(run(script, { ...env, ...more }), { stdout: LOG + LOG, stderr: "" }, script);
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
      const { stdout } = run(script, env, testdata(`${curve}product${system && `_${system}`}.zkey`));
      for (const { proof, publicSignals } of JSON.parse(stdout))
        assert.ok(await interop("snarkjs")[key.protocol].verify(key, publicSignals, proof));
    }
  });
}

test("the addon warns of a loop also if the witness fails", withAddon, () => {
  for (const call of ["groth16.fullProve({}, wasm, key)", "wtns.calculate({}, wasm, { type: 'mem' })"]) {
    const { stdout, stderr } = run(`await zkp.${call}.catch(() => console.log("failed"));`, {});
    assert.equal(stdout, "failed\n");
    assert.match(stderr, WARNING, call);
  }
});

for (const [place, needs, env] of PROVERS) {
  test(`${place}: a cache is uniform by default, and none beside the key changes the timing`, needs, () => {
    for (const [options, isFastest] of [
      [{}, false],
      [{ timing: "default" }, false],
      [FASTEST, true],
      [{ references: [testdata("product.wtns")] }, true],
    ]) {
      const key = copyOfKey();
      const prepare = `await zkp.prepareKey(key, ${text({ ...options, saveTo: `${key}.prepared` })});`;
      assert.equal(run(prepare.repeat(2), env, key).stderr, isFastest ? NOTICE : "");
      const { stderr } = run("await prove(); await prove();", env, key);
      assert.equal(UNUSED_CACHE.test(stderr), isFastest);
      assert.match(stderr.replace(UNUSED_CACHE, ""), WARNING);
      assert.equal(run("await prove(fastest);", env, key).stderr, "");
    }
  });

  test(`${place}: a key that was prepared for "fastest" has that timing for calls that name none`, needs, () => {
    const prepare = `await zkp.prepareKey(file, { references: [${text(testdata("product.wtns"))}] });`;
    const script = `for (const file of [key, require("fs").readFileSync(key)]) { ${prepare} await prove({}, file); }`;
    assert.equal(run(script, env).stderr, NOTICE);
    for (const next of ["prove(uniform)", `prove({}, ${text(copyOfKey())})`, "zkp.prepareKey(key).then(() => prove())"]) {
      const { stderr } = run(`await zkp.prepareKey(key, fastest); await ${next};`, env);
      assert.match(stderr.replace(NOTICE, "").replace(UNUSED_CACHE, ""), WARNING, next);
    }
  });

  test(`${place}: a uniform witness is that of snarkjs`, needs, () => {
    const script = `const file = { type: "mem" }; await zkp.wtns.calculate(inputs, wasm, file); console.log(file.data.join());`;
    const { stdout, stderr } = run(script, env);
    assert.equal(stdout, `${LOG}${readFileSync(testdata("product.wtns")).join()}\n`);
    assert.match(stderr, WARNING);
  });
}

test("a worker thread inherits the timing, also if it has other settings", withAddon, () => {
  const inWorker = `const zkp = require(${text(main)}); zkp.configure({}); zkp.groth16.fullProve(...require("worker_threads").workerData);`;
  const { stdout, stderr } = run(`zkp.configure(fastest);
    new (require("worker_threads").Worker)(${text(inWorker)}, { eval: true, workerData: [inputs, wasm, key] });`);
  assert.deepEqual([stdout, stderr], [LOG, ""]);
});

test("an unknown timing is an error in each call", () => {
  const script = `const wrong = { timing: "unifrom" };
    const calls = [() => prove(), () => prove(wrong), () => zkp.configure(wrong), () => zkp.prepareKey(key, wrong),
      () => zkp.wtns.calculate(inputs, wasm, { type: "mem" }, wrong), () => zkp.provePrivately({}, "product", inputs, wrong)];
    for (const call of calls) await Promise.resolve().then(call).catch(({ reason }) => console.log(reason));`;
  assert.equal(run(script, { ZKP_TIMING: "Uniform" }).stdout, "wrong_arguments\n".repeat(6));
});

test('a witness that cannot be uniform is refused only if "uniform" is named', inProcess, () => {
  const trace = "logSetSignal() {}";
  assert.deepEqual(run(`await calculate({ ${trace} }); await calculate({ ...uniform, ${trace} }).catch(showCode);`), {
    stdout: `${LOG}no_prover\n`,
    stderr: "",
  });
  const source =
    "pragma circom 2.0.0; template T() { signal input x; signal input y; signal output z; z <== x * y; } component main = T();";
  const other = text(compileTextInto(scratchFolder(), "other", source, "--prime", "secq256r1").wasm);
  const { stdout, stderr } = run(`for (const options of [{}, {}, uniform]) await calculate(options, ${other}).catch(showCode);`);
  assert.equal(stdout, "no_prover\n");
  assert.match(stderr, /^zkp-network: The time of the witness program can reveal its inputs, because .* prime .*\n$/);
});

test("the addon gets the timing of a proof from a witness", withAddon, async () => {
  const [{ AddonProver }, addon, timings] = [await load("provers/node/addon_prover.ts"), interop(addonPath), []];
  const prove = (key, witness, timing) => (timings.push(timing), addon.prove(key, witness, timing));
  const native = new AddonProver({ ...addon, prove }, { proofsAtOnce: 1, verificationsAtOnce: 1, cacheBytes: 2 ** 30 });
  const witness = readFileSync(testdata("product.wtns"));
  for (const options of [{}, FASTEST]) await native.prove(witness, zkey, options);
  assert.deepEqual(timings, ["uniform", "fastest"]);
});

test("a preparation in idle time is uniform, and has the program", withAddon, async (context) => {
  const [{ AddonProver }, addon] = [await load("provers/node/addon_prover.ts"), interop(addonPath)];
  let idle;
  const prepareInIdleTime = (...args) => (idle = { key: args[0], program: args[4], ended: addon.prepareInIdleTime(...args) }).ended;
  const limits = { proofsAtOnce: 1, verificationsAtOnce: 1, cacheBytes: 2 ** 30, autoPrepare: true };
  const native = new AddonProver({ ...addon, proofsBeforePreparing: 1, prepareInIdleTime }, limits);
  await native.fullProve('{"x": "2", "y": "5"}', product.wasm, zkey, () => {}, { timing: "fastest" });
  const alive = setInterval(() => {}, 1000); // The preparation does not keep the event loop alive.
  context.after(() => clearInterval(alive));
  await idle.ended;
  assert.deepEqual([addon.checkCache(idle.key), addon.cacheTiming(idle.key), Boolean(idle.program)], [true, "uniform", true]);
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
      ["", undefined, false],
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

test("a caller hears once for each circuit that the time of its witness varies", async (context) => {
  const gateway = await startGateway(context);
  for (const [index, call] of [SUBMISSIONS.prove, SUBMISSIONS.proveWitness, SUBMISSIONS.proveMany].entries()) {
    const [circuit, onWarning] = [`varies@${index}`, context.mock.fn()];
    for (const [varies, options, count] of [
      [false, UNIFORM, 0],
      [true, {}, 1],
      [true, UNIFORM, 1],
    ]) {
      gateway.task = { ...completed, circuit, witness_time_varies: varies };
      await call(gateway.client, { ...options, onWarning });
      assert.equal(onWarning.mock.callCount(), count);
    }
    assert.match(onWarning.mock.calls[0].arguments[0], new RegExp(`^${circuit}: .*can reveal its inputs`));
  }
});
