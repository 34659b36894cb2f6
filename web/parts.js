// Parts that several pages use.
import { getText } from "./api.js";
import { h } from "./dom.js";
import { link } from "./route.js";

const words = { running: "proving" };
const tones = {
  good: ["completed", "active", "leader", "available", "verified", "contributed", "healthy", "prepared"],
  bad: ["failed", "dead", "quarantined", "unreachable", "rejected", "insecure", "revoked", "stalled", "unreliable", "disabled", "restored", "needs_new_secret", "not_allowed"],
  busy: ["assigned", "running", "suspect", "draining", "candidate", "trial", "development", "slow", "declining", "failing"],
};
export const toneOf = (state) => Object.keys(tones).find((tone) => tones[tone].includes(state)) ?? "plain";

export const wordFor = (state) => words[state] ?? state;

export const badge = (state, text = wordFor(state)) => h("span", { class: `badge ${toneOf(state)}` }, text);

// Shows whether the key of a task or a row of usage takes the worth from its proofs.
export const keyBadges = ({ key_revoked: isRevoked = false, key_insecure: isInsecure = false }) => [
  isRevoked && badge("revoked", "key revoked"),
  isInsecure && badge("insecure", "key insecure"),
];

// A state is not green beside a key whose proofs are worthless.
const stateBadge = (state, isWorthless) => (isWorthless && toneOf(state) === "good" ? badge("plain", state) : badge(state));

export const taskBadges = (task) =>
  h("span", { class: "badges" }, stateBadge(task.status, task.key_revoked || task.key_insecure), keyBadges(task));

// The state of a circuit's version, and the label of its key.
export const versionBadges = ({ status, setup }) =>
  h("span", { class: "badges" }, stateBadge(status, setup === "insecure"), setup && badge(setup, `${setup} key`));

// The title of a page, which gets the focus when the page opens, and what belongs next to it.
export const head = (title, ...beside) =>
  h("div", { class: "head", id: "head" }, h("h1", { tabindex: "-1" }, title), ...beside);

export const card = (title, settings, ...content) =>
  h("section", { class: "card", ...settings, "aria-labelledby": `${settings.id}-title` }, [
    h("h2", { id: `${settings.id}-title`, tabindex: "-1" }, title),
    ...content,
  ]);

// The API's advice has its commands in backticks.
export const withCode = (text) => text.split(/`([^`]+)`/).map((part, i) => (i % 2 ? h("code", {}, part) : part));

// The documentation explains each code of a problem or a failure.
export const moreAbout = (code) =>
  h(
    "a",
    { class: "name", href: `/docs/troubleshooting.html#${encodeURIComponent(code)}`, "aria-label": `More about this: ${code}` },
    "More about this",
  );

// Saves the text that `read` returns or promises as a file.
export function downloadButton(file, read) {
  const onclick = async () => {
    try {
      const href = URL.createObjectURL(new Blob([await read()], { type: "application/octet-stream" }));
      h("a", { href, download: file }).click();
      setTimeout(() => URL.revokeObjectURL(href), 60_000);
    } catch (problem) {
      say(problem.message);
    }
  };
  return smallButton(file, { class: "small download", "data-key": file, "aria-label": `Download ${file}`, onclick });
}

// Downloads a verification key, and its contract unless `verifier` is false.
export const keyDownloads = (key, verifier) => [
  downloadButton("verification_key.json", () => getText(key)),
  verifier && downloadButton("verifier.sol", () => getText(verifier)),
];

// Links to the first and the next page of a list. `after` in the address is the cursor, and `next` that of the next page.
export const pages = (label, { page, query }, next, [first, more] = ["Newest", "Older"]) =>
  h("nav", { class: "row pages", "aria-label": label }, [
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
  document.querySelector(".toast")?.remove();
  const message = h("p", { role: "status", class: "toast" });
  document.body.append(message);
  requestAnimationFrame(() => message.append(text));
  setTimeout(() => message.remove(), 4000 + 50 * text.length);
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

export function closeDialogs() {
  for (const dialog of document.querySelectorAll("dialog")) dialog.close("");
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
      h("button", { type: "button", autofocus: true, onclick: () => dialog.close("") }, "No, go back"),
    ]),
  ]);
  document.body.append(dialog);
  dialog.showModal();
};
