import { pause } from "../base/abort.js";
import type { Connection } from "../base/connection.js";
import { ZkpError, type Blame, type InputError } from "../base/errors.js";

const RETRIES_AFTER_MS = [100, 300, 1000, 2000, 4000, 8000];
const PROBLEM_PREFIX = "urn:zkp:problem:";
const TRANSIENT_STATUSES = [408, 429, 502, 503, 504];

/** An error as the API describes it. */
export interface Problem extends Blame {
  type: string;
  status: number;
  detail: string;
  errors?: InputError[];
  request_id?: string;
  next_cursor?: string;
}

export function problemToError(problem: Problem): ZkpError {
  const { type, status, detail, errors, request_id: requestId, next_cursor: nextCursor, reason, subject } = problem;
  return new ZkpError(type.replace(PROBLEM_PREFIX, ""), detail, { reason, subject, errors, status, requestId, nextCursor });
}

async function responseToError(response: Response): Promise<ZkpError> {
  const { status, url } = response;
  const text = await response.text();
  try {
    const problem: Problem = JSON.parse(text);
    if (problem.type.startsWith(PROBLEM_PREFIX)) return problemToError({ ...problem, status });
  } catch {
    // The answer is not from a gateway.
  }
  return new ZkpError("unreachable", `${url}: status ${status}`, { status });
}

/** Some proxies, such as Traefik, answer 404 while no gateway is ready. */
const isTransient = (status: number, { code, reason }: ZkpError): boolean =>
  status === 404 ? code === "unreachable" : TRANSIENT_STATUSES.includes(status) && reason !== "over_quota";

// crypto.randomUUID() is missing in pages without HTTPS.
export const randomKey = (): string => Array.from(crypto.getRandomValues(new Uint32Array(4)), (word) => word.toString(36)).join("-");

export const JSON_HEADERS = { "Content-Type": "application/json" };
export const withJson = (value: unknown) => ({ body: JSON.stringify(value), headers: JSON_HEADERS });

/** Its error does not repeat the URL, which may have a password. */
function parseUrl(text: string): URL {
  try {
    const url = new URL(text, globalThis.location?.href.replace(/[?#].*/, ""));
    if (/^https?:$/.test(url.protocol) && url.href === url.origin + url.pathname) return url;
  } catch {
    // It is no URL at all.
  }
  const message = "want a URL like https://HOST:PORT/PATH, or with http://, and without a user, ? or #";
  throw new ZkpError("invalid_argument", message, { reason: "wrong_arguments" });
}

interface Call extends RequestInit {
  /** Aborting it ends the retries. Unlike `signal`, it does not interrupt a request that is under way. */
  endsRetries?: AbortSignal;
}

/** Sends requests to the HTTP API. */
export class Gateway {
  readonly url: string;
  private readonly key: Connection["key"];

  constructor({ url, key, allowHttp }: Connection) {
    const { href, protocol, hostname } = parseUrl(url);
    if (protocol === "http:" && !allowHttp && !/^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname)) {
      const reason = `everybody between here and ${hostname} could read the inputs`;
      throw new ZkpError("invalid_argument", `${reason}: use https://, or allowHttp if the network is encrypted`);
    }
    this.url = href.replace(/\/+$/, "");
    this.key = key;
  }

  /**
   * Repeats a request that did not arrive, or whose answer was lost. All requests may be repeated, because they have an
   * Idempotency-Key. A gateway sends that back, and an answer about a task names it. So an answer that a proxy has mixed up
   * with another counts as lost.
   *
   * With `onOutage`, which is called when the usual retries are used up, the retries never end.
   */
  async call<Answer = void>(path: string, init: Call = {}, onOutage?: (message: string) => void): Promise<Answer> {
    const own = { "Idempotency-Key": randomKey(), ...init.headers };
    const taskId = /^\/api\/v1\/proof\/([^/?]+)/.exec(path)?.[1];
    for (let attempt = 0; ; ++attempt) {
      const key = await this.currentKey();
      const headers = { ...own, ...(key && { Authorization: `Bearer ${key}` }) };
      let error: ZkpError;
      let wait = RETRIES_AFTER_MS[Math.min(attempt, RETRIES_AFTER_MS.length - 1)];
      try {
        const response = await fetch(this.url + path, { ...init, headers });
        const answer = response.ok ? await response.json() : await responseToError(response);
        const echo = response.headers.get("Idempotency-Key");
        if ((echo && echo !== String(own["Idempotency-Key"]).trim()) || (taskId && (answer?.task_id ?? taskId) !== taskId)) {
          error = new ZkpError("unreachable", `${this.url} has sent the answer to another request`);
        } else {
          if (response.ok) return answer;
          error = answer;
          if (!isTransient(response.status, error)) throw error;
          wait = Math.max(wait, 1000 * (Number(response.headers.get("Retry-After")) || 0));
        }
      } catch (cause) {
        if (cause instanceof ZkpError || init.signal?.aborted) throw cause;
        if (((cause as Error).cause as Error | undefined)?.name === "NotReadableError") {
          throw new ZkpError("invalid_argument", "a file of the request is a folder, or has changed", { cause, reason: "io_error" });
        }
        error = new ZkpError("unreachable", `${this.url} does not answer`, { cause });
      }
      if (attempt === RETRIES_AFTER_MS.length) {
        if (!onOutage) throw error;
        onOutage(`still waiting for the network: ${error.message}`);
      }
      await pause(wait, init.signal ?? init.endsRetries);
    }
  }

  /** Whether requests have a visitor's token, which allows only tasks. */
  async hasToken(): Promise<boolean> {
    return (await this.currentKey())?.startsWith("zkt_") === true;
  }

  /** Sends a GET, and returns undefined if the resource does not exist. */
  async find<Answer>(path: string): Promise<Answer | undefined> {
    try {
      return await this.call<Answer>(path);
    } catch (error) {
      if (error instanceof ZkpError && error.code === "not_found") return undefined;
      throw error;
    }
  }

  /** Sends a DELETE, and ignores its errors. */
  discard(path: string): Promise<void> {
    return this.call(path, { method: "DELETE" }).catch(() => {});
  }

  private async currentKey(): Promise<string | undefined> {
    return typeof this.key === "function" ? this.key() : this.key;
  }
}
