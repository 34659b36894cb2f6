// A form with a field for each input of a circuit. It submits a proof, and then shows the task.
import { Problem, call } from "./api.js";
import { h } from "./dom.js";
import { examples } from "./input_examples.js";
import { readText } from "./input_file.js";
import { allInputsField, fieldsOf, isJson, textOf, valueOf, valuesForFields } from "./inputs.js";
import { smallButton } from "./parts.js";
import { lineViews, problemView } from "./problem_view.js";
import { link } from "./route.js";
import { keepWarnings } from "./warnings.js";

const idOf = (name) => `input-${name}`;

// The API names the place of an error: /inputs/path/3 belongs to the field `path`.
function sortErrors(problem, fields) {
  const byField = new Map(fields.map(({ name }) => [name, []]));
  const errors = [];
  for (const { pointer = "", detail } of problem?.errors ?? []) {
    const [, top, name, index] = pointer.split("/");
    const lines = top === "inputs" && fields[0]?.kind !== "json" && byField.get(name);
    if (lines) lines.push(index === undefined ? detail : `Value ${Number(index) + 1}: ${detail}`);
    else errors.push({ pointer, detail });
  }
  const hasMarks = errors.length < problem?.errors.length;
  return { byField, rest: problem && { message: hasMarks ? "Correct the marked inputs." : problem.message, errors } };
}

function fieldView(field, errors, firstText = "") {
  const id = idOf(field.name);
  const settings = {
    id,
    name: field.name,
    autocomplete: "off",
    spellcheck: "false",
    required: !field.isOptional,
    "aria-describedby": `${id}-help ${id}-error`,
    "aria-invalid": errors.length > 0 && "true",
  };
  const isLong = field.kind !== "value";
  return h("div", { class: "field", "data-key": field.name }, [
    h(
      "label",
      { for: id },
      field.label,
      field.isPrivate && h("small", {}, "private"),
      field.isOptional && h("small", {}, "optional"),
    ),
    isLong ? h("textarea", { ...settings, rows: field.kind === "json" ? 8 : 3 }, firstText) : h("input", { ...settings, value: firstText }),
    h("p", { id: `${id}-help`, class: "quiet" }, field.help, field.kind === "list" && ". One per line"),
    h("div", { id: `${id}-error`, class: "problem" }, lineViews(errors)),
  ]);
}

// Not form.elements[name], because a signal can be called `length` or `item`.
const controlOf = ({ name }) => document.getElementById(idOf(name));

function valuesIn(fields) {
  const errors = [];
  const entries = fields.map((field) => {
    try {
      return [field.name, valueOf(field, controlOf(field).value)];
    } catch (error) {
      errors.push({ pointer: `/inputs/${field.name}`, detail: error.message });
      return [];
    }
  });
  if (errors.length > 0) throw new Problem(422, "", { errors });
  return Object.fromEntries(entries);
}

// Back returns to the form as it was left, so that a task that has failed can be corrected.
function keep(fields, kept) {
  kept.form = { fields, texts: new Map(fields.map((field) => [field.name, controlOf(field).value])) };
}

// JSON goes to the gateway as it was written, with all its digits and repeated names. A text that is not JSON goes
// alone, so that the gateway's answer has the right line and column.
function requestOf(circuit, fields) {
  const inputs = fields[0]?.kind === "json" ? controlOf(fields[0]).value : JSON.stringify(valuesIn(fields));
  const reduction = document.querySelector("#reduce:checked") ? '"reduce_inputs": true, ' : "";
  return isJson(inputs) ? `{"circuit_type": ${JSON.stringify(circuit)}, ${reduction}"inputs": ${inputs}}` : inputs;
}

// Shows an input.json in the circuit's fields if it fits them, and otherwise as it is.
function fill(json, { circuit, state, kept, redraw }) {
  const values = valuesForFields(json, fieldsOf(circuit));
  state.fields = values ? fieldsOf(circuit) : [allInputsField()];
  state.problem = null;
  redraw();
  for (const field of state.fields) {
    controlOf(field).value = !values ? json : Object.hasOwn(values, field.name) ? textOf(field, values[field.name]) : "";
  }
  keep(state.fields, kept);
}

async function submit(form, { name, fields, state, redraw }) {
  if (state.isSending) return;
  state.isSending = true;
  state.problem = null;
  redraw();
  try {
    const task = await call("POST", "/api/v1/proof", { json: requestOf(name, fields) });
    keepWarnings(task);
    // The form stays until the task's page has loaded, and must not submit again.
    if (form.isConnected) location.hash = link("tasks", task.task_id);
    return;
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    state.problem = problem;
    state.hadWrongInput ||= problem.reason === "wrong_input";
  }
  state.isSending = false;
  redraw();
  form.querySelector("[aria-invalid]")?.focus();
}

async function fillFromFile({ currentTarget: input }, context) {
  try {
    fill(await readText(input.files[0]), context);
  } catch (error) {
    context.state.problem = new Problem(422, error.message);
    context.redraw();
  }
  input.value = "";
}

export function inputForm(context) {
  const { name, circuit, state, kept, redraw } = context;
  state.first ??= kept.form ?? {};
  const { problem, isSending, first, fields = first.fields ?? fieldsOf(circuit) } = state;
  const { byField, rest } = sortErrors(problem, fields);
  const example = examples[circuit.circuit_type];
  const send = (event) => {
    event.preventDefault();
    keep(fields, kept);
    submit(event.currentTarget, { name, fields, state, redraw });
  };
  return h("form", { id: "inputs", onsubmit: send, oninput: () => keep(fields, kept) }, [
    h("div", { class: "row" }, [
      example && smallButton("Fill in an example", { id: "example", onclick: () => fill(JSON.stringify(example), context) }),
      h(
        "label",
        { class: "button small file" },
        "Open input.json",
        h("input", {
          type: "file",
          accept: "application/json,.json,.gz",
          onchange: (event) => fillFromFile(event, context),
        }),
      ),
    ]),
    fields.map((field) => fieldView(field, byField.get(field.name), first.texts?.get(field.name))),
    circuit.inputs && h("p", { class: "quiet", id: "texts" }, 'A text in "quotation marks" is hashed into a number.'),
    h(
      "p",
      { class: "quiet", id: "privacy" },
      "Private inputs are encrypted, deleted when the task ends, and never shown.",
    ),
    state.hadWrongInput &&
      !circuit.inputs &&
      h(
        "label",
        { class: "row", "data-key": "reduce" },
        h("input", { type: "checkbox", id: "reduce" }),
        "Take numbers of r or more modulo r (reduce_inputs)",
      ),
    problemView("form-problem", rest),
    h(
      "button",
      { class: "primary", id: "submit", "aria-disabled": isSending && "true" },
      isSending ? "Sending…" : "Prove",
    ),
  ]);
}
