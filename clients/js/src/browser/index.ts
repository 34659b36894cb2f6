import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";

import { slicesOf, usePlatform, type Platform } from "../base/platform.js";
import { WasmProver } from "../provers/wasm/prover.js";
import { lenderOf } from "../snarkjs/curve/borrowed_curve.js";
import { foundBy } from "../snarkjs/curve/finder.js";
import { useLenders } from "../snarkjs/curve/global_curve.js";
import { downloadBlob, withPin } from "./downloads.js";
import { browserHost, whyNoWasm } from "./wasm.js";

// SubtleCrypto is faster than JavaScript, but needs all of a file in memory.
const MOST_WHOLE_BYTES = 64 * 2 ** 20;

let wasm: WasmProver | undefined;
const findWasm = () => (whyNoWasm() ? undefined : (wasm ??= new WasmProver(browserHost())));

const browser: Platform = {
  setting: () => undefined,
  pathOf: (url) => url,
  pinned: withPin,
  open: downloadBlob,
  versionOf: async (file) => file,
  async writeSecret() {
    throw new Error('browsers cannot write files: use {type: "mem"}');
  },
  async sha256(content, signal) {
    // Pages without HTTPS have no SubtleCrypto.
    if (globalThis.crypto?.subtle && content.size <= MOST_WHOLE_BYTES) {
      const bytes = await content.slice(0, content.size).arrayBuffer();
      return bytesToHex(new Uint8Array(await crypto.subtle.digest("SHA-256", bytes)));
    }
    const hash = sha256.create();
    for await (const piece of slicesOf(content, signal)) hash.update(piece);
    return bytesToHex(hash.digest());
  },
  findNative: async () => findWasm(),
  findLibrary: async () => findWasm()?.library,
  whyNoWasm,
  runZkp: async () => undefined,
  verifyReceipt() {
    throw new Error("browsers cannot read certificates: verify receipts in Node, or with `zkp receipt verify`");
  },
  async findSnarkjs() {
    try {
      // @ts-expect-error build.mjs writes this file
      return foundBy(await import("./snarkjs.cjs"));
    } catch {
      return undefined; // there is no bundler
    }
  },
};

usePlatform(browser);
useLenders({
  loadBundled() {
    const { cores, startWorker } = browserHost();
    // @ts-expect-error build.mjs writes this file
    return lenderOf(() => import("./ffjavascript.cjs"), startWorker && cores);
  },
  loadsAhead: false, // A page that does not use ffjavascript must not download it.
});
export * from "../api.js";
