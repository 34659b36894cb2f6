// What both pages of a ceremony share: the entries of its record (src/ceremony/record/entry.h), and how to show them.

/** @typedef {{sha256: string, bytes: number}} Digest */
/** @typedef {{name: string, hash: string, point_bytes: number, first: Digest, r1cs?: Digest, wasm?: Digest}} Circuit */
/** @typedef {{number: number, time: string, signature: string}} Signed */
/**
 * @typedef {Signed & {type: "beginning", title: string, description: string, curve: string, phase: number, powers?: Digest,
 *   circuits: Circuit[]}} Beginning
 */
/** @typedef {Signed & {type: "announcement", beacon: string, ends?: string}} Announcement */
/**
 * @typedef {Signed & {type: "contribution", circuit: string, position: number, name: string, hash: string, delta_g2?: string,
 *   taken_over?: true}} Contribution
 */
/** @typedef {Signed & {type: "ending", beacon: string, files: Record<string, Digest>}} Ending */
/** @typedef {Beginning | Announcement | Contribution | Ending} Entry */
/**
 * The answer of api/status.
 * @typedef {{id: string, state: string, admission: string, waiting: number, has_webassembly: boolean, beginning: Beginning,
 *   announcement?: Announcement}} Status
 */

/** The address of the ceremony, which may have a path. */
export const ceremonyUrl = new URL("./", location.href).href;

/** @param {string} id */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Makes an element. A string among the children is always text.
 * @type {(name: string, properties?: object, ...children: (Node | string)[]) => HTMLElement}
 */
export function element(name, properties = {}, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

/** Changes a text only if it differs, because screen readers repeat each change. @type {(id: string, text: string) => void} */
export function setText(id, text) {
  if (byId(id).textContent !== text) byId(id).textContent = text;
}

/** Fills a list with names and values, and leaves out empty values. @type {(id: string, facts: [string, Node | string][]) => void} */
export function showFacts(id, facts) {
  const shown = facts.filter(([, value]) => value !== "");
  byId(id).replaceChildren(...shown.flatMap(([name, value]) => [element("dt", {}, name), element("dd", { dir: "auto" }, value)]));
}

/** @param {Beginning} beginning */
export function showTitle({ title, description }) {
  document.title = title;
  setText("title", title);
  setText("description", description);
}

/** Keeps a right-to-left name from changing the order of the words around it. @param {{name: string}} contribution */
export const nameElement = ({ name }) => element("bdi", {}, name || "No name");

/** @param {string} text */
export const sentence = (text) => text && `${text[0].toUpperCase()}${text.slice(1)}${/[.?]$/.test(text) ? "" : "."}`;

/** @param {string} time */
export const timeText = (time) => new Date(time).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "long" });

/** @type {(announcement: Announcement | undefined) => [string, string][]} */
export const beaconFacts = (announcement) => [
  ["Beacon", announcement?.beacon ?? "Not announced"],
  ["End of contributions", announcement?.ends ? timeText(announcement.ends) : ""],
];

/** Groups the digits as snarkjs does, so that people can compare them. @param {string} hash */
export const hashElement = (hash) => element("code", {}, hash.replace(/(.{8})(?=.)/g, "$1 "));

/** @type {(count: number, noun: string) => string} */
export const counted = (count, noun) => `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;

/** @param {Beginning} beginning */
export const verifyCommand = ({ phase }) =>
  `zkp ceremony verify ${ceremonyUrl} --receipt receipt.json${phase === 2 ? " --r1cs YOUR_CIRCUITS --ptau YOUR_POWERS" : ""}`;

/** @param {unknown} error */
export const messageOf = (error) => (error instanceof Error ? error.message : String(error));
