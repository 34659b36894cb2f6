import type { Settings } from "../base/connection.js";
import { ZkpError } from "../base/errors.js";
import { platform, whyNoLibrary, type NativeProver } from "../base/platform.js";
import { currentSettings, storeSettings } from "../base/settings.js";
import { checkTiming } from "../base/timing.js";
import { Client } from "../network/client.js";
import { whySlowerModule } from "../provers/wasm/module.js";

// Where the functions of snarkjs' API make their proofs.

/** Each place on this machine but the addon has a `reason`, which says why the faster ones are not used. */
export type Place =
  | { place: "server"; url: string }
  | { place: "native" }
  | { place: "wasm"; threads: number; reason: string }
  | { place: "nowhere"; reason: string };

const whyNowhere = (): string =>
  `Nothing can make a proof here: ${whyNoLibrary()}. Set a server with configure({url, key}), or install the package @zkp-network/SYSTEM-CPU`;

/**
 * Makes proofs on a server from now on: `configure({ url: "https://proofs.example", key })`. `configure({})` undoes it.
 * Only `timing` stays until a call names another, so that nobody drops a demand for "uniform" by accident.
 * In Node, this also holds for the worker threads below this thread, unless they call it themselves.
 */
export function configure(next: Settings): void {
  checkTiming(next?.timing);
  storeSettings(next);
}

export type Prover =
  | { place: "server"; client: Client; circuits: Record<string, string> }
  | { place: "native"; native: NativeProver };

async function findProver(): Promise<Prover | undefined> {
  const settings = currentSettings();
  const { url } = settings; // No variable takes its place, because only the program itself may send its inputs away.
  if (url) {
    const key = settings.key ?? platform().setting("ZKP_API_KEY");
    const allowHttp = settings.allowHttp ?? platform().setting("ZKP_ALLOW_HTTP") === "true";
    return { place: "server", client: new Client({ url, key, allowHttp }), circuits: settings.circuits ?? {} };
  }
  const native = await platform().findNative();
  return native && { place: "native", native };
}

export async function chooseProver(): Promise<Prover> {
  const prover = await findProver();
  if (prover) return prover;
  throw new ZkpError("no_prover", whyNowhere());
}

/** Says where proofs are made. Inputs leave this machine only if it is a server. */
export async function where(): Promise<Place> {
  const prover = await findProver();
  if (!prover) return { place: "nowhere", reason: whyNowhere() };
  if (prover.place === "server") return { place: "server", url: prover.client.url };
  const threads = prover.native.wasmThreads;
  if (!threads) return { place: "native" };
  const reasons = [platform().whyNoAddon?.() ?? "a browser runs no native code", whySlowerModule()];
  return { place: "wasm", threads, reason: reasons.filter(Boolean).join(", and ") };
}
