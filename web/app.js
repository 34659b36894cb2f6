// The dashboard: opens the page that the address names, and refreshes it.
//
// A page is an object with
//   title(route)                   the title of the window
//   load(route, session, before)   gets what the page shows from the API. `before`: what it returned last, if anything
//   view(context)                  returns the page's elements. context: { route, session, health, data, state, redraw, refresh }.
//                                  `state` is an object that lives until another page is opened
//   follow?(route, refresh)        calls `refresh` when something has changed; returns a function that ends this
import { Problem } from "./api.js";
import { accessPage } from "./access_page.js";
import { circuitPage } from "./circuit_page.js";
import { circuitsPage } from "./circuits_page.js";
import { h, update } from "./dom.js";
import { clockTime } from "./format.js";
import { accountView, problemsView } from "./frame.js";
import { problemOf, readHealth } from "./health.js";
import { loginView } from "./login.js";
import { overviewPage } from "./overview_page.js";
import { head } from "./parts.js";
import { readRoute } from "./route.js";
import { readSession } from "./session.js";
import { taskPage } from "./task_page.js";
import { tasksPage } from "./tasks_page.js";
import { usagePage } from "./usage_page.js";
import { workerPage } from "./worker_page.js";
import { workersPage } from "./workers_page.js";

const REFRESH_MS = 3000;
const SKELETON_AFTER_MS = 300;

const notFoundPage = {
  title: () => "Not found",
  load: async () => ({}),
  view: () => [head("There is no such page"), h("p", {}, h("a", { href: "#/" }, "Go to the overview"))],
};

function pageOf({ page, name }) {
  if (page === "") return overviewPage;
  if (page === "tasks") return name ? taskPage : tasksPage;
  if (page === "circuits") return name ? circuitPage : circuitsPage;
  if (page === "workers") return name ? workerPage : workersPage;
  if (page === "usage") return usagePage;
  return page === "access" ? accessPage : notFoundPage;
}

const main = document.getElementById("main");
let session = null; // null until somebody is logged in
let health = { problems: [] };
let view = null; // the open page: { page, route, state, data, loadedAt, problem, isLoading, isStale, takesFocus, stop }
let timer = 0;

function open() {
  const route = readRoute();
  const page = pageOf(route);
  const isSamePage = view?.page === page && view.route.name === route.name;
  if (isSamePage) {
    view.route = route; // only its filters changed
    refresh();
    return;
  }
  view?.stop?.();
  const opened = { page, route, state: {}, takesFocus: view !== null };
  opened.stop = page.follow?.(route, () => opened === view && refresh());
  view = opened;
  document.title = `${page.title(route)} · zkp-network`;
  const skeleton = setTimeout(() => opened === view && draw(), SKELETON_AFTER_MS);
  refresh().then(() => clearTimeout(skeleton));
}

// Loads again what the page shows. A call while it loads makes it load once more.
async function refresh() {
  const mine = view;
  mine.isStale = true;
  if (mine.isLoading) return;
  mine.isLoading = true;
  clearTimeout(timer);
  try {
    while (mine.isStale && mine === view) {
      mine.isStale = false;
      await load(mine);
      if (mine === view) draw();
    }
  } finally {
    mine.isLoading = false;
    if (mine === view) timer = setTimeout(() => document.hidden || refresh(), REFRESH_MS);
  }
}

async function load(mine) {
  const route = mine.route;
  const [healthRead, pageRead] = await Promise.allSettled([
    readHealth(session),
    mine.page.load(route, session, mine.data),
  ]);
  const problems = [healthRead, pageRead].flatMap((read) => read.reason ?? []);
  const unexpected = problems.find((problem) => !(problem instanceof Problem));
  if (unexpected) throw unexpected;
  if (mine !== view) return;
  if (problems.some((problem) => problem.status === 401)) {
    showLogin();
    return;
  }
  if (healthRead.value) health = { cluster: health.cluster, ...healthRead.value }; // the last known cluster
  mine.problem = pageRead.reason;
  if (mine.problem) return;
  mine.data = pageRead.value;
  mine.dataRoute = route;
  mine.loadedAt = new Date();
}

function draw() {
  const since = view.problem && view.data && view.loadedAt;
  update(document.getElementById("header"), ...accountView({ route: view.route, session, health, logOut: showLogin }));
  update(document.getElementById("problems"), problemsView(health, view.route, since && clockTime(since)));
  update(main, ...content());
  if (!view.takesFocus) return;
  // The focus moves as soon as the page replaces another one, even without its data, and then stays where the user puts it.
  view.takesFocus = false;
  scrollTo(0, 0);
  main.querySelector("h1").focus();
}

function content() {
  if (view.data) {
    const { state, data, dataRoute: route } = view;
    return view.page.view({ route, session, health, data, state, redraw: draw, refresh });
  }
  if (view.problem)
    return [
      head(view.problem.status === 404 ? "Not found" : "This page cannot be shown"),
      h("p", { id: "page-problem", role: "alert" }, view.problem.message),
    ];
  const blocks = [1, 2, 3].map((i) => h("div", { class: "skeleton", "data-key": `skeleton-${i}` }));
  return [head(view.page.title(view.route)), h("p", { class: "hidden", role: "status" }, "Loading"), ...blocks];
}

function showLogin() {
  view?.stop?.();
  clearTimeout(timer);
  view = session = null;
  health = { problems: [] };
  document.title = "Log in · zkp-network";
  update(document.getElementById("header"), ...accountView({}));
  update(document.getElementById("problems"));
  update(main, loginView(start));
  document.getElementById("key").focus();
}

async function start() {
  try {
    session = await readSession();
    open();
  } catch (error) {
    if (error.status === 401) {
      showLogin();
      return;
    }
    update(document.getElementById("header"), ...accountView({}));
    update(document.getElementById("problems"), problemsView({ problems: [problemOf(error)] }, readRoute()));
    update(main, head("The network is not available"));
    timer = setTimeout(start, REFRESH_MS);
  }
}

// The part of the address behind # names a page, so this link cannot use it.
document.getElementById("skip").addEventListener("click", (event) => {
  event.preventDefault();
  main.focus();
});
addEventListener("hashchange", () => session && open());
document.addEventListener("visibilitychange", () => document.hidden || (view && refresh()));
start();
