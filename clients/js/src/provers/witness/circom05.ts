// Programs of circom 0.5. src/prover/circom/witness/machine describes their memory (interface.cpp, element.h) and their
// checks (failure.h).
import { fromWords, reduce } from "../../formats/field.js";
import { NO_MEMORY, failedAssertion, failedProgram, hashName, noProgram, readTable, toWords } from "./program.js";
import type { Program, ProgramOptions } from "./program.js";

interface Circom05Exports {
  init(check: number): void;
  getFrLen(): number;
  getPRawPrime(): number;
  getNVars(): number;
  setSignal(caller: number, component: number, signal: number, address: number): void;
  getPWitness(wire: number): number;
}

const PAGE_BYTES = 65536;
const MIN_PAGES = 2000;
const MAX_PAGES = 64000;
const STACK_PAGES = 1024;
// These flags are in the second word of a field element.
const LONG = 0x80000000;
const MONTGOMERY = 0x40000000;

type Imports = WebAssembly.ModuleImports;

function logImports(options: ProgramOptions, valueAt: (address: number) => bigint): Imports {
  return {
    log: (address: number) => options.log?.(String(valueAt(address))),
    logGetSignal: (signal: number, address: number) => options.logGetSignal?.(signal, valueAt(address)),
    logSetSignal: (signal: number, address: number) => options.logSetSignal?.(signal, valueAt(address)),
    logStartComponent: (component: number) => options.logStartComponent?.(component),
    logFinishComponent: (component: number) => options.logFinishComponent?.(component),
  };
}

function checkImports(memory: WebAssembly.Memory): Imports {
  let hasReadUnassignedSignal = false;
  const failAt = (what: string, address: number) => {
    if (hasReadUnassignedSignal) return;
    const text = new Uint8Array(memory.buffer, address >>> 0);
    throw failedAssertion(`${what} at ${new TextDecoder().decode(text.subarray(0, text.indexOf(0)))}`);
  };
  const error = (code: number, _text: number, _a: number, _b: number, assertion: number, constraint: number) => {
    switch (code) {
      case 1:
      case 2:
        throw failedProgram(NO_MEMORY);
      case 5:
        hasReadUnassignedSignal = true;
        return;
      case 6: // A signal is assigned twice.
        return;
      case 7:
        return failAt("Constraint doesn't match", constraint);
      case 9:
        return failAt("Assert not satisfied", assertion);
      default:
        throw failedProgram(`the program has failed with code ${code}`);
    }
  };
  return { error };
}

// A program does not say how much memory it needs: it fails to start if its data does not fit.
async function instantiate(module: WebAssembly.Module, logs: Imports, pages = MIN_PAGES): Promise<[Circom05Exports, DataView]> {
  const memory = new WebAssembly.Memory({ initial: pages });
  let instance: WebAssembly.Instance;
  try {
    instance = await WebAssembly.instantiate(module, { env: { memory }, runtime: { ...checkImports(memory), ...logs } });
  } catch (error) {
    if (error instanceof WebAssembly.RuntimeError && pages < MAX_PAGES) return instantiate(module, logs, 2 * pages);
    throw error;
  }
  if (!("getPWitness" in instance.exports)) throw noProgram();
  const usedPages = Math.ceil(new DataView(memory.buffer).getUint32(0, true) / PAGE_BYTES);
  memory.grow(Math.max(0, usedPages + STACK_PAGES - pages));
  return [instance.exports as unknown as Circom05Exports, new DataView(memory.buffer)];
}

function inverseOfPowerOfTwo(exponent: number, prime: bigint): bigint {
  let value = 1n;
  for (let i = 0; i < exponent; ++i) value = (value & 1n ? value + prime : value) >> 1n;
  return value;
}

/** Starts a program of circom 0.5, with its checks switched on. */
export async function startCircom05(module: WebAssembly.Module, options: ProgramOptions): Promise<Program> {
  const logs = logImports(options, (address) => readElement(address));
  const [wasm, memory] = await instantiate(module, logs);
  const word = (address: number, index = 0) => memory.getUint32((address >>> 0) + 4 * index, true);
  const words = wasm.getFrLen() / 4 - 2;
  const prime = fromWords(words, (i) => word(wasm.getPRawPrime(), i));
  const fromMontgomery = inverseOfPowerOfTwo(32 * words, prime);
  const addresses = "getNPublic" in wasm ? 32 : 28;
  const [buffer, main, inputBits] = [word(0), word(addresses, 1), word(addresses, 2)];

  const inputs = new Map<bigint, { signal: number; size: number }>();
  for (const [hash, index] of readTable(memory, word(main, 0))) {
    const entry = word(main, 1) + 12 * index;
    const signal = word(entry, 0);
    const isInput = word(entry, 2) === 1 && (word(inputBits, signal >>> 5) >>> (signal & 31)) & 1;
    if (isInput) inputs.set(hash, { signal, size: word(word(entry, 1)) });
  }

  const write = (index: number, value: number) => memory.setUint32(buffer + 4 * index, value, true);
  const writeElement = (value: bigint) => {
    const short = [value, value - prime].find((signed) => BigInt.asIntN(32, signed) === signed);
    write(0, Number(short ?? 0));
    write(1, short === undefined ? LONG : 0);
    toWords(value, words, (i, part) => write(2 + i, part));
  };
  const readElement = (address: number): bigint => {
    if (!(word(address, 1) & LONG)) return reduce(BigInt(word(address) | 0), prime);
    const value = fromWords(words, (i) => word(address, 2 + i));
    return word(address, 1) & MONTGOMERY ? (value * fromMontgomery) % prime : value;
  };

  wasm.init(1);
  return {
    prime,
    words,
    inputCount: word(16),
    witnessSize: wasm.getNVars(),
    sizeOf: (name) => inputs.get(hashName(name))?.size ?? 0,
    setInput(name, values) {
      const first = inputs.get(hashName(name))?.signal ?? 0;
      values.forEach((value, index) => {
        writeElement(value);
        wasm.setSignal(0, 0, first + index, buffer);
      });
    },
    // This avoids getWitnessBuffer(), which returned signals in place of wires in the first releases.
    readWire: (wire, into, at) => toWords(readElement(wasm.getPWitness(wire)), words, (i, part) => (into[at + i] = part)),
  };
}
