import { ZkpError } from "../../errors.js";
import type { FileKind } from "../../in_process.js";
import type { NativeProof } from "../../platform.js";
import { unpacked } from "../../unpack.js";
import {
  megabytes,
  transferOf,
  type Failure,
  type FromWorker,
  type Post,
  type RemoteFile,
  type TeamMessage,
} from "../messages.js";
import {
  discard,
  Instance,
  INVALID_ARGUMENT,
  INVALID_PROOF,
  LibraryError,
  NOT_FOUND,
  type Argument,
  type Block,
} from "./instance.js";

/** A file of unknown size grows by so much of itself at a time. */
const GROWTH = 1 / 8;
const LEAST_PROGRESS = 0.01;
const CACHE_IN_MEMORY = /^the cache in memory: /; // the library's name for all of them

/** A key or a witness program. Its bytes stay: a key points into them, and a file in memory is recognised by them. */
export interface HeldFile {
  kind: FileKind;
  handle: number;
  bytes: Block;
  memoryBytes: number;
}

export interface Proved extends NativeProof {
  /** Why the key has dropped its cache. */
  cacheProblem?: string;
}

/** What a worker can be asked to do. The leader makes one proof at a time. */
export class Operations {
  private readonly instance = new Instance();
  private readonly helpers: MessagePort[] = [];
  private job = 0;
  private proofs = 0;
  private onAnswer?: (helper: number, answer: TeamMessage) => void;
  private reported = 0;

  constructor(
    private readonly post: Post<FromWorker>,
    private readonly pull: (file: RemoteFile) => AsyncIterable<Uint8Array>,
  ) {}

  async start(module: WebAssembly.Module): Promise<void> {
    await this.instance.start(module, {
      send: (helper, bytes) => this.helpers[helper].postMessage({ proof: this.proofs, bytes }, transferOf(bytes)),
      log: (line) => this.post({ type: "log", line }),
      progress: (fraction) => {
        if (Math.abs(fraction - this.reported) < LEAST_PROGRESS && fraction < 1) return;
        this.reported = fraction;
        this.post({ type: "progress", fraction });
      },
    });
    this.job = this.instance.exports.zkp_wasm_new_job();
  }

  failureOf(error: unknown): Failure {
    const { code, message } = error instanceof ZkpError ? error : this.instance.explain(error);
    return { code, message };
  }

  // --- files ---

  async load(kind: FileKind, file: RemoteFile, mostBytes: number): Promise<HeldFile> {
    const bytes = await this.receive(file, mostBytes);
    try {
      const name = kind === "key" ? "zkp_key_borrow" : "zkp_program_from_memory";
      const [handle] = this.instance.call(name, [bytes, this.job], 1);
      return { kind, handle, bytes, memoryBytes: this.sizeOf({ kind, handle, bytes }) };
    } catch (error) {
      this.instance.free(bytes);
      throw error;
    }
  }

  async holds({ bytes }: HeldFile, file: RemoteFile): Promise<boolean> {
    let offset = 0;
    for await (const piece of unpacked(this.pull(file), file.name)) {
      const held = this.instance.view(bytes).subarray(offset);
      for (let at = 0; at < piece.length; ++at) if (piece[at] !== held[at]) return false;
      offset += piece.length;
      discard(piece);
    }
    return offset === bytes.size;
  }

  free({ kind, handle, bytes }: HeldFile): void {
    this.instance.exports[`zkp_${kind}_free`](handle);
    this.instance.free(bytes);
  }

  // --- prepared keys. Two of these return the key's new size. ---

  async prepare(
    key: HeldFile,
    r1cs: RemoteFile | undefined,
    program: HeldFile | undefined,
    memoryBytes: number,
  ): Promise<number> {
    const prepare = (constraints: Block = { pointer: 0, size: 0 }) => {
      this.instance.exports.zkp_job_set_preparation_memory(this.job, BigInt(Math.max(1, Math.floor(memoryBytes))));
      this.instance.call("zkp_key_prepare", [key.handle, constraints, program?.handle ?? 0, this.job]);
    };
    await (r1cs ? this.withFile(r1cs, prepare) : prepare());
    return this.sizeOf(key);
  }

  async useCache(key: HeldFile, cache: RemoteFile): Promise<number> {
    try {
      await this.withFile(cache, (bytes) => this.instance.call("zkp_key_use_cache", [key.handle, bytes, this.job]));
    } catch (error) {
      if (error instanceof LibraryError) error.message = error.message.replace(CACHE_IN_MEMORY, "");
      throw error;
    }
    return this.sizeOf(key);
  }

  exportCache(key: HeldFile): Uint8Array {
    return this.output("zkp_key_export_cache", [key.handle]);
  }

  // --- proofs ---

  calculateWitness(program: HeldFile, inputs: string): Uint8Array {
    return this.output("zkp_calculate_witness", [program.handle, inputs, this.job]);
  }

  /** Makes the later witnesses of a program many times faster. Returns its new size. */
  translate(program: HeldFile): number {
    this.instance.exports.zkp_wasm_translate(program.handle);
    return this.sizeOf(program);
  }

  addHelper(port: MessagePort): void {
    const helper = this.helpers.push(port) - 1;
    // Others belong to a proof that has failed.
    port.onmessage = ({ data }: MessageEvent<TeamMessage>) => data.proof === this.proofs && this.onAnswer?.(helper, data);
  }

  help(port: MessagePort): void {
    port.onmessage = ({ data: { proof, bytes: request } }: MessageEvent<TeamMessage>) => {
      try {
        const { pointer, size } = this.instance.moveIn(request!); // the call frees it
        const bytes = this.output("zkp_wasm_help", [pointer, size]);
        port.postMessage({ proof, bytes }, transferOf(bytes));
      } catch (error) {
        // The leader no longer knows what this helper holds.
        const { code, message } = this.failureOf(error);
        port.postMessage({ proof, failure: { code: code === "out_of_memory" ? code : "crashed", message } });
      }
    };
  }

  async prove(key: HeldFile, witness: RemoteFile, helpers: number): Promise<Proved> {
    const { instance } = this;
    this.proofs += 1;
    let made = await this.withFile(witness, (wtns) =>
      instance.call("zkp_wasm_begin_proof", [key.handle, wtns, helpers], 2),
    );
    if (made[0] === 0) made = await this.takeAnswers();
    const [proof, publicSignals] = made.map((buffer) => new TextDecoder().decode(instance.moveOut(buffer)));
    return { proof, publicSignals, cacheProblem: this.problemOfCache(key) };
  }

  // --- short calls ---

  loadVerifier(json: string): number {
    return this.instance.call("zkp_verifier_from_memory", [json], 1)[0];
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

  /** Calls a function whose last parameter is a place for a zkp_buffer. */
  output(name: string, args: Argument[]): Uint8Array {
    return this.instance.moveOut(this.instance.call(name, args, 1)[0]);
  }

  private takeAnswers(): Promise<number[]> {
    return new Promise<number[]>((resolve, reject) => {
      this.onAnswer = (helper, { bytes, failure }) => {
        try {
          if (failure) throw new ZkpError(failure.code, failure.message);
          const made = this.instance.call("zkp_wasm_take_answer", [helper, bytes!], 2);
          if (made[0] === 0) return;
          resolve(made);
        } catch (error) {
          reject(error);
        }
        this.onAnswer = undefined;
      };
    });
  }

  private problemOfCache(key: HeldFile): string | undefined {
    try {
      this.instance.call("zkp_key_check_cache", [key.handle]);
      return undefined;
    } catch (error) {
      if (!(error instanceof LibraryError)) throw error;
      return error.number === NOT_FOUND ? undefined : error.message.replace(CACHE_IN_MEMORY, "");
    }
  }

  private sizeOf({ kind, handle, bytes }: Omit<HeldFile, "memoryBytes">): number {
    return Number(this.instance.exports[`zkp_${kind}_memory_bytes`](handle)) + (kind === "key" ? 0 : bytes.size);
  }

  private async withFile<Result>(file: RemoteFile, use: (bytes: Block) => Result): Promise<Result> {
    const bytes = await this.receive(file);
    try {
      return use(bytes);
    } finally {
      this.instance.free(bytes);
    }
  }

  /** Each piece goes to its place as it arrives. */
  private async receive(file: RemoteFile, mostBytes = 2 ** 32 - 1): Promise<Block> {
    const { instance } = this;
    let block = instance.allocate(file.sizeBytes ?? 0);
    let size = 0;
    try {
      for await (const piece of unpacked(this.pull(file), file.name)) {
        const end = size + piece.length;
        if (end > mostBytes) throw new ZkpError("out_of_memory", `it exceeds the limit of ${megabytes(mostBytes)}`);
        if (end > block.size) block = instance.resize(block, Math.min(mostBytes, end + Math.floor(end * GROWTH)));
        instance.view(block).set(piece, size);
        discard(piece);
        size = end;
      }
      return size === block.size ? block : instance.resize(block, size);
    } catch (error) {
      instance.free({ ...block, size });
      throw error;
    }
  }
}
