import { ZkpError } from "../../../base/errors.js";
import type { LibraryFunction, NativeProof } from "../../../base/platform.js";
import type { Timing } from "../../../base/types.js";
import { transferList, type Held, type RemoteFile, type ExecutorMessage } from "../messages.js";
import { DEVELOPMENT_KEY, INVALID_ARGUMENT, INVALID_PROOF, LibraryError, NOT_FOUND, type Block, type Instance } from "./instance.js";
import { isSame, receive, type Read } from "./pieces.js";

// By text: the library has one name for all caches, and the caller puts the right one in its place.
const withoutCacheName = ({ message }: LibraryError): string => message.replace(/^the cache in memory: /, "");

const NO_BLOCK: Block = { pointer: 0, size: 0 };

export interface Proved extends NativeProof {
  /** Why the key has dropped its cache. */
  cacheProblem?: string;
}

export interface Preparation {
  r1cs?: RemoteFile;
  /** The handle of a witness program, or 0 if there is none. */
  program: number;
  /** Each is the content of an input.json or of a .wtns. */
  references: Uint8Array[];
  memoryBytes: number;
  timing: Timing;
  reduceInputs?: boolean;
}

export interface Prepared {
  /** The memory of the key with its new cache. */
  keyBytes: number;
  /** The fraction of a proof's time that the references save. */
  saving: number;
  /** A memory limit that has room for the .r1cs, or 0 if the limit was enough. */
  neededMib: number;
}

/** The operations of a web worker on its instance. The dispatcher makes one proof at a time. A key's id is its handle. */
export class Operations {
  /** A key points into its bytes. */
  private readonly keys = new Map<number, Block>();
  private readonly executors: MessagePort[] = [];
  private proofs = 0;
  private onAnswer?: (executor: number, answer: ExecutorMessage) => void;

  constructor(
    private readonly instance: Instance,
    private readonly read: Read,
  ) {}

  // --- keys ---

  async loadKey(file: RemoteFile, maxBytes: number): Promise<Held> {
    const { instance } = this;
    const arrival = instance.exports.zkp_wasm_begin_key();
    let bytes: Block | undefined;
    try {
      bytes = await receive(instance, this.read, file, maxBytes, (beginning) =>
        instance.call("zkp_wasm_continue_key", [arrival, beginning]),
      );
      const [id] = instance.call("zkp_wasm_finish_key", [arrival, bytes], 1);
      this.keys.set(id, bytes);
      return { id, fileBytes: bytes.size, memoryBytes: this.keyMemoryBytes(id) };
    } catch (error) {
      if (bytes) instance.free(bytes);
      throw error;
    } finally {
      instance.exports.zkp_wasm_free_arrival(arrival);
    }
  }

  async refuseStaleKey(key: number, r1cs: RemoteFile, name: string): Promise<void> {
    await this.withFile(r1cs, (bytes) => this.instance.call("zkp_wasm_refuse_stale_key", [key, bytes, name]));
  }

  /** Returns the timing for which the key's cache was made, if it has one. */
  cacheTiming(key: number): Timing | undefined {
    return (this.instance.stringAt(this.instance.exports.zkp_js_cache_timing(key)) as Timing) || undefined;
  }

  holdsKey(key: number, file: RemoteFile): Promise<boolean> {
    return isSame(this.read(file), () => this.instance.view(this.keys.get(key)!));
  }

  freeKey(key: number): void {
    this.instance.exports.zkp_key_free(key);
    this.instance.free(this.keys.get(key)!);
    this.keys.delete(key);
  }

  async prepare(key: number, preparation: Preparation): Promise<Prepared> {
    const { r1cs, program, references, memoryBytes, timing } = preparation;
    const { instance } = this;
    const blocks: Block[] = [];
    const keep = (block: Block) => blocks[blocks.push(block) - 1];
    try {
      const constraints = r1cs ? keep(await receive(instance, this.read, r1cs)) : NO_BLOCK;
      // A zkp_reference is a pointer and a size of 32 bits each.
      const words = references.map((bytes) => keep(instance.moveIn(bytes))).flatMap(({ pointer, size }) => [pointer, size]);
      const list = keep(instance.moveIn(new Uint8Array(Uint32Array.from(words).buffer)));
      const output = keep(instance.allocate(Float64Array.BYTES_PER_ELEMENT));
      instance.exports.zkp_job_set_preparation_memory(instance.job, BigInt(Math.max(1, Math.floor(memoryBytes))));
      const files = [key, constraints, program, list.pointer, references.length];
      instance.call("zkp_key_prepare_with_references", [...files, instance.jobWith(timing, preparation.reduceInputs), output.pointer]);
      const [saving] = new Float64Array(instance.view(output).slice().buffer);
      return { keyBytes: this.keyMemoryBytes(key), saving, neededMib: instance.exports.zkp_js_needed_mib(key) };
    } finally {
      for (const block of blocks) instance.free(block);
    }
  }

  /** Returns the key's new size. */
  async useCache(key: number, cache: RemoteFile): Promise<number> {
    try {
      await this.withFile(cache, (bytes) => this.instance.call("zkp_key_use_cache", [key, bytes, 0]));
    } catch (error) {
      if (error instanceof LibraryError) error.message = withoutCacheName(error);
      throw error;
    }
    return this.keyMemoryBytes(key);
  }

  exportCache(key: number): Uint8Array {
    return this.instance.output("zkp_key_export_cache", [key]);
  }

  // --- proofs ---

  /** Implements the module's import `send`. */
  send(executor: number, bytes: Uint8Array): void {
    this.executors[executor].postMessage({ proof: this.proofs, bytes }, transferList(bytes));
  }

  /** Connects this dispatcher to an executor. */
  addExecutor(port: MessagePort): void {
    const executor = this.executors.push(port) - 1;
    // Answers with another number belong to a proof that has failed.
    port.onmessage = ({ data }: MessageEvent<ExecutorMessage>) => data.proof === this.proofs && this.onAnswer?.(executor, data);
  }

  /** Makes this thread an executor for the dispatcher at the other end. */
  serveDispatcher(port: MessagePort): void {
    port.onmessage = ({ data: { proof, bytes: request } }: MessageEvent<ExecutorMessage>) => {
      try {
        const { pointer, size } = this.instance.moveIn(request!); // zkp_wasm_execute() frees the block.
        const bytes = this.instance.output("zkp_wasm_execute", [pointer, size]);
        port.postMessage({ proof, bytes }, transferList(bytes));
      } catch (error) {
        // The dispatcher no longer knows what this executor holds.
        const { code, message } = this.instance.toFailure(error);
        port.postMessage({ proof, failure: { code: code === "out_of_memory" ? code : "crashed", message } });
      }
    };
  }

  /** `program` is the handle of the program that has calculated a uniform witness in this instance, or 0. */
  async prove(key: number, program: number, witness: RemoteFile, executors: number, isUniform: boolean): Promise<Proved> {
    const { instance } = this;
    this.proofs += 1;
    const begin = (wtns: Block) => instance.call("zkp_wasm_begin_proof", [key, program, wtns, executors, Number(isUniform)], 2);
    let made = await this.withFile(witness, begin);
    if (made[0] === 0) made = await this.takeAnswers();
    const [proof, publicSignals] = made.map((buffer) => new TextDecoder().decode(instance.moveOut(buffer)));
    return { proof, publicSignals, ...this.checkSafety(key), cacheProblem: this.checkCache(key) };
  }

  // --- short calls ---

  /** The caller refuses unsafe keys itself, because each of its calls has its own options. */
  loadVerifier(json: string): number {
    const [verifier] = this.instance.call("zkp_verifier_from_memory", [json], 1);
    this.instance.exports.zkp_verifier_allow_insecure_setup(verifier);
    return verifier;
  }

  freeVerifier(verifier: number): void {
    this.instance.exports.zkp_verifier_free(verifier);
  }

  verify(verifier: number, publicSignals: string, proof: string): boolean {
    try {
      this.instance.call("zkp_verify", [verifier, proof, publicSignals]);
      return true;
    } catch (error) {
      if (!(error instanceof LibraryError)) throw error;
      if (error.number === INVALID_PROOF || error.number === INVALID_ARGUMENT) return false;
      throw new ZkpError("internal", error.message);
    }
  }

  call(name: LibraryFunction, inputs: Uint8Array[]): Uint8Array {
    return this.instance.output(name, inputs);
  }

  private takeAnswers(): Promise<number[]> {
    return new Promise<number[]>((resolve, reject) => {
      this.onAnswer = (executor, { bytes, failure }) => {
        try {
          if (failure) throw new ZkpError(failure.code, failure.message);
          const made = this.instance.call("zkp_wasm_take_answer", [executor, bytes!], 2);
          if (made[0] === 0) return;
          resolve(made);
        } catch (error) {
          reject(error);
        }
        this.onAnswer = undefined;
      };
    });
  }

  private checkSafety(key: number): Pick<NativeProof, "flaws"> {
    try {
      this.instance.call("zkp_key_check_safety", [key]);
      return {};
    } catch (error) {
      if (!(error instanceof LibraryError)) throw error;
      return error.number === DEVELOPMENT_KEY ? {} : { flaws: error.message };
    }
  }

  private checkCache(key: number): string | undefined {
    try {
      this.instance.call("zkp_key_check_cache", [key]);
      return undefined;
    } catch (error) {
      if (!(error instanceof LibraryError)) throw error;
      return error.number === NOT_FOUND ? undefined : withoutCacheName(error);
    }
  }

  private keyMemoryBytes(key: number): number {
    return Number(this.instance.exports.zkp_key_memory_bytes(key));
  }

  private async withFile<Result>(file: RemoteFile, use: (bytes: Block) => Result): Promise<Result> {
    const bytes = await receive(this.instance, this.read, file);
    try {
      return use(bytes);
    } finally {
      this.instance.free(bytes);
    }
  }
}
