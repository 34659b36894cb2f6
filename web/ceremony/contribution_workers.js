// Makes responses in WebAssembly, on one web worker for each core. The workers share no memory, so each gets the secret's entropy.

/** @import { Beginning, Circuit } from "./record.js" */

const MAX_WORKERS = 16;

/** An engine may have relaxed SIMD, and still round the product of its multiply-add. The module has the function a * b + c. */
function hasFusedMultiplyAdd() {
  const digits = "0061736d0100000001080160037c7c7c017c03020100070501016600000a160114002000fd142001fd142002fd14fd8702fd21000b";
  try {
    const { f } = new WebAssembly.Instance(new WebAssembly.Module(bytesOf(digits))).exports;
    return /** @type {CallableFunction} */ (f)(2 ** 27 + 1, 2 ** 27 + 1, -(2 ** 54) - 2 ** 28) === 1;
  } catch {
    return false;
  }
}

/** @param {string} digits */
const bytesOf = (digits) => Uint8Array.from(digits.match(/../g) ?? [], (pair) => parseInt(pair, 16));
/** @param {Uint8Array} bytes */
export const digitsOf = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");

class Thread {
  #worker = new Worker(new URL("contribution_worker.js", import.meta.url), { type: "module" });
  /** @type {{resolve: (value: never) => void, reject: (error: Error) => void}[]} */
  #calls = [];
  /** @type {Error | undefined} */
  #failure;

  constructor() {
    this.#worker.onmessage = ({ data: { value, error } }) => {
      const call = this.#calls.shift();
      if (error === undefined) call?.resolve(/** @type {never} */ (value));
      else call?.reject(new Error(error));
    };
    this.#worker.onerror = () => {
      this.#failure = new Error("a web worker has failed. Load this page again");
      for (const { reject } of this.#calls.splice(0)) reject(this.#failure);
    };
  }

  /** @type {<Value>(operation: string, argument?: unknown, ...moved: Uint8Array[]) => Promise<Value>} */
  call(operation, argument, ...moved) {
    if (this.#failure) return Promise.reject(this.#failure);
    this.#worker.postMessage({ operation, argument }, { transfer: moved.map((bytes) => bytes.buffer) });
    return new Promise((resolve, reject) => this.#calls.push({ resolve, reject }));
  }
}

/**
 * `read` gives the next bytes of the challenge, and `onProgress` gets the finished fraction.
 * @typedef {{circuit: Circuit, headBytes: number, typed: string, read: (size: number) => Promise<Uint8Array>,
 *   onProgress: (fraction: number) => void, signal: AbortSignal}} Task
 */

export class Workers {
  #phase;
  #module;
  #threads = Array.from({ length: Math.min(navigator.hardwareConcurrency || 2, MAX_WORKERS) }, () => new Thread());
  /** @type {Promise<unknown>} */
  #last = Promise.resolve();

  /** @type {(beginning: Beginning) => Promise<Workers>} */
  static async start({ curve, phase }) {
    const name = `contribute-${encodeURIComponent(curve)}${hasFusedMultiplyAdd() ? "-relaxed" : ""}.wasm`;
    const workers = new Workers(phase, await WebAssembly.compileStreaming(fetch(new URL(name, import.meta.url))));
    await Promise.all(workers.#threads.map((thread) => thread.call("warmUp", workers.#module)));
    return workers;
  }

  /** @param {number} phase @param {WebAssembly.Module} module */
  constructor(phase, module) {
    this.#phase = phase;
    this.#module = module;
  }

  /** Makes one response with a new secret, which is erased in the end. @type {(task: Task) => Promise<{hash: string, body: Blob}>} */
  respond(task) {
    const response = this.#last
      .then(() => this.#respond(task))
      .finally(() => Promise.all(this.#threads.map((thread) => thread.call("erase"))));
    this.#last = response.catch(() => {});
    return response;
  }

  /** Returns the sizes of the pieces. @type {(task: Task) => Promise<number[]>} */
  async #begin({ circuit, headBytes, typed, read }) {
    const head = await read(headBytes);
    const text = new TextEncoder().encode(typed);
    const entropy = new Uint8Array(64 + text.length);
    crypto.getRandomValues(entropy.subarray(0, 64));
    entropy.set(text, 64);
    // Larger pieces are a little faster, but the last one must not keep all other workers waiting.
    const share = Math.ceil(circuit.point_bytes / (16 * this.#threads.length)) + 1024;
    const maxPieceBytes = Math.min(Math.max(share, 1 << 15), 1 << 21);
    const common = {
      module: this.#module,
      phase: this.#phase,
      startHash: bytesOf(circuit.hash),
      pointBytes: circuit.point_bytes,
      head,
      maxPieceBytes,
    };
    const begun = this.#threads.map((thread) => {
      const copy = entropy.slice();
      return thread.call("begin", { ...common, entropy: copy }, copy);
    });
    for (const secret of [text, entropy]) secret.fill(0);
    return (await Promise.all(begun))[0];
  }

  /** @param {Task} task */
  async #respond(task) {
    const sizes = await this.#begin(task);
    const [first] = this.#threads;
    /** @type {Blob[]} */
    const parts = [];
    /** @type {Map<number, Uint8Array>} */
    const summaries = new Map();
    let [taken, added, doneBytes] = [0, 0, 0];
    /** @type {Promise<unknown>} */
    let lastRead = Promise.resolve();
    /** @type {Promise<unknown>[]} */
    const additions = [];

    const work = async (/** @type {Thread} */ thread) => {
      while (taken < sizes.length) {
        const piece = taken++;
        const reading = lastRead.then(() => task.read(sizes[piece]));
        lastRead = reading;
        const received = await reading;
        task.signal.throwIfAborted();
        /** @type {{points: Uint8Array<ArrayBuffer>, summary: Uint8Array}} */
        const { points, summary } = await thread.call("multiply", { piece, points: received }, received);
        // A browser can keep a Blob on its disk. These points are public.
        parts[piece] = new Blob([points]);
        summaries.set(piece, summary);
        for (; summaries.has(added); summaries.delete(added++)) additions.push(first.call("add", summaries.get(added)));
        doneBytes += sizes[piece];
        task.onProgress(doneBytes / task.circuit.point_bytes);
      }
    };
    const stopOthers = (/** @type {unknown} */ error) => {
      taken = sizes.length;
      throw error;
    };
    const working = this.#threads.map((thread) => work(thread).catch(stopOthers));
    await Promise.allSettled(working);
    await Promise.all([...working, ...additions]);
    /** @type {Uint8Array<ArrayBuffer>} */
    const proof = await first.call("finish");
    return { hash: digitsOf(proof.subarray(0, 64)), body: new Blob([...parts, proof.subarray(64)]) };
  }
}
