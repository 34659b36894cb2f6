// What a project has used of each circuit in a period, and for operators what each project has used, from GET /api/v1/usage.
import { get } from "./api.js";
import { h } from "./dom.js";
import { count, size } from "./format.js";
import { badge, card, empty, figure, head, keyBadges, pages, row, table } from "./parts.js";
import { link, queryText } from "./route.js";
import { may } from "./session.js";

/**
 * @typedef {{ proofs: number, failed: number, cancelled: number, worker_seconds: number, input_bytes: number }} Amounts
 * @typedef {Amounts & { circuit: string, deleted: boolean, stored_bytes: number, key_revoked?: boolean,
 *   key_insecure?: boolean }} CircuitUsage
 * @typedef {Amounts & { project: string, stored_bytes: number }} ProjectUsage
 * @typedef {{ project?: string, from: string, to: string, complete: boolean, stored_bytes: number,
 *   most_stored_bytes?: number, total: Amounts, usage?: CircuitUsage[], projects?: ProjectUsage[], next_cursor?: string }} Usage
 * @typedef {{ page: string, query: Record<string, string> }} Route
 * @typedef {{ project: string, all_metrics?: boolean }} Session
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

/** @type {(first: string) => { name: string, class: string }[]} */
const columnsWith = (first) => [
  { name: first, class: "text" },
  { name: "Proofs", class: "number" },
  { name: "Failed", class: "wide number" },
  { name: "Cancelled", class: "wide number" },
  { name: "Worker seconds", class: "number" },
  { name: "Inputs", class: "number" },
  { name: "Files", class: "wide number" },
];

/** @type {(key: string, title: unknown, used: Amounts, files: string) => HTMLElement} */
const usageRow = (key, title, used, files) =>
  row(key, columnsWith(""), [
    title,
    count(used.proofs),
    count(used.failed),
    count(used.cancelled),
    count(used.worker_seconds),
    size(used.input_bytes),
    files,
  ]);

/**
 * Only the circuits of the session's own project have pages.
 * @type {(used: CircuitUsage, isOwn: boolean) => HTMLElement}
 */
function circuitRow(used, isOwn) {
  const { circuit, deleted } = used;
  const name = isOwn && !deleted ? h("a", { href: link("circuits", circuit.split("/")[0]) }, circuit) : circuit;
  const badges = h("span", { class: "badges" }, deleted && badge("deleted"), keyBadges(used));
  return usageRow(circuit, [name, " ", badges], used, deleted ? "–" : size(used.stored_bytes));
}

/** @type {(used: ProjectUsage, route: Route) => HTMLElement} */
function projectRow(used, route) {
  const { project } = used;
  const href = link("usage", "", { period: route.query.period, project });
  return usageRow(project, h("a", { href }, project), used, size(used.stored_bytes));
}

/** @type {(first: CircuitUsage, second: CircuitUsage) => number} */
const byName = (first, second) => first.circuit.localeCompare(second.circuit, "en", { numeric: true });

/** @type {(route: Route) => HTMLElement} */
const choices = (route) =>
  h(
    "div",
    { class: "segments", role: "group", "aria-label": "Period" },
    Object.keys(periods).map((period) =>
      h(
        "a",
        { href: link("usage", "", { period, project: route.query.project }), "aria-current": period === periodOf(route) && "true" },
        period,
      ),
    ),
  );

/** @type {(seconds: number) => string} */
function inOneUnit(seconds) {
  if (seconds < 60) return `${count(seconds)} s`;
  return seconds < 3600 ? `${count(seconds / 60)} min` : `${count(seconds / 3600)} h`;
}

/** @type {(usage: Usage, isExact: boolean) => HTMLElement} */
const figures = ({ total, stored_bytes: stored, most_stored_bytes: quota }, isExact) =>
  h("dl", { class: "figures", id: "figures" }, [
    figure("proofs", "Proofs", count(total.proofs), `${count(total.failed)} failed, ${count(total.cancelled)} cancelled`),
    figure(
      "time",
      "Worker time",
      inOneUnit(total.worker_seconds),
      isExact ? "in slots of workers" : "in slots of workers, in whole minutes",
    ),
    figure("inputs", "Inputs", size(total.input_bytes), "with witnesses and shares"),
    figure("files", "Circuit files", size(stored), quota === undefined ? "now" : `now, of ${size(quota)}`),
  ]);

export const usagePage = {
  title: () => "Usage",

  /** @type {(route: Route, session: Session) => Promise<Usage>} */
  async load(route, session) {
    const now = new Date();
    const days = periods[periodOf(route)](now.getUTCFullYear(), now.getUTCMonth(), now.getUTCDate());
    const [from, to] = days.map((ms) => new Date(ms).toISOString().slice(0, 10));
    const { project, after: cursor } = route.query;
    if (session.all_metrics && !project) {
      /** @type {Usage} */
      const all = await get(`/api/v1/usage?${queryText({ from, to, by: "project", cursor })}`);
      if (cursor || all.projects?.some((used) => used.project !== session.project)) return all;
    }
    return get(`/api/v1/usage?${queryText({ from, to, by: "circuit", project: project ?? session.project, cursor })}`);
  },

  /** @type {(context: { route: Route, session: Session, data: Usage }) => unknown[]} */
  view({ route, session, data }) {
    const { project, projects, usage = [] } = data;
    const subject = projects ? "Project" : "Circuit";
    const rows = projects
      ? projects.map((used) => projectRow(used, route))
      : [...usage].sort(byName).map((used) => circuitRow(used, project === session.project));
    return [
      head("Usage", choices(route)),
      h("p", { class: "lead", id: "period" }, [
        `Tasks of ${projects ? "all projects" : `project ${project}`} that ended from ${data.from} to ${data.to} (UTC). `,
        !data.complete && "The tasks from before the last upgrade are still being counted. ",
        session.all_metrics && route.query.project && h("a", { href: link("usage", "", { period: route.query.period }) }, "All projects"),
      ]),
      figures(data, may(session, "admin") || Boolean(session.all_metrics)),
      card(
        `${subject}s`,
        { id: "usage" },
        rows.length
          ? table(`Table of the usage of each ${subject.toLowerCase()}`, columnsWith(subject), rows)
          : empty("No task has ended in this period."),
        pages("Pages of usage", { ...route, query: { ...route.query, project } }, data.next_cursor, ["First page", "Next page"]),
      ),
    ];
  },
};
