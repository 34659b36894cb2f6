// The inputs of a circuit: which fields a form needs, and what their texts mean.

// Fields are { name, label, help, isPrivate, isOptional, isBuiltIn, kind }. Kinds:
//   value  one number. A built-in circuit also takes a text in quotation marks, which it hashes
//   list   such values, separated by commas or white space. Brackets do not matter
//   json   all inputs as a JSON object, if their names are not known, or a file does not fit the fields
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
  isBuiltIn: true,
  kind: list ? "list" : "value",
});

function registeredField([name, schema]) {
  const sizes = [];
  for (let part = schema; part.type === "array"; part = part.items) sizes.push(part.minItems);
  if (sizes.length === 0 && schema.type) return { name, label: name, help: "a number", kind: "value" };
  const help = sizes.length ? `${sizes.join(" × ")} numbers` : schema.description;
  return { name, label: name, help, kind: "list" };
}

const QUOTED = /"(?:[^"\\]|\\.)*"/g;
const LIST_PART = new RegExp(`${QUOTED.source}|[^\\s,[\\]]+`, "g");
const BUILT_IN_NUMBER = /^(\d+|0x[0-9a-fA-F]+)$/;

// The gateway refuses each mistyped number of a registered circuit, but a built-in one would take it for a text.
function partValue({ isBuiltIn }, part, place = "") {
  if (part.startsWith('"') && isJson(part)) return JSON.parse(part);
  if (!isBuiltIn || BUILT_IN_NUMBER.test(part)) return part;
  throw new Error(`${place}want digits, or 0x and hexadecimal digits. A text needs "quotation marks", and is then hashed`);
}

// Whether a comma or a space may be meant as a part of a number, as in 4,5 or 1,500 or 12 000.
function isAmbiguous({ isBuiltIn }, text) {
  if (/\d[^\d\n]0\d/.test(text)) return true;
  if (text.startsWith("[")) return false;
  const hasCommas = (part) => /^[+-]?(\d+,\d+|\d{1,3}(,\d{2,3})+,\d{3}),?$/.test(part);
  const hasSpaces = (part) => /^[+-]?\d{1,3}(\s\d{3})+,?$/.test(part);
  const suspects = [...text.split(/\s+/).filter(hasCommas), ...text.split(/\s*\n\s*|,\s+/).filter(hasSpaces)];
  // A list of a registered circuit has a fixed length, so its whole text is not meant as one number.
  return suspects.some((part) => isBuiltIn || part !== text);
}

// Returns the value for the API, or undefined if the text is empty. Throws an Error for the user if it is in doubt.
export function valueOf(field, text) {
  const trimmed = text.trim();
  if (trimmed === "") return undefined;
  if (field.kind === "value") return partValue(field, trimmed);
  const unquoted = trimmed.replace(QUOTED, '""');
  if (/(^|[,[])\s*,/.test(unquoted)) throw new Error("a value is missing before a comma");
  if (/\w[[\]]+\w/.test(unquoted)) throw new Error("a bracket stands within a number");
  if (isAmbiguous(field, unquoted)) {
    throw new Error("a comma or a space may be a part of a number here. Write each number on a line of its own, with only its digits");
  }
  return (trimmed.match(LIST_PART) ?? []).map((part, index) => partValue(field, part, `Value ${index + 1}: `));
}

// The text in a field for a value of input.json.
export function textOf({ isBuiltIn }, value) {
  const partText = (part) => (isBuiltIn && !BUILT_IN_NUMBER.test(part) ? JSON.stringify(part) : part);
  return [value].flat(Infinity).map(partText).join("\n");
}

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
    const field = fields.find((each) => each.name === name) ?? allInputsField();
    const flat = (nested) => JSON.stringify([nested].flat(Infinity));
    const isText = [value].flat(Infinity).every((part) => typeof part === "string" && !/[\r\n]/.test(part));
    try {
      return field.kind !== "json" && isText && flat(valueOf(field, textOf(field, value))) === flat(value);
    } catch {
      return false;
    }
  };
  const entries = Object.entries(values ?? {});
  return nameCount > 0 && entries.length === nameCount && entries.every(fits) ? values : undefined;
}
