import { createHash } from "node:crypto";
import fs from "node:fs";
import { stat } from "node:fs/promises";
import { fileURLToPath } from "node:url";

import { slicesOf, type Platform } from "../base/platform.js";
import { runZkp } from "../provers/node/command.js";
import { absolutePath, readRange } from "../provers/node/files.js";
import { findLibrary, findNative, whyNoAddon } from "../provers/node/native.js";
import { checkReplaceable, writeSecret } from "../provers/node/outputs.js";
import { whyNoModule } from "../provers/wasm/module.js";
import { readPinned } from "./pinned.js";
import { verifyReceipt } from "./receipt.js";
import { findSnarkjs } from "./snarkjs.js";
import { inheritedSettings, inheritedTiming, shareSettings } from "./threads.js";

export const node: Platform = {
  setting: (name) => process.env[name],
  shareSettings,
  inheritedSettings,
  inheritedTiming,
  pathOf: (url) => fileURLToPath(url),
  pinned: readPinned,
  async open(file) {
    await stat(file); // Its error names the file.
    return fs.openAsBlob(file); // It does not read the file yet.
  },
  async rangesOf(given) {
    const path = absolutePath(given);
    const { size } = await stat(path);
    return { path, size, slice: (start: number, end: number) => ({ arrayBuffer: () => readRange(path, start, end) }) };
  },
  async versionOf(file) {
    const { mtimeMs, size } = await stat(file);
    return `${file} ${mtimeMs} ${size}`;
  },
  writeSecret,
  checkReplaceable,
  async sha256(content, signal) {
    const hash = createHash("sha256");
    for await (const piece of slicesOf(content, signal)) hash.update(piece);
    return hash.digest("hex");
  },
  findNative,
  findLibrary,
  whyNoAddon,
  whyNoWasm: whyNoModule,
  runZkp,
  verifyReceipt,
  findSnarkjs,
};
