// Warnings about a task's inputs and key. Only the answer to its submission has those about the inputs, so the page keeps them.
import { h } from "./dom.js";
import { lineOf, lineViews } from "./problem_view.js";

/** @typedef {import("./problem_view.js").Detail} Detail */

/** @type {Map<string, Detail[]>} */
const byTask = new Map();

/** @type {(task: { task_id: string, warnings?: Detail[] }) => void} */
export function keepWarnings({ task_id: id, warnings }) {
  if (warnings) byTask.set(id, warnings);
}

export const forgetWarnings = () => byTask.clear();

/**
 * With `hasKeyAlarm`, the page already says what is wrong with the key.
 * @type {(task: { task_id: string, warnings?: Detail[] }, hasKeyAlarm: boolean) => HTMLElement | undefined}
 */
export function warningsView({ task_id: id, warnings = [] }, hasKeyAlarm) {
  const shown = [...(byTask.get(id) ?? []), ...warnings].filter(({ pointer }) => !hasKeyAlarm || pointer !== "/circuit_type");
  const lines = [...new Set(shown.map(lineOf))];
  if (lines.length === 0) return undefined;
  const title = h("h2", {}, "Check this task");
  return h("section", { class: "callout busy", id: "warnings" }, title, lineViews(lines));
}
