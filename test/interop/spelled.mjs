// Makes inputs and proof files in many spellings, from a seed. SEED=N repeats a run, ROUNDS=N makes it longer.
import { createHash } from "node:crypto";
import { gzipSync } from "node:zlib";
import * as snarkjs from "snarkjs";
import { Q, R } from "../harness/files.mjs";
import { compileCircuit, withKey } from "./tools.mjs";

export const seed = process.env.SEED ?? "1";
export const rounds = Number(process.env.ROUNDS ?? 16);

let drawn = 0;
const below = (bound) => BigInt(`0x${createHash("sha512").update(`${seed} ${drawn++}`).digest("hex")}`) % bound;
const pick = (choices) => choices[below(BigInt(choices.length))];

export const makeCircuit = () => withKey(compileCircuit("spelled"));

// These take and return JSON text.
const comma = () => pick([",", ", ", ",\n  ", "\r\n\t,"]);
const list = (parts) => `[${parts.join(comma())}]`;
function object(members) {
  const parts = Object.entries(members).filter(([, value]) => value !== undefined);
  return `{${(pick([true, false]) ? parts : parts.reverse()).map(([name, value]) => `"${name}": ${value}`).join(comma())}}`;
}
const unquoted = (n) => (n < 2n ** 53n && -n < 2n ** 53n ? [`${n}`, `${n}.0`, `${n}E+0`] : []);

function spellInput(n) {
  const hex = n.toString(16);
  const others = [`+${n}`, `00${n}`, `0x${hex}`, `0X${hex.toUpperCase()}`, `0o${n.toString(8)}`, `0B${n.toString(2)}`];
  const space = () => pick(["", "", " ", "\n", "\u00a0", "\ufeff"]);
  const text = JSON.stringify(space() + pick(n < 0n ? [n] : [n, ...others]) + space());
  return pick([text, text, ...unquoted(n), ...(n === 0n || n === 1n ? [`${n === 1n}`] : [])]);
}

// `flat` has the same spellings, but the buses as one list: the only form that snarkjs reads.
export function someInputs() {
  const large = pick([[], [R, R + 1n, 2n ** 256n - 1n, below(2n ** 400n), -R - 5n]]);
  const draw = () => pick([0n, 1n, -1n, R - 1n, below(1000n), -below(2n ** 53n), below(R), -below(R), ...large]);
  const values = Array.from({ length: 11 }, draw);
  const [k, a, b, c, d, ...stops] = values.map(spellInput);
  const length = pick([list([list([a, b]), list([c, d])]), list([a, b, c, d]), list([a, list([b, list([c]), d])])]);
  const points = [stops.slice(0, 3), stops.slice(3)].map(([x, ...y]) => object({ x, y: list(y) }));
  return {
    text: object({ k: pick([k, list([k])]), length, stops: list(pick([points, stops])) }),
    flat: object({ k, length, stops: list(stops) }),
    isReduced: values.some((value) => value / R !== 0n),
  };
}

export async function signalsOfSnarkjs({ flat }, { wasm }) {
  const witness = { type: "mem" };
  await snarkjs.wtns.calculate(JSON.parse(flat), wasm, witness);
  return (await snarkjs.wtns.exportJson(witness)).slice(1, 13).map(String);
}

export const withK = (k) => `{"k": ${k}, "length": [1, 2, 3, 4], "stops": [1, 2, 3, 4, 5, 6]}`;

// What every interface refuses, and the cause that it names. `isAboutText`: JavaScript gets objects, and cannot see it.
export const ambiguousInputs = [
  { text: withK('""'), cause: /empty text/ },
  { text: withK('" "'), cause: /empty text/ },
  { text: withK("1.2345678901234568e+21"), cause: /lost digits/ },
  { text: withK("9007199254740993.0"), cause: /lost digits/ },
  { text: withK("3.0000000000000001"), cause: /rounded/, isAboutText: true },
  { text: withK("1.5"), cause: /fraction/ },
  { text: withK("null"), cause: /null/ },
  { text: withK('"1,000"'), cause: /decimal digits/ },
  { text: withK('1, "k": 2'), cause: /twice/, isAboutText: true },
  { text: withK("[1,]"), cause: /trailing comma/, isAboutText: true },
];

export function someEncoding(text) {
  const utf16 = () => Buffer.from(`\ufeff${text}`, "utf16le");
  const bytes = pick([Buffer.from(text), Buffer.from(`\ufeff${text}`), utf16(), utf16().swap16()]);
  return pick([bytes, bytes, gzipSync(bytes)]);
}

const spellElement = (n) => pick([`"${n}"`, `"0${n}"`, `"0x${n.toString(16).toUpperCase().padStart(64, "0")}"`, ...unquoted(n)]);

// A coordinate is a list of one number, or of two: a + b i, where i^2 = -1.
const times = ([a, b], [c, d]) => (b === undefined ? [a * c] : [a * c + (Q - b) * d, a * d + b * c]).map((n) => n % Q);

function spellPoint(point, { mayScale = true } = {}) {
  const [x, y, one] = point.map((coordinate) => [coordinate].flat().map(BigInt));
  const z = one.map(() => below(Q));
  const jacobian = [[x, z, z].reduce(times), [y, z, z, z].reduce(times), z];
  const spell = (numbers) => (numbers.length === 1 ? spellElement(numbers[0]) : list(numbers.map(spellElement)));
  return list(pick([[x, y], [x, y, one], ...(mayScale ? [jacobian] : [])]).map(spell));
}

export function someSpellingOf({ key, proof, publicSignals }) {
  const points = (from, ...names) => Object.fromEntries(names.map((name) => [name, spellPoint(from[name])]));
  const protocol = () => pick(['"groth16"', '"groth"', "null", undefined]);
  const curve = pick(['"bn128"', '"BN254"', '"alt_bn128"']);
  return {
    key: object({
      ...points(key, "vk_alpha_1", "vk_beta_2", "vk_gamma_2", "vk_delta_2"),
      IC: list(key.IC.map((point, i) => spellPoint(point, { mayScale: i === 0 }))), // snarkjs ignores their z
      nPublic: pick([`${key.nPublic}`, `"${key.nPublic}"`, undefined]),
      protocol: protocol(),
      curve,
    }),
    signals: list(publicSignals.map(BigInt).map(spellElement)),
    proof: object({
      ...points(proof, "pi_a", "pi_b", "pi_c"),
      protocol: protocol(),
      curve: pick([curve, undefined]),
      note: pick(['{"by": [[[[["é"]]]]]}', undefined]),
    }),
  };
}

/** A copy of JSON values, in which `spell` has rewritten each string that begins with a digit. */
export const respelled = (parts, spell) =>
  JSON.parse(JSON.stringify(parts), (_, part) => (typeof part === "string" && /^\d/.test(part) ? spell(part) : part));
