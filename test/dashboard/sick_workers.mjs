// What the dashboard shows of real workers that are slow, dead, unreliable or quarantined.
import { strict as assert } from "node:assert";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { eventually } from "../harness/network.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import { file } from "../interop/tools.mjs";
import { inspect, open, shows } from "./browser.mjs";
import { api, cluster, prove, url } from "./cluster.mjs";

const SICK = "worker-1";
const programs = dirname(zkpProgram);

// Keeps both workers busy until the sick one has this state or condition. All these tasks must complete.
const workUntil = (wanted) =>
  eventually(async () => {
    await Promise.all(Array.from({ length: 16 }, (_, x) => prove("test", { x: [x] })));
    const { state, condition } = (await api("GET", "/api/v1/cluster")).workers.find(({ id }) => id === SICK);
    return [state, condition].includes(wanted);
  });

function restart(folder) {
  cluster("stop", SICK);
  cluster("start", SICK, folder);
}

// The release also clears what the leader holds against the worker.
function heal() {
  restart(programs);
  cluster("zkp", "worker", "release", SICK);
}

// The overview, the list of workers and the worker's page all have the badge, and the overview links to the advice.
async function expectShown(page, badge, code) {
  await open(page, `${url}/#/`, "Overview");
  await shows(page, `.node[data-key="${SICK}"]`, badge);
  await shows(page, "#health", "problem");
  await page.waitForSelector(`#problems a[href$="#${code}"]`);
  await inspect(page);
  await open(page, `${url}/#/workers`, "Workers");
  await shows(page, `tr[data-key="${SICK}"]`, badge);
  await inspect(page);
  await open(page, `${url}/#/workers/${SICK}`, SICK);
  await shows(page, "#head", badge);
  await page.waitForSelector(`#own-problems a[href$="#${code}"]`);
  await inspect(page);
}

async function showSlowWorker({ page, t }) {
  if (process.getuid() !== 0 || spawnSync("strace", ["-V"]).error) return t.skip("this needs strace, and root to attach it");
  const pid = readFileSync(join(cluster("folder"), "pids", SICK), "utf8").trim();
  const options = ["--follow-forks", "--trace=fsync", "--inject=fsync:delay_enter=1500000", "--output=/dev/null", `--attach=${pid}`];
  const strace = spawn("strace", options);
  t.after(() => {
    strace.kill("SIGKILL");
    heal();
  });
  assert.match(String(await once(strace.stderr, "data")), /attached/);
  strace.stderr.resume();
  await workUntil("slow");
  await expectShown(page, "slow", "worker_slow");
}

async function showDeadWorker({ page, t }) {
  t.after(heal);
  cluster("kill", SICK);
  await expectShown(page, "dead", "worker_suspect");
  cluster("start", SICK);
  await shows(page, "#head", "active");
}

async function showCrashingWorker({ page, t }) {
  t.after(heal);
  for (const command of ["kill", "start", "kill", "start", "kill", "start"]) {
    cluster(command, SICK);
    if (command === "start") await eventually(async () => (await fetch(`http://${cluster("address", SICK)}/ready`).catch(() => ({}))).ok);
  }
  await expectShown(page, "unreliable", "worker_unreliable");
  await shows(page, "#facts", "in the last 15 minutes");
}

async function showQuarantinedWorker({ page, t }) {
  // In this copy of the program, two points of every proof change places.
  const folder = mkdtempSync(file("lying-"));
  const program = readFileSync(join(programs, "zkp-worker"), "latin1").replace(/pi_[ac]/g, (name) => (name === "pi_a" ? "pi_c" : "pi_a"));
  writeFileSync(join(folder, "zkp-worker"), program, { encoding: "latin1", mode: 0o755 });
  for (const name of ["zkp", "zkp-network", "zkp-coordinator", "zkp-api-gateway"]) symlinkSync(join(programs, name), join(folder, name));
  t.after(heal);
  restart(folder);
  await workUntil("quarantined");
  await expectShown(page, "quarantined", "worker_quarantined");
  await shows(page, "#facts", "Quarantine");
}

export async function testSickWorkers(inPage) {
  await inPage("a worker with a slow disk is named", showSlowWorker);
  await inPage("a worker that was killed is named, until it is back", showDeadWorker);
  await inPage("a worker that keeps crashing is named after its restart", showCrashingWorker);
  await inPage("a worker that sends wrong proofs is named as quarantined", showQuarantinedWorker);
}
