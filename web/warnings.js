// Warnings about a task's inputs and key. Only the answer to its submission has them, so the page keeps them.
import { h } from "./dom.js";
import { lineOf, lineViews } from "./problem_view.js";

/** @type {Map<string, string[]>} */
const byTask = new Map();

/** @type {(task: { task_id: string, warnings?: import("./problem_view.js").Detail[] }) => void} */
export function keepWarnings({ task_id: id, warnings }) {
  if (warnings) byTask.set(id, warnings.map(lineOf));
}

/** @type {(id: string) => HTMLElement | undefined} */
export function warningsView(id) {
  const lines = byTask.get(id);
  const title = h("h2", {}, "Check this task");
  return lines && h("section", { class: "callout busy", id: "warnings" }, title, lineViews(lines));
}
