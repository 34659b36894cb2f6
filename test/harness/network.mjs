// Networks and servers for the tests in JavaScript.
import { strict as assert } from "node:assert";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import net from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";

import { top } from "./files.mjs";
import { zkpProgram } from "./programs.mjs";

/** Returns the result of `probe` once there is one. After ten minutes, it names the probe instead of hanging. */
export async function eventually(probe, pauseMs = 10) {
  for (const end = Date.now() + 600_000; Date.now() < end; await setTimeout(pauseMs)) {
    const value = await probe();
    if (value) return value;
  }
  assert.fail(`this never held: ${probe}`);
}

/** Serves `handler` on a free port. Returns the URL, and a function that also ends the open connections. */
export async function serveHttp(handler) {
  const server = createServer(handler);
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { url: `http://127.0.0.1:${server.address().port}`, stop: () => server.close().closeAllConnections() };
}

/** Does the same until this test of node:test ends, and returns the URL. */
export async function serveHttpFor(test, handler) {
  const { url, stop } = await serveHttp(handler);
  test.after(stop);
  return url;
}

/** Passes connections on to this URL's port, and shows `watch` the bytes and their direction. Returns its own port. */
export async function startRelay(url, watch) {
  const relay = net.createServer((client) => {
    const server = net.connect(new URL(url).port, "127.0.0.1");
    const pass = (from, to, direction) => from.on("data", (bytes) => watch(bytes, direction)).on("error", () => to.destroy());
    pass(client, server, "up").pipe(server);
    pass(server, client, "down").pipe(client);
  });
  await once(relay.listen(0, "127.0.0.1").unref(), "listening");
  return relay.address().port;
}

/** Returns a port for a program that cannot choose one itself. */
export async function freePort() {
  const { url, stop } = await serveHttp();
  stop();
  return Number(new URL(url).port);
}

/** Starts `zkp dev`, on a free port unless `listen` is given. Its function stop() returns the exit status. */
export async function startDev(dataDir, { listen = "127.0.0.1:0", options = [] } = {}) {
  const child = spawn(zkpProgram, ["dev", "--data-dir", dataDir, "--listen", listen, ...options]);
  const exited = once(child, "exit");
  const stop = async (signal) => (child.kill(signal), (await exited)[0]);
  child.stderr.resume();
  for await (const line of createInterface({ input: child.stdout })) {
    const address = /http:\/\/127\.0\.0\.1:\d+/.exec(line);
    if (address) return { child, url: address[0], stop };
  }
  throw new Error("zkp dev ended before it listened");
}

/** Calls `body` with the URL of a new `zkp dev`, which must end cleanly afterwards. */
export async function withDev(dataDir, body, options = []) {
  const { url, stop } = await startDev(dataDir, { options });
  try {
    await body(url);
    assert.equal(await stop(), 0, "the exit status of zkp dev");
  } finally {
    await stop();
  }
}

/** Starts `zkp dev`, which ends with this test of node:test. Returns its URL. */
export async function startDevFor(test, dataDir, options = []) {
  const { url, stop } = await startDev(dataDir, { options });
  test.after(() => stop());
  return url;
}

/** A client of the HTTP API. Paths begin with /api/v1. */
export class Api {
  constructor(url, key) {
    this.url = url;
    // Each call has a connection of its own: while a program runs, Node does not see that the server closes an idle one.
    this.headers = { Connection: "close", "Content-Type": "application/json", ...(key && { Authorization: `Bearer ${key}` }) };
  }

  async send(method, path, body) {
    const answer = await fetch(this.url + path, { method, headers: this.headers, body: body && JSON.stringify(body) });
    return { status: answer.status, json: await answer.json() };
  }

  /** Returns the answer to a request that must succeed. */
  async call(method, path, body) {
    const { status, json } = await this.send(method, path, body);
    assert.ok(status < 300, `${method} ${path}: ${JSON.stringify(json)}`);
    return json;
  }

  get = (path) => this.call("GET", path);
  token = async (request) => (await this.call("POST", "/api/v1/tokens", request)).token;

  /** Returns the id of the task. */
  async submit(task) {
    const { status, json } = await this.send("POST", "/api/v1/proof", task);
    assert.equal(status, 202, JSON.stringify(json));
    return json.task_id;
  }

  ended = (id) => eventually(() => this.get(`/api/v1/proof/${id}?wait=30s`).then((task) => task.completed_at && task));

  async completed(id) {
    const task = await this.ended(id);
    assert.equal(task.status, "completed", JSON.stringify(task));
    return task;
  }

  prove = async (task) => this.completed(await this.submit(task));
}

// Runs a command of scripts/cluster with these further settings, on the cluster of with-cluster. Returns its output.
export function clusterWith(settings, ...args) {
  const result = spawnSync(join(top, "scripts/cluster"), args, { encoding: "utf8", env: { ...process.env, ...settings } });
  assert.equal(result.status, 0, `scripts/cluster ${args.join(" ")}: ${result.stdout}${result.stderr}`);
  return result.stdout.trim();
}

export const cluster = (...args) => clusterWith({}, ...args);
