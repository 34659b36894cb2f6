// The form that filters the list of tasks. It keeps its values in the address: times in UTC, so that a link means the
// same in each time zone.
import { h } from "./dom.js";
import { labelled, wordFor } from "./parts.js";
import { link } from "./route.js";

/** @typedef {Record<string, string> & { label: string[] }} Query */

const states = ["pending", "assigned", "running", "completed", "failed", "cancelled"];

/** @type {(text: string) => boolean} */
const isTaskId = (text) => /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(text);

/** @type {(id: string) => HTMLInputElement} */
const control = (id) => /** @type {HTMLInputElement} */ (document.getElementById(id));

/**
 * Returns a time of the address as the value of a field, which is in the browser's time zone.
 * @type {(text?: string) => string}
 */
function localTime(text = "") {
  const date = new Date(text);
  if (Number.isNaN(date.getTime())) return "";
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
}

/**
 * A field that was not changed keeps the time of the address. The field shows no fractions of a second, and its time
 * is ambiguous in the hour in which summer time ends.
 * @type {(id: string, query: Query) => string}
 */
function chosenTime(id, query) {
  const { value, defaultValue } = control(id);
  if (!value) return "";
  return Date.parse(value) === Date.parse(defaultValue) ? query[id] : new Date(value).toISOString();
}

/**
 * Reads what a row of the list shows: a circuit, the end of an id after an ellipsis, or both. All twelve digits need no ellipsis.
 * @type {(text: string) => { circuit: string, id_suffix?: string }}
 */
function filtersOf(text) {
  const match = /(?:…|\.{3})([0-9a-f]{1,12})$|(?:^|\s)([0-9a-f]{12})$/i.exec(text);
  return { circuit: text.slice(0, match?.index).trim(), id_suffix: (match?.[1] ?? match?.[2])?.toLowerCase() };
}

/** @type {(query: Query) => string} */
const searchText = (query) => [query.circuit ?? query.circuit_type, query.id_suffix && `…${query.id_suffix}`].filter(Boolean).join(" ");

/**
 * The whole id of a task leads to its page.
 * @type {(event: Event, query: Query) => void}
 */
function search(event, query) {
  event.preventDefault();
  const [text, status, worker, label] = ["text", "status", "worker", "label"].map((id) => control(id).value.trim());
  control("label").value = "";
  location.hash = isTaskId(text)
    ? link("tasks", text.toLowerCase())
    : link("tasks", "", {
        ...filtersOf(text),
        status,
        label: [...new Set([...query.label, label])],
        worker_id: worker,
        created_after: chosenTime("created_after", query),
        created_before: chosenTime("created_before", query),
      });
}

/** @type {(id: string, title: unknown, settings: object, className?: string) => HTMLElement} */
const field = (id, title, settings, className) =>
  labelled(title, h("input", { id, autocomplete: "off", autocapitalize: "off", spellcheck: "false", ...settings }), { class: className });

/** @type {(id: string, title: string, query: Query) => HTMLElement} */
const timeField = (id, title, query) =>
  field(
    id,
    [title, " ", h("small", {}, "local time")],
    { type: "datetime-local", step: 1, max: "9999-12-30T00:00", value: localTime(query[id]) },
    "whole",
  );

/** @type {(id: string, values: string[]) => HTMLElement} */
const suggestions = (id, values) =>
  h(
    "datalist",
    { id },
    [...new Set(values)].sort().map((value) => h("option", { value })),
  );

/** @type {(query: Query) => HTMLElement | false} */
function chosenLabels(query) {
  const items = [...new Set(query.label)].map((label) => {
    const href = link("tasks", "", { ...query, label: query.label.filter((other) => other !== label), after: "" });
    const settings = { class: "chip removable", href, "aria-label": `Remove the filter ${label}` };
    return h("li", { "data-key": label }, h("a", settings, label));
  });
  return items.length > 0 && h("ul", { class: "chips", id: "chosen-labels", "aria-label": "Required labels" }, items);
}

/**
 * The fields suggest the labels and workers in `known`.
 * @type {(query: Query, known: { labels: string[], workers: string[] }) => HTMLElement}
 */
export function taskFilters(query, known) {
  const onsubmit = (/** @type {Event} */ event) => search(event, query);
  const labelSettings = { list: "known-labels", placeholder: "key=value", pattern: "[^=]+=.*", title: "key=value" };
  return h("form", { class: "filters", id: "filters", role: "search", onsubmit }, [
    field("text", "Task ID or circuit", { type: "search", value: searchText(query) }),
    h("div", {}, [
      h("label", { for: "status" }, "State"),
      h("select", { id: "status", onchange: () => control("status").form?.requestSubmit() }, [
        h("option", { value: "" }, "all"),
        states.map((name) => h("option", { value: name, selected: name === query.status }, wordFor(name))),
      ]),
    ]),
    field("worker", "Worker", { list: "known-workers", value: query.worker_id ?? "" }),
    field("label", query.label.length ? "Another label" : "Label", labelSettings, "whole"),
    timeField("created_after", "Submitted from", query),
    timeField("created_before", "Submitted before", query),
    h("div", { class: "row actions" }, h("button", {}, "Search"), chosenLabels(query)),
    suggestions("known-labels", known.labels),
    suggestions("known-workers", known.workers),
  ]);
}
