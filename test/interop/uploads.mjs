// The JavaScript client sends large files to `zkp dev` over connections that break, submits many tasks at once, reads the
// usage, and deletes the circuit.
import { strict as assert } from "node:assert";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import * as snarkjs from "snarkjs";
import { Client, provePrivately } from "../../clients/js/dist/node.js";
import { top } from "../harness/files.mjs";
import { Api, eventually, withDev } from "../harness/network.mjs";
import { hasBrowser, withWebsite } from "./browser.mjs";
import { configureOperators, withOperators } from "./operators.mjs";
import { startProxy } from "./proxy.mjs";
import { check, compileCircuit, file, readJson, saved, skip, withKey, zkpOk } from "./tools.mjs";

const clientUrl = pathToFileURL(join(top, "clients/js/dist/node.js"));
const part = (number) => `PUT uploads/ID/parts/${number}`;
const sorted = (numbers) => [...numbers].sort((a, b) => a - b);

async function expectProof({ proof, publicSignals }) {
  assert.deepEqual(publicSignals, ["6"]);
  assert.ok(await snarkjs.groth16.verify(readJson("wide_key.json"), publicSignals, proof));
}

const countTasks = async (url) => (await (await fetch(`${url}/api/v1/proof?circuit_type=wide`)).json()).tasks.length;

async function checkRegistration({ client, proxy }) {
  const files = [file("wide_js/wide.wasm"), file("wide.zkey")];
  await check("uploads: a key continues after a cut, a lost answer, and the death of its process", async () => {
    const script = `
      const { Client } = await import("${clientUrl}");
      const onUpload = ({ sentBytes, totalBytes }) => sentBytes > totalBytes / 2 && process.kill(process.pid, "SIGKILL");
      await new Client({ url: "${proxy.url}" }).register("wide", ...${JSON.stringify(files)}, { onUpload });`;
    proxy.plan({ [part(0)]: "cut", [part(2)]: "lose" });
    const child = spawn(process.execPath, ["--input-type=module", "-e", script], { stdio: "inherit" });
    assert.deepEqual(await once(child, "exit"), [null, "SIGKILL"]);
    assert.deepEqual(proxy.parts().slice(0, 2), [0, 0]);

    proxy.plan();
    const progress = [];
    assert.equal(await client.register("wide", ...files, { onUpload: (now) => progress.push(now) }), "wide@1");
    const { size } = statSync(files[1]);
    assert.ok(progress[0].sentBytes > size / 2 && progress[0].sentBytes < size, JSON.stringify(progress[0]));
    assert.deepEqual(progress.at(-1), { sentBytes: size, totalBytes: size });
    assert.ok(!proxy.parts().includes(0));
  });
}

async function checkWitnesses({ client, proxy, url }) {
  const witness = file("wide.wtns");
  await check("uploads: a witness becomes one task, although a part is cut and the task's answer is lost", async () => {
    proxy.plan({ [part(1)]: "cut", "POST proof": "lose" });
    await expectProof(await client.proveWitness("wide", witness));
    assert.deepEqual(sorted(proxy.parts()), [0, 1, 1, 2]);
    assert.equal(await countTasks(url), 1);
  });
  await check("uploads: equal calls have tasks of their own, unless they have the same idempotencyKey", async () => {
    const bytes = readFileSync(witness);
    const ids = async (options) => {
      const proofs = await Promise.all([bytes, new Blob([bytes])].map((each) => client.proveWitness("wide", each, options)));
      return new Set(proofs.map(({ taskId }) => taskId));
    };
    assert.equal((await ids({})).size, 2);
    assert.equal((await ids({ idempotencyKey: "order-1" })).size, 1);
  });
  await check("uploads: a cancelled witness is deleted", async () => {
    const stop = new AbortController();
    proxy.plan({ [part(2)]: "hold" });
    const onUpload = ({ sentBytes }) => sentBytes > 0 && stop.abort(new Error("changed my mind"));
    await assert.rejects(client.proveWitness("wide", witness, { signal: stop.signal, onUpload }), /changed my mind/);
    await eventually(async () => (await fetch(url + proxy.lastUpload)).status === 404);
  });
  await check("uploads: a wrong witness and an unknown circuit are refused early", async () => {
    proxy.plan();
    const wrong = readFileSync(witness).fill(9, 60, 64); // the number of wires
    await assert.rejects(client.proveWitness("wide", wrong), { code: "invalid_argument" });
    assert.deepEqual(proxy.requests, ["POST uploads", part(0), "DELETE uploads/ID"]);
    proxy.plan();
    await assert.rejects(client.proveWitness("narrow", witness), { code: "not_found", message: /no circuit/ });
    assert.deepEqual(proxy.requests, ["POST uploads"]);
  });
}

async function checkPage({ proxy, url }, { visit, origin }) {
  await check("uploads: a browser that was killed continues its witness, with a token", async () => {
    const token = await new Api(url).token({ circuits: ["wide"], origin, visitor: "ann", most_request_kib: 9000 });
    const page = `
      <script src="snarkjs.min.js"></script>
      <script type="module">
        const witness = new File([await (await fetch("files/wide.wtns")).blob()], "wide.wtns");
        const client = new snarkjs.Client({ url: "${proxy.url}", key: "${token}" });
        say(await client.proveWitness("wide", witness, { onUpload: say }));
      </script>`;
    proxy.plan({ [part(1)]: "hold", [part(2)]: "hold" });
    assert.equal((await visit(page, ({ sentBytes }) => sentBytes > 0)).error, undefined);
    proxy.plan({ [part(1)]: "cut" });
    const said = await visit(page, ({ taskId }) => taskId);
    assert.equal(said.error, undefined);
    await expectProof(said);
    assert.deepEqual(sorted(new Set(proxy.parts())), [1, 2]);
  });
}

async function checkAccounts({ client, proxy, url }) {
  await check("client: many tasks go into one request, and each has its own outcome", async () => {
    const inputs = [
      { a: 2, b: 3 },
      { a: 2, b: [3, 4] },
      { a: 1.5, b: 1 },
      { a: 4, b: 5 },
    ];
    proxy.plan({ "POST proofs": "lose" });
    const [first, refused, unsent, last] = await client.proveMany(inputs.map((each) => ({ circuit: "wide", inputs: each })));
    await expectProof(first.value);
    assert.equal(refused.reason.errors[0].pointer, "/inputs/b");
    assert.match(unsent.reason.message, /not an integer/);
    assert.deepEqual(last.value.publicSignals, ["20"]);
    assert.deepEqual([...new Set(proxy.requests.slice(2))], ["POST proofs/wait?wait=30s"]);
    assert.deepEqual(proxy.requests.slice(0, 2), ["POST proofs", "POST proofs"]);
  });
  await check("client: a circuit is deleted, and its usage stays", async () => {
    const proofs = await countTasks(url);
    const { deleted, freedBytes } = await client.deleteCircuit("wide");
    assert.deepEqual(deleted, ["wide@1"]);
    assert.equal(freedBytes, statSync(file("wide.zkey")).size + statSync(file("wide_js/wide.wasm")).size);
    assert.equal(await client.hasCircuit("wide"), false);
    await assert.rejects(client.deleteCircuit("test"), { code: "conflict" });
    const used = (await client.usage({ by: "circuit" })).usage.find(({ circuit }) => circuit === "wide@1");
    assert.deepEqual([used.deleted, used.proofs], [true, proofs]);
    assert.ok(used.input_bytes > 4 * statSync(file("wide.wtns")).size);
  });
}

async function checkShares(operators, circuit) {
  const configuration = configureOperators(operators, "wide", circuit);
  await check("uploads: three operators prove large shares", async () => {
    const progress = [];
    await expectProof(await provePrivately(configuration, "wide", { a: 2, b: 3 }, { onUpload: (now) => progress.push(now) }));
    const { sentBytes, totalBytes } = progress.at(-1);
    assert.ok(sentBytes === totalBytes && totalBytes > operators.length * 8 * 2 ** 20);
  });
}

async function checkGateway(url, site, isThorough) {
  const proxy = await startProxy(url);
  try {
    const context = { client: new Client({ url: proxy.url }), proxy, url };
    await checkRegistration(context);
    await checkWitnesses(context);
    if (isThorough && hasBrowser()) await checkPage(context, site);
    else if (isThorough) skip("uploads from a browser: there is no chromium");
    await checkAccounts(context);
  } finally {
    proxy.stop();
  }
}

// `isThorough` adds a browser and private proving.
export async function checkUploads({ isThorough }) {
  const circuit = withKey(compileCircuit("wide", "--O0"));
  zkpOk("zkey", "export", "verificationkey", circuit.zkey, file("wide_key.json"));
  zkpOk("wtns", "calculate", circuit.wasm, saved("wide_input.json", { a: 2, b: 3 }), file("wide.wtns"));
  await withWebsite((site) => withDev(file("uploads-data"), (url) => checkGateway(url, site, isThorough), ["--cors-origin", site.origin]));
  if (isThorough) await withOperators("http://localhost", (operators) => checkShares(operators, circuit));
}
