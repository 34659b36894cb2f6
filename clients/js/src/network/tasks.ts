// A task from its submission to its end.
import { orAborted } from "../base/abort.js";
import type { NetworkProof } from "../base/connection.js";
import { ZkpError, type Blame } from "../base/errors.js";
import { warnOnce } from "../base/log.js";
import type { InputOptions, ProofResult, Timing, UploadOptions } from "../base/types.js";
import { randomKey, type Gateway } from "./gateway.js";
import { explainTimingRefusal, warnIfTimeVaries } from "./timing.js";

export type Labels = Record<string, string>;

export interface TaskOptions {
  /** The priority is from 0 to 9, and higher ones come first. */
  priority?: number;
  /** The task fails if it takes longer. */
  deadlineSeconds?: number;
  /** Up to 16 texts to find the task by. The network stores them unencrypted, and refuses them with a token. */
  labels?: Labels;
}

export interface ProveOptions extends TaskOptions, UploadOptions, InputOptions {
  /** Cancels the task, and rejects with the signal's reason. */
  signal?: AbortSignal;
  /** Gets the finished fraction, from 0 to 1. */
  onProgress?: (progress: number) => void;
  /** Calls with the same key and inputs get the same proof, also after a crash or from other machines. */
  idempotencyKey?: string;
  /** With "uniform", the network refuses the task unless its circuit has that timing. The error has the code `no_prover`. */
  timing?: Timing;
  /** Gets warnings about an unsafe or revoked key, reduced inputs, and a time that varies. The default is `console.warn`. */
  onWarning?: (message: string) => void;
}

/** A task as the API describes it. */
export interface Task {
  task_id: string;
  status: "pending" | "assigned" | "running" | "completed" | "failed" | "cancelled";
  circuit: string;
  progress: number;
  labels?: Labels;
  key_revoked?: boolean;
  expires_at?: string;
  /** The result of a share has only `answer`. */
  result?: {
    proof: ProofResult["proof"];
    public_signals: string[];
    named_signals?: Record<string, string>;
    answer?: string;
    receipt?: string;
  };
  error?: Blame & { code: string; message: string };
  /** Why a pending task has no worker. */
  waiting?: { code: string; message: string };
  witness_time_varies?: boolean;
  /** Says why, and names the template. */
  witness_time_warning?: string;
  /** The answer to a submission has warnings, and so has a completed task whose key is unsafe or revoked. */
  warnings?: { pointer: string; detail: string }[];
}

/** Passes on the warnings about the task's key and its inputs, except for those that its `earlier` state had. */
export function passOnWarnings({ warnings = [] }: Task, onWarning = warnOnce, earlier?: Task): void {
  const fresh = warnings.filter(({ detail }) => !earlier?.warnings?.some((known) => known.detail === detail));
  for (const { pointer, detail } of fresh) onWarning(pointer.endsWith("/circuit_type") ? detail : `${pointer}: ${detail}`);
}

export const taskPath = (id: string): string => `/api/v1/proof/${id}`;

// Tokens of browsers may not send options or labels, not even an empty object.
export function optionsAndLabels({ priority, deadlineSeconds, labels }: TaskOptions) {
  return {
    options: priority === undefined && deadlineSeconds === undefined ? undefined : { priority, deadline_s: deadlineSeconds },
    labels: labels && Object.keys(labels).length > 0 ? labels : undefined,
  };
}

export function proofOf(task: Task): NetworkProof {
  const { result, circuit, task_id, key_revoked: keyRevoked, expires_at: expiresAt } = task;
  const { proof, public_signals: publicSignals, named_signals: namedSignals, receipt } = result!;
  return {
    proof,
    publicSignals,
    circuit,
    taskId: task_id,
    ...(namedSignals && { namedSignals }),
    ...(receipt && { receipt }),
    ...(keyRevoked && { keyRevoked }),
    ...(expiresAt && { expiresAt }),
  };
}

export function taskError({ error, task_id: taskId }: Task): ZkpError {
  const { code = "cancelled", message = "the task was cancelled", reason, subject } = error ?? {};
  return new ZkpError(code, message, { reason, subject, taskId });
}

async function waitForEnd(gateway: Gateway, task: Task, { signal, onProgress }: ProveOptions): Promise<Task> {
  const withId = (error: unknown) => Promise.reject(error instanceof ZkpError ? Object.assign(error, { taskId: task.task_id }) : error);
  while (["pending", "assigned", "running"].includes(task.status)) {
    onProgress?.(task.progress);
    task = await gateway.call<Task>(`${taskPath(task.task_id)}?wait=${onProgress ? "500ms" : "30s"}`, { signal }).catch(withId);
  }
  return task;
}

/** Sends the request that makes the task. */
export type Submit = (request: RequestInit) => Promise<Task>;

export type Until = "accepted" | "completed";

/** Returns the task that `begin` submits, when it has reached the state `until`. */
export async function runTask(
  gateway: Gateway,
  options: ProveOptions,
  until: Until,
  begin: (submit: Submit) => Promise<Task>,
): Promise<Task> {
  const { signal, onProgress, onWarning, idempotencyKey = randomKey() } = options;
  // The request does not take the signal, because its response says which task to cancel.
  const submit: Submit = (request) =>
    gateway.call("/api/v1/proof", {
      ...request,
      method: "POST",
      endsRetries: signal,
      headers: { ...request.headers, "Idempotency-Key": idempotencyKey },
    });
  let submitted: Promise<Task> | undefined;
  try {
    signal?.throwIfAborted();
    submitted = begin(submit);
    const accepted = await orAborted(submitted, signal);
    passOnWarnings(accepted, onWarning);
    if (until === "accepted") return accepted;
    const task = await waitForEnd(gateway, accepted, options);
    passOnWarnings(task, onWarning, accepted);
    if (!task.result) throw taskError(task);
    warnIfTimeVaries(task, options);
    onProgress?.(1);
    return task;
  } catch (error) {
    if (signal?.aborted) submitted?.then(({ task_id }) => gateway.discard(taskPath(task_id))).catch(() => {});
    throw explainTimingRefusal(error);
  }
}
