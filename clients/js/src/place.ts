import { Client } from "./client.js";
import { ZkpError } from "./errors.js";
import type { Settings } from "./network.js";
import { platform, type NativeProver } from "./platform.js";

// Where the functions of snarkjs' API make their proofs.

export type Place =
  | { place: "server"; url: string }
  | { place: "native"; program: string }
  | { place: "snarkjs" }
  | { place: "nowhere"; reason: string };

const OPTIONS =
  "Nothing can make a proof here. Set a server with configure({url, key}) or ZKP_URL and ZKP_API_KEY, or put the " +
  "program zkp on the PATH or its path into ZKP_PROGRAM, or install snarkjs";

// An application can load this package twice: with import, and with require() in a library. Both have these settings.
const shared = globalThis as { zkpNetworkSettings?: Settings };

/**
 * Makes proofs on a server from now on: `configure({ url: "https://proofs.example", key })`. `configure({})` undoes it.
 */
export function configure(next: Settings): void {
  shared.zkpNetworkSettings = next;
}

let snarkjs: Promise<any> | undefined;
function findSnarkjs(): Promise<any> {
  // An alias can make this package its own snarkjs.
  snarkjs ??= platform()
    .findSnarkjs()
    .then((module) => (module?.zkpNetwork ? undefined : module));
  return snarkjs;
}

export async function loadSnarkjs(what: string): Promise<any> {
  const module = await findSnarkjs();
  if (module) return module;
  throw new ZkpError("no_prover", `${what} needs snarkjs: npm install snarkjs`);
}

export type Prover =
  | { place: "server"; client: Client; circuits: Record<string, string> }
  | { place: "native"; native: NativeProver }
  | { place: "snarkjs"; groth16: any };

async function findProver(): Promise<Prover | undefined> {
  const settings = shared.zkpNetworkSettings ?? {};
  const url = settings.url ?? platform().setting("ZKP_URL");
  if (url) {
    const key = settings.key ?? platform().setting("ZKP_API_KEY");
    const allowHttp = settings.allowHttp ?? platform().setting("ZKP_ALLOW_HTTP") === "true";
    return { place: "server", client: new Client({ url, key, allowHttp }), circuits: settings.circuits ?? {} };
  }
  const native = await platform().findNative();
  if (native) return { place: "native", native };
  const module = await findSnarkjs();
  return module && { place: "snarkjs", groth16: module.groth16 };
}

export async function chooseProver(): Promise<Prover> {
  const prover = await findProver();
  if (prover) return prover;
  throw new ZkpError("no_prover", OPTIONS);
}

/** Says where proofs are made. Inputs leave this machine only if it is a server. */
export async function where(): Promise<Place> {
  const prover = await findProver();
  switch (prover?.place) {
    case "server":
      return { place: "server", url: prover.client.url };
    case "native":
      return { place: "native", program: prover.native.program };
    case "snarkjs":
      return { place: "snarkjs" };
    default:
      return { place: "nowhere", reason: OPTIONS };
  }
}
