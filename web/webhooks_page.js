// The project's webhooks, with their backlogs and last errors. For administrators.
import { call, get } from "./api.js";
import { h } from "./dom.js";
import { count, time } from "./format.js";
import { problemList } from "./frame.js";
import { askingFirst, badge, card, copyable, empty, facts, head, labelled, sayOutcome, smallButton } from "./parts.js";
import { problemView } from "./problem_view.js";

/**
 * @typedef {{ webhook_id: string, url: string, event_types: string[], circuit_type?: string, labels?: Record<string, string>,
 *   state: string, backlog: number, delivered: number, expired: number, last_delivered_at?: string, next_retry_at?: string,
 *   last_error?: { at: string, message: string }, secret?: string }} Webhook
 * @typedef {{ withSecret?: Webhook | null, problem?: Parameters<typeof problemView>[1] }} State
 * @typedef {{ state: State, redraw: () => void, refresh: () => void }} Context
 */

const PATH = "/api/v1/webhooks";
const PROBLEM_CODES = ["webhook_failing", "webhook_stopped"];

/**
 * Sends a request whose answer has a secret, and shows that secret or the problem.
 * @type {(context: Context, path: string, body?: object) => Promise<boolean>}
 */
async function askForSecret({ state, redraw, refresh }, path, body) {
  state.withSecret = state.problem = null;
  try {
    state.withSecret = await call("POST", path, { json: JSON.stringify(body) });
  } catch (problem) {
    state.problem = /** @type {State["problem"]} */ (problem);
  }
  redraw();
  refresh();
  document.getElementById("add-webhook-title")?.focus();
  return !state.problem;
}

/** @type {(webhook: Webhook, context: Context) => HTMLElement} */
function buttons({ webhook_id: id, backlog }, context) {
  const path = `${PATH}/${encodeURIComponent(id)}`;
  /** @type {(method: string, suffix: string, success: string) => () => Promise<void>} */
  const change = (method, suffix, success) => async () => {
    await sayOutcome(call(method, path + suffix), success);
    context.refresh();
  };
  const rotate = askingFirst("Replace the secret?", "The old one also signs for 24 hours.", "Replace the secret", () =>
    askForSecret(context, `${path}/secret`),
  );
  const loss = `Its backlog of ${count(backlog)} is not delivered. This cannot be undone.`;
  const remove = askingFirst("Remove the webhook?", loss, "Remove the webhook", change("DELETE", "", "Removed"));
  return h("div", { class: "row" }, [
    smallButton("Resume now", { "data-key": "resume", onclick: change("POST", "/resume", "Resumed") }),
    smallButton("Replace the secret", { "data-key": "rotate", onclick: rotate }),
    smallButton("Remove", { "data-key": "remove", onclick: remove }),
  ]);
}

/** @type {(webhook: Webhook, context: Context) => HTMLElement} */
function webhookCard(webhook, context) {
  const { webhook_id: id, state, last_error: error, labels = {} } = webhook;
  return card(h("code", {}, id), { id, class: "card webhook" }, [
    facts([
      ["URL", h("span", { class: "text" }, webhook.url)],
      ["State", badge(state, state.replaceAll("_", " "))],
      ["Backlog", count(webhook.backlog)],
      ["Last error", error && h("span", { class: "text" }, error.message, ", ", time(error.at))],
      ["Next retry", webhook.next_retry_at && time(webhook.next_retry_at)],
      ["Delivered", count(webhook.delivered)],
      ["Last delivery", webhook.last_delivered_at && time(webhook.last_delivered_at)],
      ["Deleted before delivery", webhook.expired > 0 && count(webhook.expired)],
      ["Events", webhook.event_types.join(", ")],
      ["Circuit", webhook.circuit_type],
      [
        "Labels",
        Object.entries(labels)
          .map(([key, value]) => `${key}=${value}`)
          .join(", "),
      ],
    ]),
    buttons(webhook, context),
  ]);
}

/** @type {(webhooks: Webhook[], context: Context) => HTMLElement} */
function addCard(webhooks, context) {
  /** @type {(event: SubmitEvent) => Promise<void>} */
  const add = async (event) => {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.currentTarget);
    const url = String(new FormData(form).get("url")).trim();
    const send = async () => (await askForSecret(context, PATH, { url })) && form.reset();
    // After a problem, the webhook in the list may be from the request whose answer was lost.
    const isKnown = !context.state.problem && webhooks.some((webhook) => webhook.url === url);
    const ask = askingFirst("Add a second webhook?", "One for this URL exists, so it would get tasks twice.", "Add it", send);
    await (isKnown ? ask() : send());
  };
  const { withSecret, problem } = context.state;
  const field = h("input", { id: "url", name: "url", type: "url", required: true, placeholder: "https://shop.example/hooks" });
  return card("Add a webhook", { id: "add-webhook" }, [
    h("form", { class: "filters", onsubmit: add }, labelled("URL", field), h("button", { class: "primary" }, "Add")),
    h("p", { class: "quiet" }, "It gets each task that ends from now on. ", h("a", { href: "/docs/http.html#webhooks" }, "About webhooks")),
    problemView("webhook-problem", problem),
    h(
      "div",
      { role: "status", id: "secret" },
      withSecret?.secret &&
        h("div", { class: "callout good" }, [
          h("p", { class: "text" }, `The secret for ${withSecret.url}. Give it to the receiver now: it is shown only once.`),
          copyable("the new secret", withSecret.secret),
        ]),
    ),
  ]);
}

export const webhooksPage = {
  title: () => "Webhooks",

  load: () => get(PATH),

  /** @type {(context: Context & { data: { webhooks: Webhook[] }, health: Partial<import("./workers.js").Health> }) => unknown[]} */
  view(context) {
    const { webhooks } = context.data;
    const problems = (context.health.problems ?? []).filter(({ code }) => PROBLEM_CODES.includes(code));
    return [
      head("Webhooks"),
      problemList("Problems of webhooks", problems),
      ...(webhooks.length ? webhooks.map((webhook) => webhookCard(webhook, context)) : [empty("This project has no webhooks.")]),
      addCard(webhooks, context),
    ];
  },
};
