// What surrounds every page: the navigation, the state of the network, and who is logged in.
import { h } from "./dom.js";
import { clockTime } from "./format.js";
import { moreAbout, smallButton, withCode } from "./parts.js";
import { link } from "./route.js";
import { may } from "./session.js";

const pages = [
  { name: "Overview", page: "" },
  { name: "Circuits", page: "circuits" },
  { name: "Tasks", page: "tasks" },
  { name: "Workers", page: "workers", role: "admin" },
  { name: "Webhooks", page: "webhooks", role: "admin" },
  { name: "Usage", page: "usage" },
  { name: "Access", page: "access", role: "admin" },
];

function healthLink({ problems }) {
  const errors = problems.filter((problem) => problem.severity === "error").length;
  const count = `${problems.length} problem${problems.length === 1 ? "" : "s"}`;
  const tone = errors ? "bad" : problems.length ? "busy" : "good";
  return h("a", { class: `health ${tone}`, href: link(""), id: "health" }, problems.length ? count : "Working");
}

export function accountView({ route, session, health, logOut }) {
  const brand = h(
    "a",
    { class: "brand", href: link("") },
    h("img", { src: "/assets/logo.svg", alt: "", width: 28, height: 28 }),
    "zkp-network",
  );
  if (!session) return [brand];
  const items = pages
    .filter(({ role }) => !role || may(session, role))
    .map(({ name, page }) =>
      h("li", {}, h("a", { href: link(page), "aria-current": page === route.page && "page" }, name)),
    );
  return [
    brand,
    h("nav", { "aria-label": "Pages" }, h("ul", {}, items, h("li", {}, h("a", { href: "/docs/" }, "Docs")))),
    h("div", { class: "account" }, [
      health.problems && healthLink(health),
      h("span", { class: "quiet who" }, `${session.project} · ${session.role}`),
      session.session && smallButton("Log out", { id: "logout", onclick: logOut }),
    ]),
  ];
}

const problemView = ({ code, severity, message, advice }) =>
  h("li", { class: severity === "error" ? "bad" : "busy", "data-key": message }, [
    h("strong", {}, h("span", { class: "hidden" }, severity === "error" ? "Error: " : "Warning: "), message),
    h("p", {}, withCode(advice), " ", code && moreAbout(code)),
  ]);

// The problems that belong to the subject of a page.
export const problemList = (label, problems) =>
  problems.length > 0 &&
  h("ul", { class: "problems", id: "own-problems", "aria-label": label }, problems.map(problemView));

// The overview shows all problems, the other pages only errors and an open gateway. `since`: the time of the data that the
// page shows, if it could not be refreshed.
export function problemsView({ problems = [] }, route, since) {
  const isUrgent = ({ severity, code }) => severity === "error" || code === "gateway_open";
  const shown = problems.filter((problem) => route.page === "" || isUrgent(problem));
  const age = since && h("li", { class: "plain", "data-key": "age" }, `This page shows the state of ${clockTime(since)}.`);
  return (
    (shown.length > 0 || age) && h("ul", { class: "problems", "aria-label": "Problems" }, shown.map(problemView), age)
  );
}
