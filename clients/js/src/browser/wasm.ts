// The WebAssembly module in pages and their workers.
import { workerScript } from "#dist/built.js";

import { ZkpError } from "../errors.js";
import { currentSettings } from "../place.js";
import { WorkerRefused, type Host, type StartWorker } from "../wasm/host.js";
import { whyNoModule } from "../wasm/module.js";
import { download, keepCache, openCache, openKept } from "./downloads.js";

/** Where the browser does not tell. */
const [USUAL_CORES, USUAL_GIB] = [2, 8];

let scriptUrl: string | undefined;

function refusal(cause?: unknown): WorkerRefused {
  const { workerUrl } = currentSettings();
  const remedy = workerUrl
    ? `${workerUrl} must be zkp-worker.js of this package, on the page's origin, and be allowed by worker-src`
    : "A Content-Security-Policy needs blob: in worker-src, and 'wasm-unsafe-eval' in script-src. Or serve " +
      "dist/zkp-worker.js of this package, and name it in configure({workerUrl})";
  return new WorkerRefused("no_prover", `The prover's workers do not start. ${remedy}`, { cause });
}

const startWorker: StartWorker = (onMessage, onFailure) => {
  scriptUrl ??= URL.createObjectURL(new Blob([workerScript], { type: "text/javascript" }));
  let worker: Worker;
  try {
    worker = new Worker(currentSettings().workerUrl ?? scriptUrl, { name: "zkp-network" });
  } catch (error) {
    throw refusal(error);
  }
  let hasStarted = false;
  worker.onmessage = ({ data }) => {
    hasStarted = true;
    onMessage(data);
  };
  worker.onerror = (event) => {
    event.preventDefault();
    const crashed = new ZkpError("crashed", `a worker of the prover has failed: ${event.message}`);
    onFailure(hasStarted ? crashed : refusal(event.message));
  };
  return {
    post: (message, transfer = []) => worker.postMessage(message, transfer),
    terminate: () => worker.terminate(),
  };
};

function bytesOfBase64(text: string): Uint8Array<ArrayBuffer> {
  const { fromBase64 } = Uint8Array as { fromBase64?(text: string): Uint8Array<ArrayBuffer> };
  if (fromBase64) return fromBase64(text);
  const characters = atob(text);
  const bytes = new Uint8Array(characters.length);
  for (let at = 0; at < bytes.length; ++at) bytes[at] = characters.charCodeAt(at);
  return bytes;
}

function compile(packed: string): Promise<WebAssembly.Module> {
  const bytes = new Response(bytesOfBase64(packed)).body!.pipeThrough(new DecompressionStream("gzip"));
  return WebAssembly.compileStreaming(new Response(bytes, { headers: { "Content-Type": "application/wasm" } }));
}

export const whyNoWasm = (): string | undefined =>
  whyNoModule() ?? (typeof DecompressionStream === "function" ? undefined : "this engine has no DecompressionStream");

export function browserHost(): Host {
  const device: Partial<{ hardwareConcurrency: number; deviceMemory: number }> = globalThis.navigator ?? {};
  const memoryBytes = (device.deviceMemory ?? USUAL_GIB) * 2 ** 30;
  return {
    cores: device.hardwareConcurrency ?? USUAL_CORES,
    memoryBytes,
    cacheBytes: memoryBytes / 4,
    startWorker: typeof Worker === "function" ? startWorker : undefined,
    compile,
    anchored(url) {
      try {
        return new URL(url, globalThis.document?.baseURI ?? globalThis.location?.href).href;
      } catch {
        return url; // fetch() says what is wrong with it
      }
    },
    wanted: async (name, _url, load) => ({ name, compare: () => "same", load }),
    open: download,
    openKey: (url, signal) => (currentSettings().cacheKeys ? openKept : download)(url, signal),
    openCache: async (url) => (currentSettings().cacheKeys ? openCache(url) : undefined),
    keepCache: async (url, exportCache) => (currentSettings().cacheKeys ? keepCache(url, exportCache) : undefined),
    async saverOf() {
      throw new ZkpError(
        "no_prover",
        "Browsers cannot write files: keep prepared keys with configure({cacheKeys: true})",
      );
    },
  };
}
