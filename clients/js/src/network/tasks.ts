// A task from its submission to its end.
import { orAborted } from "../base/abort.js";
import type { NetworkProof } from "../base/connection.js";
import { ZkpError, type Blame } from "../base/errors.js";
import { warnOnce } from "../base/log.js";
import type { ProofResult, Timing, UploadOptions } from "../base/types.js";
import type { Gateway } from "./gateway.js";
import { PendingTask } from "./pending.js";
import { explainTimingRefusal, warnOfVaryingTime } from "./timing.js";

export type Labels = Record<string, string>;

export interface TaskOptions {
  /** The priority is from 0 to 9, and higher ones come first. */
  priority?: number;
  /** The task fails if it takes longer. */
  deadlineSeconds?: number;
  /** Up to 16 texts to find the task by. The network stores them unencrypted, and refuses them with a token. */
  labels?: Labels;
}

export interface ProveOptions extends TaskOptions, UploadOptions {
  /** Cancels the task, and rejects with the signal's reason. */
  signal?: AbortSignal;
  /** Gets the finished fraction, from 0 to 1. */
  onProgress?: (progress: number) => void;
  /**
   * Calls with the same key and inputs get the same proof, also from other machines. Without a key, only a call after a
   * crash or reload gets the proof of the call before.
   */
  idempotencyKey?: string;
  /** With "uniform", the network refuses the task unless its circuit has that timing. The error has the code `no_prover`. */
  timing?: Timing;
  /** Gets warnings about an unsafe key, suspicious inputs such as reduced ones, and a time that varies. The default is `console.warn`. */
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
  /** The result of a share has only `answer`. */
  result?: { proof: ProofResult["proof"]; public_signals: string[]; answer?: string; receipt?: string };
  error?: Blame & { code: string; message: string };
  /** Why a pending task has no worker. */
  waiting?: { code: string; message: string };
  witness_time_varies?: boolean;
  /** Only the answer to a submission has warnings. */
  warnings?: { pointer: string; detail: string }[];
}

/** Passes on the flaws of the task's key, and the warnings about its inputs. */
export function passOnWarnings({ warnings = [] }: Task, onWarning = warnOnce): void {
  for (const { pointer, detail } of warnings) onWarning(pointer.endsWith("/circuit_type") ? detail : `${pointer}: ${detail}`);
}

export const taskPath = (id: string): string => `/api/v1/proof/${id}`;

// Tokens of browsers may not send options or labels, not even an empty object.
export function optionsAndLabels({ priority, deadlineSeconds, labels }: TaskOptions) {
  return {
    options: priority === undefined && deadlineSeconds === undefined ? undefined : { priority, deadline_s: deadlineSeconds },
    labels: labels && Object.keys(labels).length > 0 ? labels : undefined,
  };
}

export function proofOf({ result, circuit, task_id, witness_time_varies }: Task, onWarning?: ProveOptions["onWarning"]): NetworkProof {
  if (witness_time_varies) warnOfVaryingTime(circuit, onWarning);
  const { proof, public_signals: publicSignals, receipt } = result!;
  return { proof, publicSignals, circuit, taskId: task_id, ...(receipt && { receipt }) };
}

export function taskError({ error, task_id: taskId }: Task): ZkpError {
  const { code = "cancelled", message = "the task was cancelled", reason, subject } = error ?? {};
  return new ZkpError(code, message, { reason, subject, taskId });
}

export async function waitForEnd(gateway: Gateway, task: Task, { signal, onProgress }: ProveOptions): Promise<Task> {
  while (["pending", "assigned", "running"].includes(task.status)) {
    onProgress?.(task.progress);
    task = await gateway.call<Task>(`${taskPath(task.task_id)}?wait=${onProgress ? "500ms" : "30s"}`, { signal });
  }
  return task;
}

/** Sends the request that makes the task. `taskId` is its id, if that is known beforehand. */
export type Submit = (request: RequestInit, taskId?: string) => Promise<Task>;

export type Until = "accepted" | "completed";

/**
 * Returns the task when it has reached the state `until`. `begin` is not called if an interrupted call with the same
 * `identity` has left a task.
 */
export async function runTask(
  gateway: Gateway,
  identity: BlobPart[],
  options: ProveOptions,
  until: Until,
  begin: (submit: Submit) => Promise<Task>,
): Promise<Task> {
  const { signal, onProgress, idempotencyKey } = options;
  const pending = idempotencyKey === undefined ? await PendingTask.find([gateway.url, ...identity]) : undefined;
  const submit: Submit = async (request, taskId) => {
    if (taskId) await pending?.setTask(taskId);
    const headers = { ...request.headers, "Idempotency-Key": idempotencyKey ?? pending!.idempotencyKey };
    // The request does not take the signal, because its response says which task to cancel.
    return gateway.call("/api/v1/proof", { ...request, method: "POST", headers });
  };
  const findOrBegin = async () => (pending?.taskId && (await gateway.find<Task>(taskPath(pending.taskId)))) || begin(submit);
  let submitted: Promise<Task> | undefined;
  try {
    signal?.throwIfAborted();
    submitted = findOrBegin();
    const accepted = await orAborted(submitted, signal);
    await pending?.setTask(accepted.task_id);
    passOnWarnings(accepted, options.onWarning);
    const task = until === "accepted" ? accepted : await waitForEnd(gateway, accepted, options);
    await pending?.forget();
    if (until === "accepted") return task;
    if (!task.result) throw taskError(task);
    onProgress?.(1);
    return task;
  } catch (error) {
    if (signal?.aborted) {
      await pending?.forget();
      submitted?.then(({ task_id }) => gateway.discard(taskPath(task_id))).catch(() => {});
    } else if (!pending?.taskId && error instanceof ZkpError && error.status! < 500) {
      await pending?.forget(); // The server has refused the request.
    }
    throw explainTimingRefusal(error);
  } finally {
    pending?.release();
  }
}
