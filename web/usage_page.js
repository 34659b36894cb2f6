// What the project has used of each circuit in a period, from GET /api/v1/usage.
import { get } from "./api.js";
import { h } from "./dom.js";
import { count, size } from "./format.js";
import { badge, card, empty, figure, head, pages, row, table } from "./parts.js";
import { link } from "./route.js";

/**
 * @typedef {{ proofs: number, failed: number, cancelled: number, worker_seconds: number, input_bytes: number }} Amounts
 * @typedef {Amounts & { circuit: string, deleted: boolean, stored_bytes: number }} CircuitUsage
 * @typedef {{ project: string, from: string, to: string, complete: boolean, stored_bytes: number,
 *   most_stored_bytes: number, total: Amounts, usage: CircuitUsage[], next_cursor?: string }} Usage
 * @typedef {{ page: string, query: Record<string, string> }} Route
 */

/**
 * The first and the last day of each period, from today's year, month and day. The API counts days in UTC.
 * @type {Record<string, (year: number, month: number, day: number) => number[]>}
 */
const periods = {
  today: (year, month, day) => [Date.UTC(year, month, day), Date.UTC(year, month, day)],
  "30 days": (year, month, day) => [Date.UTC(year, month, day - 29), Date.UTC(year, month, day)],
  "last month": (year, month) => [Date.UTC(year, month - 1, 1), Date.UTC(year, month, 0)],
  year: (year, month, day) => [Date.UTC(year, month, day - 364), Date.UTC(year, month, day)],
};

/** @type {(route: Route) => string} */
const periodOf = ({ query }) => (Object.hasOwn(periods, query.period) ? query.period : "30 days");

const columns = [
  { name: "Circuit", class: "text" },
  { name: "Proofs", class: "number" },
  { name: "Failed", class: "wide number" },
  { name: "Cancelled", class: "wide number" },
  { name: "Worker seconds", class: "number" },
  { name: "Inputs", class: "number" },
  { name: "Files", class: "wide number" },
];

/** @type {(used: CircuitUsage) => HTMLElement} */
const circuitRow = (used) =>
  row(used.circuit, columns, [
    used.deleted ? [used.circuit, " ", badge("deleted")] : h("a", { href: link("circuits", used.circuit.split("/")[0]) }, used.circuit),
    count(used.proofs),
    count(used.failed),
    count(used.cancelled),
    count(used.worker_seconds),
    size(used.input_bytes),
    used.deleted ? "–" : size(used.stored_bytes),
  ]);

/** @type {(first: CircuitUsage, second: CircuitUsage) => number} */
const byName = (first, second) => first.circuit.localeCompare(second.circuit, "en", { numeric: true });

/** @type {(route: Route) => HTMLElement} */
const choices = (route) =>
  h(
    "div",
    { class: "segments", role: "group", "aria-label": "Period" },
    Object.keys(periods).map((period) =>
      h("a", { href: link("usage", "", { period }), "aria-current": period === periodOf(route) && "true" }, period),
    ),
  );

/** @type {(seconds: number) => string} */
function inOneUnit(seconds) {
  if (seconds < 60) return `${count(seconds)} s`;
  return seconds < 3600 ? `${count(seconds / 60)} min` : `${count(seconds / 3600)} h`;
}

/** @type {(usage: Usage) => HTMLElement} */
const figures = ({ total, stored_bytes: stored, most_stored_bytes: quota }) =>
  h("dl", { class: "figures", id: "figures" }, [
    figure("proofs", "Proofs", count(total.proofs), `${count(total.failed)} failed, ${count(total.cancelled)} cancelled`),
    figure("time", "Worker time", inOneUnit(total.worker_seconds), "in slots of workers; whole minutes unless you are an admin"),
    figure("inputs", "Inputs", size(total.input_bytes), "with witnesses and shares"),
    figure("files", "Circuit files", size(stored), `now, of ${size(quota)}`),
  ]);

export const usagePage = {
  title: () => "Usage",

  /** @type {(route: Route) => Promise<Usage>} */
  load(route) {
    const now = new Date();
    const days = periods[periodOf(route)](now.getUTCFullYear(), now.getUTCMonth(), now.getUTCDate());
    const [from, to] = days.map((ms) => new Date(ms).toISOString().slice(0, 10));
    return get(`/api/v1/usage?${new URLSearchParams({ from, to, by: "circuit", cursor: route.query.after ?? "" })}`);
  },

  /** @type {(context: { route: Route, data: Usage }) => unknown[]} */
  view({ route, data }) {
    return [
      head("Usage", choices(route)),
      h("p", { class: "lead", id: "period" }, [
        `Tasks of project ${data.project} that ended from ${data.from} to ${data.to} (UTC).`,
        !data.complete && " The tasks from before the last upgrade are still being counted.",
      ]),
      figures(data),
      card(
        "Circuits",
        { id: "usage" },
        data.usage.length
          ? table("Table of the usage of each circuit", columns, [...data.usage].sort(byName).map(circuitRow))
          : empty("No task has ended in this period."),
        pages("Pages of circuits", route, data.next_cursor, ["First page", "Next page"]),
      ),
    ];
  },
};
