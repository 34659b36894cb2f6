// The circuits that this network proves.
import { get } from "./api.js";
import { h } from "./dom.js";
import { count, proofSystem } from "./format.js";
import { copyable, empty, head, pages, versionBadges } from "./parts.js";
import { link } from "./route.js";

const addCommand = "zkp circuit add vote --wasm vote.wasm --zkey vote.zkey --inputs example.json";

const tile = (name, content, target = name) =>
  h(
    "li",
    { class: "card tile", "data-key": name },
    h("h3", {}, h("a", { href: link("circuits", target) }, name)),
    content,
  );

const registeredTile = ({ circuit_type: name, circuit, current, status, setup, proof_system: system, curve, constraint_count: constraints }) =>
  tile(name, [
    h("p", { class: "row" }, versionBadges({ status, setup })),
    h(
      "p",
      { class: "quiet" },
      [circuit, proofSystem(system, curve), constraints && `${count(constraints)} constraints`].filter(Boolean).join(" · "),
    ),
  ], current ? name : circuit);

const builtInTile = ({ circuit_type: name, statement }) => tile(name, h("p", {}, `The prover ${statement}.`));

export const circuitsPage = {
  title: () => "Circuits",

  load: ({ query: { after = "" } }) => get(`/api/v1/circuits?${new URLSearchParams({ cursor: after })}`),

  view({ route, data: { circuits, next_cursor: next } }) {
    const builtIn = circuits.filter((circuit) => circuit.statement);
    const registered = circuits.filter((circuit) => !circuit.statement);
    return [
      head("Circuits"),
      h("section", { id: "registered", "aria-labelledby": "registered-title" }, [
        h("h2", { id: "registered-title", tabindex: "-1" }, "Your circuits"),
        registered.length
          ? [
              h("ul", { class: "tiles" }, registered.map(registeredTile)),
              pages("Pages of circuits", route, next, ["First page", "Next page"]),
              h(
                "p",
                { class: "quiet" },
                "Add another one, or a new version, with ",
                h("code", {}, "zkp circuit add"),
                ".",
              ),
            ]
          : h(
              "div",
              { class: "card" },
              empty("No circuits yet. Add yours with its witness program and key:"),
              copyable("the command", addCommand),
            ),
      ]),
      builtIn.length > 0 &&
        h("section", { id: "built-in", "aria-labelledby": "built-in-title" }, [
          h("h2", { id: "built-in-title" }, "Built in"),
          h("ul", { class: "tiles" }, builtIn.map(builtInTile)),
        ]),
    ];
  },
};
