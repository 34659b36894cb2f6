// The API keys of the project, and who changed what. For administrators.
import { call, get } from "./api.js";
import { h } from "./dom.js";
import { time } from "./format.js";
import { askingFirst, badge, card, copyable, empty, head, labelled, pages, row, sayOutcome, smallButton, table } from "./parts.js";
import { problemView } from "./problem_view.js";
import { roles } from "./session.js";
import { tokenCard } from "./token_card.js";

const CHANGES_PER_PAGE = 25;
const WITHOUT_KEYS =
  "This network runs without API keys, so programs need none. Only pages of other websites need a token.";

const keyColumns = [
  { name: "Label" },
  { name: "Role" },
  { name: "ID", class: "wide" },
  { name: "Requests/s", class: "wide number" },
  { name: "Created", class: "wide" },
  { name: "State", class: "number" },
];
const logColumns = [{ name: "Time" }, { name: "Author", class: "wide" }, { name: "Change", class: "text" }];

function revokeButton({ id, label }, refresh) {
  const text = "Whoever uses it loses access within a second. This cannot be undone.";
  const revoke = askingFirst(`Revoke the key of ${label}?`, text, "Revoke the key", async () => {
    await sayOutcome(call("DELETE", `/api/v1/api-keys/${encodeURIComponent(id)}`), "Revoked");
    refresh();
  });
  return smallButton("Revoke", { "aria-label": `Revoke the key of ${label}`, onclick: revoke });
}

const keyRow = (session, refresh) => (key) =>
  row(key.id, keyColumns, [
    key.label,
    key.role,
    h("code", {}, key.id),
    key.requests_per_second ? String(key.requests_per_second) : "no limit",
    time(key.created_at),
    key.revoked_at
      ? badge("revoked")
      : key.id === session.key_id
        ? badge("active", "yours")
        : session.key_id
          ? revokeButton(key, refresh)
          : badge("unused"),
  ]);

const logRow = (entry) => row(`${entry.at} ${entry.change}`, logColumns, [time(entry.at), entry.author, entry.change]);

function createForm({ state, redraw, refresh }) {
  const create = async (event) => {
    event.preventDefault();
    const form = event.currentTarget;
    const { label, role, rate } = form.elements;
    const body = { label: label.value.trim(), role: role.value };
    if (rate.value) body.requests_per_second = Number(rate.value); // The field's pattern allows only digits.
    state.created = state.problem = null;
    try {
      state.created = await call("POST", "/api/v1/api-keys", { body });
      form.reset();
    } catch (problem) {
      state.problem = problem;
    }
    redraw();
    refresh();
  };
  const roleOptions = roles.map((name) => h("option", { value: name, selected: name === "submit" }, name));
  return h("form", { id: "create", class: "filters", onsubmit: create }, [
    labelled(
      "Label",
      h("input", { id: "label", name: "label", required: true, autocomplete: "off", placeholder: "the shop's server" }),
    ),
    labelled("Role", h("select", { id: "role", name: "role" }, roleOptions)),
    labelled(
      "Requests per second",
      // Not the type `number`, which drops letters and commas while they are typed.
      h("input", { id: "rate", name: "rate", inputmode: "numeric", pattern: "[0-9]{1,7}", title: "Only digits", placeholder: "no limit" }),
    ),
    h("button", { class: "primary" }, "Create a key"),
  ]);
}

export const accessPage = {
  title: () => "Access",

  async load({ query: { after = "" } }) {
    const log = `/api/v1/audit-log?${new URLSearchParams({ limit: CHANGES_PER_PAGE, cursor: after })}`;
    const [{ keys }, { entries, next_cursor: next }] = await Promise.all([get("/api/v1/api-keys"), get(log)]);
    return { keys, entries, next };
  },

  view({ route, session, data: { keys, entries, next }, state, redraw, refresh }) {
    const { created, problem } = state;
    const inUseFirst = keys.toSorted((a, b) => Boolean(a.revoked_at) - Boolean(b.revoked_at));
    return [
      head("Access", h("p", { class: "quiet" }, `Project ${session.project}`)),
      card("API keys", { id: "api-keys" }, [
        session.key_id ? createForm({ state, redraw, refresh }) : h("p", {}, WITHOUT_KEYS),
        problemView("create-problem", problem),
        h(
          "div",
          { role: "status", id: "created" },
          created &&
            h("div", { class: "callout good" }, [
              h("p", {}, `The key for ${created.label}. Copy it now: it is shown only once.`),
              copyable("the new key", created.key),
            ]),
        ),
        keys.length
          ? table("Table of API keys", keyColumns, inUseFirst.map(keyRow(session, refresh)))
          : session.key_id && empty("No keys yet."),
      ]),
      tokenCard({ state, redraw }),
      card(
        "Audit log",
        { id: "audit-log" },
        entries.length
          ? table("Table of changes, newest first", logColumns, entries.map(logRow))
          : empty("Nothing has been changed yet."),
        pages("Pages of changes", route, next),
      ),
    ];
  },
};
