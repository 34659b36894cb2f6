import { orAborted } from "../base/abort.js";
import type { Connection, NetworkProof } from "../base/connection.js";
import { reading, ZkpError, type Subject } from "../base/errors.js";
import { warnOnce } from "../base/log.js";
import { platform, type Content } from "../base/platform.js";
import { allowsInsecureSetup, reducesInputs } from "../base/settings.js";
import type { CircuitInputs, InputFile, InputOptions, KeyOptions, Timing, TimingOptions, UploadOptions } from "../base/types.js";
import { contentOf, toBlob } from "../formats/artifact.js";
import { toDecimals } from "../formats/inputs.js";
import { proveMany, type BatchOptions, type Outcome, type ProofRequest } from "./batch.js";
import { Gateway, withJson } from "./gateway.js";
import { inputsForTask } from "./inputs.js";
import { openResults, type FinishedTask, type ResultsOptions } from "./results.js";
import { optionsAndLabels, proofOf, runTask, type ProveOptions, type Task, type Until } from "./tasks.js";
import { timingOfTask } from "./timing.js";
import { MAX_INLINE_BYTES, withUploads, type FileToUpload } from "./uploads.js";
import { readUsage, type Usage, type UsageOptions } from "./usage.js";

export interface RegisterOptions extends UploadOptions, InputOptions, KeyOptions {
  /** The constraints. The gateway checks that the key belongs to them, and workers prepare the key better. */
  r1cs?: InputFile | Blob;
  /** Gives the inputs their names. */
  sym?: InputFile | Blob;
  /**
   * Made-up or public inputs, which the network stores unencrypted. Groth16 proofs then pay only for what differs from
   * them. They replace those of a registered version, and an empty list removes these.
   */
  references?: CircuitInputs[];
  /**
   * The timing of all proofs of this version. A new version is "uniform" by default, or "fastest" if it has references. Of a timing
   * that is set for all calls, only "uniform" applies here.
   */
  timing?: Timing;
}

export type SubmitOptions = Omit<ProveOptions, "onProgress">;

export interface DeletedCircuit {
  /** The versions, such as `vote@1`. */
  deleted: string[];
  /** What the project's quota has gained. */
  freedBytes: number;
}

const circuitPath = (name: string): string => `/api/v1/circuits/${encodeURIComponent(name)}`;

// A gateway unpacks a witness of up to this size, but only if it comes in one request.
const MOST_PACKED_BYTES = 32 * 2 ** 20;

async function needsUpload(kind: "witness" | "share", content: Content): Promise<boolean> {
  if (content.size <= MAX_INLINE_BYTES) return false;
  if (kind === "share" || content.size > MOST_PACKED_BYTES) return true;
  return new TextDecoder().decode(await content.slice(0, 4).arrayBuffer()) === "wtns";
}

/** The gateway's refusal of a key names only the option of its own API. */
function explainUnsafeKey(error: unknown): never {
  if (error instanceof ZkpError && error.reason === "unsafe_key") error.message += ". In JavaScript, that is allowInsecureSetup or ZKP_ALLOW_INSECURE_SETUP=true";
  throw error;
}

/** A client for the HTTP API of a network. */
export class Client {
  readonly url: string;
  private readonly gateway: Gateway;

  constructor(connection: Connection) {
    if ((connection as TimingOptions | undefined)?.timing !== undefined) {
      throw new ZkpError("invalid_argument", "a Client takes no timing: pass it to each call, or to configure()", { reason: "wrong_arguments" });
    }
    this.gateway = new Gateway(connection);
    this.url = this.gateway.url;
  }

  /**
   * Proves a circuit: a name such as `vote`, a version such as `vote@2`, or the SHA-256 of a key, `sha256:...`.
   *
   * If a call with an `idempotencyKey` is repeated, it waits for the same task. Rejects with a ZkpError.
   */
  async prove(circuit: string, inputs: CircuitInputs, options: ProveOptions = {}): Promise<NetworkProof> {
    return proofOf(await this.proveInputs(circuit, inputs, options, "completed"));
  }

  /** The same with a witness (.wtns). A large one is read and sent in parts, and a repeated call sends what is missing. */
  async proveWitness(circuit: string, witness: InputFile | Blob, options: ProveOptions = {}): Promise<NetworkProof> {
    return proofOf(await this.proveFile(circuit, "witness", await reading("wtns", contentOf(witness)), options));
  }

  /** Works like prove(), but returns the task's id as soon as the network has stored it. results() has its outcome. */
  async submit(circuit: string, inputs: CircuitInputs, options: SubmitOptions = {}): Promise<string> {
    return (await this.proveInputs(circuit, inputs, options, "accepted")).task_id;
  }

  /** Works like submit() with a witness. */
  async submitWitness(circuit: string, witness: InputFile | Blob, options: SubmitOptions = {}): Promise<string> {
    return (await this.proveFile(circuit, "witness", await reading("wtns", contentOf(witness)), options, "accepted")).task_id;
  }

  /**
   * Opens the stream of the project's finished tasks, for `for await`. Its position is fixed when the promise resolves,
   * so it has all tasks that are submitted afterwards. From then on, it waits through outages. It needs an API key.
   */
  results(options: ResultsOptions = {}): Promise<AsyncGenerator<FinishedTask, void>> {
    return openResults(this.gateway, options);
  }

  /**
   * Has this network prove an encrypted share of a witness, and returns its encrypted answer in base64: see
   * provePrivately(). `circuit` is the SHA-256 of a key.
   */
  async proveShare(circuit: string, share: Uint8Array, options: ProveOptions & { idempotencyKey: string }): Promise<string | undefined> {
    return (await this.proveFile(circuit, "share", await contentOf(share), options)).result!.answer;
  }

  /**
   * Submits any number of tasks in few requests, and returns their outcomes in the same order, as Promise.allSettled()
   * does. Rejects only if it is cancelled, or if the server refuses or does not answer a whole request.
   */
  proveMany(requests: ProofRequest[], options: BatchOptions = {}): Promise<Outcome[]> {
    return proveMany(this.gateway, requests, options);
  }

  /**
   * Registers the files of a circuit, unless they are registered. Returns the version, such as `vote@1`. The API key
   * needs the role `register`. Large files are read and sent in parts, and a repeated call sends what is missing.
   */
  async register(name: string, wasm: InputFile | Blob, zkey: InputFile | Blob, options: RegisterOptions = {}): Promise<string> {
    const { signal, r1cs, sym } = options;
    const timing = timingOfTask(options) ?? options.timing;
    const references = options.references?.map((inputs) => new Blob([JSON.stringify(toDecimals(inputs))]));
    const given = Object.entries({ wasm, zkey, r1cs, sym }).filter(([, file]) => file !== undefined);
    const files = await Promise.all(
      given.map(async ([kind, file]) => ({
        kind: kind as FileToUpload["kind"],
        content: await reading(kind as Subject, contentOf(file!)),
      })),
    );
    const large: FileToUpload[] = [];
    for (const file of files.filter(({ content }) => content.size > MAX_INLINE_BYTES)) {
      large.push({ ...file, sha256: await platform().sha256(file.content, signal) });
    }
    const query = new URLSearchParams();
    if (allowsInsecureSetup(options)) query.set("allow_insecure_setup", "true");
    if (references?.length && reducesInputs(options)) query.set("reduce_inputs", "true");
    const path = [circuitPath(name), String(query)].filter(Boolean).join("?");
    const put = async (ids: string[]): Promise<string> => {
      const body = new FormData();
      if (timing) body.append("timing", timing);
      for (const reference of references ?? []) body.append("reference", reference);
      if (references?.length === 0) body.append("remove_references", "true");
      for (const { kind, content } of files) {
        const id = ids[large.findIndex((file) => file.kind === kind)];
        if (id) body.append(`${kind}_upload`, id);
        else body.append(kind, await toBlob(content));
      }
      type Answer = { circuit: string; key_warnings?: string[]; warnings?: { pointer: string; detail: string }[] };
      const answer = await this.gateway.call<Answer>(path, { method: "PUT", body, signal }).catch(explainUnsafeKey);
      answer.key_warnings?.forEach((warning) => warnOnce(warning));
      answer.warnings?.forEach(({ pointer, detail }) => warnOnce(`${pointer}: ${detail}`));
      return answer.circuit;
    };
    return large.length > 0 ? orAborted(withUploads(this.gateway, large, options, put), signal) : put([]);
  }

  /** Whether a built-in circuit or one of this project has the name. */
  async hasCircuit(name: string): Promise<boolean> {
    return (await this.gateway.find(circuitPath(name))) !== undefined;
  }

  /**
   * Returns the version that a name or the SHA-256 of a key refers to, the SHA-256 of its witness program, and whether it
   * has failed its trial. Returns undefined for a token, which may not ask.
   */
  async programOf(circuit: string, signal?: AbortSignal): Promise<{ circuit: string; digest: string; isRejected: boolean } | undefined> {
    if (await this.gateway.hasToken()) return undefined;
    type Answer = { circuit: string; program_digest?: string; status?: string };
    const answer = await this.gateway.call<Answer>(circuitPath(circuit), { signal }).catch((error: ZkpError) => {
      if (error.code !== "permission_denied") throw error;
    });
    if (!answer?.program_digest) return undefined;
    return { circuit: answer.circuit, digest: answer.program_digest, isRejected: answer.status === "rejected" };
  }

  /** Returns the timing of a circuit's proofs, or undefined while a built-in circuit has no key. */
  async timingOf(circuit: string): Promise<Timing | undefined> {
    return (await this.gateway.call<{ timing?: Timing }>(circuitPath(circuit))).timing;
  }

  /**
   * Deletes a version such as `vote@1`, or all versions of `vote`. The API key needs the role `register`. Fails with the
   * code `conflict` while tasks need it, and for the current version while there are others.
   */
  async deleteCircuit(name: string, signal?: AbortSignal): Promise<DeletedCircuit> {
    type Answer = { deleted: string[]; freed_bytes: number };
    const { deleted, freed_bytes } = await this.gateway.call<Answer>(circuitPath(name), { method: "DELETE", signal });
    return { deleted, freedBytes: freed_bytes };
  }

  /** What the project has used of each circuit. It includes tasks and circuits that were deleted. */
  usage(options: UsageOptions = {}): Promise<Usage> {
    return readUsage(this.gateway, options);
  }

  private async proveInputs(circuit: string, inputs: CircuitInputs, options: ProveOptions, until: Until): Promise<Task> {
    const members = inputsForTask(circuit, inputs, options);
    const request = withJson({ circuit_type: circuit, ...members, ...optionsAndLabels(options), timing: timingOfTask(options) });
    return runTask(this.gateway, options, until, (submit) => submit(request));
  }

  private async proveFile(
    circuit: string,
    kind: "witness" | "share",
    content: Content,
    options: ProveOptions,
    until: Until = "completed",
  ): Promise<Task> {
    // A share is random, so its time reveals nothing.
    const timing = kind === "share" ? undefined : timingOfTask(options);
    const task = { circuit_type: circuit, ...optionsAndLabels(options), timing };
    return runTask(this.gateway, options, until, async (submit) => {
      const submitUpload = ([id]: string[]) => submit(withJson({ ...task, upload_id: id }));
      if (await needsUpload(kind, content)) {
        const sha256 = await platform().sha256(content, options.signal);
        return withUploads(this.gateway, [{ kind, content, sha256, circuit }], options, submitUpload);
      }
      const body = new FormData();
      body.append("task", new Blob([JSON.stringify(task)], { type: "application/json" }));
      body.append(kind, await toBlob(content));
      return submit({ body });
    });
  }
}
