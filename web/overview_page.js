// What happens in the network now.
import { get } from "./api.js";
import { h } from "./dom.js";
import { nodesView } from "./nodes.js";
import { card, empty, head } from "./parts.js";
import { link } from "./route.js";
import { may } from "./session.js";
import { charts, choices, figures, periods } from "./statistics.js";
import { taskTable } from "./task_table.js";

const LATEST = 6;

export const overviewPage = {
  title: () => "Overview",

  async load({ query }) {
    const period = periods.includes(query.period) ? query.period : periods[0];
    const [statistics, { tasks }] = await Promise.all([
      get(`/api/v1/statistics?period=${period}`),
      get(`/api/v1/proof?limit=${LATEST}`),
    ]);
    return { statistics, tasks };
  },

  view({ route, session, health, data: { statistics, tasks } }) {
    return [
      head("Overview", choices(route)),
      figures(statistics, health.cluster, may(session, "admin")),
      charts(statistics, { asTable: route.query.charts === "tables", hasTimes: may(session, "admin") }),
      health.cluster && nodesView(health.cluster),
      card(
        "Latest tasks",
        { id: "latest" },
        tasks.length
          ? [taskTable("Table of the latest tasks", tasks), h("p", {}, h("a", { href: link("tasks") }, "All tasks"))]
          : empty("No tasks yet. ", h("a", { href: link("circuits") }, "Choose a circuit"), " and prove something."),
      ),
    ];
  },
};
