// A web worker with one instance of the module src/ceremony/browser. It answers each message, in their order.

/**
 * @typedef {{module: WebAssembly.Module, phase: number, startHash: Uint8Array, pointBytes: number, head: Uint8Array,
 *   entropy: Uint8Array, maxPieceBytes: number}} Beginning
 */

/** @type {Record<string, (...numbers: number[]) => number>} */
let wasm;
/** @type {WebAssembly.Memory | undefined} */
let memory;
let buffer = 0; // Each piece and each summary fits into this block of the memory.

/** @type {(pointer: number, size: number) => Uint8Array<ArrayBuffer>} */
const view = (pointer, size) => new Uint8Array(/** @type {WebAssembly.Memory} */ (memory).buffer, pointer >>> 0, size);
const result = () => view(wasm.result(), wasm.result_size()).slice();

/** @param {number} status */
function checked(status) {
  if (status < 0) throw new Error(new TextDecoder().decode(result()));
  return status;
}

/** @param {number} size */
function allocate(size) {
  const pointer = wasm.allocate(size);
  if (pointer === 0) throw new Error("this device has too little memory");
  return pointer;
}

/** @param {Uint8Array} bytes */
function copyIn(bytes) {
  const pointer = allocate(bytes.length);
  view(pointer, bytes.length).set(bytes);
  return pointer;
}

function erase() {
  if (memory) new Uint8Array(memory.buffer).fill(0);
  memory = undefined;
}

/** Each response has a new instance. @param {WebAssembly.Module} module */
async function instantiate(module) {
  erase();
  /** @type {(pointer: number, size: number) => number} */
  const random = (pointer, size) => Number(Boolean(crypto.getRandomValues(view(pointer, size))));
  const { exports } = await WebAssembly.instantiate(module, { host: { random, now: () => performance.now() } });
  wasm = /** @type {never} */ (exports);
  memory = /** @type {WebAssembly.Memory} */ (exports.memory);
  wasm._initialize();
}

const operations = {
  /** @param {WebAssembly.Module} module */
  async warmUp(module) {
    await instantiate(module);
    wasm.warm_up();
  },

  /** Returns the sizes of the pieces. @param {Beginning} beginning */
  async begin({ module, phase, startHash, pointBytes, head, entropy, maxPieceBytes }) {
    await instantiate(module);
    buffer = allocate(maxPieceBytes);
    const secret = copyIn(entropy);
    entropy.fill(0);
    const count = checked(
      wasm.begin(phase, copyIn(startHash), pointBytes, copyIn(head), head.length, secret, entropy.length, maxPieceBytes),
    );
    return Array.from({ length: count }, (_, piece) => wasm.piece_size(piece));
  },

  /** @param {{piece: number, points: Uint8Array}} work */
  multiply({ piece, points }) {
    view(buffer, points.length).set(points);
    checked(wasm.multiply(piece, buffer));
    points.set(view(buffer, points.length));
    return { points, summary: result() };
  },

  /** @param {Uint8Array} summary */
  add(summary) {
    view(buffer, summary.length).set(summary);
    wasm.add(buffer, summary.length);
  },

  /** Returns the hash of the contribution, and then the proof. */
  finish() {
    checked(wasm.finish());
    return result();
  },

  erase,
};

let last = Promise.resolve();
onmessage = ({ data: { operation, argument } }) => {
  last = last.then(async () => {
    try {
      const value = await Object(operations)[operation](argument);
      postMessage({ value }, { transfer: value?.points ? [value.points.buffer] : [] });
    } catch (error) {
      postMessage({ error: error instanceof Error ? error.message : String(error) });
    }
  });
};
