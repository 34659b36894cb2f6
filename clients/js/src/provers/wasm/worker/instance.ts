// One instance of the module, and the conventions of its functions (include/zkp.h, src/bindings/wasm/exports.h).
import { blameOf, ZkpError, type Blame } from "../../../base/errors.js";
import type { Timing } from "../../../base/types.js";
import { megabytes, NO_RANDOMNESS, refusalMessage, type Failure } from "../messages.js";
import { discard } from "./discard.js";

/** These are values of the enum zkp_code. */
export const [INVALID_ARGUMENT, NOT_FOUND, INVALID_PROOF, OUT_OF_MEMORY, DEVELOPMENT_KEY] = [1, 2, 5, 8, 11];

/** A part of the instance's memory. */
export interface Block {
  pointer: number;
  size: number;
}

/** Blocks, strings and arrays are passed as a pointer and a size. The call overwrites and frees an array. */
export type Argument = number | Block | string | Uint8Array;

export interface Listeners {
  send(executor: number, bytes: Uint8Array): void;
  progress(fraction: number): void;
  log(line: string): void;
}

export class LibraryError extends ZkpError {
  constructor(
    readonly number: number,
    message: string,
    blame: Blame,
  ) {
    super("native", message, blame);
  }
}

export class Instance {
  exports!: Record<string, (...args: (number | bigint)[]) => number>;
  /** The handle of a zkp_job whose callbacks are the listeners. */
  job = 0;
  private memory!: WebAssembly.Memory;
  private lacksRandomness = false;

  async start(module: WebAssembly.Module, { send, progress, log }: Listeners): Promise<void> {
    const host = {
      send: (executor: number, pointer: number, size: number) => send(executor, this.view({ pointer, size }).slice()),
      log: (pointer: number, size: number) => log(this.text({ pointer, size })),
      progress,
      random: (pointer: number, size: number) => this.fillRandomly(this.view({ pointer, size })),
      now: () => performance.now(),
    };
    const { exports } = await WebAssembly.instantiate(module, { host }).catch((cause: unknown) => {
      throw cause instanceof RangeError ? this.outOfMemory() : new ZkpError("no_prover", refusalMessage(cause));
    });
    this.exports = exports as Instance["exports"];
    this.memory = exports.memory as WebAssembly.Memory;
    this.exports._initialize();
    this.job = this.exports.zkp_wasm_new_job();
  }

  /** Gives the job these settings, and returns its handle. */
  jobWith(timing: Timing, reduceInputs = false): number {
    this.exports.zkp_job_set_reduce_inputs(this.job, Number(reduceInputs));
    const name = this.moveIn(new TextEncoder().encode(`${timing}\0`));
    this.call("zkp_job_set_timing", [this.job, name.pointer]);
    this.free(name);
    return this.job;
  }

  /** Reads a string that ends with a zero. */
  stringAt(pointer: number): string {
    return this.text({ pointer, size: new Uint8Array(this.memory.buffer, pointer >>> 0).indexOf(0) });
  }

  /** The view is valid until the next call. The module returns numbers of 2^31 or more as negative ones. */
  view({ pointer, size }: Block): Uint8Array<ArrayBuffer> {
    return new Uint8Array(this.memory.buffer, pointer >>> 0, size >>> 0);
  }

  allocate(size: number): Block {
    return this.checked(this.exports.zkp_wasm_allocate(Math.max(1, size)), size);
  }

  /** Keeps the content. After an error, the block is as it was. */
  resize(block: Block, size: number): Block {
    return this.checked(this.exports.zkp_wasm_resize(block.pointer, block.size, Math.max(1, size)), size);
  }

  free({ pointer, size }: Block): void {
    this.exports.zkp_wasm_free(pointer, size);
  }

  moveIn(array: Uint8Array): Block {
    const block = this.allocate(array.length);
    this.view(block).set(array);
    discard(array);
    return block;
  }

  /** Frees the zkp_buffer. */
  moveOut(buffer: number): Uint8Array {
    const { zkp_buffer_data, zkp_buffer_size, zkp_buffer_free } = this.exports;
    const array = this.view({ pointer: zkp_buffer_data(buffer), size: zkp_buffer_size(buffer) }).slice();
    zkp_buffer_free(buffer);
    return array;
  }

  /** Calls a function that returns a zkp_error, and whose last `outputs` parameters receive pointers. Returns those pointers. */
  call(name: string, args: Argument[], outputs = 0): number[] {
    const places = this.allocate(4 * outputs);
    const copies = [places];
    const words = args.flatMap((given) => {
      if (typeof given === "number") return given;
      const value = typeof given === "string" ? new TextEncoder().encode(given) : given;
      const block = "pointer" in value ? value : this.moveIn(value);
      if (block !== value) copies.push(block);
      return [block.pointer, block.size];
    });
    const addresses = Array.from({ length: outputs }, (_, index) => places.pointer + 4 * index);
    const error = this.exports[name](...words, ...addresses);
    const results = Array.from(new Uint32Array(this.memory.buffer, places.pointer, outputs));
    for (const copy of copies) this.free(copy);
    if (error !== 0) throw this.takeError(error);
    return results;
  }

  /** Calls a function whose last parameter receives a zkp_buffer, and returns the buffer's content. */
  output(name: string, args: Argument[]): Uint8Array {
    return this.moveOut(this.call(name, args, 1)[0]);
  }

  toFailure(error: unknown): Failure {
    if (!(error instanceof ZkpError) && blameOf(error).reason)
      return { code: "native", message: (error as Error).message, ...blameOf(error) };
    const { code, message, reason, subject } = error instanceof ZkpError ? error : this.explain(error);
    return { code, message, reason, subject };
  }

  /** Returns the error for a trap in the middle of a call. */
  private explain(trap: unknown): ZkpError {
    if (this.lacksRandomness) return new ZkpError("no_prover", NO_RANDOMNESS);
    // A page's policy has kept the engine from starting a witness program.
    if (trap instanceof WebAssembly.CompileError || trap instanceof EvalError) return new ZkpError("no_prover", refusalMessage(trap));
    // Engines have this one class for an array that they cannot allocate, and for a stack that is full.
    if (trap instanceof RangeError) return new ZkpError("out_of_memory", `${this.outOfMemory().message} (${trap})`);
    return new ZkpError("crashed", `the prover's WebAssembly has stopped: ${trap}`);
  }

  private outOfMemory(wantedBytes?: number): ZkpError {
    const wanted = wantedBytes ? `a block of ${megabytes(wantedBytes)}` : "more";
    const held = megabytes(this.memory?.buffer.byteLength ?? 0);
    return new ZkpError("out_of_memory", `WebAssembly has ${held} of memory, and cannot get ${wanted}`);
  }

  private checked(pointer: number, size: number): Block {
    if (pointer === 0) throw this.outOfMemory(size);
    return { pointer: pointer >>> 0, size };
  }

  private text(block: Block): string {
    return new TextDecoder().decode(this.view(block));
  }

  private takeError(error: number): ZkpError {
    const code = this.exports.zkp_error_code(error);
    const [message, reason, subject] = ["message", "reason", "subject"].map((part) =>
      this.stringAt(this.exports[`zkp_error_${part}`](error)),
    );
    const blame = { reason: reason || undefined, subject: subject || undefined } as Blame;
    this.exports.zkp_error_free(error);
    if (this.lacksRandomness) return new ZkpError("no_prover", NO_RANDOMNESS);
    return code === OUT_OF_MEMORY ? this.outOfMemory() : new LibraryError(code, message, blame);
  }

  private fillRandomly(bytes: Uint8Array<ArrayBuffer>): boolean {
    try {
      crypto.getRandomValues(bytes);
      return true;
    } catch {
      this.lacksRandomness = true;
      return false;
    }
  }
}
