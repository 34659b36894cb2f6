// The page for contributors. It shows the state of a Contribution.
import { Contribution } from "./contribution.js";
import { lookAtTurn, randomToken, request } from "./contribution_client.js";
import { Workers } from "./contribution_workers.js";
import {
  beaconFacts,
  byId,
  ceremonyUrl,
  counted,
  hashElement,
  messageOf,
  setText,
  showFacts,
  showTitle,
  timeText,
  verifyCommand,
} from "./record.js";

/** @import { Status } from "./record.js" */

/** @param {string} id */
const input = (id) => /** @type {HTMLInputElement} */ (byId(id));
/** @param {string} text */
const sentence = (text) => text && `${text[0].toUpperCase()}${text.slice(1)}${/[.?]$/.test(text) ? "" : "."}`;

/** @param {number} seconds */
function durationText(seconds) {
  if (seconds < 90) return counted(Math.max(1, Math.round(seconds)), "second");
  return seconds < 5400 ? counted(Math.round(seconds / 60), "minute") : counted(Math.round(seconds / 3600), "hour");
}

/**
 * Reads or writes a value that outlasts this page. The page also works where storage is forbidden.
 * @type {(storage: "localStorage" | "sessionStorage", key: string, value?: string) => string}
 */
function stored(storage, key, value) {
  try {
    if (value !== undefined) window[storage].setItem(key, value);
    return window[storage].getItem(key) ?? "";
  } catch {
    return value ?? "";
  }
}

/** The hashes of the contributions that this browser has made, by which it knows its own after a reload. @param {string} ceremony */
function ownHashes(ceremony) {
  const key = `contributions ${ceremony}`;
  const known = new Set();
  const has = (/** @type {string} */ hash) => known.has(hash) || stored("localStorage", key).split(" ").includes(hash);
  const add = (/** @type {string} */ hash) => {
    if (!has(hash)) stored("localStorage", key, `${stored("localStorage", key)} ${hash}`);
    known.add(hash);
  };
  return { has, add };
}

/** Shows one contribution while it runs. */
class Display {
  #status;
  #contribution;
  #isByHand;
  #shownEntries = 0;
  /** The time and the progress at which the current run of turns began. @type {{at: number, fraction: number} | undefined} */
  #pace;

  /** @param {Status} status @param {Contribution} contribution @param {boolean} isByHand */
  constructor(status, contribution, isByHand) {
    this.#status = status;
    this.#contribution = contribution;
    this.#isByHand = isByHand;
  }

  update() {
    const { answer, work, trouble } = this.#contribution;
    const fraction = this.#fraction();
    /** @type {HTMLProgressElement} */ (byId("progress")).value = fraction;
    setText("notice", trouble ? `${sentence(trouble)} This page keeps trying.` : sentence(answer?.problem ?? ""));
    const waitsForFile = this.#isByHand && answer?.state === "turn" && !work?.body;
    if (waitsForFile && byId("upload").hidden) this.#askForFile();
    byId("upload").hidden = !waitsForFile;
    if (!answer?.turn) {
      this.#pace = undefined;
      setText("status", answer?.ahead ? `You are number ${answer.ahead + 1} in the queue.` : "Joining the queue.");
      setText("time", answer?.wait_s ? `Your turn comes in about ${durationText(answer.wait_s)}.` : "");
    } else if (waitsForFile) {
      setText("status", `It is your turn with ${answer.turn.circuit}.`);
      setText("time", `You have ${durationText(answer.turn.left_s)}, or longer if nobody is waiting.`);
    } else {
      const step =
        answer.state === "checking"
          ? "The coordinator checks your contribution to"
          : work?.step === "upload"
            ? "Sending your contribution to"
            : "Contributing to";
      setText("status", `${step} ${answer.turn.circuit}.`);
      this.#pace ??= { at: performance.now(), fraction };
      const speed = (fraction - this.#pace.fraction) / (performance.now() - this.#pace.at);
      setText("time", speed > 0 && !this.#isByHand ? `About ${durationText((1 - fraction) / speed / 1000)} left.` : "");
    }
    this.#showReceipt();
  }

  #accepted() {
    return [...this.#contribution.entries.values()].filter((entry) => entry.type === "contribution");
  }

  /** Returns the finished part of all circuits together. */
  #fraction() {
    const { answer, work, foreign } = this.#contribution;
    const done = new Set([...this.#accepted(), ...foreign.values()].map(({ circuit }) => circuit));
    const current = !work ? 0 : work.step === "compute" ? 0.8 * work.fraction : 0.8 + 0.2 * work.fraction;
    let [finished, all] = [0, 0];
    for (const { name, point_bytes } of this.#status.beginning.circuits) {
      finished += point_bytes * (done.has(name) ? 1 : name === answer?.turn?.circuit ? current : 0);
      all += point_bytes;
    }
    return finished / all;
  }

  #askForFile() {
    const file = this.#contribution.answer?.turn?.file ?? "";
    const [command, extension] = this.#status.beginning.phase === 2 ? ["zkey", "zkey"] : ["powersoftau", "ptau"];
    Object.assign(byId("download"), { href: `./${encodeURIComponent(file)}`, textContent: file });
    setText("own-command", `snarkjs ${command} contribute ${file} ${file.replace(/\.\w+$/, "")}_new.${extension}`);
    input("file").value = "";
    byId("work-title").focus();
  }

  #showReceipt() {
    const entries = [...this.#contribution.entries.values()].sort((a, b) => a.number - b.number);
    const accepted = this.#accepted();
    if (accepted.length === 0 || entries.length === this.#shownEntries) return;
    this.#shownEntries = entries.length;
    showFacts(
      "hashes",
      accepted.map(({ position, circuit, hash }) => [`Contribution ${position} to ${circuit}`, hashElement(hash)]),
    );
    const text = `${JSON.stringify({ url: ceremonyUrl, entries }, null, 2)}\n`;
    /** @type {HTMLAnchorElement} */ (byId("save")).href = URL.createObjectURL(new Blob([text], { type: "application/json" }));
    const { beginning } = this.#status;
    // After a reload, only the missing input proof tells that a key came from another program.
    const isByHand = beginning.phase === 2 ? accepted.some(({ delta_g2 }) => !delta_g2) : this.#isByHand;
    const keys = isByHand && beginning.phase === 2 ? " --zkey YOUR_DOWNLOADS" : "";
    setText("command", verifyCommand(beginning) + keys);
    setText(
      "receipt-text",
      isByHand ? `Compare each hash with the one that snarkjs has printed.${keys && " Keep the keys that you have downloaded."}` : "",
    );
    byId("receipt").hidden = false;
  }
}

/** Says how a contribution has ended. @type {(contribution: Contribution) => void} */
function showEnd({ answer, foreign }) {
  const [other] = foreign.values();
  if (other) {
    const who = other.name ? ` by "${other.name}"` : "";
    setText("problem", `This invitation was used before${who}, on ${timeText(other.time)}. If that was not you, tell the organiser.`);
  } else if (answer?.state === "closed") {
    setText("problem", "The ceremony accepts no more contributions.");
  } else {
    setText("receipt-title", "Thank you. You have contributed");
    byId("receipt-title").focus();
  }
}

/** @type {(status: Status, token: string, starting: Promise<Workers | undefined> | undefined) => Promise<void>} */
async function contribute(status, token, starting) {
  const typed = input("entropy").value;
  input("entropy").value = "";
  byId("start").hidden = true;
  byId("work").hidden = false;
  byId("work-title").focus();
  setText("problem", "");
  const page = new AbortController();
  try {
    const workers = await starting?.catch((error) => {
      throw new Error(`this browser cannot run the WebAssembly (${messageOf(error)}). Try another one, or use snarkjs`);
    });
    const { beginning, id } = status;
    const name = input("name").value.trim();
    const contribution = new Contribution({
      token,
      name,
      typed,
      beginning,
      workers,
      hashes: ownHashes(id),
      onChange: () => display.update(),
    });
    const display = new Display(status, contribution, !workers);
    byId("upload").onsubmit = (event) => {
      event.preventDefault();
      const file = input("file").files?.[0];
      if (file) contribution.send(file);
    };
    addEventListener("pagehide", () => contribution.leave(), page);
    addEventListener("beforeunload", (event) => event.preventDefault(), page);
    // A phone that sleeps would lose its place.
    const stayAwake = () =>
      navigator.wakeLock?.request().then(
        (lock) => page.signal.addEventListener("abort", () => lock.release()),
        () => {},
      );
    document.addEventListener("visibilitychange", stayAwake, page);
    void stayAwake();
    display.update();
    await contribution.run();
    showEnd(contribution);
  } catch (error) {
    setText("problem", sentence(messageOf(error)));
    byId("start").hidden = false;
    input("name").focus();
  } finally {
    page.abort();
    byId("work").hidden = true;
  }
}

async function load() {
  /** @type {Status} */
  const status = await (await request("api/status")).json();
  const { beginning, admission } = status;
  showTitle(beginning);
  // Mail and chats add punctuation to the end of a link.
  const invitation = location.hash.slice(1).replace(/[.,;!)>]+$/, "");
  if (!invitation && admission === "invitation") throw new Error("you need an invitation. Open the whole link that you were sent");
  const knownToken = invitation || stored("sessionStorage", status.id);
  const token = knownToken || randomToken();
  // Somebody who only reads the page of an open ceremony does not count as a contributor.
  const known = knownToken || admission === "login" ? await lookAtTurn(token) : undefined;
  if (known?.name) Object.assign(input("name"), { value: known.name, readOnly: true });
  const megabytes = beginning.circuits.reduce((sum, { point_bytes }) => sum + point_bytes, 0) / 1e6;
  showFacts("facts", [
    [beginning.phase === 2 ? "Circuits" : "File", beginning.circuits.map(({ name }) => name).join(", ")],
    ["To download, and as much to upload", `${megabytes.toFixed(megabytes < 10 ? 2 : 0)} MB`],
    ["In the queue", counted(status.waiting, "contributor")],
    ...beaconFacts(status.announcement),
  ]);
  if (status.state !== "open") setText("problem", "The ceremony accepts no more contributions.");
  else if (!status.has_webassembly) setText("problem", "This coordinator was built without WebAssembly. Use snarkjs or zkp.");
  input("contribute").hidden = input("contribute").disabled = !status.has_webassembly;

  // The module loads while the user types. If that fails, a click tries once more.
  let starting = status.has_webassembly ? Workers.start(beginning) : undefined;
  starting?.catch(() => {});
  byId("form").onsubmit = (event) => {
    event.preventDefault();
    if (!invitation) stored("sessionStorage", status.id, token);
    starting = starting?.catch(() => Workers.start(beginning));
    void contribute(status, token, event.submitter === byId("by-hand") ? undefined : starting);
  };
  // With a used link, this only shows the receipt, or who has used it.
  if (known?.state === "done")
    void contribute(
      status,
      token,
      starting?.catch(() => undefined),
    );
  else byId("start").hidden = false;
}

byId("insecure").hidden = isSecureContext;
addEventListener("hashchange", () => location.reload());
load().catch((error) => setText("problem", sentence(messageOf(error))));
