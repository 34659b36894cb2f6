// Reads the stream of a project's finished tasks with long polls.
import type { NetworkProof } from "../base/connection.js";
import type { ZkpError } from "../base/errors.js";
import { warnOnConsole } from "../base/log.js";
import type { Gateway } from "./gateway.js";
import { passOnWarnings, taskError, proofOf, type Labels, type Task } from "./tasks.js";

export interface ResultsOptions {
  /** Continues at a stored cursor. */
  cursor?: string | null;
  /** Where to begin without a cursor. The default is `oldest`. */
  from?: "oldest" | "now";
  /** Selects the tasks that have all of these labels. */
  labels?: Labels;
  /** Selects the tasks of this circuit, which is named without its version. */
  circuit?: string;
  status?: FinishedTask["status"];
  /** With `false`, the loop ends at the stream's present end. */
  follow?: boolean;
  /**
   * Gets each cursor to store: at the start, after the loop's body has handled a task, and after tasks that the filters
   * leave out. The stream waits for its promise.
   */
  onCursor?: (cursor: string) => unknown;
  /** Gets a message about an unsafe or revoked key or a time that varies, and when an outage outlasts the usual retries. The default is `console.warn`. */
  onWarning?: (message: string) => void;
  /** Makes the loop throw the signal's reason. No task is cancelled. */
  signal?: AbortSignal;
}

export interface FinishedTask {
  taskId: string;
  status: "completed" | "failed" | "cancelled";
  circuit: string;
  labels: Labels;
  /** Pass this cursor to continue after this task. */
  cursor: string;
  /** The proof of a completed task. It is missing if the task has proved a share for private proving. */
  result?: NetworkProof;
  /** Why the task has failed or was cancelled. */
  error?: ZkpError;
  /** If the circuit's key was revoked, do not rely on the proof. */
  keyRevoked: boolean;
  /** When the network may delete the task, in RFC 3339. It is missing if the network keeps it. */
  expiresAt?: string;
}

interface Page {
  results: { cursor: string; task: Task }[];
  next_cursor: string;
  has_more: boolean;
}

function finishedTask(task: Task, cursor: string): FinishedTask {
  const { task_id: taskId, circuit, labels = {}, key_revoked: keyRevoked = false, expires_at: expiresAt } = task;
  const status = task.status as FinishedTask["status"];
  const outcome = status === "completed" ? task.result?.proof && { result: proofOf(task) } : { error: taskError(task) };
  return { taskId, status, circuit, labels, cursor, keyRevoked, ...(expiresAt && { expiresAt }), ...outcome };
}

export async function openResults(gateway: Gateway, options: ResultsOptions): Promise<AsyncGenerator<FinishedTask, void>> {
  const { cursor, from, labels = {}, circuit, status, follow = true, onCursor, onWarning = warnOnConsole, signal } = options;
  const read = (position: Record<string, string | null | undefined>, onOutage?: (message: string) => void) => {
    const given = Object.entries({ ...position, circuit_type: circuit, status, limit: "200" }).filter(([, value]) => value);
    const query = new URLSearchParams(given as string[][]);
    for (const [key, value] of Object.entries(labels)) query.append("label", `${key}=${value}`);
    return gateway.call<Page>(`/api/v1/results?${query}`, { signal }, onOutage);
  };
  let reported = cursor;
  const report = async (reached: string) => {
    if (reached !== reported) await onCursor?.((reported = reached));
  };
  async function* tasksFrom(page: Page) {
    for (;;) {
      for (const each of page.results) {
        signal?.throwIfAborted();
        passOnWarnings(each.task, options.onWarning);
        yield finishedTask(each.task, each.cursor);
        await report(each.cursor);
      }
      await report(page.next_cursor);
      if (!follow && !page.has_more) return;
      page = await (follow ? read({ cursor: page.next_cursor, wait: "30s" }, onWarning) : read({ cursor: page.next_cursor }));
    }
  }
  // The first request does not wait, and so fixes the position before the caller submits its tasks.
  const first = await read({ cursor, from });
  if (first.results.length === 0) await report(first.next_cursor);
  return tasksFrom(first);
}
