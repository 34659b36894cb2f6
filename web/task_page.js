// One task: where it is now, how it got there, and its proof or the reason for its failure.
import { call, circuitPath, get, taskPath } from "./api.js";
import { h } from "./dom.js";
import { duration, time } from "./format.js";
import { keyAlarm, setupView } from "./key_trust.js";
import { labelsView } from "./labels.js";
import { askingFirst, badge, card, copyable, facts, head, moreAbout, say, taskBadges, withCode, wordFor } from "./parts.js";
import { proofView } from "./proof.js";
import { link } from "./route.js";
import { may } from "./session.js";
import { stagesView } from "./stages.js";
import { timeline } from "./timeline.js";
import { warningsView } from "./warnings.js";
import { workerLink } from "./workers.js";

const TERMINAL = ["completed", "failed", "cancelled"];

const failureView = ({ code, message, advice }) =>
  h("section", { class: "callout bad", id: "failure", "aria-labelledby": "failure-title" }, [
    h("h2", { id: "failure-title" }, "Why it failed"),
    h("p", {}, `${message} `, h("code", {}, code)),
    advice && h("p", {}, h("strong", {}, "What to do: "), withCode(advice), " ", moreAbout(code)),
  ]);

function progressView({ status, progress }) {
  const percent = Math.round(progress * 100);
  const text =
    status === "running"
      ? `Proving: ${percent} %`
      : status === "assigned"
        ? "A worker prepares the proof"
        : "Waiting for a worker";
  return h("div", { class: "card progress", id: "progress" }, [
    h("label", { for: "bar" }, text),
    h("progress", { id: "bar", max: 1, value: progress }),
  ]);
}

function cancelButton(task, refresh) {
  const text = "The network deletes its inputs. You can submit them again as a new task.";
  const cancel = askingFirst("Cancel this task?", text, "Cancel the task", async () => {
    await call("DELETE", taskPath(task.task_id)).catch((problem) => say(problem.message));
    refresh();
  });
  return h("button", { type: "button", id: "cancel", onclick: cancel }, "Cancel the task");
}

// Returns the name of the circuit's page, and the label and state of its key. Returns null if it has been deleted.
async function circuitOf({ circuit }) {
  // A built-in circuit has its sizes after a slash, one page for all of them, and keys that the network has made.
  if (!circuit.includes("@")) return { name: circuit.split("/")[0], setup: "development" };
  try {
    const { setup, status } = await get(circuitPath(circuit));
    return { name: circuit, setup, status };
  } catch (problem) {
    if (problem.status === 404) return null;
    throw problem;
  }
}

export const taskPage = {
  title: ({ name }) => `Task …${name.slice(-12)}`,

  // The key of a task can be revoked, or lose its label, at any time.
  async load({ name }, session, before) {
    const task = await get(taskPath(name));
    const calldata = before?.calldata || (task.result?.proof && (await get(`${taskPath(name)}/calldata`)));
    return { task, calldata, circuit: before?.circuit === null ? null : await circuitOf(task) };
  },

  // The server tells each change of the state and of the progress.
  follow({ name }, refresh) {
    const events = new EventSource(`${taskPath(name)}/events`);
    events.addEventListener("progress", refresh);
    events.addEventListener("status", ({ data }) => {
      if (TERMINAL.includes(JSON.parse(data).status)) events.close();
      refresh();
    });
    return () => events.close();
  },

  view({ session, data: { task, calldata, circuit }, state, redraw, refresh }) {
    // Only a task with a proof has the flags of its key, and keeps them after the deletion of its circuit.
    const key = {
      circuit: task.circuit,
      status: task.key_revoked ? "revoked" : circuit?.status,
      setup: task.key_insecure ? "insecure" : circuit?.setup,
    };
    const alarm = keyAlarm(key);
    const hasEnded = TERMINAL.includes(task.status);
    return [
      head(
        `Proof of ${task.circuit}`,
        taskBadges({ status: task.status, key_revoked: key.status === "revoked", key_insecure: key.setup === "insecure" }),
        !hasEnded && may(session, "submit") && cancelButton(task, refresh),
      ),
      h("p", { class: "hidden", role: "status", id: "announcement" }, `The task is ${wordFor(task.status)}`),
      alarm,
      !hasEnded && progressView(task),
      task.waiting && h("p", { id: "waiting" }, `Not started yet: ${task.waiting.message}.`),
      warningsView(task, Boolean(alarm)),
      task.error && failureView(task.error),
      h("div", { class: "columns", id: "about" }, [
        card(
          "Task",
          { id: "facts" },
          facts([
            ["ID", copyable("the ID", task.task_id)],
            [
              "Circuit",
              circuit
                ? h("a", { href: link("circuits", circuit.name) }, task.circuit)
                : h("span", {}, task.circuit, " ", badge("deleted")),
            ],
            ["Key", key.status === "revoked" ? badge("revoked") : setupView(key.setup)],
            ["Labels", labelsView(task.labels)],
            ["Submitted", time(task.created_at)],
            ["Kept until", task.expires_at && time(task.expires_at)],
            ["Worker", task.worker_id && workerLink(task.worker_id)],
            ["Waited", task.queue_ms !== undefined && duration(task.queue_ms)],
            ["Proving took", task.prove_ms !== undefined && duration(task.prove_ms)],
            ["Timing", task.timing && [task.timing, task.witness_time_warning && `, but ${task.witness_time_warning}`]],
            ["Trace ID", task.trace_id && copyable("the trace ID", task.trace_id)],
          ]),
        ),
        card("Timeline", { id: "timeline" }, timeline(task)),
      ]),
      task.result && stagesView(task),
      task.result && proofView({ task, calldata, key, state, redraw }),
    ];
  },
};
