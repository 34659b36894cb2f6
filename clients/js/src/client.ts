import { orAborted } from "./abort.js";
import { ZkpError } from "./errors.js";
import { toDecimals } from "./inputs.js";
import type { Connection, NetworkProof } from "./network.js";
import { PendingTask } from "./pending.js";
import type { CircuitInputs, ProofResult } from "./types.js";

export interface ProveOptions {
  /** Cancels the task, and rejects with the signal's reason. */
  signal?: AbortSignal;
  /** Gets numbers from 0 to 1. */
  onProgress?: (progress: number) => void;
  /**
   * Calls with the same key and inputs get the same proof, also from other machines. Without a key, only a call after a
   * crash or reload gets the proof of the call before.
   */
  idempotencyKey?: string;
  /** Gets messages about inputs that may not be what was meant, such as reduced ones. Default: `console.warn`. */
  onWarning?: (message: string) => void;
  /** 0 to 9; higher ones come first. */
  priority?: number;
  /** The task fails if it takes longer. */
  deadlineSeconds?: number;
}

/** A task as the API describes it. */
export interface Task {
  task_id: string;
  status: "pending" | "assigned" | "running" | "completed" | "failed" | "cancelled";
  circuit: string;
  progress: number;
  /** For a share, only `answer`. */
  result?: { proof: ProofResult["proof"]; public_signals: string[]; answer?: string; receipt?: string };
  error?: { code: string; message: string };
  /** Why a pending task has no worker. */
  waiting?: { code: string; message: string };
}

const RETRIES_AFTER_MS = [100, 300, 1000, 2000, 4000, 8000];

// Tokens of browsers may not send options, not even an empty object.
function taskOptions({ priority, deadlineSeconds }: ProveOptions) {
  return priority === undefined && deadlineSeconds === undefined
    ? undefined
    : { priority, deadline_s: deadlineSeconds };
}

function proofOf({ result, circuit, task_id }: Task): NetworkProof {
  const { proof, public_signals: publicSignals, receipt } = result!;
  return { proof, publicSignals, circuit, taskId: task_id, ...(receipt && { receipt }) };
}

async function errorOf(response: Response): Promise<ZkpError> {
  const text = await response.text();
  try {
    const problem = JSON.parse(text);
    const code = String(problem.type).replace("urn:zkp:problem:", "");
    const more = { errors: problem.errors, status: response.status, requestId: problem.request_id };
    return new ZkpError(code, problem.detail, more);
  } catch {
    return new ZkpError("unreachable", `${response.url}: status ${response.status}`, { status: response.status });
  }
}

/** A client for the HTTP API of a network. */
export class Client {
  readonly url: string;
  private readonly key: Connection["key"];

  constructor({ url, key, allowHttp }: Connection) {
    const { href, protocol, hostname } = new URL(url, globalThis.location?.href);
    if (protocol === "http:" && !allowHttp && !/^(localhost|127\..*|\[::1\])$/.test(hostname)) {
      const reason = `everybody between here and ${hostname} could read the inputs`;
      throw new ZkpError("invalid_argument", `${reason}: use https://, or allowHttp if the network is encrypted`);
    }
    this.url = href.replace(/\/+$/, "");
    this.key = key;
  }

  /**
   * Proves a circuit: a name such as `vote`, a version such as `vote@2`, or the SHA-256 of a key, `sha256:...`.
   *
   * A call that was interrupted can be repeated: it then waits for the same task. Rejects with a ZkpError.
   */
  async prove(circuit: string, inputs: CircuitInputs, options: ProveOptions = {}): Promise<NetworkProof> {
    const decimals = toDecimals(inputs, options.onWarning);
    const body = JSON.stringify({ circuit_type: circuit, inputs: decimals, options: taskOptions(options) });
    return proofOf(await this.run([body], { body, headers: { "Content-Type": "application/json" } }, options));
  }

  /** The same with a witness (.wtns). */
  async proveWitness(circuit: string, witness: Uint8Array, options: ProveOptions = {}): Promise<NetworkProof> {
    const task = JSON.stringify({ circuit_type: circuit, options: taskOptions(options) });
    const form = new FormData();
    form.append("task", new Blob([task], { type: "application/json" }));
    form.append("witness", new Blob([witness as BlobPart]));
    return proofOf(await this.run([task, witness as BlobPart], { body: form }, options));
  }

  /**
   * Has this network prove an encrypted share of a witness, and returns its encrypted answer in base64: see
   * provePrivately(). `circuit` is the SHA-256 of a key. Nothing is remembered for a call after a crash.
   */
  async proveShare(
    circuit: string,
    share: Uint8Array,
    options: ProveOptions & { idempotencyKey: string },
  ): Promise<string | undefined> {
    const task = JSON.stringify({ circuit_type: circuit, options: taskOptions(options) });
    const form = new FormData();
    form.append("task", new Blob([task], { type: "application/json" }));
    form.append("share", new Blob([share as BlobPart]));
    return (await this.run([], { body: form }, options)).result!.answer;
  }

  /**
   * Registers the files of a circuit, unless they are registered. Returns the version, such as `vote@1`. The API key
   * needs the role `register`.
   */
  async register(name: string, wasm: Blob, zkey: Blob, signal?: AbortSignal): Promise<string> {
    const form = new FormData();
    form.append("wasm", wasm);
    form.append("zkey", zkey);
    const registered = await this.call(`/api/v1/circuits/${encodeURIComponent(name)}`, {
      method: "PUT",
      body: form,
      signal,
    });
    return registered.circuit;
  }

  /** Whether a built-in circuit or one of this project has the name. */
  async hasCircuit(name: string): Promise<boolean> {
    try {
      await this.call(`/api/v1/circuits/${encodeURIComponent(name)}`, {});
      return true;
    } catch (error) {
      if (error instanceof ZkpError && error.code === "not_found") return false;
      throw error;
    }
  }

  // Returns the completed task.
  private async run(request: BlobPart[], init: RequestInit, options: ProveOptions): Promise<Task> {
    const { signal, onProgress, idempotencyKey } = options;
    const pending = idempotencyKey === undefined ? await PendingTask.find([this.url, ...request]) : undefined;
    let submitted: Promise<Task> | undefined;
    try {
      signal?.throwIfAborted();
      // Without the signal, because the response says which task to cancel.
      const headers = { ...init.headers, "Idempotency-Key": idempotencyKey ?? pending!.idempotencyKey };
      submitted = this.find(pending?.taskId).then(
        (known) => known ?? this.call<Task>("/api/v1/proof", { ...init, method: "POST", headers }),
      );
      let task = await orAborted(submitted, signal);
      await pending?.setTask(task.task_id);
      while (["pending", "assigned", "running"].includes(task.status)) {
        onProgress?.(task.progress);
        const wait = onProgress ? "500ms" : "30s";
        task = await this.call<Task>(`/api/v1/proof/${task.task_id}?wait=${wait}`, { signal });
      }
      await pending?.forget();
      if (task.result) {
        onProgress?.(1);
        return task;
      }
      const error = task.error ?? { code: "cancelled", message: "the task was cancelled" };
      throw new ZkpError(error.code, error.message, { taskId: task.task_id });
    } catch (error) {
      if (signal?.aborted) {
        await pending?.forget();
        submitted?.then(({ task_id }) => this.call(`/api/v1/proof/${task_id}`, { method: "DELETE" })).catch(() => {}); // nobody waits for it
      } else if (!pending?.taskId && error instanceof ZkpError && error.status! < 500) {
        await pending?.forget(); // the server refused the request
      }
      throw error;
    } finally {
      pending?.release();
    }
  }

  private async find(id?: string): Promise<Task | undefined> {
    if (id === undefined) return undefined;
    try {
      return await this.call<Task>(`/api/v1/proof/${id}`, {});
    } catch (error) {
      if (error instanceof ZkpError && error.code === "not_found") return undefined;
      throw error;
    }
  }

  // Repeats a request that did not arrive, or whose answer was lost. All requests may be repeated: those that submit a
  // task have an Idempotency-Key.
  private async call<Answer = any>(path: string, init: RequestInit): Promise<Answer> {
    for (let attempt = 0; ; ++attempt) {
      const key = typeof this.key === "function" ? await this.key() : this.key;
      const headers = { ...init.headers, ...(key && { Authorization: `Bearer ${key}` }) };
      let error: ZkpError;
      let wait = RETRIES_AFTER_MS[attempt];
      try {
        const response = await fetch(this.url + path, { ...init, headers });
        if (response.ok) return await response.json();
        error = await errorOf(response);
        if (![429, 502, 503, 504].includes(response.status)) throw error;
        wait = Math.max(wait, 1000 * (Number(response.headers.get("Retry-After")) || 0));
      } catch (cause) {
        if (cause instanceof ZkpError || init.signal?.aborted) throw cause;
        error = new ZkpError("unreachable", `${this.url} does not answer`, { cause });
      }
      if (attempt === RETRIES_AFTER_MS.length) throw error;
      await orAborted(new Promise((resolve) => setTimeout(resolve, wait)), init.signal);
    }
  }
}
