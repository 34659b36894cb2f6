// The form "Check a receipt" of the public page.
import { verdictOn } from "./judge.js";
import { byId, element, messageOf, nameElement, sentence } from "./record.js";

/** @import { Verdict } from "./judge.js" */

const MAX_FILE_BYTES = 1 << 27;

/** @type {(className: "good" | "bad" | "busy", ...parts: (Node | string)[]) => HTMLElement} */
const line = (className, ...parts) => element("p", { className }, ...parts);

/** @param {string} cause */
const unchecked = (cause) =>
  line("busy", `The receipt was not checked: ${cause}. That says nothing about the ceremony. Try again, or run the command below.`);

/** @param {Verdict} verdict */
function linesOf(verdict) {
  if ("no_record" in verdict) return [unchecked(`the record cannot be read (${verdict.no_record})`)];
  if ("unreadable" in verdict) return [line("bad", sentence(`this cannot be read as a receipt: ${verdict.unreadable}`))];
  const { faults, found, not_checked } = verdict;
  const notes = not_checked.map((part) => line("busy", sentence(`not checked: ${part}`)));
  if (faults.length > 0) {
    const blamesCeremony = faults.some(({ kind }) => kind !== "other_ceremony");
    const advice = blamesCeremony
      ? [line("bad", "If your receipt is right, do not trust this ceremony's keys until the organiser has explained that.")]
      : [];
    return [...faults.map(({ text }) => line("bad", sentence(text))), ...advice, ...notes];
  }
  if (!verdict.is_of_contributor)
    return [
      line("busy", "The record agrees with this text. But it is no contributor's receipt, so it shows nobody's own contribution."),
      ...notes,
    ];
  const good = found.map((one) =>
    line("good", `The record has contribution ${one.position} to ${one.circuit}, by `, nameElement(one), "."),
  );
  return [...(good.length > 0 ? good : [line("bad", "This receipt has no contribution.")]), ...notes];
}

async function givenText() {
  const file = /** @type {HTMLInputElement} */ (byId("receipt-file")).files?.[0];
  const typed = /** @type {HTMLTextAreaElement} */ (byId("receipt")).value;
  if (typed.trim() !== "" || !file) return typed;
  if (file.size > MAX_FILE_BYTES) throw new Error("the file is larger than any receipt");
  const bytes = new Uint8Array(await file.arrayBuffer());
  // PowerShell and Notepad write UTF-16 with a byte order mark.
  return new TextDecoder({ "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.subarray(0, 2).join()]).decode(bytes);
}

let checkCount = 0;

async function check() {
  const number = (checkCount += 1);
  byId("verdict").replaceChildren();
  const lines = await givenText()
    .then(verdictOn)
    .then(linesOf, (error) => [unchecked(messageOf(error))]);
  if (number === checkCount) byId("verdict").replaceChildren(...lines);
}

export function startReceiptForm() {
  byId("check").addEventListener("submit", (event) => {
    event.preventDefault();
    void check();
  });
  byId("receipt-file").addEventListener("change", () => {
    /** @type {HTMLTextAreaElement} */ (byId("receipt")).value = "";
    void check();
  });
}
