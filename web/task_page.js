// One task: where it is now, how it got there, and its proof or the reason for its failure.
import { call, circuitPath, get, taskPath } from "./api.js";
import { h } from "./dom.js";
import { duration, isForgeable, time } from "./format.js";
import { labelsView } from "./labels.js";
import { askingFirst, badge, card, copyable, facts, head, moreAbout, say, taskBadges } from "./parts.js";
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
    advice && h("p", {}, h("strong", {}, "What to do: "), `${advice} `, moreAbout(code)),
  ]);

function progressView({ status, progress }) {
  const percent = Math.round(progress * 100);
  const text =
    status === "running"
      ? `Proving: ${percent} %`
      : status === "assigned"
        ? "A worker prepares the proof"
        : "Waiting for a free worker";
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

export const taskPage = {
  title: ({ name }) => `Task …${name.slice(-12)}`,

  // Once a task has ended, only the standing of its key can change.
  async load({ name }, session, before) {
    const task = await get(taskPath(name));
    const isSame = before && TERMINAL.includes(before.task.status) && before.task.key_revoked === task.key_revoked;
    if (isSame) return { ...before, task };
    const calldata = task.result?.proof && (await get(`${taskPath(name)}/calldata`));
    // The sizes of a built-in circuit follow a slash. All sizes have one page.
    const circuit = task.circuit.split("/")[0];
    const found = TERMINAL.includes(task.status) && (await get(circuitPath(circuit)).catch((problem) => problem.status));
    // A deleted version does not tell its label, and all built-in circuits have development keys.
    const hasContract = Boolean(found?.setup) && !isForgeable(found.setup) && !task.key_revoked;
    return { task, calldata, hasContract, circuit: found === 404 ? null : circuit };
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

  view({ session, data: { task, calldata, hasContract, circuit }, state, redraw, refresh }) {
    const hasEnded = TERMINAL.includes(task.status);
    return [
      head(
        `Proof of ${task.circuit}`,
        taskBadges(task),
        !hasEnded && may(session, "submit") && cancelButton(task, refresh),
      ),
      h("p", { class: "hidden", role: "status", id: "announcement" }, `The task is ${task.status}`),
      !hasEnded && progressView(task),
      task.waiting && h("p", { id: "waiting" }, `Not started yet: ${task.waiting.message}.`),
      warningsView(task),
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
                ? h("a", { href: link("circuits", circuit) }, task.circuit)
                : h("span", {}, task.circuit, " ", badge("deleted")),
            ],
            ["Labels", labelsView(task.labels)],
            ["Submitted", time(task.created_at)],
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
      task.result && proofView({ task, calldata, hasContract, state, redraw }),
    ];
  },
};
