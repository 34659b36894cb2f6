// Three operators for private proving, each with a network of its own, and the configuration of their clients.
import { createHash, createPublicKey } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { startDev } from "../harness/network.mjs";
import { file, readJson, zkpOk } from "./tools.mjs";

export const toJson = (value) => JSON.stringify(value, (_, each) => (typeof each === "bigint" ? String(each) : each));

const digestOf = (path) => `sha256:${createHash("sha256").update(readFileSync(path)).digest("hex")}`;

async function startOperator(name, origin) {
  const { child, url } = await startDev(file(name), { options: ["--cors-origin", origin] });
  const key = createPublicKey(readFileSync(file(`${name}/inputs-private.pem`))).export({ type: "spki", format: "der" });
  return { child, name, url, inputs_key: key.subarray(-32).toString("base64") };
}

// Pages of the website `origin` may use them.
export const startOperators = (origin) =>
  Promise.all(["ada", "blaise", "carl"].map((name) => startOperator(name, origin)));

// Registers the circuit NAME with each operator, and writes operators.json.
export function writeConfiguration(operators, name, input) {
  zkpOk("groth16", "setup", file(`${name}.r1cs`), file(`${name}.zkey`));
  zkpOk("zkey", "export", "verificationkey", file(`${name}.zkey`), file(`${name}_key.json`));
  const wasm = `${name}_js/${name}.wasm`;
  writeFileSync(file(`${name}_input.json`), toJson(input));
  for (const { url } of operators) {
    const files = ["--wasm", file(wasm), "--zkey", file(`${name}.zkey`)];
    zkpOk("circuit", "add", name, ...files, "--url", url);
  }
  const circuit = {
    wasm,
    r1cs: `${name}.r1cs`,
    zkey: digestOf(file(`${name}.zkey`)),
    verification_key: `${name}_key.json`,
  };
  const list = operators.map(({ child, ...operator }) => operator);
  writeFileSync(file(`${name}_operators.json`), JSON.stringify({ operators: list, circuits: { [name]: circuit } }));
}

// Proves in a page, which has a token of each operator. `files` are those of the page's website. Returns what the page
// says: the result of `watch`, which gets the function that proves.
export async function proveInPage(name, inputs, operators, files, { visit, origin }, watch = (prove) => prove()) {
  const keys = {};
  for (const operator of operators) {
    const body = JSON.stringify({ circuits: [name], origin, most_request_kib: 4096 });
    const headers = { "Content-Type": "application/json" };
    keys[operator.name] = (
      await (await fetch(`${operator.url}/api/v1/tokens`, { method: "POST", headers, body })).json()
    ).token;
  }
  const { circuits } = readJson(`${name}_operators.json`);
  for (const path of [
    `${name}_operators.json`,
    ...Object.values(circuits[name]).filter((path) => !path.startsWith("sha256:")),
  ]) {
    files[path] = readFileSync(file(path));
  }
  const call = [`${name}_operators.json`, name, inputs, { keys }].map((each) => toJson(each));
  files["private.html"] = `
    <script src="snarkjs.min.js"></script>
    <script>(${watch})(() => snarkjs.provePrivately(${call.join()})).then(say);</script>`;
  return visit("private.html");
}
