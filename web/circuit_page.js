// One circuit: a form that submits a proof, its keys and versions.
import { call, circuitPath, get } from "./api.js";
import { h } from "./dom.js";
import { count, proofSystem } from "./format.js";
import { inputForm } from "./input_form.js";
import { badge, card, confirm, copyable, facts, head, say } from "./parts.js";
import { link } from "./route.js";
import { may } from "./session.js";

const MOST_VERSIONS = 10; // the latest ones

const setups = {
  verified: "Safe if one contributor to its ceremony deleted their secret. The ceremony was verified.",
  contributed: "Safe if one contributor to its ceremony deleted their secret. This network did not verify the ceremony.",
  ceremony: "Safe if one contributor to its ceremony deleted their secret.",
  development: "Whoever made this key can forge proofs. Do not use it in production.",
  insecure: "Everybody can forge proofs with this key.",
};

const keyLinks = ({ verification_key: key, verifier }) =>
  h("span", { class: "links" }, [
    h("a", { href: key, download: "verification_key.json" }, "Verification key"),
    h("a", { href: verifier, download: "verifier.sol" }, "Solidity verifier"),
  ]);

const keyFacts = (circuit) =>
  facts([
    ["Proof system", proofSystem(circuit.proof_system)],
    ["Constraints", circuit.constraint_count && count(circuit.constraint_count)],
    ["Key", circuit.setup && h("span", {}, badge(circuit.setup), " ", setups[circuit.setup])],
    [
      "SHA-256 of the key",
      circuit.key_digest && copyable("the digest", circuit.key_digest.replace("sha256:", ""), "short"),
    ],
    ["Not checked", circuit.not_checked],
    ["Problem", circuit.failure],
    ["Files", circuit.verification_key && keyLinks(circuit)],
  ]);

function useButton(circuit, refresh) {
  const { circuit: id, circuit_type: name } = circuit;
  const use = async () => {
    const text = `${name} will refer to ${id}. Everybody who verifies proofs of ${name} needs its verification key.`;
    if (!(await confirm(`Use ${id}?`, text, "Use this version"))) return;
    const body = { version: Number(id.split("@")[1]) };
    await call("PUT", `${circuitPath(name)}/current`, { body }).then(
      () => say(`${name} is now ${id}`),
      (problem) => say(problem.message),
    );
    refresh();
  };
  return h(
    "button",
    { type: "button", class: "small", "aria-label": `Use this version: ${id}`, onclick: use },
    "Use this version",
  );
}

const versionView = (shown, session, refresh) => (version) =>
  h("li", { "data-key": version.circuit, class: "version" }, [
    h("div", { class: "row" }, [
      version.circuit === shown
        ? h("strong", {}, version.circuit)
        : h("a", { href: link("circuits", version.circuit) }, version.circuit),
      version.current ? badge("active", "current") : badge(version.status),
      !version.current && version.status === "available" && may(session, "register") && useButton(version, refresh),
    ]),
    version.circuit === shown && keyFacts(version),
  ]);

const builtInKeys = ({ circuits }) =>
  circuits.length
    ? h(
        "ul",
        { class: "plain-list" },
        circuits.map((circuit) =>
          h(
            "li",
            { "data-key": circuit.circuit, class: "version" },
            h("strong", {}, circuit.circuit),
            keyFacts(circuit),
          ),
        ),
      )
    : h("p", { class: "empty" }, "No key yet. The network makes one for the first proof.");

const command = (name) => `zkp proof submit ${name} --inputs input.json --wait`;

export const circuitPage = {
  title: ({ name }) => name,

  async load({ name }) {
    const circuit = await get(circuitPath(name));
    const others = (circuit.versions ?? []).slice(-MOST_VERSIONS).reverse();
    const versions = await Promise.all(others.map((id) => (id === circuit.circuit ? circuit : get(circuitPath(id)))));
    return { circuit, versions };
  },

  view({ route: { name }, session, data: { circuit, versions }, state, redraw, refresh }) {
    const isBuiltIn = circuit.statement !== undefined;
    return [
      head(name, isBuiltIn ? badge("built-in", "built in") : badge(circuit.status)),
      isBuiltIn && h("p", { class: "lead", id: "statement" }, `The prover ${circuit.statement}.`),
      h("div", { class: "columns", id: "about" }, [
        card(
          "Prove",
          { id: "prove" },
          may(session, "submit")
            ? inputForm({ name, circuit, state, redraw })
            : h("p", {}, "Your API key only allows to read."),
        ),
        h("div", { class: "stack", id: "keys" }, [
          isBuiltIn
            ? card("Keys", { id: "shapes" }, builtInKeys(circuit))
            : card(
                "Versions",
                { id: "versions" },
                h("ul", { class: "plain-list" }, versions.map(versionView(circuit.circuit, session, refresh))),
              ),
          card("On the command line", { id: "command" }, copyable("the command", command(name))),
        ]),
      ]),
    ];
  },
};
