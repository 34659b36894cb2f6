// A contributor's receipt (src/ceremony/record/receipt.h), and how the page shows it. The coordinator lists all entries of an
// invitation. Only this browser knows which of them it has made, and which it was shown before.
import { recall, remember } from "./contribution_storage.js";
import { byId, ceremonyUrl, element, hashElement, nameElement, setText, showFacts, timeText, verifyCommand } from "./record.js";

/** @import { Answer, Turn } from "./contribution_client.js" */
/** @import { Contribution, Entry, Status } from "./record.js" */

/** @type {(entries: Entry[]) => Contribution[]} */
const contributionsIn = (entries) => entries.filter((entry) => entry.type === "contribution");

/** @type {(id: string, content: object) => void} */
function offerFile(id, content) {
  const file = new Blob([`${JSON.stringify({ url: ceremonyUrl, ...content }, null, 2)}\n`], { type: "application/json" });
  /** @type {HTMLAnchorElement} */ (byId(id)).href = URL.createObjectURL(file);
}

/** @param {Contribution} entry */
export const usedBefore = (entry) => [
  "This invitation was used before",
  ...(entry.name ? [' by "', nameElement(entry), '"'] : []),
  `, on ${timeText(entry.time)}. If that was not you, tell the organiser.`,
];

export class Receipt {
  /** These have appeared while we worked, and are not ours. @type {Contribution[]} */
  foreign = [];

  #status;
  #contributor = "";
  /** The announcements and contributions of the receipt. @type {Entry[]} */
  #entries = [];
  /** The hashes of contributions that were there before we began, and that this browser has not made. @type {Set<string>} */
  #recalled = new Set();
  /** This browser was shown these, and the record no longer has them. @type {Contribution[]} */
  #dropped = [];

  /** @param {Status} status */
  constructor(status) {
    this.#status = status;
  }

  get contributions() {
    return contributionsIn(this.#entries);
  }

  get hasOwn() {
    return this.contributions.some(({ hash }) => !this.#recalled.has(hash));
  }

  /** The name with which this invitation has last joined in this browser. */
  get lastName() {
    return recall(this.#keyOf("name"));
  }

  /** Notes a contribution before it is sent. A file of another program is known by its turn. @param {string | Turn} own */
  expect(own) {
    const key = `contributions ${this.#status.id}`;
    remember(key, `${recall(key)} ${typeof own === "string" ? own : this.#markOf(own)}`);
  }

  /** `isEarlier` says that the answer is from before any work of this page. @type {(answer: Answer, isEarlier: boolean) => void} */
  take({ entries, contributor, name }, isEarlier) {
    this.#contributor = contributor;
    if (!isEarlier) remember(this.#keyOf("name"), name ?? "");
    if (!entries) return;
    const own = new Set(recall(`contributions ${this.#status.id}`).split(" "));
    const unknown = contributionsIn(entries).filter((entry) => !own.has(entry.hash) && !own.has(this.#markOf(entry)));
    if (isEarlier) this.#recalled = new Set(unknown.map(({ hash }) => hash));
    this.foreign = unknown.filter(({ hash }) => !this.#recalled.has(hash));

    const listed = new Set(entries.map(({ signature }) => signature));
    /** @type {Contribution[]} */
    const shown = JSON.parse(recall(this.#keyOf("entries")) || "[]");
    const droppedBefore = this.#dropped.length;
    this.#dropped = shown.filter(({ signature }) => !listed.has(signature));
    const isRestored = this.#dropped.length > droppedBefore;
    const announced = isRestored ? [] : this.#entries.filter(({ type, signature }) => type === "announcement" && !listed.has(signature));
    const accepted = entries.filter((entry) => !this.foreign.some(({ number }) => number === entry.number));
    this.#entries = [...announced, ...accepted].sort((a, b) => a.number - b.number);
    remember(this.#keyOf("entries"), JSON.stringify([...this.#dropped, ...this.contributions]));
    this.#show(own);
  }

  /** @param {string} what */
  #keyOf = (what) => `${what} ${this.#status.id} ${this.#contributor}`;
  /** @param {{circuit: string, position: number}} turn */
  #markOf = ({ circuit, position }) => `${this.#contributor}:${circuit}:${position}`;

  /** @param {Set<string>} own */
  #show(own) {
    const { beginning } = this.#status;
    const { contributions } = this;
    const recalled = contributions.filter(({ hash }) => this.#recalled.has(hash));
    byId("earlier").replaceChildren(...(recalled.length > 0 ? usedBefore(recalled[0]) : []));
    this.#showDropped();
    byId("receipt").hidden = contributions.length === 0;
    if (contributions.length === 0) return;
    showFacts("hashes", [
      ["Name", nameElement(contributions[0])],
      ["Done", beginning.circuits.length > 1 ? `${contributions.length} of ${beginning.circuits.length} circuits` : ""],
      ...contributions.map(
        ({ position, circuit, hash }) => /** @type {[string, Node]} */ ([`Contribution ${position} to ${circuit}`, hashElement(hash)]),
      ),
    ]);
    offerFile("save", {
      entries: [beginning, ...this.#entries],
      recalled: recalled.length > 0 ? recalled.map(({ hash }) => hash) : undefined,
    });
    const needsKeys = beginning.phase === 2 && contributions.some(({ delta_g2 }) => !delta_g2);
    setText("command", verifyCommand(beginning) + (needsKeys ? " --zkey YOUR_DOWNLOADS" : ""));
    const advice = [
      contributions.some((entry) => own.has(this.#markOf(entry))) && "Compare each hash with the one that snarkjs has printed.",
      needsKeys && "Keep the keys that you have downloaded.",
      recalled.length > 0 &&
        `This browser has not made the contributions to ${recalled.map(({ circuit }) => circuit).join(", ")}. To rely on them, give the command below also the receipt or the hashes that you got then.`,
    ];
    setText("receipt-text", advice.filter(Boolean).join(" "));
  }

  #showDropped() {
    const done = new Set(this.contributions.map(({ circuit }) => circuit));
    const missing = this.#dropped.filter(({ circuit }) => !done.has(circuit));
    const lost = this.#dropped.map(({ position, circuit }) => `${position} to ${circuit}`).join(", and ");
    const step = missing.length > 0 ? "Contribute again, and ask" : "You have contributed again. Ask";
    const link = element("a", { id: "save-dropped", download: "dropped-receipt.json" }, "Save the proof of what was signed");
    const text = `The record no longer has your contribution ${lost}. ${step} the organiser whether a backup was restored. `;
    byId("dropped").replaceChildren(...(lost ? [text, link, "."] : []));
    if (lost) offerFile("save-dropped", { entries: [this.#status.beginning, ...this.#dropped] });
  }
}
