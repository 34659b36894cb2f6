// docs/guides/limits.md against the programs' defaults and the answers of `zkp dev`.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { top } from "../harness/files.mjs";
import { withDev } from "../harness/network.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import { check, file, zkpOk } from "./tools.mjs";

const page = readFileSync(join(top, "docs/guides/limits.md"), "utf8");
const origin = "https://shop.example";

function rowsOf(text) {
  const cells = text.split("\n").map((line) => line.split("|").map((cell) => cell.trim()));
  const rows = cells.filter(([before, name]) => before === "" && name && !/^(limit|---)$/.test(name));
  return rows.map(([, name, cell, beyond]) => {
    const [value, setting] = cell.split(" ("); // such as: 5 MiB (`ZKP_MAX_BODY_KIB`)
    return { name, value, setting, beyond };
  });
}
const rows = rowsOf(page);
const rowOf = (name) => rows.find((row) => row.name === name) ?? assert.fail(`the page has no row "${name}"`);

const UNITS = { byte: 1, kib: 2 ** 10, mib: 2 ** 20, gib: 2 ** 30, s: 1, minute: 60, hour: 3600, day: 86400 };
const unitOf = (word) => UNITS[word.toLowerCase().replace(/(?<=..)s$/, "")];

// In bytes or seconds.
function numberOf({ value }) {
  const [digits, unit] = value.split(" ");
  return Number(digits.replaceAll(",", "")) * (unit ? unitOf(unit) : 1);
}

function defaultsOfPrograms() {
  const helpOf = (name) => spawnSync(join(dirname(zkpProgram), name), ["--help"], { encoding: "utf8" }).stdout;
  const helps = [...["zkp-api-gateway", "zkp-coordinator", "zkp-worker"].map(helpOf), zkpOk("dev", "--help")];
  const settings = helps.join().matchAll(/Default:\s+(\d+)\.\s+Environment\s+variable:\s+(\w+)/g);
  return [...settings].map(([, digits, name]) => ({ name, value: Number(digits) * (unitOf(name.split("_").at(-1)) ?? 1) }));
}

function checkSettings() {
  const defaults = defaultsOfPrograms();
  const calculated = ["ZKP_SLOTS", "ZKP_MEMORY_MIB", "ZKP_KEY_MEMORY_MIB", "ZKP_MAX_MEMORY_MIB", "ZKP_WITNESS_MEMORY_MIB"];
  for (const { name } of defaults.filter(({ name }) => name.startsWith("ZKP_MAX_"))) {
    assert.ok(page.includes(` (\`${name}\``), `the page lacks ${name}`);
  }
  for (const row of rows) {
    const name = /^`(ZKP_\w+)`/.exec(row.setting)?.[1];
    if (!name) continue;
    const values = defaults.filter((setting) => setting.name === name).map(({ value }) => value);
    assert.ok(values.length > 0, `no program has ${name}`);
    if (!calculated.includes(name)) for (const value of values) assert.equal(numberOf(row), value, name);
  }
  const [, pending] = /--max-pending N(?:.|\n {3})*?Default:\s+(\d+)/.exec(zkpOk("keys", "create", "--help"));
  assert.equal(Number(pending), numberOf(rowOf("Waiting tasks of a project")));
}

const text = (length) => "a".repeat(length);
const list = (length, value) => new Array(length).fill(value);
const day = (number) => new Date(number * 86400e3).toISOString().slice(0, 10);
const get = (path, headers) => ({ method: "GET", path, headers });
const post = (path, value, headers) => ({
  method: "POST",
  path,
  headers: { "Content-Type": "application/json", ...headers },
  body: typeof value === "string" || Buffer.isBuffer(value) ? value : JSON.stringify(value),
});
const task = { circuit_type: "test", inputs: { x: [1] } };
const withOptions = (options) => post("proof", { ...task, options });
const token = (more) => post("tokens", { circuits: ["test"], origin, ...more });
const upload = (more) => post("uploads", { sha256: text(64), ...more });
const share = (size) => upload({ kind: "share", circuit_type: "test/1", size_bytes: size });
const packed = (layers) => (layers ? gzipSync(packed(layers - 1)) : JSON.stringify(task));

// For rows of the page, a request with that much of something. The gateway must take the row's value, and answer one more
// with the row's status.
const probes = {
  "JSON body, also unpacked": (n) => post("proof", gzipSync(JSON.stringify(task).padEnd(n))),
  "Layers of compression": (n) => post("proof", packed(n)),
  "Characters of an Idempotency-Key": (n) => post("proof", task, { "Idempotency-Key": text(n) }),
  "Wait in one request": (n) => post(`proof?wait=${n}s`, task),
  "Entries of a page": (n) => get(`proof?limit=${n}`),
  "Period of usage": (n) => get(`usage?from=${day(20_000)}&to=${day(20_000 + Math.ceil(n / 86400) - 1)}`),
  "Body of other requests than tasks, uploads, registrations and verifications": (n) =>
    post("api-keys", JSON.stringify({ role: "read", label: "a" }).padEnd(n)),
  "Witness or share, beyond 32 bytes for each wire of its circuit": (n) => share(3 * 32 + n),
  "Tasks in one request": (n) => post("proofs", { tasks: list(n, {}) }),
  "Labels of a task": (n) => post("proof", { ...task, labels: { ...list(n, "a") } }),
  "Value of a label": (n) => post("proof", { ...task, labels: { a: text(n) } }),
  Priority: (n) => withOptions({ priority: n }),
  Deadline: (n) => withOptions({ deadline_s: n }),
  "Failed attempts": (n) => withOptions({ max_attempts: n }),
  "Files and references of a registration, also unpacked": (n) => upload({ kind: "zkey", size_bytes: n }),
  "Leaves of `merkle_tree` and `merkle_proof`, values of `test`": (n) => post("proof", { ...task, inputs: { x: list(n, 1) } }),
  "Values of `poseidon_preimage`": (n) => post("proof", { circuit_type: "poseidon_preimage", inputs: { preimage: list(n, 1) } }),
  "Highest rate or quota that the API gives a key": (n) => post("api-keys", { role: "read", label: "a", requests_per_second: n }),
  "Label of an API key": (n) => post("api-keys", { role: "read", label: text(n) }),
  "Longest `duration_s`": (n) => token({ duration_s: n }),
  "Highest `most_requests_per_second`": (n) => token({ most_requests_per_second: n }),
  "Highest `most_request_kib`": (n) => token({ most_request_kib: Math.ceil(n / 1024) }),
  "Circuits of a token": (n) => token({ circuits: list(n, "test") }),
  "Characters of a visitor's id": (n) => token({ visitor: text(n) }),
};

async function checkAnswers(url) {
  const key = zkpOk("keys", "create", "--role", "admin", "--data-dir", file("limits")).trim();
  const send = async ({ path, headers, ...request }) => {
    const answer = await fetch(`${url}/api/v1/${path}`, { ...request, headers: { ...headers, Authorization: `Bearer ${key}` } });
    return { status: answer.status, body: await answer.json() };
  };
  for (const [name, probe] of Object.entries(probes)) {
    const row = rowOf(name);
    const [within, beyond] = [await send(probe(numberOf(row))), await send(probe(numberOf(row) + 1))];
    assert.ok(within.status < 300, `${name}: ${within.body.detail}`);
    assert.ok(row.beyond.split(".")[0].includes(beyond.status), `${name}: one more gets ${beyond.status}`);
  }
  // No built-in circuit is large enough for such a share, which is checked next.
  const maxWitness = numberOf(rowOf("Witness or share"));
  assert.deepEqual([(await send(share(maxWitness))).status, (await send(share(maxWitness + 1))).status], [422, 413]);
  const { body: opened } = await send(upload({ kind: "r1cs", size_bytes: 2 ** 30 }));
  assert.equal(opened.part_bytes, numberOf(rowOf("Part of an upload")));
}

export async function checkLimits() {
  const options = ["--cors-origin", origin, "--public-url", "https://proofs.example"]; // so it has API keys
  await check("the page of limits has the defaults of the programs", checkSettings);
  await check("the gateway takes what the page of limits allows, and refuses one more", () =>
    withDev(file("limits"), checkAnswers, options),
  );
}
