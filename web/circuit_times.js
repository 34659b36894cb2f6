// How long the latest proofs of a circuit took, and where the time of the last few went.
import { get, Problem, taskPath } from "./api.js";
import { h } from "./dom.js";
import { count, duration } from "./format.js";
import { badge, card, empty, keyBadges, plainList, row, table } from "./parts.js";
import { link, queryText } from "./route.js";
import { longestStage, stageBar, stageLegend, totalOf, whyNoStages } from "./stages.js";
import { taskLink } from "./task_table.js";

/**
 * @typedef {import("./stages.js").Measured & { task_id: string, circuit: string, prove_ms?: number,
 *   created_at: string, completed_at: string, key_revoked?: boolean, key_insecure?: boolean }} Task
 * @typedef {{ tasks: Task[], latest: Task[], problem?: string }} Times
 */

const MAX_TASKS = 100;
const MAX_TASKS_WITH_STAGES = 5; // Lists have no stages, so each of these takes a request.

/**
 * `name` can have a version. A failure does not keep the rest of the circuit's page from working.
 * @type {(name: string, before?: Times) => Promise<Times>}
 */
export async function loadTimes(name, before = { tasks: [], latest: [] }) {
  try {
    /** @type {{ tasks: Task[] }} */
    const { tasks } = await get(`/api/v1/proof?${queryText({ circuit_type: name, status: "completed", limit: MAX_TASKS })}`);
    const latest = tasks.slice(0, MAX_TASKS_WITH_STAGES).map(async ({ task_id: id, key_revoked, key_insecure }) => {
      const task = before.latest.find((known) => known.task_id === id) ?? (await get(taskPath(id)));
      return { ...task, key_revoked, key_insecure }; // Only these can have changed.
    });
    return { tasks, latest: await Promise.all(latest) };
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    return { ...before, problem: problem.message };
  }
}

/** @type {(values: number[]) => string[]} */
function medianAndSlowest(values) {
  if (values.length === 0) return ["–", "–"];
  const sorted = [...values].sort((first, second) => first - second);
  const middle = (sorted.length - 1) / 2;
  return [(sorted[Math.floor(middle)] + sorted[Math.ceil(middle)]) / 2, sorted[sorted.length - 1]].map(duration);
}

const columns = [
  { name: "Circuit", class: "text" },
  { name: "Proofs", class: "number" },
  { name: "Median", class: "number" },
  { name: "Slowest", class: "number" },
  { name: "Median with waiting", class: "wide number" },
  { name: "Slowest with waiting", class: "wide number" },
];

/**
 * Each version or size has a row, because their times have little in common.
 * @type {(tasks: Task[]) => HTMLElement[]}
 */
const summaryRows = (tasks) =>
  [...new Set(tasks.map(({ circuit }) => circuit))]
    .sort((first, second) => second.localeCompare(first, "en", { numeric: true }))
    .map((circuit) => {
      const own = tasks.filter((task) => task.circuit === circuit);
      const whole = own
        .filter((task) => task.assigned_at) // The end of the others is not exact.
        .map((task) => Math.max(Date.parse(task.completed_at) - Date.parse(task.created_at), 0));
      return row(`times-${circuit}`, columns, [
        [circuit, " ", keyBadges(own[0])],
        count(own.length),
        ...medianAndSlowest(own.flatMap((task) => task.prove_ms ?? [])),
        ...medianAndSlowest(whole),
      ]);
    });

/** @type {(task: Task, fullMs: number) => HTMLElement} */
function latestView(task, fullMs) {
  const { stages, key_prepared: isPrepared, references_used: hasReferences } = task;
  return h("li", { "data-key": task.task_id }, [
    h("div", { class: "row" }, [
      taskLink(task),
      keyBadges(task),
      stages && badge(isPrepared ? "prepared" : "unprepared", isPrepared ? "prepared key" : "key not prepared"),
      hasReferences && badge("prepared", "references"),
      h("span", { class: "quiet" }, stages ? `${duration(totalOf(stages))} in all · ${longestStage(stages)}` : whyNoStages(task)),
    ]),
    stages && stageBar(stages, fullMs),
  ]);
}

/** @type {(name: string, times: Times) => HTMLElement} */
export function timesView(name, { tasks, latest, problem }) {
  const fullMs = Math.max(...latest.map(({ stages }) => (stages ? totalOf(stages) : 0)));
  return card(["Proving times ", h("small", {}, "of recent tasks")], { id: "times" }, [
    problem && h("p", { class: "problem", id: "times-problem" }, `The times cannot be read: ${problem}`),
    tasks.length > 0 && [
      table("Table of proving times", columns, summaryRows(tasks)),
      h("h3", {}, "Stages of the latest proofs"),
      fullMs > 0 && stageLegend(),
      plainList(
        latest.map((task) => latestView(task, fullMs)),
        "latest-stages",
      ),
    ],
    tasks.length === 0 && !problem && empty("No recent task has completed."),
    h("p", { id: "all-tasks" }, h("a", { href: link("tasks", "", { circuit: name }) }, `All tasks of ${name}`)),
  ]);
}
