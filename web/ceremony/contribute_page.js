// The page for contributors. It finds out how far an invitation has come, and goes on from there.
import { Contribution } from "./contribution.js";
import { insist, pause, randomToken } from "./contribution_client.js";
import { Display } from "./contribution_display.js";
import { Receipt, usedBefore } from "./contribution_receipt.js";
import { recall, remember } from "./contribution_storage.js";
import { Workers } from "./contribution_workers.js";
import { beaconFacts, byId, counted, messageOf, sentence, setText, showFacts, showTitle } from "./record.js";

/** @import { Answer } from "./contribution_client.js" */
/** @import { Status } from "./record.js" */
/** @typedef {{status: Status, token: string, receipt: Receipt}} Visit */

const CLOSED = "The ceremony accepts no more contributions.";
/** A name from a chat or an address book brings such characters with it, and nobody can see them. */
const INVISIBLE = /[\p{Cc}\u2028-\u202e\u2066-\u2069\ufeff]/gu;

/** @param {string} id */
const input = (id) => /** @type {HTMLInputElement} */ (byId(id));
/** @param {string} trouble */
const showTrouble = (trouble) => setText("loading", `${sentence(trouble)} This page keeps trying.`);

/** Says how a contribution has ended. @type {(answer: Answer | undefined, receipt: Receipt) => void} */
function showEnd(answer, receipt) {
  if (receipt.foreign.length > 0) {
    byId("problem").replaceChildren(...usedBefore(receipt.foreign[0]));
  } else if (answer?.state === "closed") {
    setText("problem", CLOSED);
  } else {
    setText("receipt-title", receipt.hasOwn ? "Thank you. You have contributed" : "This invitation has made all its contributions");
    byId("receipt-title").focus();
  }
}

/** @type {(visit: Visit, starting: Promise<Workers> | undefined) => Promise<void>} */
async function contribute({ status, token, receipt }, starting) {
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
    // Another browser may have gone on since this page was loaded.
    receipt.take(await look(token), true);
    setText("loading", "");
    const name = input("name").value.replace(INVISIBLE, "").trim();
    const { beginning } = status;
    const contribution = new Contribution({ token, name, typed, beginning, workers, receipt, onChange: () => display.update() });
    const display = new Display(beginning, contribution, receipt, !workers);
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
    showEnd(contribution.answer, receipt);
  } catch (error) {
    setText("problem", sentence(messageOf(error)));
    byId("start").hidden = false;
    input("name").focus();
  } finally {
    page.abort();
    byId("work").hidden = true;
  }
}

/** Asks about an invitation without joining the queue, and waits for the check of an earlier upload. @param {string} token */
async function look(token) {
  for (let count = 0; ; await pause(count++)) {
    /** @type {Answer} */
    const answer = await insist("api/turn", { "X-Invitation": token }, showTrouble);
    if (answer.state !== "checking") return answer;
    setText("loading", `The coordinator checks your contribution to ${answer.turn?.circuit}.`);
  }
}

/** In an open ceremony, a random token says who we are. @param {Visit} visit */
function keepToken({ status, token }) {
  if (status.admission !== "open") return;
  remember(`token ${status.id}`, token);
  Object.assign(byId("resume"), { href: `#${token}` });
  Object.assign(byId("anew"), { href: `#${randomToken()}` });
  byId("own-link").hidden = false;
}

/** @type {(visit: Visit, known: Answer | undefined) => void} */
function showForm(visit, known) {
  const { beginning, waiting, announcement, has_webassembly } = visit.status;
  if (known)
    Object.assign(input("name"), {
      value: known.name ?? (known.is_name_fixed ? "" : visit.receipt.lastName),
      readOnly: known.is_name_fixed,
    });
  const done = new Set(visit.receipt.contributions.map(({ circuit }) => circuit));
  const rest = beginning.circuits.filter(({ name }) => !done.has(name));
  const megabytes = rest.reduce((sum, { point_bytes }) => sum + point_bytes, 0) / 1e6;
  showFacts("facts", [
    ["Done", done.size > 0 ? `${done.size} of ${beginning.circuits.length} circuits` : ""],
    [beginning.phase === 1 ? "File" : done.size > 0 ? "Still to do" : "Circuits", rest.map(({ name }) => name).join(", ")],
    ["Your turn", known?.turn ? `It is still your turn with ${known.turn.circuit}.` : ""],
    ["To download, and as much to upload", `${megabytes.toFixed(megabytes < 10 ? 2 : 0)} MB`],
    ["In the queue", counted(waiting, "contributor")],
    ...beaconFacts(announcement),
  ]);
  if (!has_webassembly) setText("problem", "This coordinator was built without WebAssembly. Use snarkjs or zkp.");
  input("contribute").hidden = input("contribute").disabled = !has_webassembly;
  if (known?.turn?.by_hand) {
    Object.assign(byId("by-hand"), { className: "primary", textContent: "Go on with snarkjs" });
    Object.assign(byId("contribute"), { className: "", textContent: "Contribute in this page instead" });
    byId("contribute").before(byId("by-hand"));
  }

  // The module loads while the user types. If that fails, a click tries once more.
  let starting = has_webassembly ? Workers.start(beginning) : undefined;
  starting?.catch(() => {});
  byId("form").onsubmit = (event) => {
    event.preventDefault();
    keepToken(visit);
    starting = starting?.catch(() => Workers.start(beginning));
    void contribute(visit, event.submitter === byId("by-hand") ? undefined : starting);
  };
  byId("start").hidden = false;
}

async function load() {
  /** @type {Status} */
  const status = await insist("api/status", {}, showTrouble);
  showTitle(status.beginning);
  // Mail and chats add punctuation to the end of a link.
  const invitation = location.hash.slice(1).replace(/[.,;!)>]+$/, "");
  if (!invitation && status.admission === "invitation") throw new Error("you need an invitation. Open the whole link that you were sent");
  const knownToken = invitation || recall(`token ${status.id}`);
  const visit = { status, token: knownToken || randomToken(), receipt: new Receipt(status) };
  // Somebody who only reads the page of an open ceremony does not count as a contributor.
  const known = knownToken || status.admission === "login" ? await look(visit.token) : undefined;
  if (known) visit.receipt.take(known, true);
  if (visit.receipt.contributions.length > 0) keepToken(visit);
  if (known?.state === "done") showEnd(known, visit.receipt);
  else if (["closed", "finished"].includes(status.state)) setText("problem", CLOSED);
  else showForm(visit, known);
}

byId("insecure").hidden = isSecureContext;
addEventListener("hashchange", () => location.reload());
load()
  .catch((error) => setText("problem", sentence(messageOf(error))))
  .finally(() => setText("loading", ""));
