import type { Log } from "../../../base/log.js";
import type { Timing } from "../../../base/types.js";
import { curveOfProgram } from "../../../formats/curve_of_file.js";
import { calculateWitness, toWtns } from "../../witness/calculate.js";
import type { HeldProgram, RemoteFile } from "../messages.js";
import { discard } from "./discard.js";
import type { Instance } from "./instance.js";
import { isSame, type Read } from "./pieces.js";

interface ProgramInWorker {
  bytes: Uint8Array<ArrayBuffer>;
  /** The JavaScript engine runs this module until the program is unrolled. */
  compiled?: WebAssembly.Module;
  /** The library's handle, once it has read the program. */
  handle?: number;
}

/**
 * The witness programs of a worker. The library calculates uniform witnesses. For the timing "fastest", the engine runs a program
 * until it is unrolled, if it can compile it: it needs half the library's time for a first witness, and need not wait for the module.
 */
export class Programs {
  private readonly programs = new Map<number, ProgramInWorker>();

  constructor(
    private readonly started: Promise<Instance>,
    private readonly read: Read,
    private readonly log: Log,
  ) {}

  async loadProgram(file: RemoteFile): Promise<HeldProgram> {
    const pieces: Uint8Array[] = [];
    for await (const piece of this.read(file)) pieces.push(piece);
    const bytes = new Uint8Array(pieces.reduce((size, piece) => size + piece.length, 0));
    let offset = 0;
    for (const piece of pieces) {
      bytes.set(piece, offset);
      offset += piece.length;
      discard(piece);
    }
    const program: ProgramInWorker = { bytes, compiled: await WebAssembly.compile(bytes).catch(() => undefined) };
    this.programs.set(file.id, program);
    const sizes = { fileBytes: bytes.length, memoryBytes: 2 * bytes.length };
    return { id: file.id, ...sizes, curve: curveOfProgram(bytes).name, isCompiled: program.compiled !== undefined };
  }

  holdsProgram(id: number, file: RemoteFile): Promise<boolean> {
    return isSame(this.read(file), () => this.programs.get(id)!.bytes);
  }

  async freeProgram(id: number): Promise<void> {
    const { handle } = this.programs.get(id)!;
    this.programs.delete(id);
    if (handle) (await this.started).exports.zkp_program_free(handle);
  }

  /** Returns a .wtns file, with the timing "fastest". */
  async calculateWitness(id: number, inputs: string, reduceInputs?: boolean): Promise<Uint8Array> {
    const { compiled } = this.programs.get(id)!;
    if (!compiled) return this.calculateWithLibrary(id, inputs, "fastest", reduceInputs);
    // The caller warns about its inputs.
    const witness = await calculateWitness(JSON.parse(inputs), compiled, { log: this.log, reduceInputs, warn() {}, onlyCurves: true });
    const file = toWtns(witness);
    discard(witness.values);
    return file;
  }

  /** Unrolls the program for uniform witnesses. The warning is empty unless their time can still depend on the inputs. */
  async makeUniform(id: number): Promise<{ handle: number; warning: string; memoryBytes: number }> {
    const program = this.programs.get(id)!;
    const [instance, handle] = [await this.started, await this.libraryHandle(program)];
    const warning = new TextDecoder().decode(instance.output("zkp_js_timing_warning", [handle, 0]));
    return { handle, warning, memoryBytes: 2 * program.bytes.length + Number(instance.exports.zkp_program_memory_bytes(handle)) };
  }

  /** Returns a .wtns file. Only the library can be uniform, because the engine's time depends on the inputs. */
  async calculateWithLibrary(id: number, inputs: string, timing: Timing, reduceInputs?: boolean): Promise<Uint8Array> {
    const [instance, handle] = [await this.started, await this.handleOfProgram(id)];
    return instance.output("zkp_calculate_witness", [handle, inputs, instance.jobWith(timing, reduceInputs)]);
  }

  /** Makes later witnesses many times faster. Returns the program's new size. */
  async translate(id: number): Promise<number> {
    const program = this.programs.get(id)!;
    const [{ exports }, handle] = [await this.started, await this.libraryHandle(program)];
    exports.zkp_wasm_translate(handle);
    program.compiled = undefined;
    return program.bytes.length + Number(exports.zkp_program_memory_bytes(handle));
  }

  /** Returns the library's handle, which the preparation of a key needs. */
  handleOfProgram(id: number): Promise<number> {
    return this.libraryHandle(this.programs.get(id)!);
  }

  private async libraryHandle(program: ProgramInWorker): Promise<number> {
    const instance = await this.started;
    return (program.handle ??= instance.call("zkp_program_from_memory", [program.bytes.slice(), 0], 1)[0]);
  }
}
