// The coordinators and workers of the cluster.
import { h } from "./dom.js";
import { proofSystem, size } from "./format.js";
import { badge, card, toneOf } from "./parts.js";
import { isUnwell, noWorker, unwellFirst, workerBadges, workerLink } from "./workers.js";

const coordinatorView = ({ id, address, role, problem }) =>
  h("li", { class: `node ${role}`, "data-key": id }, [
    h("div", { class: "row" }, h("strong", {}, id), badge(role)),
    h("p", { class: "quiet" }, address),
    problem && h("p", { class: "problem" }, problem),
  ]);

function slots({ used, slots: all }) {
  const boxes = Array.from({ length: Math.min(all, 32) }, (_, i) => h("span", { class: i < used ? "used" : "free" }));
  return h("div", { class: "slots", role: "img", "aria-label": `${used} of ${all} slots in use` }, boxes);
}

const classOf = (worker) => `node ${worker.state}${isUnwell(worker) ? ` unwell ${toneOf(worker.condition)}` : ""}`;

const workerView = (worker) =>
  h("li", { class: classOf(worker), "data-key": worker.id }, [
    h("div", { class: "row" }, h("strong", {}, workerLink(worker.id)), workerBadges(worker)),
    slots(worker),
    h(
      "p",
      { class: "quiet" },
      [worker.kernels, worker.memory_bytes && size(worker.memory_bytes)].filter(Boolean).join(" · "),
    ),
    h("p", { class: "quiet" }, worker.proof_systems.map((name) => proofSystem(name)).join(", ")),
    worker.version && h("p", { class: "quiet" }, `version ${worker.version}`),
    worker.reason && h("p", { class: "problem" }, worker.reason),
  ]);

export function nodesView({ coordinators, workers, term }) {
  return h("div", { class: "nodes", id: "nodes" }, [
    card(
      ["Coordinators ", h("small", {}, `term ${term}`)],
      { id: "coordinators" },
      h("ul", {}, coordinators.map(coordinatorView)),
    ),
    card("Workers", { id: "workers" }, workers.length ? h("ul", {}, unwellFirst(workers).map(workerView)) : noWorker()),
  ]);
}
