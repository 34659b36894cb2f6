// Circuits of circom's on a running cluster of processes (scripts/cluster): registered, proved, and the ones that
// mean harm.
//
//   ZKP=build/release/bin/zkp ZKP_API_KEY=$(scripts/cluster key) node test/interop/cluster.mjs [TASKS] [CONSTRAINTS] [WITNESSES] [MIB]
//
// TASKS: how many are mixed (300); CONSTRAINTS: of the circuit with a large key (60000); WITNESSES: how many tasks with a
// large witness wait at once (12), of MIB each (2). The tests build on each other.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as snarkjs from "snarkjs";
import { brokenWitness } from "../harness/files.mjs";
import { Api, cluster, clusterWith, eventually } from "../harness/network.mjs";
import { writeChain, writeChainProgram } from "./chain.mjs";
import { circuits, inputsOf } from "./circuits.mjs";
import { compileCircuit, compileText, file, inScratchFolder, saved, withKey, zkp, zkpJson, zkpOk, zkpRefuses } from "./tools.mjs";

const api = `http://${cluster("address", "api-gateway").trim()}`;
const gateway = new Api(api, process.env.ZKP_API_KEY);
const taskCount = Number(process.argv[2] ?? 300);
const constraintCount = Number(process.argv[3] ?? 60000);
const witnessCount = Number(process.argv[4] ?? 12);
const witnessMib = Number(process.argv[5] ?? 2);
const workers = ["worker-1", "worker-2"];

const submit = (circuit, inputs, options = {}) => gateway.submit({ circuit_type: circuit, inputs, options });
const { ended } = gateway;
// The words of the command that registers these files.
const adding = (name, { r1cs, zkey, wasm }) => ["circuit", "add", name, "--r1cs", r1cs, "--zkey", zkey, "--wasm", wasm, "--url", api];
const compiled = {};

const clusterFolder = process.env.ZKP_CLUSTER_DIR ?? "build/cluster";
const pidOf = (node) => Number(readFileSync(join(clusterFolder, "pids", node), "utf8"));
// Which memory, in MiB: VmRSS, VmHWM.
function memoryOf(pid, which) {
  return Number(new RegExp(`${which}:\\s+(\\d+)`).exec(readFileSync(`/proc/${pid}/status`, "utf8"))[1]) / 1024;
}
function loadsOf(worker) {
  const text = cluster("curl", worker, "/metrics");
  return Number(/zkp_worker_loads_total{file="key"} (\d+)/.exec(text)[1]);
}

async function register() {
  for (const name of Object.keys(circuits)) {
    await test(`${name}: registered with a key, and its example proved`, async () => {
      compiled[name] = withKey(compileCircuit(name));
      zkpOk(...adding(name, compiled[name]), "--inputs", saved(`${name}.json`, await inputsOf(name)));
      const { json } = await gateway.send("GET", `/api/v1/circuits/${name}`);
      assert.equal(json.status, "available");
      assert.equal(json.setup, "development");
    });
  }
}

async function prove() {
  for (const name of Object.keys(circuits)) {
    await test(`${name}: proved by the cluster, and snarkjs accepts it`, async () => {
      const inputs = await inputsOf(name);
      const task = await gateway.completed(await submit(name, inputs));
      const key = await gateway.get(task.verification_key);
      assert.ok(await snarkjs.groth16.verify(key, task.result.public_signals, task.result.proof));
      const theirs = await snarkjs.groth16.fullProve(inputs, file(`${name}_js/${name}.wasm`), file(`${name}.zkey`));
      assert.deepEqual(task.result.public_signals, theirs.publicSignals);
    });
    await test(`${name}: wrong inputs are the client's fault, and say so`, async () => {
      const { wrong, says } = circuits[name];
      const { status, json } = await gateway.send("POST", "/api/v1/proof",
        { circuit_type: name, inputs: { ...(await inputsOf(name)), ...wrong } });
      if (status === 422) return assert.match(`${json.errors[0].pointer}: ${json.errors[0].detail}`, says);
      const task = await ended(json.task_id);
      assert.ok(["invalid_input", "unsatisfied"].includes(task.error?.code), JSON.stringify(task));
      assert.match(task.error.message, says);
    });
  }
}

async function changeVersion() {
  await test("a new version takes over the name only when it is told to", async () => {
    const [first, second] = ["mimc@1", "mimc@2"];
    const inputs = await inputsOf("mimc");
    zkpOk(...adding("mimc", withKey({ ...compiled.mimc, zkey: file("mimc_2.zkey") })), "--inputs", file("mimc.json"));
    const before = await ended(await submit("mimc", inputs));
    assert.equal(before.circuit, first);
    const verify = async (name, task) => (await gateway.send("POST", "/api/v1/verify", {
      circuit_type: name, proof: task.result.proof, public_signals: task.result.public_signals,
    })).json;
    const { key_warnings: warnings, ...verdict } = await verify("mimc", before);
    assert.deepEqual(verdict, { verified: true, circuit: first, proof_system: "groth16", curve: "bn128", reason: "the pairing equation holds" });
    assert.match(warnings.join(), /development key/);

    const changed = zkpJson("circuit", "use", second, "--url", api);
    assert.deepEqual([changed.circuit, changed.previous], [second, first]);
    const after = await ended(await submit("mimc", inputs));
    assert.equal(after.circuit, second);
    assert.equal((await verify("mimc", after)).verified, true);
    assert.equal((await verify("mimc", before)).verified, false);
    assert.equal((await verify(first, before)).verified, true);
    zkpOk("circuit", "use", first, "--url", api);
  });
}

// Each key is loaded at most once by each worker, whatever the order.
async function mix() {
  await test(`${taskCount} tasks over ${Object.keys(circuits).length} circuits, each key loaded at most once per worker`, async () => {
    const names = Object.keys(circuits);
    const inputs = Object.fromEntries(await Promise.all(names.map(async (name) => [name, await inputsOf(name)])));
    const begin = Date.now();
    const ids = [];
    for (let i = 0; i < taskCount; i += 20) {
      const batch = Array.from({ length: Math.min(20, taskCount - i) }, (_, j) => names[(i + j * 7) % names.length]);
      ids.push(...(await Promise.all(batch.map((name) => submit(name, inputs[name])))));
    }
    for (const id of ids) assert.equal((await ended(id)).status, "completed");
    console.log(`${taskCount} mixed tasks: ${Math.round(taskCount / ((Date.now() - begin) / 1000))} a second`);
    const list = ids.map((id) => `'${id}'`).join(",");
    const twice = cluster("psql", "-Atc",
      `SELECT count(*) FROM (SELECT task_id FROM attempts WHERE outcome = 'completed' AND task_id IN (${list})
       GROUP BY task_id HAVING count(*) > 1) t`);
    assert.equal(twice.trim(), "0");
    for (const worker of workers) {
      const loads = loadsOf(worker);
      assert.ok(loads <= names.length, `${worker} loaded ${loads} keys of ${names.length}`);
      console.log(`${worker}: ${loads} keys loaded`);
    }
  });
}

// A circuit of any size, whose witness NAME.wtns its client calculates.
function makeChain(name, count, spare) {
  const [r1cs, wasm, zkey] = ["r1cs", "wasm", "zkey"].map((kind) => file(`${name}.${kind}`));
  writeChain(r1cs, file(`${name}.wtns`), count, spare);
  writeChainProgram(wasm, count, spare);
  return withKey({ r1cs, wasm, zkey });
}

async function large() {
  const chain = makeChain("chain", constraintCount);
  const megabytes = Math.round(statSync(chain.zkey).size / 1e6);

  await test(`a key of ${megabytes} MB registers, and the gateway holds less than 64 MiB more meanwhile`, async () => {
    const pid = pidOf("api-gateway");
    writeFileSync(`/proc/${pid}/clear_refs`, "5"); // forgets the peak
    const before = memoryOf(pid, "VmRSS");
    const begin = Date.now();
    zkpOk(...adding("chain", chain));
    const grown = memoryOf(pid, "VmHWM") - before;
    console.log(`registered in ${((Date.now() - begin) / 1000).toFixed(1)} s; the gateway grew by ${grown.toFixed(1)} MiB`);
    assert.ok(grown < 64, `it grew by ${grown} MiB`);
  });

  await test("a worker killed in the middle of fetching a file goes on where it was", async () => {
    cluster("stop", "worker-2");
    const { json } = await gateway.send("GET", "/api/v1/circuits/chain");
    // The kernel ends the process as soon as it makes a file longer than this.
    const have = 2 << 20;
    const limited = spawnSync("prlimit", ["--pid", pidOf("worker-1"), `--fsize=${have}`], { encoding: "utf8" });
    assert.equal(limited.status, 0, limited.stderr);
    const id = zkpJson("proof", "submit", "chain", "--witness", file("chain.wtns"), "--url", api).task_id;
    await eventually(() => /^worker-1 +ended$/m.test(cluster("status")));
    cluster("start", "worker-1");
    const task = await gateway.completed(id);
    // The task is the circuit's trial, so its first file is the .r1cs.
    assert.match(cluster("logs", "worker-1"), new RegExp(`Fetching ${json.circuit_digest} from byte ${have}`));
    const key = await gateway.get(task.verification_key);
    assert.ok(await snarkjs.groth16.verify(key, task.result.public_signals, task.result.proof));
    cluster("start", "worker-2");
  });

  await test("a witness that does not satisfy the circuit fails, and no worker is blamed", async () => {
    writeFileSync(file("broken.wtns"), brokenWitness(file("chain.wtns")));
    const submitted = zkpJson("proof", "submit", "chain", "--witness", file("broken.wtns"), "--url", api);
    const task = await ended(submitted.task_id);
    assert.equal(task.error?.code, "unsatisfied", JSON.stringify(task));
    await allWorkersServe();
  });
}

async function largeWitnesses() {
  const constraints = 1000;
  zkpOk(...adding("wide", makeChain("wide", constraints, witnessMib * 2 ** 15 - constraints)));

  await test(`${witnessCount} witnesses of ${witnessMib} MiB are proved, and an urgent task gets the next free slot`, async () => {
    const submitWide = async (key) => {
      let result;
      await eventually(() => { // a database that is too busy asks to come again
        const options = ["--witness", file("wide.wtns"), "--idempotency-key", key, "--url", api, "--json"];
        result = zkp("proof", "submit", "wide", ...options);
        return result.status === 0 || !/^zkp: the database does not answer/m.test(result.stderr);
      });
      assert.equal(result.status, 0, result.stderr);
      return JSON.parse(result.stdout).task_id;
    };
    for (const worker of workers) cluster("stop", worker);
    const ids = [];
    for (let i = 0; i < witnessCount; i += 1) ids.push(await submitWide(`wide-${i}`));
    for (const worker of workers) cluster("start", worker);
    await eventually(async () => (await gateway.send("GET", `/api/v1/proof/${ids[0]}`)).json.status !== "pending");
    const urgent = await submit("mimc", await inputsOf("mimc"), { priority: 9 });
    for (const id of [urgent, ...ids]) assert.equal((await ended(id)).status, "completed");
    // Since the first attempt that ended after the urgent task had come.
    const [seconds, before, after] = cluster("psql", "-AtF,", "-c",
      `SELECT extract(epoch FROM u.started_at - min(a.ended_at)),
         count(*) FILTER (WHERE a.assigned_at > t.created_at AND a.assigned_at < u.assigned_at),
         count(*) FILTER (WHERE a.assigned_at > u.assigned_at)
       FROM tasks t JOIN attempts u ON u.task_id = t.id JOIN attempts a ON a.task_id <> t.id AND a.ended_at > t.created_at
       WHERE t.id = '${urgent}' GROUP BY u.started_at, u.assigned_at`).trim().split(",").map(Number);
    console.log(`urgent task: started ${Math.max(0, seconds).toFixed(2)} s after the next free slot, before ${after} large ones`);
    assert.ok(after > 0, "the large ones were done too early to be in its way");
    // While the leader learns of the task, it may fill each worker's slots once more.
    assert.ok(before <= 2 * workers.length, `${before} large ones were assigned while it waited`);
  });
}

async function allWorkersServe() {
  await eventually(async () => {
    const { json } = await gateway.send("GET", "/api/v1/cluster");
    return json.workers.filter((worker) => worker.state === "active").length === 2;
  });
  await gateway.completed(await submit("mimc", await inputsOf("mimc")));
}

async function refuseWhatDoesNotWork() {
  await test("a witness program of another circuit is not registered", async () => {
    const command = [...adding("mixed-up", { ...compiled.poseidon, wasm: compiled.mimc.wasm }), "--inputs", file("mimc.json")];
    assert.equal(zkpRefuses(/the witness program has \d+ wires, the key has \d+/, ...command), 1);
    assert.equal((await gateway.send("GET", "/api/v1/circuits/mixed-up")).status, 404);
  });
  await test("a witness program of a circuit with as many wires gets the circuit rejected, and no worker is blamed", async () => {
    const source = (y) => `pragma circom 2.0.0; template Main() { signal input x; signal output y; y <== ${y}; } component main = Main();`;
    const files = { ...withKey(compileText("square", source("x * x"))), wasm: compileText("pronic", source("x * (x + 1)")).wasm };
    assert.equal(zkpRefuses(/the proof does not verify/, ...adding("square", files), "--inputs", saved("x.json", { x: "3" })), 1);
    const { json } = await gateway.send("GET", "/api/v1/circuits/square");
    assert.equal(json.status, "rejected");
    assert.equal(json.failed_task.status, "failed");
    const { status } = await gateway.send("POST", "/api/v1/proof", { circuit_type: "square", inputs: { x: "3" } });
    assert.equal(status, 409);
    await allWorkersServe();
  });
  await test("a proof that no worker has the memory for waits for one, and says so", async () => {
    restartWorkers({ ZKP_MEMORY_MIB: "40" });
    await allWorkersServe();
    const submitted = zkpJson("proof", "submit", "chain", "--witness", file("chain.wtns"), "--url", api);
    const { json } = await gateway.send("GET", `/api/v1/proof/${submitted.task_id}?wait=2s`);
    assert.match(json.waiting.message, /needs a worker with \d+ MiB of memory; the largest has 40 MiB/);
    restartWorkers({});
    const task = await ended(submitted.task_id);
    assert.deepEqual([task.status, task.attempts], ["completed", 1]);
  });
}

function restartWorkers(settings) {
  for (const worker of workers) {
    cluster("stop", worker);
    clusterWith(settings, "start", worker);
  }
}

// What circom's own language can do to whoever runs its programs.
const harmful = {
  endless: {
    source: "function f(x) { var i = 0; while (i == 0) { i = x - x; } return i; }",
    says: /did not finish within 3000 ms/,
  },
  recursive: {
    source: "function f(x) { if (x == 0) { return 0; } return f(x + 1) + 1; }",
    says: /out of bounds/, // of its own memory, where circom keeps its calls
  },
};

async function refuseHarm() {
  const seconds = 3;
  restartWorkers({ ZKP_WITNESS_TIME_S: String(seconds) });
  for (const [name, { source, says }] of Object.entries(harmful)) {
    await test(`${name}: a program that means harm is a witness_error in time, and the workers live on`, async () => {
      const files = compileText(name, `pragma circom 2.0.0;
${source}
template Main() { signal input x; signal output y; y <-- f(x); y * x === x; }
component main = Main();
`);
      zkpOk(...adding(name, withKey(files)));
      const pids = workers.map(pidOf);
      const begin = Date.now();
      const task = await ended(await submit(name, { x: "3" }));
      assert.equal(task.error?.code, "witness_error", JSON.stringify(task));
      assert.match(task.error.message, says);
      assert.ok(Date.now() - begin < (seconds + 10) * 1000);
      assert.equal(task.attempts, 1);
      await allWorkersServe();
      assert.deepEqual(workers.map(pidOf), pids);
      for (const pid of pids) assert.ok(existsSync(`/proc/${pid}`));
    });
  }
  await test("a program that wants another host function is not registered", () => {
    const bytes = readFileSync(file("mimc_js/mimc.wasm"));
    const at = bytes.indexOf("exceptionHandler");
    assert.ok(at > 0);
    bytes.write("systemHandler000", at);
    assert.equal(zkpRefuses(/systemHandler000/, ...adding("import", { ...compiled.mimc, wasm: saved("import.wasm", bytes) })), 1);
  });
}

await inScratchFolder(async () => {
  await register();
  await prove();
  await mix();
  await large();
  await largeWitnesses();
  await changeVersion();
  await refuseWhatDoesNotWork();
  await refuseHarm();
});
