// One circuit: a form that submits a proof, its times, its keys and versions, and their deletion.
import { call, circuitPath, get } from "./api.js";
import { loadTimes, timesView } from "./circuit_times.js";
import { h } from "./dom.js";
import { count, isForgeable, proofSystem, size } from "./format.js";
import { inputForm } from "./input_form.js";
import { keyAlarm, setupView } from "./key_trust.js";
import { askingFirst, badge, card, copyable, empty, facts, head, keyDownloads, plainList, say, sayOutcome, smallButton, versionBadges, withCode } from "./parts.js";
import { problemView } from "./problem_view.js";
import { link, queryText } from "./route.js";
import { may } from "./session.js";

const MOST_VERSIONS = 10; // the latest ones; the current and the chosen one are shown too

const timings = {
  fastest: "The time of a single proof can reveal private inputs to whoever measures it.",
  uniform: "A proof takes the same work for all inputs, unless its task says that the witness does not.",
};

const fileLinks = ({ verification_key: key, verifier, setup }) =>
  h("span", { class: "row" }, keyDownloads(key, !isForgeable(setup) && verifier));

const keyFacts = (circuit) =>
  facts([
    ["Proof system", proofSystem(circuit.proof_system, circuit.curve)],
    ["Constraints", circuit.constraint_count && count(circuit.constraint_count)],
    ["Public signals", circuit.public_signals?.join(", ")],
    ["Key", setupView(circuit.setup)],
    ["Timing", circuit.timing && `${circuit.timing}. ${timings[circuit.timing] ?? ""}`],
    ["Warning", circuit.key_warnings?.map((warning) => `${warning}.`).join(" ")],
    [
      "SHA-256 of the key",
      circuit.key_digest && copyable("the digest", circuit.key_digest.replace("sha256:", ""), "short"),
    ],
    [
      "SHA-256 of the references",
      circuit.references_digest &&
        copyable("the digest of the references", circuit.references_digest.replace("sha256:", ""), "short"),
    ],
    ["Not checked", circuit.not_checked && withCode(circuit.not_checked)],
    ["Problem", circuit.failure],
    ["Files", circuit.verification_key && circuit.status !== "revoked" && fileLinks(circuit)],
  ]);

function useButton(circuit, refresh) {
  const { circuit: id, circuit_type: name } = circuit;
  const text = `${name} will refer to ${id}. Everybody who verifies proofs of ${name} needs its verification key.`;
  const use = askingFirst(`Use ${id}?`, text, "Use this version", async () => {
    const body = { version: Number(id.split("@")[1]) };
    await sayOutcome(call("PUT", `${circuitPath(name)}/current`, { body }), `${name} is now ${id}`);
    refresh();
  });
  return smallButton("Use this version", { "aria-label": `Use this version: ${id}`, onclick: use });
}

// `name` is that of a circuit or of a version. `next` is the page that opens afterwards.
function deleteButton(name, label, next, { state, refresh }) {
  const text = "Its files are deleted, and it takes no more tasks. Its proofs stay valid. This cannot be undone.";
  const remove = askingFirst(`Delete ${name}?`, text, label, async () => {
    state.refusal = null;
    try {
      const { deleted, freed_bytes: freed } = await call("DELETE", circuitPath(name));
      const what = deleted.length === 1 ? deleted[0] : `${count(deleted.length)} versions`;
      say(`Deleted ${what}, and freed ${size(freed)}`);
      if (location.hash === next) refresh();
      else location.hash = next;
    } catch (problem) {
      state.refusal = { name, problem };
      refresh();
    }
  });
  return smallButton(label, { class: "small bad", "aria-label": `${label}: ${name}`, onclick: remove });
}

const refusalView = (name, { refusal }) =>
  problemView(`refusal-${name}`, refusal?.name === name ? refusal.problem : null);

function versionView(version, shown, context) {
  const mayChange = !version.current && may(context.session, "register");
  return h("li", { "data-key": version.circuit, class: "version" }, [
    h("div", { class: "row" }, [
      version.circuit === shown
        ? h("strong", {}, version.circuit)
        : h("a", { href: link("circuits", version.circuit) }, version.circuit),
      version.current && badge("current"),
      versionBadges(version),
      mayChange && version.status === "available" && version.setup !== "insecure" && useButton(version, context.refresh),
      mayChange && deleteButton(version.circuit, "Delete", link("circuits", version.circuit_type), context),
    ]),
    refusalView(version.circuit, context.state),
    version.circuit === shown && keyFacts(version),
  ]);
}

const deleteCard = (name, context) =>
  card("Delete", { id: "delete" }, [
    h("p", {}, `This deletes all versions of ${name}. Tasks that need them must have ended.`),
    deleteButton(name, "Delete the circuit", link("circuits"), context),
    refusalView(name, context.state),
  ]);

const builtInKey = (circuit) =>
  h("li", { "data-key": circuit.circuit, class: "version" }, h("strong", {}, circuit.circuit), keyFacts(circuit));

const builtInKeys = ({ circuits }) =>
  circuits.length ? plainList(circuits.map(builtInKey)) : empty("No key yet. The network makes one for the first proof.");

const command = (name) => `zkp proof submit ${name} --inputs input.json --wait`;

// A name whose keys are all insecure has no current version. The list of circuits then has its latest one.
async function findCircuit(name) {
  try {
    return await get(circuitPath(name));
  } catch (problem) {
    if (problem.status !== 409) throw problem;
    for (let cursor = name.slice(0, -1); cursor !== undefined; ) {
      const page = await get(`/api/v1/circuits?${queryText({ cursor })}`);
      const latest = page.circuits.find((circuit) => circuit.circuit_type === name);
      if (latest) return get(circuitPath(latest.circuit));
      cursor = page.next_cursor;
    }
    throw problem;
  }
}

function proveView({ name, circuit, session, state, kept, redraw }) {
  if (circuit.status === "revoked") return h("p", {}, "This version takes no tasks. Choose one with another key.");
  return may(session, "submit") ? inputForm({ name, circuit, state, kept, redraw }) : h("p", {}, "Your API key only allows to read.");
}

export const circuitPage = {
  title: ({ name }) => name,

  async load({ name }, session, before) {
    const circuit = await findCircuit(name);
    const all = circuit.versions ?? [];
    const isOlder = !circuit.current && all.length > MOST_VERSIONS;
    const current = isOlder ? await get(circuitPath(circuit.circuit_type)).catch(() => circuit) : circuit;
    const shown = all.length ? new Set([...all.slice(-MOST_VERSIONS), circuit.circuit, current.circuit]) : [];
    const others = [...shown].sort((first, second) => second.split("@")[1] - first.split("@")[1]);
    const versions = await Promise.all(others.map((id) => (id === circuit.circuit ? circuit : get(circuitPath(id)))));
    return { circuit, versions, times: await loadTimes(name, before?.times) };
  },

  view({ route: { name }, data: { circuit, versions, times }, ...context }) {
    const { session } = context;
    const isBuiltIn = circuit.statement !== undefined;
    const nameInTasks = isBuiltIn || circuit.current ? name : circuit.circuit;
    return [
      head(name, isBuiltIn ? badge("built-in", "built in") : versionBadges(circuit)),
      keyAlarm(circuit),
      isBuiltIn && h("p", { class: "lead", id: "statement" }, `The prover ${circuit.statement}.`),
      h("div", { class: "columns", id: "about" }, [
        h("div", { class: "stack", id: "proofs" }, [
          card("Prove", { id: "prove" }, proveView({ ...context, name: nameInTasks, circuit })),
          timesView(name, times),
        ]),
        h("div", { class: "stack", id: "keys" }, [
          isBuiltIn
            ? card("Keys", { id: "shapes" }, builtInKeys(circuit))
            : card("Versions", { id: "versions" }, plainList(versions.map((version) => versionView(version, circuit.circuit, context)))),
          card("On the command line", { id: "command" }, copyable("the command", command(nameInTasks))),
          !isBuiltIn && may(session, "register") && deleteCard(circuit.circuit_type, context),
        ]),
      ]),
    ];
  },
};
