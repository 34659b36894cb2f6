// How an application reaches a network, and what it gets from there.
import type { InputOptions, ProofResult, Timing, VerifyOptions } from "./types.js";

export interface Connection {
  /** The gateway's URL, such as `https://proofs.example`. */
  url: string;
  /** An API key or, in browsers, a token from your server. A function is called before each request. */
  key?: string | (() => string | Promise<string>);
  /** Allows plain HTTP to other machines. Set it only if the connection is encrypted in another way. */
  allowHttp?: boolean;
}

export interface Settings extends Partial<Connection>, InputOptions, VerifyOptions {
  /**
   * Names of circuits on the server, by the URL or path of their keys. The client then reads none of the circuit's files.
   * For other keys, it finds the circuit by the key's hash.
   */
  circuits?: Record<string, string>;
  /** Makes a browser store proving keys, and the caches of prepared keys, for later visits. */
  cacheKeys?: boolean;
  /** The URL of dist/zkp-worker.js, for pages whose Content-Security-Policy forbids web workers from blobs. */
  workerUrl?: string | URL;
  /** The timing of all calls that choose none, also of those that libraries make. */
  timing?: Timing;
}

/** A proof, and the circuit whose key it was made with, such as `vote@2`. */
export interface NetworkProof extends ProofResult {
  circuit: string;
  taskId: string;
  /** The public signals by their names, such as `root` or `path[2]`, if the circuit was registered with its .sym. */
  namedSignals?: Record<string, string>;
  /** The worker's signed record, for verifyReceipt(). It is missing if the network signs no receipts. */
  receipt?: string;
  /** It is true if the circuit's key was revoked. Do not rely on such a proof. */
  keyRevoked?: boolean;
  /** When the network may delete the task and its proof, in RFC 3339. It is missing if the network keeps them. */
  expiresAt?: string;
}

export type SignedProof = Pick<NetworkProof, "proof" | "publicSignals" | "receipt" | "circuit" | "taskId">;

/** What a worker states about a proof, and has signed. */
export interface Receipt {
  task: string;
  circuit: string;
  /** The SHA-256 of the proving key: `sha256:...`. */
  key: string;
  worker: string;
  attempt: number;
  /** Both times are in RFC 3339, by the worker's clock. */
  started_at: string;
  finished_at: string;
  proof: ProofResult["proof"];
  public_signals: ProofResult["publicSignals"];
}
