// Calls the HTTP API (api/openapi.yaml). The browser sends the session's cookie with each call.

// Why a call failed. `status` is 0 if the gateway did not answer. `code` is the end of the problem's type.
export class Problem extends Error {
  constructor(status, detail, { errors = [], reason, type } = {}) {
    super(detail);
    this.status = status;
    this.code = type?.replace("urn:zkp:problem:", "");
    this.reason = reason;
    this.errors = errors; // [{ pointer, detail }]
  }
}

// A gateway that restarts keeps its connections waiting. Then it is better to say so than to wait.
const READ_MS = 8_000;
const CHANGE_MS = 60_000;
const REPETITION_MS = 600_000;
const RATE_PAUSE_MS = 1000;
const MAX_RATE_PAUSES = 60;

let actor = null; // { keyId, onLost, changes }

// All tabs share one cookie. From now on, the gateway refuses this tab's calls unless the cookie is for this session's key.
// Then, or when the session ends, `onLost` gets the problem and the method of the call.
export function actAs(session, onLost) {
  actor = session && { keyId: session.key_id ?? "none", onLost, changes: new Map() };
}

const newId = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

// A page makes several requests at once, which can be more than its API key allows in a second.
async function fetchWithinRate(path, request) {
  for (let pauses = 0; ; pauses++) {
    const signal = AbortSignal.timeout(request.method === "GET" ? READ_MS : CHANGE_MS);
    const response = await fetch(path, { ...request, signal });
    const text = await response.text();
    const isOverRate = response.status === 429 && response.headers.has("RateLimit-Limit");
    if (!isOverRate || pauses === MAX_RATE_PAUSES) return { response, text };
    await new Promise((resolve) => setTimeout(resolve, RATE_PAUSE_MS));
  }
}

async function send(method, path, { json, key, asText, id = newId() }) {
  const sender = actor;
  // The gateway repeats this key, which shows if a proxy has mixed up two answers.
  const headers = { "Idempotency-Key": id };
  if (json !== undefined) headers["Content-Type"] = "application/json";
  if (key) headers.Authorization = `Bearer ${key}`;
  if (sender) headers["X-Key-Id"] = sender.keyId;
  const { response, text } = await fetchWithinRate(path, { method, headers, body: json }).catch(() => {
    throw new Problem(0, "The gateway does not answer.");
  });
  if (![null, id].includes(response.headers.get("Idempotency-Key"))) {
    throw new Problem(0, "The server has sent the answer to another request.");
  }
  const isJson = /\bjson\b/.test(response.headers.get("Content-Type") ?? "");
  if (response.ok) return isJson && !asText ? JSON.parse(text) : text;
  const content = isJson ? JSON.parse(text) : {};
  const problem = new Problem(response.status, content.detail ?? `The server answered with status ${response.status}.`, content);
  if (sender === actor && (problem.status === 401 || problem.code === "other_key")) sender?.onLost(problem, method);
  throw problem;
}

// The Idempotency-Keys of the changes that had no answer when the tab was reloaded. Their bodies can be secret, and are not kept.
const unanswered = navigator.cookieEnabled ? sessionStorage : {};
const beforeReload = new Map(Object.entries(unanswered));

async function sendChange(method, path, json, change) {
  const place = `${actor.keyId} ${method} ${path}`;
  const [sentAt, storedKey] = JSON.parse(beforeReload.get(place) ?? "[]");
  const earlierKey = Math.abs(Date.now() - sentAt) < REPETITION_MS ? storedKey : null;
  beforeReload.delete(place);
  change.id ??= earlierKey ?? newId();
  unanswered[place] = JSON.stringify([Date.now(), change.id]);
  try {
    const content = await send(method, path, { json, id: change.id });
    delete unanswered[place];
    return content;
  } catch (problem) {
    if (problem.status !== 409) throw problem;
    change.id = null; // A conflict shows that the key is of no further use. One from before the reload was for another body.
    if (earlierKey) return sendChange(method, path, json, change);
    throw problem;
  }
}

// `json` is the text of the body, for callers that have it already.
//
// A change does its work once. While it is under way, the same call gets the same answer. After a failure, it is sent with the
// same Idempotency-Key, because only its answer may have been lost.
export function call(method, path, { body, json = JSON.stringify(body), key } = {}) {
  if (!actor) return send(method, path, { json, key });
  const { changes } = actor;
  const name = `${method} ${path} ${json}`;
  if (!changes.has(name)) changes.set(name, {});
  const change = changes.get(name);
  change.answer ??= sendChange(method, path, json, change).then(
    (content) => {
      changes.delete(name);
      return content;
    },
    (problem) => {
      change.answer = null;
      throw problem;
    },
  );
  return change.answer;
}

export const get = (path) => send("GET", path, {});
export const getText = (path) => send("GET", path, { asText: true });

export const taskPath = (id) => `/api/v1/proof/${encodeURIComponent(id)}`;
export const circuitPath = (name) => `/api/v1/circuits/${encodeURIComponent(name)}`;
