// One worker: how well it works, and its latest tasks of this project. Old tasks also link to workers that have left.
import { get } from "./api.js";
import { h } from "./dom.js";
import { count, duration, proofSystem, size, time } from "./format.js";
import { problemList } from "./frame.js";
import { badge, card, empty, facts, figure, head } from "./parts.js";
import { link, queryText } from "./route.js";
import { may } from "./session.js";
import { taskTable } from "./task_table.js";
import { ONLY_FOR_ADMINISTRATORS, problemsNaming, speedOf, workerBadges } from "./workers.js";

/** @typedef {import("./workers.js").Worker} Worker */
/** @typedef {import("./workers.js").Health} Health */
/** @typedef {{ name: string }} Route */
/** @typedef {{ tasks: object[] }} TaskPage */

const LATEST = 10;

/** @type {(worker: Worker) => HTMLElement} */
function figures(worker) {
  const { disk_delay_ms: delay, attempts } = worker;
  return h("dl", { class: "figures", id: "figures" }, [
    figure("slots", "Slots", `${worker.used} of ${worker.slots}`, "in use"),
    worker.condition && figure("speed", "Speed", speedOf(worker), worker.relative_speed ? "relative to the others" : "unknown"),
    delay !== undefined && figure("disk", "Disk delay", duration(delay), "to store a small file"),
    attempts && figure("completed", "Completed", count(attempts.completed), "in this leader's term"),
  ]);
}

/** @type {(attempts: NonNullable<Worker["attempts"]>) => string} */
const otherAttempts = ({ failed, declined, stalled }) => `${count(failed)} failed, ${count(declined)} declined, ${count(stalled)} stalled`;

/** @type {(worker: Worker) => HTMLElement} */
const factsView = (worker) =>
  card(
    "Worker",
    { id: "facts" },
    facts([
      ["Condition", worker.state !== "dead" && (worker.condition ? badge(worker.condition) : "not reported by this leader")],
      ["Faults", Boolean(worker.recent_faults) && `${count(worker.recent_faults ?? 0)} in the last 15 minutes`],
      ["Quarantine", worker.reason],
      ["Other attempts", worker.attempts && otherAttempts(worker.attempts)],
      ["Last heard", worker.last_heard_at && time(worker.last_heard_at)],
      ["Memory", worker.memory_bytes > 0 && `${size(worker.memory_bytes)} for proofs and keys`],
      ["Keys in memory", worker.keys_in_memory !== undefined && count(worker.keys_in_memory)],
      ["Proof systems", worker.proof_systems.map((name) => proofSystem(name)).join(", ")],
      ["Kernels", worker.kernels],
      ["Version", worker.version],
    ]),
  );

/** @type {(session: object, health: Health) => string} */
function whyUnknown(session, { cluster }) {
  if (!may(session, "admin")) return ONLY_FOR_ADMINISTRATORS;
  return cluster ? "The cluster does not list this worker now. It may have left." : "Its state is unknown now.";
}

export const workerPage = {
  /** @type {(route: Route) => string} */
  title: ({ name }) => name,

  /** @type {(route: Route) => Promise<TaskPage>} */
  load: ({ name }) => get(`/api/v1/proof?${queryText({ worker_id: name, limit: LATEST })}`),

  /** @type {(context: { route: Route, session: { project: string }, health: Health, data: TaskPage }) => unknown[]} */
  view({ route: { name }, session, health, data: { tasks } }) {
    const worker = health.cluster?.workers.find(({ id }) => id === name);
    return [
      head(name, worker && workerBadges(worker)),
      problemList("Problems of this worker", problemsNaming(health.problems, [name])),
      worker ? [figures(worker), factsView(worker)] : h("p", { class: "lead", id: "unknown" }, whyUnknown(session, health)),
      card(["Latest tasks ", h("small", {}, `of project ${session.project}`)], { id: "latest" }, [
        tasks.length ? taskTable("Table of this worker's latest tasks", tasks) : empty("It has had no recent task."),
        h("p", { id: "all-tasks" }, h("a", { href: link("tasks", "", { worker_id: name }) }, "All tasks of this worker")),
      ]),
    ];
  },
};
