// configure() in worker threads. Each test runs an application of its own, because settings are global.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

import { scratchFolder } from "../../../test/harness/files.mjs";
import { completed, startServer, task } from "./server.mjs";

const folder = scratchFolder();

// `start()` makes a thread, and returns a function that evaluates an expression there.
const application = join(folder, "application.cjs");
writeFileSync(
  application,
  `const { once } = require("node:events");
  const { Worker, parentPort } = require("node:worker_threads");
  const zkp = () => require(${JSON.stringify(fileURLToPath(new URL("../dist/cjs/node.js", import.meta.url)))});
  const url = async () => (await zkp().where()).url ?? "here";
  const prove = async () => (await zkp().groth16.fullProve({ a: 1 }, "a.wasm", "a.zkey")).publicSignals[0];
  const circuits = { "a.zkey": "vote" };
  function start() {
    const worker = new Worker(__filename);
    worker.unref();
    return async (code) => {
      worker.ref();
      worker.postMessage(code);
      return (await once(worker, "message").finally(() => worker.unref()))[0];
    };
  }
  const run = (code) => eval("(async () => " + code + ")()").catch((error) => error.message);
  if (parentPort) parentPort.on("message", async (code) => parentPort.postMessage(await run(code)));
  else run(process.argv[2]).then((result) => console.log(JSON.stringify(result)));`,
);

async function run(code, env = {}) {
  const options = { env };
  return JSON.parse((await promisify(execFile)(process.execPath, [application, `{${code}}`], options)).stdout);
}

const [A, B] = ["https://a.example", "https://b.example"]; // only where() sees them

test("a worker follows the settings, whenever it has started and loaded the package", async () => {
  const seen = await run(`
    zkp();
    const [early, idle] = [start(), start()];
    const seen = [await early("url()")];
    zkp().configure({ url: "${A}" });
    const late = start();
    seen.push(await early("url()"), await idle("url()"), await late("url()"), await late('start()("url()")'));
    zkp().configure({ url: new URL("${B}") });
    seen.push(await late("url()"));
    zkp().configure({});
    return [...seen, await late("url()")];`);
  assert.deepEqual(seen, ["here", A, A, A, A, B, "here"]);
});

test("only settings choose a server, and not ZKP_URL, in a worker too", async () => {
  const code = `const before = await start()("url()");
    zkp().configure({ url: "${A}" });
    return [before, await start()("url()")];`;
  assert.deepEqual(await run(code, { ZKP_URL: B }), ["here", A]);
});

test("a worker's own settings hold only for it and its workers", async () => {
  const seen = await run(`
    zkp().configure({ url: "${A}" });
    const own = start();
    await own('zkp().configure({ url: "${B}" })');
    return [await own("url()"), await own('start()("url()")'), await url(), await start()("url()")];`);
  assert.deepEqual(seen, [B, B, A, A]);
});

test("a worker refuses settings that are too large to share", async () => {
  const code = `zkp().configure({ url: "${A}", circuits: { a: "a".repeat(2 ** 20) } });
    return [await url(), await start()("url()")];`;
  const [main, worker] = await run(code);
  assert.equal(main, A);
  assert.match(worker, /call configure\(\) in this worker/);
});

test("a worker proves with the key, also if that is a function", async (context) => {
  const server = await startServer(() => ({ body: completed }));
  context.after(server.stop);
  const results = await run(`
    let count = 0;
    const results = [];
    for (const key of ["text", async () => "token" + ++count, () => Promise.reject(new Error("no login"))]) {
      zkp().configure({ url: "${server.url}", key, circuits });
      results.push(await start()("prove().then(prove)"));
    }
    return results;`);
  assert.deepEqual(results.slice(0, 2), ["7", "7"]);
  assert.match(results[2], /the function for the key.*no login/);
  assert.deepEqual(
    server.requests.map(({ headers }) => headers.authorization),
    ["Bearer text", "Bearer text", "Bearer token1", "Bearer token2"],
  );
});

test("a proof that is under way does not get the key for the next server", async (context) => {
  const server = await startServer(({ method }) => ({ body: method === "POST" ? task("pending") : completed }));
  context.after(server.stop);
  const result = await run(`
    const key = () => (zkp().configure({ url: "${B}", key: () => "next" }), "first");
    zkp().configure({ url: "${server.url}", key, circuits });
    return start()("prove()");`);
  assert.equal(result, "7");
  assert.deepEqual(
    server.requests.map(({ headers }) => headers.authorization),
    ["Bearer first", "Bearer first"],
  );
});
