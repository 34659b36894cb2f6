// Where the time of a completed task went, as a bar and in numbers.
import { h } from "./dom.js";
import { duration } from "./format.js";
import { card, empty, facts, legend, swatch } from "./parts.js";

/** @typedef {Record<string, number>} Stages */
/** @typedef {{ stages?: Stages, key_prepared?: boolean, references_used?: boolean, assigned_at?: string }} Measured */

const allStages = [
  { field: "waiting_ms", name: "Waiting", colour: "field", meaning: "for a slot, and earlier attempts" },
  { field: "key_ms", name: "Key", colour: "chart-3", meaning: "download and loading" },
  { field: "program_ms", name: "Program", colour: "chart-6", meaning: "download and loading" },
  { field: "witness_ms", name: "Witness", colour: "chart-5", meaning: "from the inputs" },
  { field: "proof_ms", name: "Proof", colour: "chart-1", meaning: "from the witness" },
  { field: "verification_ms", name: "Verification", colour: "chart-2", meaning: "by the worker" },
  { field: "storing_ms", name: "Storing", colour: "chart-4", meaning: "with the leader's verification" },
];

/** @type {(stages: Stages) => number} */
export const totalOf = (stages) => allStages.reduce((sum, { field }) => sum + stages[field], 0);

/**
 * Bars can be compared if they have the same `fullMs`, which is the time that fills the whole width.
 * @type {(stages: Stages, fullMs?: number) => HTMLElement}
 */
export function stageBar(stages, fullMs = totalOf(stages)) {
  const parts = allStages
    .filter(({ field }) => stages[field] > 0)
    .map(({ field, name, colour }) => ({
      title: `${name}: ${duration(stages[field])}`,
      "data-key": field,
      style: { width: `${(100 * stages[field]) / fullMs}%`, background: `var(--${colour})` },
    }));
  return h(
    "div",
    { class: "stage-bar", role: "img", "aria-label": parts.map(({ title }) => title).join(", ") || "No time" },
    parts.map((part) => h("span", part)),
  );
}

export const stageLegend = () => legend(allStages, "Stages");

/** @type {(stages: Stages) => string} */
export function longestStage(stages) {
  const { name, field } = allStages.reduce((best, next) => (stages[next.field] > stages[best.field] ? next : best));
  return `${name.toLowerCase()} took ${duration(stages[field])}`;
}

/** @type {(stages: Stages) => HTMLElement} */
function stageNumbers(stages) {
  const total = totalOf(stages);
  const items = allStages.map(({ field, name, colour, meaning }) =>
    h("div", { "data-key": field }, [
      h("dt", {}, swatch(colour), name),
      h("dd", {}, [
        h("strong", {}, duration(stages[field])),
        total > 0 && [" ", h("span", { class: "quiet" }, `${Math.round((100 * stages[field]) / total)} %`)],
      ]),
      h("dd", { class: "quiet" }, meaning),
    ]),
  );
  return h("dl", { class: "stage-numbers" }, items);
}

/** @type {(isUsed: boolean | undefined, guide: string, title: string) => unknown[]} */
const usage = (isUsed, guide, title) => [isUsed ? "used" : "not used", " · ", h("a", { href: `/docs/${guide}` }, title)];

/** @type {(task: Measured) => string} */
export const whyNoStages = (task) =>
  task.assigned_at
    ? "The worker was too old to report the times of the stages."
    : "Only the submitter and admins see the times of this task.";

/** @type {(task: Measured) => HTMLElement} */
export function stagesView(task) {
  const { stages, key_prepared: isPrepared, references_used: hasReferences } = task;
  if (!stages) return card("Stages", { id: "stages" }, empty(whyNoStages(task)));
  return card(["Stages ", h("small", {}, `${duration(totalOf(stages))} in all`)], { id: "stages" }, [
    stageBar(stages),
    stageNumbers(stages),
    facts([
      ["Prepared key", usage(isPrepared, "keys.html#prepared-keys", "When keys are prepared")],
      ["References", usage(hasReferences, "keys.html#references", "What references do")],
    ]),
  ]);
}
