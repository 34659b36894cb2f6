// All tasks, with a search, filters and pages.
import { get } from "./api.js";
import { h } from "./dom.js";
import { labelTexts } from "./labels.js";
import { card, empty, head, pages } from "./parts.js";
import { lineViews, problemView } from "./problem_view.js";
import { link, queryText } from "./route.js";
import { taskFilters } from "./task_filters.js";
import { taskTable } from "./task_table.js";

const PER_PAGE = 25;
const MAX_REQUESTS = 5; // for each refresh

// Unknown parts of the address go to the API too, which warns of misspelt filters.
const requestOf = ({ circuit, after, ...filters }) => ({
  ...filters,
  circuit_type: circuit ?? filters.circuit_type,
  limit: PER_PAGE,
  cursor: after,
});

// One request examines a limited number of tasks, so a page can be empty although older tasks match. This function
// skips such pages. A refresh reads the first page for new tasks, and then goes on at the cursor that it had `reached`.
async function findTasks(request, reached) {
  let { cursor } = request;
  for (let count = 1; ; count++) {
    const page = await get(`/api/v1/proof?${queryText({ ...request, cursor })}`);
    if (page.tasks.length > 0 || !page.next_cursor || count === MAX_REQUESTS)
      return { ...page, reached: count > 1 ? cursor : undefined };
    cursor = (count === 1 && reached) || page.next_cursor;
  }
}

function nothing(query, next) {
  if (next) return empty("No task matches so far. The search goes on among older tasks.");
  return queryText(query)
    ? empty(query.after ? "No older task matches. " : "No task matches. ", h("a", { href: link("tasks") }, "Show all tasks"))
    : empty("No tasks yet. ", h("a", { href: link("circuits") }, "Choose a circuit"), " and prove something.");
}

const ignoredView = (warnings) =>
  h("section", { class: "callout busy", id: "warnings", role: "status" }, [
    h("h2", {}, "Some filters were ignored"),
    lineViews(warnings.map(({ detail }) => detail)),
  ]);

export const tasksPage = {
  title: () => "Tasks",

  // If the API refuses a filter, the page still shows the form, in which it can be corrected.
  async load({ query }, session, before) {
    const address = queryText(query);
    try {
      return { address, ...(await findTasks(requestOf(query), before?.address === address && before.reached)) };
    } catch (problem) {
      if (problem.status !== 400) throw problem;
      return { tasks: [], problem };
    }
  },

  view({ route, health, data: { tasks, next_cursor: next, warnings, problem } }) {
    const labels = tasks.flatMap((task) => labelTexts(task.labels));
    const workers = health.cluster?.workers.map(({ id }) => id) ?? tasks.flatMap((task) => task.worker_id ?? []);
    const isShort = next && tasks.length > 0 && tasks.length < PER_PAGE;
    return [
      head("Tasks"),
      taskFilters(route.query, { labels, workers }),
      warnings?.length > 0 && ignoredView(warnings),
      card("Newest first", { id: "tasks" }, [
        problemView("filter-problem", problem),
        tasks.length ? taskTable("Table of tasks", tasks) : nothing(route.query, next),
        isShort && h("p", { class: "quiet", id: "short-page" }, "Older tasks may match too."),
        pages("Pages of tasks", route, next),
      ]),
    ];
  },
};
