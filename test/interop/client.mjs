// The JavaScript client in place of snarkjs: the examples of snarkjs' README with one changed import, on a server and
// with WebAssembly. A process that is killed while its proof is made gets that
// proof later, with its idempotency key.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { cpSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { top } from "../harness/files.mjs";
import { realSnarkjs } from "../harness/programs.mjs";
import { hasBrowser, withWebsite } from "./browser.mjs";
import { checkLikeSnarkjs } from "./like_snarkjs.mjs";
import { removeWasm } from "./like_snarkjs/places.mjs";
import { Api, withDev } from "../harness/network.mjs";
import { check, compileCircuit, file, saved, skip, zkpOk } from "./tools.mjs";

const client = join(top, "clients/js");

// A folder as the example expects it: with the circuit's files, and with the package as npm installs it.
function makeProject() {
  compileCircuit("squares");
  mkdirSync(file("app/node_modules/zkp-network"), { recursive: true });
  cpSync(file("squares_js/squares.wasm"), file("app/circuit.wasm"));
  zkpOk("groth16", "setup", file("squares.r1cs"), file("app/circuit_final.zkey"));
  zkpOk("zkey", "export", "verificationkey", file("app/circuit_final.zkey"), file("app/verification_key.json"));
  const filter = (path) => !path.endsWith("zkp.node"); // like_snarkjs.mjs has the addon
  cpSync(join(client, "dist"), file("app/node_modules/zkp-network/dist"), { recursive: true, filter });
  cpSync(join(client, "package.json"), file("app/node_modules/zkp-network/package.json"));
}

// The README's example that proves, in the language.
function exampleOf(language) {
  const blocks = readFileSync(join(realSnarkjs, "README.md"), "utf8").split("```");
  return blocks
    .find((text) => text.startsWith(`${language}\n`) && text.includes("fullProve"))
    .slice(language.length + 1);
}

function writeExamples() {
  const changed = exampleOf("js").replace('require("snarkjs")', 'require("zkp-network")');
  saved("app/example.cjs", changed);
  saved("app/configure.cjs", 'require("zkp-network").configure({ url: process.env.SERVER });');
  saved("app/example.mjs", changed.replace(/const (\w+) = require\((.*)\)/g, "import * as $1 from $2"));
  saved("app/where.mjs", 'import { where } from "zkp-network"; console.log(JSON.stringify(await where()));');
}

function run(program, settings) {
  const env = { PATH: "/usr/bin:/bin", ...settings };
  return spawnSync(process.execPath, [...(env.SERVER ? ["--require", "./configure.cjs"] : []), program], { cwd: file("app"), encoding: "utf8", env });
}

const tasksOf = async (url) => (await (await fetch(`${url}/api/v1/proof`)).json()).tasks.map((task) => task.task_id);

// Proves, and kills its own process as soon as the server has the task, unless it finds a task of a killed process.
const interrupted = `
  import { Client } from "zkp-network";
  const client = new Client({ url: process.env.ZKP_URL });
  const onProgress = process.env.KILL && (() => process.kill(process.pid, "SIGKILL"));
  console.log((await client.prove("circuit_final", { a: 3, b: 4 }, { onProgress, idempotencyKey: process.env.KEY })).taskId);
`;

async function checkReceipts(url, ca) {
  await check("client: a receipt shows that a worker of this network has made the proof", async () => {
    const { Client, verifyReceipt } = await import(pathToFileURL(file("app/node_modules/zkp-network/dist/node.js")));
    const made = await new Client({ url }).prove("circuit_final", { a: 3, b: 4 });
    assert.equal((await verifyReceipt(made, ca)).task, made.taskId);

    const [header, payload, signature] = made.receipt.split(".");
    const text = Buffer.from(payload, "base64url").toString().replace(made.taskId, randomUUID());
    const changed = [header, Buffer.from(text).toString("base64url"), signature].join(".");
    zkpOk("certs", "init", file("other-network"), "--workers", "1");
    const otherCa = readFileSync(file("other-network/ca.crt"), "utf8");
    for (const [proof, trusted, message] of [
      [{ ...made, publicSignals: ["1"] }, ca, /another proof/],
      [{ ...made, circuit: "other@1" }, ca, /another circuit/],
      [{ ...made, taskId: randomUUID() }, ca, /another task/],
      [{ ...made, receipt: changed }, ca, /signature/],
      [{ ...made, receipt: `${Buffer.from('{"format": 3}').toString("base64url")}..` }, ca, /has format 3/],
      [{ ...made, receipt: "a.b.c" }, ca, /no receipt/],
      [{ ...made, receipt: `${made.receipt}.more` }, ca, /no receipt/],
      [{ ...made, receipt: `${made.receipt}!` }, ca, /no receipt/],
      [{ ...made, receipt: undefined }, ca, /no receipt/],
      [made, otherCa, /not signed by this CA/],
    ]) {
      await assert.rejects(verifyReceipt(proof, trusted), { code: "wrong_receipt", message });
    }
  });
}

// Clicks the button of the README's page, and waits for what it shows.
const click = `
  <script>
    snarkjs.configure(network);
    const shown = new MutationObserver(() => say({ valid: resultComponent.textContent }));
    shown.observe(resultComponent, { childList: true });
    bGenProof.click();
  </script>`;
const prove = `
  <script src="snarkjs.min.js"></script>
  <script>
    const onProgress = (progress) => say({ progress });
    new snarkjs.Client(network).prove("circuit_final", { a: 5, b: 6 }, { onProgress, idempotencyKey: "visit-1" }).then(say);
  </script>`;

async function checkPages(site, url) {
  for (const name of ["circuit.wasm", "circuit_final.zkey", "verification_key.json"]) site.put(`/${name}`, readFileSync(file(`app/${name}`)));
  const token = () => new Api(url).token({ circuits: ["circuit_final"], origin: site.origin, visitor: "ann" });
  site.handlers.set("/token", async (_, response) => response.end(await token()));
  const start = `<script>const network = { url: "${url}", key: async () => (await fetch("token")).text() };</script>`;
  await check("client: snarkjs' example runs in a page of another website, with a token", async () => {
    assert.deepEqual(await site.visit(start + exampleOf("html") + click), { valid: "true" });
  });
  await check("client: a browser that was killed while its page waited gets the page's proof, and not another one", async () => {
    const before = (await tasksOf(url)).length;
    assert.equal((await site.visit(start + prove)).progress, 0);
    const proof = await site.visit(start + prove, (said) => said.taskId);
    assert.equal(proof.publicSignals?.length, 1, JSON.stringify(proof));
    assert.equal((await tasksOf(url)).length, before + 1);
  });
}

async function checkExamples(url) {
  const checkExample = (place, settings) =>
    check(`client: snarkjs' example runs as ESM and CommonJS, with: ${place}`, async () => {
      assert.equal(JSON.parse(run("where.mjs", settings).stdout).place, place);
      for (const example of ["example.cjs", "example.mjs"]) {
        const { stdout, stderr } = run(example, settings);
        assert.match(stdout, /"pi_a"[^]*\nVerification OK\n$/, stderr);
      }
    });
  await checkExample("server", { SERVER: url });
  await checkExample("wasm");
  removeWasm(file("app/node_modules/zkp-network"));
  await check("client: without anything that proves, the error names the ways", async () => {
    const { status, stderr } = run("example.cjs");
    assert.notEqual(status, 0);
    assert.match(stderr, /no modules.*configure.*install the package/);
  });
  await check("client: a process that was killed while it waited gets its proof, and not another one", async () => {
    saved("app/interrupted.mjs", interrupted);
    const before = await tasksOf(url);
    assert.equal(run("interrupted.mjs", { ZKP_URL: url, KEY: "killed-order", KILL: "1" }).signal, "SIGKILL");
    const { stdout, stderr } = run("interrupted.mjs", { ZKP_URL: url, KEY: "killed-order" });
    const added = (await tasksOf(url)).filter((id) => !before.includes(id));
    assert.deepEqual(added, [stdout.trim()], stderr);
    assert.notEqual(run("interrupted.mjs", { ZKP_URL: url }).stdout, stdout, "a later call is a new proof");
  });
  await checkReceipts(url, readFileSync(file("client-data/ca.crt"), "utf8"));
}

export async function checkClient() {
  makeProject();
  writeExamples();
  await withDev(file("client-data"), checkExamples);
  await checkLikeSnarkjs();
  if (!hasBrowser()) return skip("the client in a browser: there is no chromium");
  await withWebsite((site) => withDev(file("client-data"), (url) => checkPages(site, url), ["--cors-origin", site.origin]));
}
