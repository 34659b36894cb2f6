// Gets the verdict on a receipt from the code that `zkp ceremony verify` runs (src/ceremony/record/verdict.h).

/**
 * @typedef {{faults: {kind: string, text: string}[], found: {circuit: string, position: number, name: string}[],
 *   not_checked: string[], is_of_contributor: boolean}} Findings
 */
/** @typedef {Findings | {unreadable: string} | {no_record: string}} Verdict */
/** @typedef {Uint8Array<ArrayBuffer>} Bytes */

/** @type {(path: string | URL, options?: RequestInit) => Promise<Response>} */
async function fetched(path, options) {
  const response = await fetch(path, options).catch(() => {
    throw new Error("the server does not answer");
  });
  if (!response.ok) throw new Error(`the server answers with the status ${response.status}`);
  return response;
}

/** @type {(key: Bytes, signature: Bytes, message: Bytes) => Promise<boolean>} */
async function isSigned(key, signature, message) {
  const imported = await crypto.subtle.importKey("raw", key, "Ed25519", false, ["verify"]).catch((error) => {
    if (error.name !== "DataError") throw error;
  });
  return imported ? crypto.subtle.verify("Ed25519", imported, signature, message) : false;
}

/** The cryptography of browsers is asynchronous, and the module is not. So it runs again until it has asked for nothing new. */
class Answers {
  /** @type {Map<string, unknown>} */
  #known = new Map();
  /** @type {Promise<unknown>[]} */
  #pending = [];
  #decoder = new TextDecoder("latin1");

  /** Returns undefined until the answer is known. @type {<Value>(ask: (...parts: Bytes[]) => Promise<Value>, ...parts: Bytes[]) => Value | undefined} */
  to(ask, ...parts) {
    const key = parts.length + parts.map((part) => this.#decoder.decode(part)).join("");
    if (!this.#known.has(key)) {
      this.#known.set(key, undefined);
      this.#pending.push(ask(...parts.map((part) => part.slice())).then((value) => this.#known.set(key, value)));
    }
    return /** @type {never} */ (this.#known.get(key));
  }

  async wereAllKnown() {
    return (await Promise.all(this.#pending.splice(0))).length === 0;
  }
}

/** @type {(module: WebAssembly.Module, receipt: Bytes, record: Bytes, answers: Answers) => Verdict} */
function runOnce(module, receipt, record, answers) {
  /** @type {(pointer: number, size?: number) => Bytes} */
  const view = (pointer, size) => new Uint8Array(/** @type {WebAssembly.Memory} */ (exports.memory).buffer, pointer >>> 0, size);
  /** @type {Record<string, (...numbers: number[]) => unknown>} */
  const page = {
    sha256(bytes, size, digest) {
      const known = answers.to((message) => crypto.subtle.digest("SHA-256", message), view(bytes, size));
      if (known) view(digest, 32).set(new Uint8Array(known));
    },
    is_signed: (key, signature, message, size) => answers.to(isSigned, view(key, 32), view(signature, 64), view(message, size)) ?? true,
    parse_time(pointer, size) {
      const text = new TextDecoder().decode(view(pointer, size));
      return new Date(text).toJSON() === text ? Date.parse(text) : NaN;
    },
  };
  const { exports } = new WebAssembly.Instance(module, { page });
  const wasm = /** @type {Record<string, (...numbers: number[]) => number>} */ (exports);
  wasm._initialize();
  const places = [receipt, record].flatMap((bytes) => {
    const pointer = wasm.allocate(bytes.length);
    if (pointer === 0) throw new Error("this device has too little memory");
    view(pointer, bytes.length).set(bytes);
    return [pointer, bytes.length];
  });
  const rest = view(wasm.judge(...places));
  return JSON.parse(new TextDecoder().decode(rest.subarray(0, rest.indexOf(0))));
}

/** @type {(receipt: Bytes) => Promise<Verdict>} */
async function judgeHere(receipt) {
  if (!isSecureContext) throw new Error("the page has come without TLS");
  const module = new WebAssembly.Module(await (await fetched(new URL("judge.wasm", import.meta.url))).arrayBuffer());
  const record = new Uint8Array(await (await fetched("record.jsonl", { cache: "no-store" })).arrayBuffer());
  for (const answers = new Answers(); ;) {
    const verdict = runOnce(module, receipt, record, answers);
    if (await answers.wereAllKnown()) return verdict;
  }
}

/**
 * Throws if nothing could be checked. A build of `zkp` may lack the module, and an old browser Ed25519. A coordinator has both.
 * @type {(receipt: string) => Promise<Verdict>}
 */
export async function verdictOn(receipt) {
  try {
    return await judgeHere(new TextEncoder().encode(receipt));
  } catch (error) {
    return (await fetched("api/verdict", { method: "POST", body: receipt }).catch(() => Promise.reject(error))).json();
  }
}
