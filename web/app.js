// The dashboard: opens the page that the address names, and refreshes it.
//
// A page is an object with
//   title(route)                   the title of the window
//   load(route, session, before)   gets what the page shows from the API. `before`: what it returned last, if anything
//   view(context)                  returns the page's elements. context: { route, session, health, data, state, kept, redraw, refresh }.
//                                  `state` is an object that lives until another page is opened. `kept` also returns with Back
//   follow?(route, refresh)        calls `refresh` when something has changed; returns a function that ends this
import { actAs, Problem } from "./api.js";
import { accessPage } from "./access_page.js";
import { circuitPage } from "./circuit_page.js";
import { circuitsPage } from "./circuits_page.js";
import { h, update } from "./dom.js";
import { accountView, problemsView } from "./frame.js";
import { problemOf, readHealth } from "./health.js";
import { loginView } from "./login.js";
import { overviewPage } from "./overview_page.js";
import { closeDialogs, head, say } from "./parts.js";
import { readRoute } from "./route.js";
import { logOut, readSession } from "./session.js";
import { taskPage } from "./task_page.js";
import { tasksPage } from "./tasks_page.js";
import { usagePage } from "./usage_page.js";
import { beginVisit, forgetVisits } from "./visits.js";
import { forgetWarnings } from "./warnings.js";
import { webhooksPage } from "./webhooks_page.js";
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
  if (page === "webhooks") return webhooksPage;
  if (page === "usage") return usagePage;
  return page === "access" ? accessPage : notFoundPage;
}

const main = document.getElementById("main");
let session = null; // null until somebody is logged in
let health = {}; // It has no list of problems until it has been read.
let view = null; // the open page: { page, route, visit, state, data, loadedAt, problem, isLoading, isStale, takesFocus, scroll, stop }
let timer = 0;

// The links to other pages of a list are at its end.
const showList = () => {
  const title = main.querySelector(".pages")?.closest("section").querySelector("h2");
  title?.scrollIntoView();
  title?.focus();
};

function open() {
  closeDialogs();
  const route = readRoute();
  const page = pageOf(route);
  const visit = beginVisit();
  const { scrollY } = visit;
  const scroll = scrollY === undefined ? null : () => scrollTo(0, scrollY);
  const isSamePage = view?.page === page && view.route.name === route.name;
  if (isSamePage) {
    // Only its filters or its cursor have changed.
    const isOtherPart = route.query.after !== view.route.query.after;
    Object.assign(view, { route, visit, scroll: scroll ?? (isOtherPart ? showList : null) });
    refresh();
    return;
  }
  view?.stop?.();
  const opened = { page, route, visit, scroll, state: {}, takesFocus: view !== null };
  opened.stop = page.follow?.(route, () => opened === view && refresh());
  view = opened;
  document.title = `${page.title(route)} · zkp-network`;
  const skeleton = setTimeout(() => opened === view && draw(), SKELETON_AFTER_MS);
  refresh().then(() => clearTimeout(skeleton));
}

// Loads again what the page shows. A call while it loads makes it load once more.
async function refresh() {
  const mine = view;
  if (!mine) return;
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
  const unexpected = [healthRead.reason, pageRead.reason].find((problem) => problem && !(problem instanceof Problem));
  if (unexpected) throw unexpected;
  if (mine !== view) return;
  if (healthRead.value) health = { cluster: health.cluster, clusterAt: health.clusterAt, ...healthRead.value }; // the last known cluster
  mine.problem = pageRead.reason;
  if ([403, 404].includes(mine.problem?.status)) mine.data = undefined;
  if (mine.problem) return;
  mine.data = pageRead.value;
  mine.dataRoute = route;
  mine.loadedAt = new Date();
}

// Returns the time of what the page shows, if that could not be refreshed.
function outdatedSince() {
  if (view.problem) return view.data && view.loadedAt;
  return health.isUnreadable && health.clusterAt;
}

function draw() {
  if (!view) return;
  update(document.getElementById("header"), ...accountView({ route: view.route, session, health, logOut: endSession }));
  update(document.getElementById("problems"), problemsView(health, view.route, outdatedSince()));
  update(main, ...content());
  if (view.takesFocus) {
    // The focus moves as soon as the page replaces another one, even without its data, and then stays where the user puts it.
    view.takesFocus = false;
    scrollTo(0, 0);
    main.querySelector("h1").focus();
  }
  if (view.dataRoute !== view.route) return;
  view.scroll?.();
  view.scroll = null;
}

function content() {
  if (view.data) {
    const { state, visit, data, dataRoute: route } = view;
    return view.page.view({ route, session, health, data, state, kept: visit.kept, redraw: draw, refresh });
  }
  if (view.problem)
    return [
      head(view.problem.status === 404 ? "Not found" : "This page cannot be shown"),
      h("p", { id: "page-problem", role: "alert" }, view.problem.message),
    ];
  const blocks = [1, 2, 3].map((i) => h("div", { class: "skeleton", "data-key": `skeleton-${i}` }));
  return [head(view.page.title(view.route)), h("p", { class: "hidden", role: "status" }, "Loading"), ...blocks];
}

// Nothing that was shown or typed for one API key may stay for the next.
function forgetSession() {
  view?.stop?.();
  clearTimeout(timer);
  view = session = null;
  health = {};
  actAs(null);
  forgetVisits();
  forgetWarnings();
  closeDialogs();
  update(document.getElementById("header"), ...accountView({}));
  update(document.getElementById("problems"));
  update(main);
}

function showLogin(notice) {
  forgetSession();
  document.title = "Log in · zkp-network";
  update(main, loginView(notice, () => start("The key is valid, but this browser has not kept the cookie. Allow cookies for this site.")));
  document.getElementById("key").focus();
}

async function endSession() {
  const ending = session;
  try {
    await logOut();
    if (session === ending) showLogin();
  } catch (problem) {
    if (session === ending) say(`You are still logged in. ${problem.message}`);
  }
}

async function onSessionLost({ status }, method) {
  const outcome = method === "GET" ? "" : " Your last action was not carried out.";
  if (status === 401) {
    showLogin(`Your session has ended.${outcome}`);
    return;
  }
  forgetSession();
  await start();
  if (session) say(`The login has changed, perhaps in another tab. This tab now shows the project ${session.project}.${outcome}`);
}

// `notice` is for the login form, if that is needed.
async function start(notice) {
  try {
    session = await readSession();
  } catch (error) {
    if (error.status === 401) {
      showLogin(notice);
      return;
    }
    const problems = [await problemOf(error)];
    update(document.getElementById("header"), ...accountView({}));
    update(document.getElementById("problems"), problemsView({ problems }, readRoute()));
    update(main, head("The network is not available"));
    timer = setTimeout(start, REFRESH_MS);
    return;
  }
  actAs(session, onSessionLost);
  open();
}

// The second click of a double click would repeat the first, or hit the button that has taken the place of the first one.
function ignoreSecondClick(event) {
  if (event.detail < 2 || !event.target.closest("button, a.button")) return;
  event.preventDefault();
  event.stopPropagation();
}

// The part of the address behind # names a page, so this link cannot use it.
document.getElementById("skip").addEventListener("click", (event) => {
  event.preventDefault();
  main.focus();
});
addEventListener("click", ignoreSecondClick, { capture: true });
addEventListener("hashchange", () => session && open());
document.addEventListener("visibilitychange", () => document.hidden || refresh());
start();
