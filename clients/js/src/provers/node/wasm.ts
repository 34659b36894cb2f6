// The WebAssembly module in Node.
import { access, constants, open, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { promisify } from "node:util";
import { Worker } from "node:worker_threads";
import { gunzip } from "node:zlib";

import { workerScript } from "#dist/built.js";

import { ZkpError } from "../../base/errors.js";
import { PIECE_BYTES, WorkerRefused, type Host, type Source, type StartWorker } from "../wasm/host.js";
import { absolutePath } from "./files.js";
import { machine, type Limits } from "./limits.js";
import { wantedPath } from "./loaded.js";
import { checkReplaceable, replaceFile } from "./outputs.js";

// node/globals.ts says why Node's own DecompressionStream does not do.
const AS_IN_BROWSERS = `globalThis.self = require("node:worker_threads").parentPort;
globalThis.DecompressionStream = function () {
  return require("node:stream").Duplex.toWeb(require("node:zlib").createGunzip());
};`;

const startWorker: StartWorker = (onMessage, onFailure) => {
  const fail = (what: unknown) => onFailure(new ZkpError("crashed", `a worker of the prover has ended: ${what}`));
  let worker: Worker;
  try {
    // The worker does not inherit the application's options, whose loaders would start again in each worker.
    worker = new Worker(AS_IN_BROWSERS + workerScript, { eval: true, execArgv: [], env: {} });
  } catch (cause) {
    throw new WorkerRefused("no_prover", `The prover's workers do not start: ${cause}`, { cause });
  }
  worker.on("message", onMessage).on("messageerror", fail).on("error", fail);
  worker.on("exit", (status) => fail(`status ${status}`));
  return {
    post: (message, transfer) => worker.postMessage(message, transfer as ArrayBuffer[]),
    setBusy: (isBusy) => (isBusy ? worker.ref() : worker.unref()),
    terminate: () => worker.terminate(),
  };
};

async function compile(packed: string): Promise<WebAssembly.Module> {
  const bytes = await promisify(gunzip)(Buffer.from(packed, "base64"), { chunkSize: PIECE_BYTES });
  return WebAssembly.compile(bytes as BufferSource);
}

async function* readFileInPieces(path: string): AsyncGenerator<Uint8Array> {
  const file = await open(path);
  try {
    for (;;) {
      const { buffer, bytesRead } = await file.read(new Uint8Array(PIECE_BYTES), 0, PIECE_BYTES, null);
      if (bytesRead === 0) return;
      yield buffer.subarray(0, bytesRead);
    }
  } finally {
    await file.close();
  }
}

async function openFile(path: string): Promise<Source> {
  return { name: path, sizeBytes: (await stat(path)).size, pieces: readFileInPieces(path) };
}

async function findR1cs(neighbour: string): ReturnType<Required<Host>["findR1cs"]> {
  const [, name, kind] = /^(.*?)(\.wasm|\.zkey)?(\.[^.]*)?$/s.exec(basename(neighbour))!;
  const folder = dirname(neighbour);
  const stems = [
    name,
    ...(kind === ".zkey" ? [/[_.]pkey$/.test(name) ? basename(folder) : name.replace(/[_.](final|groth16|plonk|0\d{3})$/, "")] : []),
    ...(folder.endsWith("_js") ? [`../${name}`] : []),
  ];
  for (const stem of stems) {
    const path = join(folder, `${stem}.r1cs`);
    const file = await stat(path).catch(() => undefined);
    if (file?.isFile()) return { path, version: `${path} ${file.size} ${file.ctimeMs}` };
  }
  return undefined;
}

async function createCacheWriter(path: string): Promise<(cache: Uint8Array) => Promise<void>> {
  await access(dirname(path), constants.W_OK);
  await checkReplaceable(path, "a cache"); // The path of a key differs from that of its cache only by a suffix, which is easy to forget.
  return (cache) => replaceFile(path, cache);
}

export const nodeHost = ({ cacheBytes }: Limits): Host => ({
  ...machine(),
  cacheBytes,
  startWorker,
  compile,
  absolutePath,
  wanted: wantedPath,
  open: openFile,
  findR1cs,
  openCache: (keyPath) => openFile(`${keyPath}.prepared`).catch(() => undefined),
  createCacheWriter,
});
