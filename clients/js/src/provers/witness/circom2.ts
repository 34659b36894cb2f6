import { fromWords } from "../../formats/field.js";
import { NO_MEMORY, failedAssertion, failedProgram, hashName, noProgram, readTable, toWords, wrongInput } from "./program.js";
import type { Program, ProgramOptions } from "./program.js";

// Numbers pass through a shared buffer of 32-bit words, the lowest word first.
interface Circom2Exports {
  memory: WebAssembly.Memory;
  getVersion?(): number;
  getMinorVersion?(): number;
  getPatchVersion?(): number;
  init(checkAsserts: number): void;
  getFieldNumLen32(): number;
  getRawPrime(): void;
  getSharedRWMemoryStart(): number;
  readSharedRWMemory(word: number): number;
  writeSharedRWMemory(word: number, value: number): void;
  getInputSize?(): number;
  getInputSignalSize?(hashHigh: number, hashLow: number): number;
  setInputSignal(hashHigh: number, hashLow: number, index: number): void;
  getWitnessSize(): number;
  getWitness(index: number): void;
  getMessageChar(): number;
}

const [FAILED_ASSERTION, LACK_OF_MEMORY] = [4, 5];
const WRONG_INPUTS: Record<number, string | undefined> = {
  1: "there is no such signal",
  2: "too many signals were set",
  3: "the signal was set twice",
  6: "a signal has fewer elements than were set",
};

const COUNT_OFFSET = 5120;

function hashHalves(name: string): [number, number] {
  const hash = hashName(name);
  return [Number(hash >> 32n), Number(hash & 0xffffffffn)];
}

async function instantiate(module: WebAssembly.Module, log: ProgramOptions["log"]): Promise<Circom2Exports> {
  const messages: string[] = [];
  const readMessage = () => {
    let text = "";
    for (let c = wasm.getMessageChar(); c !== 0; c = wasm.getMessageChar()) text += String.fromCharCode(c);
    return text;
  };
  // The texts and numbers of one log() come one by one, and then a line feed.
  let line = "";
  const addToLog = (part: string) => {
    if (part === "\n") log?.(line);
    line = part === "\n" ? "" : line + (line && " ") + part;
  };
  const logNumber = () => {
    addToLog(String(fromWords(wasm.getFieldNumLen32(), wasm.readSharedRWMemory)));
    const logsTexts = wasm.getMinorVersion?.() || (wasm.getPatchVersion?.() ?? 0) >= 7;
    if (!logsTexts) addToLog("\n");
  };
  const instance = await WebAssembly.instantiate(module, {
    runtime: {
      exceptionHandler(exception: number) {
        const where = messages.join("; ") || readMessage().trim(); // Before circom 2.0.7, the message is only in the buffer.
        if (exception === FAILED_ASSERTION) throw failedAssertion(where);
        const wrong = WRONG_INPUTS[exception];
        const what = wrong ?? (exception === LACK_OF_MEMORY ? NO_MEMORY : `the program has failed with code ${exception}`);
        throw (wrong ? wrongInput : failedProgram)(where ? `${what}: ${where}` : what);
      },
      printErrorMessage: () => messages.push(readMessage().trim()),
      writeBufferMessage: () => addToLog(readMessage()),
      showSharedRWMemory: logNumber,
      printDebug() {},
    },
  });
  const wasm = instance.exports as unknown as Circom2Exports;
  if (wasm.getVersion?.() !== 2) throw noProgram();
  return wasm;
}

function readInputSizes(wasm: Circom2Exports): Pick<Program, "inputCount" | "sizeOf"> {
  const { getInputSize, getInputSignalSize } = wasm;
  if (getInputSize && getInputSignalSize) {
    return { inputCount: getInputSize(), sizeOf: (name) => getInputSignalSize(...hashHalves(name)) };
  }
  // Before circom 2.0.4, the memory tells: after the buffer come the first signal of each input, and the count.
  const memory = new DataView(wasm.memory.buffer);
  const address = wasm.getSharedRWMemoryStart() + 4 * wasm.getFieldNumLen32() + 8;
  const table = readTable(memory, address);
  const inputCount = memory.getUint32(address + COUNT_OFFSET, true);
  const starts = [...table.values()].sort((a, b) => a - b);
  const sizeOf = (name: string) => {
    const start = table.get(hashName(name));
    if (start === undefined) return 0;
    const end = starts[starts.indexOf(start) + 1] ?? Math.min(...starts) + inputCount;
    return end > start ? end - start : undefined; // Two inputs start here, so one of them has no values.
  };
  return { inputCount, sizeOf };
}

/** Starts a program of circom 2. */
export async function startCircom2(module: WebAssembly.Module, options: ProgramOptions): Promise<Program> {
  const wasm = await instantiate(module, options.log);
  wasm.init(options.sanityCheck ? 1 : 0);
  const words = wasm.getFieldNumLen32();
  wasm.getRawPrime();
  return {
    prime: fromWords(words, wasm.readSharedRWMemory),
    words,
    witnessSize: wasm.getWitnessSize(),
    ...readInputSizes(wasm),
    setInput(name, values) {
      const [high, low] = hashHalves(name);
      values.forEach((value, index) => {
        toWords(value, words, wasm.writeSharedRWMemory);
        wasm.setInputSignal(high, low, index);
      });
    },
    readWire(wire, into, at) {
      wasm.getWitness(wire);
      for (let word = 0; word < words; ++word) into[at + word] = wasm.readSharedRWMemory(word);
    },
  };
}
