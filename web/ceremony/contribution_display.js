// Shows one contribution while it runs.
import { byId, counted, sentence, setText } from "./record.js";

/** @import { Contribution } from "./contribution.js" */
/** @import { Turn } from "./contribution_client.js" */
/** @import { Receipt } from "./contribution_receipt.js" */
/** @import { Beginning } from "./record.js" */

/** @param {number} seconds */
function durationText(seconds) {
  if (seconds < 90) return counted(Math.max(1, Math.round(seconds)), "second");
  return seconds < 5400 ? counted(Math.round(seconds / 60), "minute") : counted(Math.round(seconds / 3600), "hour");
}

export class Display {
  #beginning;
  #contribution;
  #receipt;
  #isByHand;
  /** The time and the progress at which the current run of turns began. @type {{at: number, fraction: number} | undefined} */
  #pace;
  /** The turn whose file the form offers. @type {Turn | undefined} */
  #offered;
  /** The turn whose end is shown. @type {Turn | undefined} */
  #timed;

  /** @param {Beginning} beginning @param {Contribution} contribution @param {Receipt} receipt @param {boolean} isByHand */
  constructor(beginning, contribution, receipt, isByHand) {
    this.#beginning = beginning;
    this.#contribution = contribution;
    this.#receipt = receipt;
    this.#isByHand = isByHand;
  }

  update() {
    const { answer, work, trouble } = this.#contribution;
    const fraction = this.#fraction();
    /** @type {HTMLProgressElement} */ (byId("progress")).value = fraction;
    setText("notice", trouble ? `${sentence(trouble)} This page keeps trying.` : sentence(answer?.problem ?? ""));
    const waitsForFile = this.#isByHand && answer?.state === "turn" && !work?.body;
    setText("work-title", waitsForFile ? "Contribute with snarkjs" : "Keep this page open");
    if (waitsForFile && answer.turn) return this.#askForFile(answer.turn);
    byId("upload").hidden = true;
    if (!answer?.turn) {
      this.#pace = undefined;
      setText("status", answer?.ahead ? `You are number ${answer.ahead + 1} in the queue.` : "Joining the queue.");
      return setText("time", answer?.wait_s ? `Your turn comes in about ${durationText(answer.wait_s)}.` : "");
    }
    const own = work?.step === "upload" ? "Sending your contribution to" : "Contributing to";
    setText("status", `${answer.state === "checking" ? "The coordinator checks your contribution to" : own} ${answer.turn.circuit}.`);
    this.#pace ??= { at: performance.now(), fraction };
    const speed = (fraction - this.#pace.fraction) / (performance.now() - this.#pace.at);
    setText("time", speed > 0 && !this.#isByHand ? `About ${durationText((1 - fraction) / speed / 1000)} left.` : "");
  }

  /** Returns the finished part of all circuits together. */
  #fraction() {
    const { answer, work } = this.#contribution;
    const done = new Set([...this.#receipt.contributions, ...this.#receipt.foreign].map(({ circuit }) => circuit));
    const current = !work ? 0 : work.step === "compute" ? 0.8 * work.fraction : 0.8 + 0.2 * work.fraction;
    let [finished, all] = [0, 0];
    for (const { name, point_bytes } of this.#beginning.circuits) {
      finished += point_bytes * (done.has(name) ? 1 : name === answer?.turn?.circuit ? current : 0);
      all += point_bytes;
    }
    return finished / all;
  }

  /** @param {Turn} turn */
  #askForFile(turn) {
    const { file, circuit } = turn;
    setText("status", `It is your turn with ${circuit}.`);
    if (turn !== this.#timed) this.#showEnd((this.#timed = turn));
    if (file === this.#offered?.file && !byId("upload").hidden) return;
    if (file !== this.#offered?.file) {
      const isOutdated = circuit === this.#offered?.circuit;
      setText("outdated", isOutdated ? `Somebody has contributed meanwhile, so start again with ${file}.` : "");
    }
    this.#offered = turn;
    const [command, extension] = this.#beginning.phase === 2 ? ["zkey", "zkey"] : ["powersoftau", "ptau"];
    Object.assign(byId("download"), { href: `./${encodeURIComponent(file)}`, textContent: file });
    setText("own-command", `snarkjs ${command} contribute ${file} ${file.replace(/\.\w+$/, "")}_new.${extension}`);
    /** @type {HTMLInputElement} */ (byId("file")).value = "";
    byId("upload").hidden = false;
    byId("work-title").focus();
  }

  /** A time of day stays true while no answers arrive. @param {Turn} turn */
  #showEnd({ left_s }) {
    const end = new Date(Date.now() + 1000 * (left_s - 1)).toLocaleTimeString(undefined, { timeStyle: left_s < 120 ? "medium" : "short" });
    const promise = `The turn is yours until ${end}, even if you go offline or close this page, and longer if nobody is waiting.`;
    setText("time", left_s > 0 ? promise : "The turn is yours until somebody else wants it.");
  }
}
