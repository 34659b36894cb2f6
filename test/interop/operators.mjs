// Three operators for private proving, each with a network of its own, and the configuration of their clients.
import { readFileSync } from "node:fs";
import { relative } from "node:path";
import { digestOf, toJson } from "../harness/files.mjs";
import { Api, startDev } from "../harness/network.mjs";
import { file, saved, zkpOk } from "./tools.mjs";

// Gives `body` the operators, which pages of the website `origin` may use. Each has its name, and what startDev() returns.
export async function withOperators(origin, body) {
  const start = async (name) => ({ name, ...(await startDev(file(name), { options: ["--cors-origin", origin] })) });
  const operators = await Promise.all(["ada", "blaise", "carl"].map(start));
  try {
    await body(operators);
  } finally {
    await Promise.all(operators.map(({ stop }) => stop()));
  }
}

// Registers a circuit with each operator, writes NAME_key.json and NAME_operators.json, and returns the path of the latter.
export function configureOperators(operators, name, { wasm, r1cs, zkey }) {
  zkpOk("zkey", "export", "verificationkey", zkey, file(`${name}_key.json`));
  const list = operators.map((operator) => {
    zkpOk("circuit", "add", name, "--wasm", wasm, "--zkey", zkey, "--url", operator.url);
    return JSON.parse(zkpOk("operator", "--data-dir", file(operator.name), "--name", operator.name, "--url", operator.url));
  });
  const files = { wasm: relative(file("."), wasm), r1cs: relative(file("."), r1cs), verification_key: `${name}_key.json` };
  return saved(`${name}_operators.json`, { operators: list, circuits: { [name]: { ...files, zkey: digestOf(readFileSync(zkey)) } } });
}

// Proves in a page of withWebsite(), which has a token of each operator. Returns what the page says: the result of `watch`,
// which gets the function that proves.
export async function proveInPage(name, inputs, operators, { visit, origin }, watch = (prove) => prove()) {
  const keys = {};
  for (const operator of operators) {
    keys[operator.name] = await new Api(operator.url).token({ circuits: [name], origin, most_request_kib: 4096 });
  }
  const call = [`files/${name}_operators.json`, name, inputs, { keys }].map(toJson);
  return visit(`
    <script src="snarkjs.min.js"></script>
    <script>(${watch})(() => snarkjs.provePrivately(${call.join()})).then(say);</script>`);
}
