// Makes a token, for trying out a page of another website before it has a server that gets tokens.
import { call } from "./api.js";
import { h } from "./dom.js";
import { card, copyable, labelled } from "./parts.js";
import { problemView } from "./problem_view.js";

/** @type {(name: string, label: string, placeholder: string) => HTMLElement} */
const field = (name, label, placeholder) => labelled(label, h("input", { id: name, name, placeholder, required: true }));

/**
 * @param {{ state: { token?: string, tokenProblem?: import("./api.js").Problem }, redraw: () => void }} page
 * @returns {HTMLElement}
 */
export function tokenCard({ state, redraw }) {
  /** @param {SubmitEvent} event */
  const create = async (event) => {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.currentTarget);
    const { origin, circuits } = form;
    const body = { origin: origin.value.trim().replace(/\/$/, ""), circuits: circuits.value.match(/[^\s,]+/g), duration_s: 3600 };
    state.token = state.tokenProblem = undefined;
    try {
      state.token = (await call("POST", "/api/v1/tokens", { json: JSON.stringify(body) })).token;
      form.reset();
    } catch (problem) {
      state.tokenProblem = /** @type {import("./api.js").Problem} */ (problem);
    }
    redraw();
  };
  return card("Token for a website", { id: "tokens" }, [
    h("p", { class: "quiet" }, "Lets pages of a website in ", h("code", {}, "--cors-origin"), " prove for one hour."),
    h("form", { id: "create-token", class: "filters", onsubmit: create }, [
      field("origin", "Website", "http://localhost:3000"),
      field("circuits", "Circuits", "vote, test"),
      h("button", { class: "primary" }, "Create a token"),
    ]),
    problemView("token-problem", state.tokenProblem),
    h("div", { role: "status" }, state.token && copyable("the token", state.token)),
  ]);
}
