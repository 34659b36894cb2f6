// Many tasks in few requests. The gateway answers a repeated request with the tasks that it has accepted before, and
// tries the others again.
import { orAborted, pause } from "../base/abort.js";
import type { NetworkProof } from "../base/connection.js";
import { ZkpError } from "../base/errors.js";
import { platform } from "../base/platform.js";
import { forEach } from "../base/queue.js";
import type { CircuitInputs } from "../base/types.js";
import { JSON_HEADERS, problemToError, randomKey, withJson, type Gateway, type Problem } from "./gateway.js";
import { inputsForTask } from "./inputs.js";
import { taskError, optionsAndLabels, proofOf, taskPath, passOnWarnings, type ProveOptions, type Task, type TaskOptions } from "./tasks.js";
import { explainTimingRefusal, timingOfTask, warnIfTimeVaries } from "./timing.js";

const MAX_TASKS = 1000;
const TARGET_REQUEST_BYTES = 2 ** 20;
const REQUESTS_AT_ONCE = 8;
/** The batch gives up after this many attempts in a row, a second apart, in which the network accepts no task. */
const MAX_REFUSALS = 15;

export interface ProofRequest extends TaskOptions {
  circuit: string;
  inputs: CircuitInputs;
}

/**
 * `priority` and `deadlineSeconds` apply to requests that have none, and `labels` are added to those of each request.
 * `onProgress` gets the fraction of tasks that have ended.
 */
export type BatchOptions = Omit<ProveOptions, "onUpload">;
export type Outcome = PromiseSettledResult<NetworkProof>;

interface Item {
  index: number;
  json: string;
  /** The id is set once the network has accepted the task. */
  taskId?: string;
  /** The task as the network has accepted it. */
  accepted?: Task;
  outcome?: Outcome;
}

const rejected = (reason: unknown): Outcome => ({ status: "rejected", reason });

function taskOutcome(task: Task, item: Item | undefined, options: BatchOptions): Outcome {
  passOnWarnings(task, options.onWarning, item?.accepted);
  if (!task.result) return rejected(taskError(task));
  warnIfTimeVaries(task, options);
  return { status: "fulfilled", value: proofOf(task) };
}

function makeItem(request: ProofRequest, index: number, timing: "uniform" | undefined, options: BatchOptions): Item {
  try {
    const { circuit, priority = options.priority, deadlineSeconds = options.deadlineSeconds } = request;
    const inputs = inputsForTask(circuit, request.inputs, options);
    const labels = { ...options.labels, ...request.labels };
    const task = { circuit_type: circuit, ...inputs, ...optionsAndLabels({ priority, deadlineSeconds, labels }), timing };
    return { index, json: JSON.stringify(task) };
  } catch (error) {
    return { index, json: "", outcome: rejected(error) };
  }
}

function splitIntoRequests(items: Item[]): Item[][] {
  const groups: Item[][] = [];
  let bytes = Infinity;
  for (const item of items) {
    bytes += item.json.length;
    if (bytes > TARGET_REQUEST_BYTES || groups.at(-1)!.length === MAX_TASKS) {
      groups.push([]);
      bytes = item.json.length;
    }
    groups.at(-1)!.push(item);
  }
  return groups;
}

class Batch {
  /** The groups with items that the network has neither accepted nor refused for good. */
  private readonly groups: Item[][];
  private ended: number;
  /** The last request that makes tasks. */
  private submission: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly gateway: Gateway,
    private readonly items: Item[],
    private readonly idempotencyKey: string,
    private readonly options: BatchOptions,
  ) {
    this.groups = splitIntoRequests(items.filter(({ outcome }) => !outcome));
    this.ended = items.filter(({ outcome }) => outcome).length;
  }

  async run(): Promise<void> {
    const { signal } = this.options;
    for (let refusals = 0; this.groups.length > 0;) {
      signal?.throwIfAborted();
      const overload = await orAborted((this.submission = this.submitWhatFits()), signal);
      const accepted = this.accepted();
      await this.waitForAccepted();
      refusals = overload && accepted.length === 0 ? refusals + 1 : 0;
      if (refusals > MAX_REFUSALS) for (const item of this.groups.splice(0).flat()) this.end(item, rejected(overload));
      else if (refusals > 0) await pause(1000, signal);
    }
  }

  async cancel(): Promise<void> {
    await this.submission.catch(() => {});
    await forEach(this.accepted(), { atOnce: REQUESTS_AT_ONCE }, ({ taskId }) => this.gateway.discard(taskPath(taskId!)));
  }

  private async waitForAccepted(): Promise<void> {
    const { signal, onProgress } = this.options;
    const path = `/api/v1/proofs/wait?wait=${onProgress ? "500ms" : "30s"}`;
    for (let open = this.accepted(); open.length > 0; open = this.accepted()) {
      const items = new Map(open.slice(0, MAX_TASKS).map((item) => [item.taskId!, item]));
      const request = { method: "POST", signal, ...withJson({ task_ids: [...items.keys()] }) };
      const { tasks, not_found } = await this.gateway.call<{ tasks: Task[]; not_found: string[] }>(path, request);
      for (const task of tasks) this.end(items.get(task.task_id), taskOutcome(task, items.get(task.task_id), this.options));
      for (const taskId of not_found) this.end(items.get(taskId), rejected(new ZkpError("not_found", "the task was deleted", { taskId })));
    }
  }

  private accepted(): Item[] {
    return this.items.filter(({ taskId, outcome }) => taskId && !outcome);
  }

  private end(item: Item | undefined, outcome: Outcome): void {
    if (!item || item.outcome) return;
    item.outcome = outcome;
    this.options.onProgress?.(++this.ended / this.items.length);
  }

  /** Returns the error if a full queue, a quota or a rate limit stops the submission. */
  private async submitWhatFits(): Promise<ZkpError | undefined> {
    while (this.groups.length > 0 && !this.options.signal?.aborted) {
      const [group] = this.groups;
      try {
        const overload = await this.submit(group);
        if (overload) return overload;
        this.groups.shift();
      } catch (error) {
        if (!(error instanceof ZkpError) || error.status !== 413) throw error;
        const half = group.length >> 1;
        this.groups.splice(0, 1, ...(half > 0 ? [group.slice(0, half), group.slice(half)] : []));
        if (half === 0) this.end(group[0], rejected(error));
      }
    }
    return undefined;
  }

  private async submit(group: Item[]): Promise<ZkpError | undefined> {
    const key = `${this.idempotencyKey}:${group[0].index}+${group.length}`;
    const { results } = await this.gateway.call<{ results: { task?: Task; problem?: Problem }[] }>("/api/v1/proofs", {
      method: "POST",
      headers: { ...JSON_HEADERS, "Idempotency-Key": key },
      body: `{"tasks":[${group.map(({ json }) => json).join()}]}`,
    });
    let overload;
    for (const [i, { task, problem }] of results.entries()) {
      if (task) passOnWarnings(task, this.options.onWarning);
      if (task) Object.assign(group[i], { taskId: task.task_id, accepted: task });
      else if (problem!.status === 429) overload = problemToError(problem!);
      else this.end(group[i], rejected(explainTimingRefusal(problemToError(forOneTask(problem!)))));
    }
    return overload;
  }
}

/** Removes the task's index from the error, because the caller does not know how the tasks were split into requests. */
function forOneTask(problem: Problem): Problem {
  const shorter = (text: string) => text.replace(/^\/tasks\/\d+(: )?/, "");
  const errors = problem.errors?.map(({ pointer, detail }) => ({ pointer: shorter(pointer), detail }));
  return { ...problem, detail: shorter(problem.detail), errors };
}

export async function proveMany(gateway: Gateway, requests: ProofRequest[], options: BatchOptions): Promise<Outcome[]> {
  const timing = timingOfTask(options);
  const items = Array.from(requests, (request, index) => makeItem(request, index, timing, options));
  const { idempotencyKey, signal } = options;
  // The caller's key is hashed, so that each request can add a suffix to it.
  const key = idempotencyKey === undefined ? randomKey() : await platform().sha256(new Blob([idempotencyKey]));
  const batch = new Batch(gateway, items, key, options);
  try {
    await batch.run();
    return items.map(({ outcome }) => outcome!);
  } catch (error) {
    if (signal?.aborted) void batch.cancel();
    throw error;
  }
}
