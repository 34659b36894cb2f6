// The cluster (scripts/cluster) whose dashboard is tested, and a circuit that it does not have from the start.
import { strict as assert } from "node:assert";
import { Api, cluster } from "../harness/network.mjs";
import { compileText, file, saved, zkpOk } from "../interop/tools.mjs";

export { cluster };
export const url = `http://${cluster("address", "api-gateway")}`;

const gateway = new Api(url, process.env.ZKP_API_KEY);
export const api = (...request) => gateway.call(...request);

// Logs in, and returns the cookie of the session.
export async function createSession() {
  const answer = await fetch(`${url}/api/v1/session`, {
    method: "POST",
    headers: { Authorization: `Bearer ${process.env.ZKP_API_KEY}`, Connection: "close" },
  });
  assert.equal(answer.status, 201, await answer.text());
  const [, name, value] = /^([^=]+)=([^;]*)/.exec(answer.headers.get("Set-Cookie"));
  return { name, value, domain: new URL(url).hostname, path: "/", httpOnly: true, sameSite: "Strict" };
}

// Returns a new API key of this project. The options are those of `zkp keys create`.
export const createKey = (project, ...options) => /zkp_\w+/.exec(cluster("zkp", "keys", "create", "--project", project, ...options))[0];

export const submit = (circuit, inputs, labels) =>
  api("POST", "/api/v1/proof", { circuit_type: circuit, inputs, labels });

// Returns the completed task.
export const prove = (circuit, inputs, labels) => gateway.prove({ circuit_type: circuit, inputs, labels });

// Lets the page see states that a healthy cluster does not have. For each GET request with a path below /api/v1,
// changes[path](json, parameters) returns what the page gets instead of the gateway's answer.
export async function changeAnswers(page, changes) {
  await page.setRequestInterception(true);
  page.on("request", async (request) => {
    const { pathname, search, searchParams } = new URL(request.url());
    const change = request.method() === "GET" && changes[pathname.replace("/api/v1", "")];
    if (!change) return request.continue();
    const json = change(await api("GET", pathname + search), searchParams);
    const status = json.status >= 400 ? json.status : 200; // A problem document has its status.
    await request.respond({ status, contentType: "application/json", body: JSON.stringify(json) });
  });
}

const keys = ["first.zkey", "second.zkey"];

// Makes the files of the circuit `vote`, with two keys.
function compileVote() {
  const source = `pragma circom 2.0.0;
template Vote() {
  signal input weights[3];
  signal input choice;
  signal output sum;
  choice * (choice - 1) === 0;
  sum <== choice * (weights[0] + weights[1] + weights[2]);
}
component main {public [choice]} = Vote();
`;
  compileText("vote", source);
  saved("vote.json", { weights: [1, 2, 3], choice: 1 });
  for (const key of keys) zkpOk("groth16", "setup", file("vote.r1cs"), file(key));
}

// Registers that circuit with both keys, so it has two versions.
export function registerVote(name) {
  for (const key of keys) {
    const files = ["--wasm", file("vote_js/vote.wasm"), "--r1cs", file("vote.r1cs"), "--sym", file("vote.sym")];
    zkpOk("circuit", "add", name, ...files, "--zkey", file(key), "--inputs", file("vote.json"), "--url", url);
  }
}

// Gives the cluster the circuit `vote`.
export function prepareCluster() {
  compileVote();
  registerVote("vote");
}
