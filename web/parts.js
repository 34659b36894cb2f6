// Parts that several pages use.
import { h } from "./dom.js";
import { link } from "./route.js";

const words = { running: "proving" };
const tones = {
  good: ["completed", "active", "leader", "available", "verified", "contributed", "healthy", "prepared"],
  bad: ["failed", "dead", "quarantined", "unreachable", "rejected", "insecure", "revoked", "stalled", "unreliable"],
  busy: ["assigned", "running", "suspect", "draining", "candidate", "trial", "development", "slow", "declining"],
};
export const toneOf = (state) => Object.keys(tones).find((tone) => tones[tone].includes(state)) ?? "plain";

export const badge = (state, text = words[state] ?? state) => h("span", { class: `badge ${toneOf(state)}` }, text);

// The state of a task, and whether its key takes the worth from its proof.
export const taskBadges = (task) =>
  h("span", { class: "badges" }, [
    badge(task.status),
    task.key_revoked && badge("revoked", "key revoked"),
    task.key_insecure && badge("insecure", "key insecure"),
  ]);

// The title of a page, which gets the focus when the page opens, and what belongs next to it.
export const head = (title, ...beside) =>
  h("div", { class: "head", id: "head" }, h("h1", { tabindex: "-1" }, title), ...beside);

export const card = (title, settings, ...content) =>
  h("section", { class: "card", ...settings, "aria-labelledby": `${settings.id}-title` }, [
    h("h2", { id: `${settings.id}-title` }, title),
    ...content,
  ]);

// The documentation explains each code of a problem or a failure.
export const moreAbout = (code) =>
  h(
    "a",
    { href: `/docs/troubleshooting.html#${encodeURIComponent(code)}`, "aria-label": `More about this: ${code}` },
    "More about this",
  );

// Links that download a verification key, and its contract unless `verifier` is false.
export const keyLinks = (key, verifier) => [
  h("a", { href: key, download: "verification_key.json" }, "Verification key"),
  verifier && h("a", { href: verifier, download: "verifier.sol" }, "Solidity verifier"),
];

// Links to the first and the next page of a list. `after` in the address is the cursor, and `next` that of the next page.
export const pages = (label, { page, query }, next, [first, more] = ["Newest", "Older"]) =>
  h("nav", { class: "row", "aria-label": label }, [
    query.after && h("a", { class: "button", id: "first-page", href: link(page, "", { ...query, after: "" }) }, first),
    next && h("a", { class: "button", id: "next-page", href: link(page, "", { ...query, after: next }) }, more),
  ]);

export const empty = (...content) => h("p", { class: "empty" }, ...content);

export const plainList = (items, id) => h("ul", { class: "plain-list", id }, items);

export const smallButton = (text, settings) => h("button", { type: "button", class: "small", ...settings }, text);

// A control of a form, which must have an id, below its label.
export const labelled = (title, control, settings = {}) => h("div", settings, h("label", { for: control.id }, title), control);

// `colour` is the name of a CSS variable.
export const swatch = (colour) => h("span", { class: "swatch", style: { background: `var(--${colour})` } });

export function legend(series, label) {
  const items = series.map(({ name, colour }) => h("li", { "data-key": name }, swatch(colour), name));
  return h("ul", { class: "legend", "aria-label": label }, items);
}

// [[name, value], ...]. Values that are undefined, false or empty are left out.
export const facts = (pairs, className = "facts") =>
  h(
    "dl",
    { class: className },
    pairs
      .filter(([, value]) => value !== undefined && value !== false && value !== "")
      .map(([name, value]) => h("div", {}, h("dt", {}, name), h("dd", {}, value))),
  );

// One of the large numbers in a list of the class `figures`.
export const figure = (id, name, value, note) =>
  h("div", { "data-key": id }, h("dt", {}, name), h("dd", {}, value), h("dd", { class: "quiet" }, note));

export function table(label, columns, rows) {
  const heads = columns.map((column) => h("th", { scope: "col", class: column.class }, column.name));
  return h("div", { class: "scroll", tabindex: "0", role: "region", "aria-label": label }, [
    h("table", {}, h("thead", {}, h("tr", {}, heads)), h("tbody", {}, rows)),
  ]);
}
export const row = (key, columns, cells) =>
  h(
    "tr",
    { "data-key": key },
    cells.map((cell, i) => h("td", { class: columns[i].class }, cell)),
  );

// Says something to screen readers, and shows it for a moment.
export function say(text) {
  const message = h("p", { role: "status", class: "toast" });
  document.body.append(message);
  requestAnimationFrame(() => message.append(text));
  setTimeout(() => message.remove(), 4000);
}

// Says `success` when the request has succeeded, and otherwise what is wrong.
export const sayOutcome = async (request, success) => say(await request.then(() => success).catch((problem) => problem.message));

// Browsers have a clipboard only for pages from this machine or over HTTPS. Otherwise, the text is selected.
async function copy(text, element) {
  try {
    await navigator.clipboard.writeText(text);
    say("Copied");
  } catch {
    getSelection().selectAllChildren(element);
    say("Selected: copy it with Ctrl+C");
  }
}

// Text that people take away with them. `label` says what it is.
export function copyable(label, text, className = "") {
  const onclick = (event) => copy(text, event.currentTarget.previousElementSibling);
  const button = smallButton("Copy", { "aria-label": `Copy ${label}`, onclick });
  const isLong = text.length > 200 || text.includes("\n");
  const box = h(isLong ? "pre" : "code", isLong ? { tabindex: "0", role: "region", "aria-label": label } : {}, text);
  return h("div", { class: `copyable ${className}` }, box, button);
}

// Returns a handler for a change that cannot be undone. It asks first, and calls `change` if the user agrees.
export const askingFirst = (title, text, action, change) => () => {
  const onclose = () => {
    dialog.remove();
    if (dialog.returnValue === "yes") change();
  };
  const dialog = h("dialog", { "aria-labelledby": "dialog-title", onclose }, [
    h("h2", { id: "dialog-title" }, title),
    h("p", {}, text),
    h("div", { class: "row" }, [
      h("button", { type: "button", class: "primary", onclick: () => dialog.close("yes") }, action),
      h("button", { type: "button", autofocus: true, onclick: () => dialog.close("") }, "Cancel"),
    ]),
  ]);
  document.body.append(dialog);
  dialog.showModal();
};
