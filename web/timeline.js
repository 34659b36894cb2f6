// What happened to a task: its submission, each attempt to prove it, and its end.
import { h } from "./dom.js";
import { duration, time } from "./format.js";
import { toneOf } from "./parts.js";

const outcomes = {
  completed: "made the proof",
  cancelled: "was cancelled",
  released: "was lost or stopped, so the task waited for another worker",
  superseded: "was not needed: another attempt made the proof",
};
const toneOfOutcome = (outcome) => (outcome === undefined ? "busy" : toneOf(outcome in outcomes ? outcome : "failed"));

const share = (from, to, [begin, end]) => `${(100 * (to - from)) / Math.max(end - begin, 1)}%`;

// Where the attempt lies between the submission and the end of the task. The light part is the time before proving.
function bar({ assigned_at: assigned, started_at: started, ended_at: ended }, span) {
  const [begin, end] = span;
  const from = Date.parse(assigned);
  const until = ended ? Date.parse(ended) : end;
  const proving = started ? Date.parse(started) : until;
  return h("div", { class: "bar", "aria-hidden": "true" }, [
    h("span", { class: "before", style: { left: share(begin, from, span), width: share(from, proving, span) } }),
    h("span", { class: "during", style: { left: share(begin, proving, span), width: share(proving, until, span) } }),
  ]);
}

function attemptView(attempt, span) {
  const {
    attempt: number,
    worker_id: worker = "no worker",
    assigned_at: assigned,
    started_at: started,
    ended_at: ended,
    outcome,
  } = attempt;
  const took = ended && duration(Date.parse(ended) - Date.parse(started ?? assigned));
  const result =
    outcome === undefined ? "is working on it" : (outcomes[outcome] ?? `failed: ${outcome.replaceAll("_", " ")}`);
  return h("li", { class: toneOfOutcome(outcome), "data-key": `attempt-${number}` }, [
    h("div", { class: "when" }, assigned && time(assigned)),
    h(
      "p",
      {},
      h("strong", {}, `Attempt ${number}`),
      " · ",
      h("span", { class: "name" }, worker),
      ` ${result}`,
      took && h("span", { class: "quiet" }, ` · ${took}`),
    ),
    assigned && bar(attempt, span),
  ]);
}

export function timeline({ status, created_at: created, completed_at: completed, history = [] }) {
  const span = [Date.parse(created), completed ? Date.parse(completed) : Date.now()];
  // A key that may not see the times gets an end that is whole minutes after the submission.
  const hasTimes = history.some((attempt) => attempt.assigned_at) || (span[1] - span[0]) % 60_000 !== 0;
  const moment = (key, tone, at, text) =>
    h("li", { class: tone, "data-key": key }, h("div", { class: "when" }, at && time(at)), h("p", {}, h("strong", {}, text)));
  return h("ol", { class: "timeline" }, [
    moment("submitted", "plain", created, "Submitted"),
    history.map((attempt) => attemptView(attempt, span)),
    completed &&
      moment(
        "end",
        toneOf(status),
        hasTimes && completed,
        { completed: "Completed", failed: "Failed", cancelled: "Cancelled" }[status],
      ),
  ]);
}
