// The public page of a ceremony. It reads record.jsonl, so it also works on a static web server.
import { startReceiptForm } from "./receipt_form.js";
import {
  beaconFacts,
  byId,
  counted,
  element,
  hashElement,
  messageOf,
  nameElement,
  setText,
  showFacts,
  showTitle,
  timeText,
  verifyCommand,
} from "./record.js";

/** @import { Beginning, Contribution, Entry, Status } from "./record.js" */

const [REFRESH_MS, FIRST_ROWS] = [5000, 100];

/** @type {Entry[]} */
const entries = [];
/** The last line that was read, and its place in the file. */
let last = { line: "", offset: 0 };

/** Reads the lines that are new, and returns whether there are any. @returns {Promise<boolean>} */
async function readRecord() {
  const response = await fetch("record.jsonl", { cache: "no-store", headers: last.offset > 0 ? { Range: `bytes=${last.offset}-` } : {} });
  if (!response.ok && response.status !== 416) throw new Error(`record.jsonl has the status ${response.status}`);
  const bytes = new Uint8Array(await response.arrayBuffer()).subarray(response.status === 206 ? 0 : last.offset);
  const text = new TextDecoder().decode(bytes);
  if (!text.startsWith(last.line)) {
    // A backup was restored.
    [last, entries.length] = [{ line: "", offset: 0 }, 0];
    return readRecord();
  }
  const lines = text
    .slice(last.line.length)
    .split("\n")
    .filter((line) => line.trim() !== "");
  const line = lines.at(-1);
  if (line === undefined) return false;
  for (const entry of lines.map((one) => JSON.parse(one))) entries.push(entry);
  last = { line, offset: last.offset + bytes.length - new TextEncoder().encode(text.slice(text.lastIndexOf(line))).length };
  return true;
}

/** @type {<Type extends Entry["type"]>(type: Type) => Extract<Entry, {type: Type}>[]} */
const entriesOf = (type) => /** @type {never} */ (entries.filter((entry) => entry.type === type));

/** @param {Contribution} one */
const rowOf = (one) =>
  element("li", {}, nameElement(one), `, ${one.taken_over ? "before this record began" : timeText(one.time)}`, hashElement(one.hash));

/** The circuits that the reader has opened, with the number of rows that each shows. @type {Map<string, number>} */
const shownRows = new Map();

/** @type {(name: string, contributions: Contribution[]) => HTMLElement} */
function circuitElement(name, contributions) {
  const details = element(
    "details",
    { open: shownRows.has(name) },
    element("summary", {}, `${name}: ${counted(contributions.length, "contribution")}`),
  );
  const list = details.appendChild(element("ol", { reversed: true, start: contributions.length }));
  const more = details.appendChild(element("button", { type: "button" }, "Show all"));
  const fill = () => {
    const rows = shownRows.get(name) ?? 0;
    const latest = contributions.slice(Math.max(0, contributions.length - rows)).reverse();
    list.replaceChildren(...latest.map(rowOf));
    more.hidden = rows >= contributions.length;
  };
  details.addEventListener("toggle", () => {
    if (details.hasAttribute("open")) shownRows.set(name, shownRows.get(name) ?? FIRST_ROWS);
    else shownRows.delete(name);
    fill();
  });
  more.addEventListener("click", () => {
    shownRows.set(name, Infinity);
    fill();
  });
  fill();
  return details;
}

/** @param {Beginning} beginning */
function showRecord(beginning) {
  const contributions = entriesOf("contribution");
  const ending = entriesOf("ending").at(-1);
  const own = (/** @type {string} */ name) => contributions.filter(({ circuit }) => circuit === name);
  const focused = [...byId("circuits").children].findIndex((child) => child.contains(document.activeElement));
  byId("circuits").replaceChildren(...beginning.circuits.map(({ name }) => circuitElement(name, own(name))));
  byId("circuits").children[focused]?.querySelector("summary")?.focus({ preventScroll: true });

  const ofCircuits = beginning.circuits.flatMap(({ name, wasm }) => [`${name}.r1cs`, ...(wasm ? [`${name}.wasm`] : [])]);
  const inputs = beginning.phase === 2 ? [...ofCircuits, "powers.ptau"] : [];
  const names = [...(ending ? ["README.md", ...Object.keys(ending.files)] : []), ...inputs, "record.jsonl"];
  byId("files").replaceChildren(...names.map((name) => element("li", {}, element("a", { href: `./${encodeURIComponent(name)}` }, name))));
}

/** @type {(beginning: Beginning, status: Status | undefined) => void} */
function showState(beginning, status) {
  const endings = entriesOf("ending");
  const ending = endings.pop();
  const isOpen = status?.state === "open";
  const unfinished = status?.state === "damaged" ? "Paused, until the organiser has restored a damaged key" : "Not finished";
  const finished = endings.length > 0 ? `Finished ${endings.length + 1} times. Use only the last results` : "Finished";
  showFacts("facts", [
    ["State", ending ? finished : isOpen ? `Open, with ${counted(status.waiting, "contributor")} in the queue` : unfinished],
    ["Kind", `${beginning.phase === 2 ? "Groth16 keys (phase 2)" : "Powers of tau (phase 1)"}, on the curve ${beginning.curve}`],
    ...beaconFacts(entriesOf("announcement").at(-1)),
    ["Value of the beacon", ending ? hashElement(ending.beacon) : ""],
    ...endings.map(({ time, beacon }) => /** @type {[string, Node]} */ ([`Replaced value, of ${timeText(time)}`, hashElement(beacon)])),
  ]);
  byId("join").hidden = !isOpen || status.admission === "invitation";
}

let isServed = true;
let refreshing = Promise.resolve();

async function load() {
  try {
    const hasNews = await readRecord();
    const [beginning] = entriesOf("beginning");
    const response = isServed && entriesOf("ending").length === 0 ? await fetch("api/status") : undefined;
    isServed = response !== undefined && response.status !== 404;
    showTitle(beginning);
    showState(beginning, response?.ok ? await response.json() : undefined);
    if (hasNews) showRecord(beginning);
    setText("command", verifyCommand(beginning));
    setText("problem", "");
    byId("content").hidden = false;
  } catch (error) {
    setText("problem", `The record cannot be loaded: ${messageOf(error)}`);
  }
}

/** Two reads at once would add the same lines. */
const refresh = () => (refreshing = refreshing.then(load));

startReceiptForm();
setInterval(() => isServed && !document.hidden && refresh(), REFRESH_MS);
void refresh();
