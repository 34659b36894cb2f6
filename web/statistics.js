// The charts of the overview, from GET /api/v1/statistics.
import { h } from "./dom.js";
import { count, duration } from "./format.js";
import { empty, figure, legend } from "./parts.js";
import { link } from "./route.js";
import "./time_chart.js";

export const periods = ["15m", "1h", "6h", "24h"];
const MOST_CIRCUITS = 6; // as many as there are colours

const total = (values) => values.reduce((sum, value) => sum + value, 0);
const perMinute = (values, stepSeconds) => values.map((value) => (value * 60) / stepSeconds);

function chart(id, title, unit, data) {
  const hasNone = data.series.every(({ values }) => values.every((value) => value === null));
  const needsLegend = data.series.length > 1 || data.series[0]?.name !== title;
  return h("figure", { class: "card chart", id }, [
    h("figcaption", {}, [
      h("h2", {}, title, " ", h("small", {}, unit)),
      needsLegend && legend(data.series),
    ]),
    hasNone
      ? empty("No proofs in this time")
      : h("time-chart", { data: { ...data, label: `${title}, ${unit}` } }),
  ]);
}

// Only admins get the durations.
export function charts(statistics, { asTable, hasTimes }) {
  const { step_s: step, latency_ms: latency, circuits } = statistics;
  const from = new Date(statistics.from).getTime();
  const times = statistics.completed.map((_, i) => new Date(from + i * step * 1000));
  const shared = { times, asTable };
  const busiest = circuits.toSorted((a, b) => b.completed - a.completed).slice(0, MOST_CIRCUITS);
  return h("div", { class: "charts", id: "charts" }, [
    chart("throughput", "Throughput", "tasks per minute", {
      ...shared,
      format: count,
      isStacked: true,
      series: [
        { name: "completed", colour: "chart-1", values: perMinute(statistics.completed, step) },
        { name: "failed", colour: "chart-bad", values: perMinute(statistics.failed, step) },
      ],
    }),
    chart("queue", "Queue", "waiting tasks", {
      ...shared,
      format: count,
      series: [{ name: "Queue", colour: "chart-2", values: statistics.pending }],
    }),
    hasTimes && chart("latency", "Latency", "from submission to proof", {
      ...shared,
      format: duration,
      series: [
        { name: "median", colour: "chart-1", values: latency.p50 },
        { name: "95 of 100", colour: "chart-3", values: latency.p95 },
      ],
    }),
    hasTimes && chart("proving", "Proving time", "median for each circuit", {
      ...shared,
      format: duration,
      series: busiest.map((circuit, i) => ({
        name: circuit.circuit_type,
        colour: `chart-${i + 1}`,
        values: circuit.prove_ms_p50,
      })),
    }),
  ]);
}

// The choice of the time that the charts cover, and of charts or tables. Both are in the address.
export function choices({ query }) {
  const period = query.period ?? periods[0];
  const asTable = query.charts === "tables";
  const options = periods.map((name) =>
    h("a", { href: link("", "", { ...query, period: name }), "aria-current": name === period && "true" }, name),
  );
  return h("div", { class: "choices", role: "group", "aria-label": "Time of the charts" }, [
    h("div", { class: "segments" }, options),
    h(
      "a",
      { class: "quiet", href: link("", "", { ...query, charts: asTable ? "" : "tables" }) },
      asTable ? "Show as charts" : "Show as tables",
    ),
  ]);
}

const latest = (values) => values.findLast((value) => value !== null);

export function figures({ completed, failed, pending, latency_ms: latency }, cluster, hasTimes) {
  const ended = total(completed) + total(failed);
  const median = latest(latency.p50);
  return h("dl", { class: "figures", id: "figures" }, [
    figure("waiting", "Waiting", count(pending.at(-1) ?? 0), "tasks in the queue"),
    cluster &&
      (cluster.leader_id
        ? figure("proving", "Proving", `${cluster.capacity.used} of ${cluster.capacity.total}`, "slots in use")
        : figure("proving", "Proving", "–", "unknown without a leader")),
    figure("completed", "Completed", count(total(completed)), "tasks in this time"),
    figure(
      "failed",
      "Failed",
      count(total(failed)),
      ended ? `${count((100 * total(failed)) / ended)} % of those that ended` : "none has ended",
    ),
    hasTimes && figure("latency", "Latency", median === undefined ? "–" : duration(median), "median, most recent"),
  ]);
}
