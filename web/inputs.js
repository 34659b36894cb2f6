// The inputs of a circuit: which fields a form needs, and what their texts mean.

// Fields are { name, label, help, isPrivate, isOptional, kind }. Kinds:
//   value    one number or text
//   texts    a list of numbers or texts: one per line, or separated by commas
//   numbers  a list of numbers, which may be nested: brackets and quotation marks do not matter
//   json     all inputs as a JSON object, if their names are not known, or a file does not fit the fields
export function fieldsOf(circuit) {
  if (circuit.inputs) return circuit.inputs.map(builtInField);
  const { properties, description } = circuit.input_schema ?? {};
  if (properties) return Object.entries(properties).map(registeredField);
  return [allInputsField(description)];
}

export const allInputsField = (more = "") => ({
  name: "inputs",
  label: "All inputs",
  help: `A JSON object, such as circom's input.json. ${more}`,
  kind: "json",
});

const builtInField = ({ name, private: isPrivate, list, optional: isOptional, description }) => ({
  name,
  label: name,
  isPrivate,
  isOptional,
  help: description,
  kind: list ? "texts" : "value",
});

function registeredField([name, schema]) {
  const sizes = [];
  for (let part = schema; part.type === "array"; part = part.items) sizes.push(part.minItems);
  if (sizes.length === 0 && schema.type) return { name, label: name, help: "a number", kind: "value" };
  const help = sizes.length ? `${sizes.join(" × ")} numbers` : schema.description;
  return { name, label: name, help, kind: "numbers" };
}

// The value for the API. undefined if the text is empty.
export function valueOf(kind, text) {
  const trimmed = text.trim();
  if (trimmed === "") return undefined;
  if (kind === "value") return trimmed;
  const separators = kind === "numbers" ? /[\s,"[\]]+/ : /[\n,]+/;
  return trimmed
    .split(separators)
    .map((part) => part.trim())
    .filter(Boolean);
}

// The text of a value in input.json.
export const textOf = (value) => (Array.isArray(value) ? value.flat(Infinity).join("\n") : String(value));

const TOKENS = /"(?:[^"\\]|\\.)*"(\s*:)?|-?\d[\d.eE+-]*/g; // names, texts and numbers

export function isJson(text) {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

// The values of an input.json, if the fields can hold all of it without a change. Any other file goes to the gateway
// as it is, which alone decides what it means.
export function valuesForFields(json, fields) {
  if (!isJson(json)) return undefined;
  let nameCount = 0;
  const quote = (token, colon) => {
    if (colon) nameCount += 1;
    return /^\d+$/.test(token) ? `"${token}"` : token; // JavaScript's numbers are too short for field elements
  };
  const values = JSON.parse(json.replace(TOKENS, quote));
  const fits = ([name, value]) => {
    const kind = fields.find((field) => field.name === name)?.kind ?? "json";
    const flat = (nested) => JSON.stringify([nested].flat(Infinity));
    const isText = [value].flat(Infinity).every((part) => typeof part === "string" && !/[\r\n]/.test(part));
    return kind !== "json" && isText && textOf(value) !== "" && flat(valueOf(kind, textOf(value))) === flat(value);
  };
  const entries = Object.entries(values ?? {});
  return nameCount > 0 && entries.length === nameCount && entries.every(fits) ? values : undefined;
}
