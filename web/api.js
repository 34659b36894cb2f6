// Calls the HTTP API (api/openapi.yaml). The browser sends the session's cookie with each call.

// Why a call failed. `status` is 0 if the gateway did not answer.
export class Problem extends Error {
  constructor(status, detail, errors = [], reason) {
    super(detail);
    this.status = status;
    this.reason = reason;
    this.errors = errors; // [{ pointer, detail }]
  }
}

// A gateway that restarts keeps its connections waiting. Then it is better to say so than to wait.
const READ_MS = 8_000;
const CHANGE_MS = 60_000;

// `json` is the text of the body, for callers that have it already.
export async function call(method, path, { body, json = JSON.stringify(body), key } = {}) {
  const signal = AbortSignal.timeout(method === "GET" ? READ_MS : CHANGE_MS);
  // The gateway repeats this key, which shows if a proxy has mixed up two answers.
  const headers = { "Idempotency-Key": crypto.getRandomValues(new Uint32Array(4)).join("-") };
  if (json !== undefined) headers["Content-Type"] = "application/json";
  if (key) headers.Authorization = `Bearer ${key}`;
  let response, text;
  try {
    response = await fetch(path, { method, headers, signal, body: json });
    text = await response.text();
  } catch {
    throw new Problem(0, "The gateway does not answer.");
  }
  if (![null, headers["Idempotency-Key"]].includes(response.headers.get("Idempotency-Key"))) {
    throw new Problem(0, "The server has sent the answer to another request.");
  }
  const isJson = /\bjson\b/.test(response.headers.get("Content-Type") ?? "");
  const content = isJson ? JSON.parse(text) : text;
  if (response.ok) return content;
  throw new Problem(
    response.status,
    content.detail ?? `The server answered with status ${response.status}.`,
    content.errors,
    content.reason,
  );
}

export const get = (path) => call("GET", path);

export const taskPath = (id) => `/api/v1/proof/${encodeURIComponent(id)}`;
export const circuitPath = (name) => `/api/v1/circuits/${encodeURIComponent(name)}`;
