import type { Connection } from "../../base/connection.js";
import { curveOf } from "../../base/curves.js";
import { faultIn, reading, ZkpError } from "../../base/errors.js";
import { titleOf } from "../../base/systems.js";
import { chosenTiming } from "../../base/timing.js";
import type { CircuitInputs, InputOptions, ProofResult, TimingOptions, UploadProgress, VerificationKey } from "../../base/types.js";
import { bytesOf, jsonOf } from "../../formats/artifact.js";
import { curveInHead } from "../../formats/curve_of_file.js";
import { Reader } from "../../formats/sections.js";
import { flawsOfVerificationKey, publicFlaws, warnOfKey } from "../../provers/flaws.js";
import { witnessOf } from "../../provers/witness/choose.js";
import { Client } from "../client.js";
import { sealShare, type SealedShare } from "./envelope.js";
import { readConfig, type Operator, type Operators } from "./operators.js";
import { combine, split } from "./shares.js";

export interface PrivateOptions extends TimingOptions, InputOptions {
  /** Cancels the tasks, and rejects with the signal's reason. */
  signal?: AbortSignal;
  /** Gets numbers from 0 to 1. */
  onProgress?: (progress: number) => void;
  /** Is called while large shares go to the operators, with the sum of all three. */
  onUpload?: (progress: UploadProgress) => void;
  /** API keys or tokens, by the operators' names. */
  keys?: Record<string, Connection["key"]>;
  /** As in a Connection. */
  allowHttp?: boolean;
  /** How long the operators may take. Afterwards they cannot use their shares any more. 10 minutes by default. */
  deadlineSeconds?: number;
}

const sum = (numbers: number[]) => numbers.reduce((total, number) => total + number);
const fromBase64 = (text: string) => Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));

/** In the .wtns files of this package, the values have this size on both curves, and follow a header of this size. */
const [VALUE_BYTES, HEADER_BYTES] = [32, 76];

function publicSignalsOf(wtns: Uint8Array, key: VerificationKey): string[] {
  const reader = new Reader(wtns.slice(HEADER_BYTES + VALUE_BYTES, HEADER_BYTES + VALUE_BYTES * key.IC.length).buffer, "the witness");
  return reader.list(key.IC.length - 1, () => String(reader.integer(VALUE_BYTES)));
}

/** Sends each operator its share, and returns their answers. If one fails, the tasks of the others are cancelled. */
async function ask(
  operators: Operator[],
  shares: SealedShare[],
  zkey: string,
  seconds: number,
  options: PrivateOptions,
) {
  const { signal, onProgress, onUpload, keys, allowHttp } = options;
  const clients = operators.map(({ name, url }) => new Client({ url, key: keys?.[name], allowHttp }));
  const stop = new AbortController();
  const stopped = new Promise<never>((_, reject) => {
    stop.signal.addEventListener("abort", () => reject(stop.signal.reason));
  });
  const cancel = () => stop.abort(signal!.reason);
  signal?.addEventListener("abort", cancel);
  const missing = new Set(operators.map(({ name }) => name));
  const timer = setTimeout(() => {
    const message = `no answer from ${[...missing].join(" and ")} within ${seconds} s`;
    stop.abort(new ZkpError("deadline_exceeded", message));
  }, 1000 * seconds);

  const progress = operators.map(() => 0);
  const sent = operators.map(() => 0);
  const totalBytes = sum(shares.map(({ bytes }) => bytes.length));
  const answers = operators.map(async ({ name }, i) => {
    const report = (fraction: number) => {
      progress[i] = fraction;
      onProgress!(Math.min(...progress));
    };
    try {
      const answer = await clients[i].proveShare(zkey, shares[i].bytes, {
        idempotencyKey: shares[i].attempt,
        signal: stop.signal,
        onProgress: onProgress && report,
        onUpload({ sentBytes }) {
          sent[i] = sentBytes;
          onUpload?.({ sentBytes: sum(sent), totalBytes });
        },
      });
      missing.delete(name);
      return answer;
    } catch (error) {
      stop.abort(error instanceof ZkpError ? new ZkpError(error.code, `${name}: ${error.message}`, error) : error);
      throw stop.signal.reason;
    }
  });
  try {
    return await Promise.race([Promise.all(answers), stopped]);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", cancel);
  }
}

/**
 * Proves a circuit with three operators, none of which learns anything about the inputs, the witness or the public
 * signals. `config` is the path or URL of operators.json, or its content.
 *
 * Rejects before it sends anything if the inputs do not satisfy the circuit. Rejects with the ZkpError `wrong_answers` if
 * an operator does not compute what it should. Each call is a new attempt with new random numbers.
 */
export async function provePrivately(
  config: string | Operators,
  circuit: string,
  inputs: CircuitInputs,
  options: PrivateOptions = {},
): Promise<ProofResult> {
  const timing = chosenTiming(options.timing);
  const [operators, files] = await readConfig(config, circuit);
  const [program, constraints, key] = await Promise.all([
    reading("wasm", bytesOf(files.wasm)),
    reading("r1cs", bytesOf(files.r1cs)),
    reading("verification_key", jsonOf<VerificationKey>(files.verification_key)),
  ]);
  const system = titleOf(key.protocol) ?? "Groth16";
  if (system !== "Groth16") {
    throw new ZkpError(
      "invalid_argument",
      `private proving is only for Groth16, and '${circuit}' has a key for ${system}`,
    );
  }
  warnOfKey(publicFlaws((await flawsOfVerificationKey(key)) ?? []));
  // The shares are random, so only the work for the witness could depend on the inputs.
  const witness = await witnessOf(inputs, program, () => {}, { timing, reduceInputs: options.reduceInputs });
  const curve = curveOf(key);
  if (curveInHead(witness) !== curve) {
    const message = `the witness program of '${circuit}' is not for ${curve.name}, the curve of its verification key`;
    throw faultIn("wasm", "unsupported_curve", message);
  }
  const plainShares = await split(constraints, witness, curve);

  options.signal?.throwIfAborted();
  const seconds = options.deadlineSeconds ?? 600;
  const expires = Math.ceil(Date.now() / 1000) + seconds;
  const shares = plainShares.map((share, i) =>
    sealShare(share, fromBase64(operators[i].inputs_key), files.zkey.slice("sha256:".length), expires),
  );
  const answers = await ask(operators, shares, files.zkey, seconds, options);
  try {
    const decrypted = answers.map((answer, i) => shares[i].open(fromBase64(answer!)));
    const publicSignals = publicSignalsOf(witness, key);
    return { proof: await combine(decrypted, key, publicSignals), publicSignals };
  } catch {
    // Nobody may learn which check has failed.
    throw new ZkpError("wrong_answers", "the operators' answers are wrong");
  }
}
