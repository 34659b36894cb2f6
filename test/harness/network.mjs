// Networks for the tests in JavaScript.
import { strict as assert } from "node:assert";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";

const inCheckout = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

// Starts `zkp dev`, on a free port unless `listen` is given. Returns its process and its URL once it listens.
export async function startDev(dataDir, { listen = "127.0.0.1:0", options = [] } = {}) {
  const zkp = process.env.ZKP ?? inCheckout("build/release/bin/zkp");
  const child = spawn(zkp, ["dev", "--data-dir", dataDir, "--listen", listen, ...options]);
  child.stderr.resume();
  for await (const line of createInterface({ input: child.stdout })) {
    const address = /http:\/\/127\.0\.0\.1:\d+/.exec(line);
    if (address) return { child, url: address[0] };
  }
  throw new Error("zkp dev ended before it listened");
}

// Calls `body` with the URL of a new `zkp dev`, and ends that afterwards.
export async function withDev(dataDir, body, options = []) {
  const { child, url } = await startDev(dataDir, { options });
  try {
    await body(url);
  } finally {
    child.kill();
    await once(child, "exit");
  }
}

// Starts `zkp dev`, which ends with this test of node:test. Returns its URL.
export async function startDevFor(test, dataDir, options = []) {
  const { child, url } = await startDev(dataDir, { options });
  test.after(() => child.kill() && once(child, "exit"));
  return url;
}

// Runs a command of scripts/cluster with these further settings, on the cluster of with-cluster. Returns its output.
export function clusterWith(settings, ...args) {
  const result = spawnSync(inCheckout("scripts/cluster"), args, { encoding: "utf8", env: { ...process.env, ...settings } });
  assert.equal(result.status, 0, `scripts/cluster ${args.join(" ")}: ${result.stdout}${result.stderr}`);
  return result.stdout.trim();
}

export const cluster = (...args) => clusterWith({}, ...args);
