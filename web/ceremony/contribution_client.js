// The requests of a contributor, which src/ceremony/server/server.h describes.
import { digitsOf } from "./contribution_workers.js";

/** @import { Entry } from "./record.js" */
/**
 * @typedef {{circuit: string, position: number, file: string, head_bytes: number, received_bytes: number, left_s: number,
 *   refusals: number, by_hand: boolean}} Turn
 */
/**
 * @typedef {{state: "waiting" | "turn" | "checking" | "done" | "closed", revision: string, contributor: string, name?: string,
 *   is_name_fixed: boolean, problem?: string, ahead?: number, wait_s?: number, turn?: Turn, entries?: Entry[]}} Answer
 */

export const randomToken = () => digitsOf(crypto.getRandomValues(new Uint8Array(16)));

/** An answer with an error, or with the status 0 no answer. */
export class RequestError extends Error {
  /** @param {number} status @param {string} message */
  constructor(status, message) {
    super(message);
    this.status = status;
  }

  /** Whether it helps to wait, and to ask for the turn again. */
  get mayPass() {
    return [0, 408, 409, 429].includes(this.status) || this.status >= 500;
  }
}

const NO_ANSWER = "the coordinator does not answer";

/** @type {(failures: number, signal?: AbortSignal) => Promise<void>} */
export async function pause(failures, signal) {
  await new Promise((resolve) => setTimeout(resolve, 100 * 2 ** Math.min(failures, 5)));
  signal?.throwIfAborted();
}

/** @type {(path: string, options?: RequestInit) => Promise<Response>} */
async function request(path, options = {}) {
  const response = await fetch(path, { cache: "no-store", ...options }).catch(() => {
    options.signal?.throwIfAborted();
    throw new RequestError(0, NO_ANSWER);
  });
  if (response.ok) return response;
  const problem = await response.json().catch(() => ({}));
  // Some proxies, such as Traefik, answer 404 while the coordinator restarts.
  if (response.status === 404 && !problem.detail) throw new RequestError(0, NO_ANSWER);
  throw new RequestError(response.status, problem.detail ?? `the server answers with the status ${response.status}`);
}

/**
 * Gets JSON, and tries again while that can help. `onTrouble` gets the cause of each failure.
 * @type {<Value>(path: string, headers: Record<string, string>, onTrouble: (text: string) => void) => Promise<Value>}
 */
export async function insist(path, headers, onTrouble) {
  for (let failures = 0; ; await pause(failures++)) {
    try {
      return await (await request(path, { headers })).json();
    } catch (error) {
      if (error instanceof RequestError && !error.mayPass) throw error;
      onTrouble(error instanceof RequestError ? error.message : NO_ANSWER);
    }
  }
}

export class Client {
  #headers;
  #partBytes = 8 << 20;

  /** @param {string} token */
  constructor(token) {
    this.#headers = { "X-Invitation": token, "X-Session": randomToken() };
  }

  /** @type {(body: {name: string, by_hand: boolean, after?: string}, signal: AbortSignal) => Promise<Answer>} */
  async visit(body, signal) {
    const headers = { ...this.#headers, "Content-Type": "application/json" };
    // A connection that a sleeping device has lost can stay silent for minutes.
    const attempt = new AbortController();
    const end = () => attempt.abort();
    const timer = setTimeout(end, 20_000);
    signal.addEventListener("abort", end);
    try {
      const response = await request("api/turn", { method: "POST", headers, body: JSON.stringify(body), signal: attempt.signal });
      return await response.json();
    } catch (error) {
      throw error instanceof RequestError ? error : new RequestError(0, NO_ANSWER);
    } finally {
      clearTimeout(timer);
      signal.removeEventListener("abort", end);
    }
  }

  /** It also works while the page is closing. */
  leave() {
    request("api/turn", { method: "DELETE", headers: this.#headers, keepalive: true }).catch(() => {});
  }

  /**
   * Returns a function that gives the next bytes of the challenge. An interrupted download goes on.
   * @type {(turn: Turn, signal: AbortSignal) => (size: number) => Promise<Uint8Array>}
   */
  challenge({ circuit, position }, signal) {
    /** @type {ReadableStreamDefaultReader<Uint8Array> | undefined} */
    let reader;
    /** @type {Uint8Array} */
    let unread = new Uint8Array();
    let receivedBytes = 0;
    const receive = async () => {
      for (let failures = 0; ; await pause(failures++, signal)) {
        try {
          if (!reader) {
            const headers = { ...this.#headers, Range: `bytes=${receivedBytes}-` };
            const response = await request(`api/challenge?circuit=${circuit}&position=${position}`, { headers, signal });
            if (response.status !== 206 && receivedBytes > 0) throw new RequestError(409, "a proxy ignores the header Range");
            reader = response.body?.getReader();
          }
          const chunk = (await reader?.read())?.value;
          if (chunk) return chunk;
        } catch (error) {
          if (error instanceof RequestError && (!error.mayPass || error.status === 409)) throw error;
        }
        reader = undefined;
      }
    };
    return async (size) => {
      const bytes = new Uint8Array(size);
      for (let filled = 0; filled < size;) {
        if (unread.length === 0) {
          unread = await receive();
          receivedBytes += unread.length;
        }
        const some = unread.subarray(0, size - filled);
        bytes.set(some, filled);
        filled += some.length;
        unread = unread.subarray(some.length);
      }
      return bytes;
    };
  }

  /**
   * Sends the body from an offset on.
   * @type {(turn: Turn, body: Blob, offset: number, onProgress: (fraction: number) => void, signal: AbortSignal) => Promise<void>}
   */
  async upload({ circuit, position }, body, offset, onProgress, signal) {
    do {
      onProgress(offset / (body.size || 1));
      const part = body.slice(offset, offset + this.#partBytes);
      const path = `api/response?circuit=${circuit}&position=${position}&offset=${offset}&size=${body.size}`;
      try {
        await request(path, { method: "PUT", headers: this.#headers, body: part, signal });
        offset += part.size;
      } catch (error) {
        // nginx takes 1 MiB unless it is told otherwise. A proxy that refuses a part may also just close the connection.
        const status = error instanceof RequestError ? error.status : undefined;
        if (status === 0) this.#partBytes = Math.min(this.#partBytes, 1 << 20);
        if (status !== 413 || this.#partBytes <= 1 << 16) throw error;
        this.#partBytes /= 2;
      }
    } while (offset < body.size);
  }
}
