// Takes a contributor through the queue and all turns. One loop asks the coordinator for news, which also shows that we are still
// there. It needs no timer, which browsers slow down in hidden tabs. The work of a turn runs beside that loop.
import { Client, pause, RequestError } from "./contribution_client.js";

/** @import { Answer, Turn } from "./contribution_client.js" */
/** @import { Receipt } from "./contribution_receipt.js" */
/** @import { Workers } from "./contribution_workers.js" */
/** @import { Beginning } from "./record.js" */

/**
 * Without `workers`, the user makes the files with another program.
 * @typedef {{token: string, name: string, typed: string, beginning: Beginning, workers?: Workers, receipt: Receipt,
 *   onChange: () => void}} Options
 */

/** What has been done for one position in one circuit. It outlasts a lost turn, in case we get the same one again. */
class Work {
  /** @type {Blob | undefined} */
  body;
  wasSent = false;
  /** The coordinator had refused so many files in this turn before `body`. */
  refusals = 0;
  /** It is set while the work runs. @type {AbortController | undefined} */
  running;
  /** @type {"compute" | "upload"} */
  step = "compute";
  fraction = 0;

  /** @param {Turn} turn */
  constructor({ circuit, position }) {
    this.key = `${circuit} ${position}`;
  }
}

export class Contribution {
  /** The latest answer of the coordinator. @type {Answer | undefined} */
  answer;
  /** @type {Work | undefined} */
  work;
  /** Says why we are trying again. */
  trouble = "";

  #options;
  #client;
  #poll = new AbortController();
  #wantsAnswerNow = false;
  #workFailures = 0;
  /** The hashes of our contributions to keys. @type {Set<string>} */
  #withInputProof = new Set();
  /** @type {unknown} */
  #failure;

  /** @param {Options} options */
  constructor(options) {
    this.#options = options;
    this.#client = new Client(options.token);
  }

  /** Ends when nothing is left to do. */
  async run() {
    try {
      for (let failures = 0; !["done", "closed"].includes(this.answer?.state ?? ""); this.#options.onChange()) {
        try {
          this.#take(await this.#ask());
          failures = 0;
        } catch (error) {
          if (this.#failure) throw this.#failure;
          if (!(error instanceof RequestError && error.mayPass)) throw error;
          if (this.#poll.signal.aborted) continue;
          this.trouble = error.message;
          this.#wantsAnswerNow = true;
          this.#options.onChange();
          await pause(failures++);
        }
      }
    } finally {
      this.work?.running?.abort();
      this.leave();
    }
  }

  /** A turn by hand outlasts the page, because its work does. */
  leave() {
    const keepsTurn = !this.#options.workers && this.answer?.turn;
    if (this.answer && this.answer.state !== "done" && !keepsTurn) this.#client.leave();
  }

  /** Sends a file that the user has made for the current turn. @param {Blob} file */
  send(file) {
    const turn = this.answer?.turn;
    if (!turn || !this.work || this.work.running) return;
    Object.assign(this.work, { body: file, wasSent: false, refusals: turn.refusals });
    this.#options.receipt.expect(turn);
    this.#askAgain();
  }

  #ask() {
    if (this.#failure) throw this.#failure;
    this.#poll = new AbortController();
    // No answer has the revision "none", so a request with it is not held.
    const after = this.answer && (this.#wantsAnswerNow ? "none" : this.answer.revision);
    this.#wantsAnswerNow = false;
    return this.#client.visit({ name: this.#options.name, by_hand: !this.#options.workers, after }, this.#poll.signal);
  }

  #askAgain() {
    this.#wantsAnswerNow = true;
    this.#poll.abort();
  }

  /** @param {Answer} answer */
  #take(answer) {
    this.answer = answer;
    if (this.#workFailures === 0) this.trouble = "";
    this.#options.receipt.take(answer, false);
    for (const entry of answer.entries ?? []) {
      if (entry.type === "contribution" && this.#withInputProof.has(entry.hash) && !entry.delta_g2)
        throw new Error("the coordinator has left out your input proof, so it may have sent you wrong points. Do not trust this ceremony");
    }
    if (answer.state === "checking") return;
    const wanted = answer.turn && new Work(answer.turn);
    if (wanted?.key !== this.work?.key) this.work?.running?.abort();
    if (!answer.turn || !wanted) return;
    if (wanted.key !== this.work?.key) this.work = wanted;
    // The answer to a wrong file can get lost.
    if (!this.#options.workers && answer.turn.refusals > this.work.refusals && !this.work.running) this.work.body = undefined;
    if (!this.work.running && (this.work.body || this.#options.workers)) void this.#do(this.work, answer.turn);
  }

  /** @type {(work: Work, turn: Turn) => Promise<void>} */
  async #do(work, turn) {
    const { signal } = (work.running = new AbortController());
    const { beginning, workers, typed, receipt, onChange } = this.#options;
    /** @type {(step: Work["step"]) => (fraction: number) => void} */
    const progressOf = (step) => (fraction) => {
      Object.assign(work, { step, fraction });
      onChange();
    };
    try {
      const circuit = beginning.circuits.find(({ name }) => name === turn.circuit);
      if (!work.body && workers && circuit) {
        const read = this.#client.challenge(turn, signal);
        const { hash, body } = await workers.respond({
          circuit,
          headBytes: turn.head_bytes,
          typed,
          read,
          onProgress: progressOf("compute"),
          signal,
        });
        receipt.expect(hash);
        if (beginning.phase === 2) this.#withInputProof.add(hash);
        work.body = body;
      }
      if (!work.body) throw new Error("the turn is for no circuit of this ceremony");
      const offset = work.wasSent && turn.received_bytes < work.body.size ? turn.received_bytes : 0;
      work.wasSent = true;
      await this.#client.upload(turn, work.body, offset, progressOf("upload"), signal);
      this.#workFailures = 0;
    } catch (error) {
      await this.#handle(error, work, signal);
    }
    work.running = undefined;
    if (work === this.work) this.#askAgain();
  }

  /** @type {(error: unknown, work: Work, signal: AbortSignal) => Promise<void>} */
  async #handle(error, work, signal) {
    if (signal.aborted) {
      this.#workFailures = 0;
    } else if (error instanceof RequestError && error.mayPass) {
      if (error.status !== 409) this.trouble = error.message;
      this.#options.onChange();
      await pause(this.#workFailures++);
    } else if (error instanceof RequestError && error.status === 400 && !this.#options.workers) {
      work.body = undefined; // The next answer says what was wrong with the file.
    } else {
      this.#failure = error;
    }
  }
}
