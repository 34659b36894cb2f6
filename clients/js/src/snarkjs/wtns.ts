import { faultIn, reading } from "../base/errors.js";
import { checkReport } from "../base/platform.js";
import type { CircuitInputs, InputFile, Logger, OutputFile, Untyped, WitnessTrace } from "../base/types.js";
import { blobOf } from "../formats/artifact.js";
import { fromWords } from "../formats/field.js";
import { artifactOf, writerOf } from "../formats/files.js";
import { copyOf } from "../formats/inputs.js";
import { Sections } from "../formats/sections.js";
import { asErrorOfSnarkjs } from "../provers/witness/calculate.js";
import { witnessOf, type WitnessOptions } from "../provers/witness/choose.js";
import { verdictOf } from "../provers/zkp.js";
import { calculateExplained, namingMissing, reportOnWitness, type Explanation, type SourceOptions } from "./explain.js";

/** Where snarkjs prints circom's log(). */
export const printLog = (line: string): void => console.log(line);

/** Writes a .wtns file that only its owner can read, or sets `data` of a file in memory. */
export async function calculate(
  input: CircuitInputs,
  wasmFileName: InputFile,
  wtnsFileName: OutputFile,
  options?: WitnessOptions,
): Promise<void> {
  const write = writerOf(wtnsFileName);
  const [inputs, wasm] = [copyOf(input), artifactOf(wasmFileName)];
  await write(await witnessOf(inputs, wasm, printLog, options).catch(asErrorOfSnarkjs).catch(namingMissing(inputs, wasm)));
}

export interface DebugOptions extends WitnessOptions, SourceOptions {
  /** The witness must satisfy these constraints, and an explanation has the one that fails. Needs Node. */
  r1cs?: InputFile;
  /** What debug() tells its logger. Only programs of circom 0.5 report this. */
  get?: boolean;
  set?: boolean;
  trigger?: boolean;
}

// A line of a .sym file has the numbers of a signal, of its wire and of its component, and the signal's name.
async function namesIn(sym: InputFile): Promise<Record<"signals" | "components", Map<number, string>>> {
  const [signals, components] = [new Map([[0, "one"]]), new Map<number, string>()];
  const text = await (await reading("sym", blobOf(sym))).text();
  for (const [, signal, component, name] of text.matchAll(/^(\d+),-?\d+,(\d+),(.*)$/gm)) {
    signals.set(Number(signal), name);
    if (!components.has(Number(component))) components.set(Number(component), name.replace(/\.?[^.]*$/, ""));
  }
  return { signals, components };
}

/** calculate() with all of the program's checks. In Node, the error of a failed one has an `explanation`: see explain(). */
export async function debug(
  input: CircuitInputs,
  wasmFileName: InputFile,
  wtnsFileName: OutputFile,
  symName: InputFile,
  options: DebugOptions = {},
  logger?: Logger | null,
): Promise<void> {
  const inputs = copyOf(input);
  const { signals, components } = await namesIn(symName);
  const trace: WitnessTrace = {};
  if (options.get) trace.logGetSignal = (signal, value) => logger?.info?.(`GET ${signals.get(signal)} --> ${value}`);
  if (options.set) trace.logSetSignal = (signal, value) => logger?.info?.(`SET ${signals.get(signal)} <-- ${value}`);
  if (options.trigger) {
    trace.logStartComponent = (component) => logger?.info?.(`START: ${components.get(component)}`);
    trace.logFinishComponent = (component) => logger?.info?.(`FINISH: ${components.get(component)}`);
  }
  await calculateExplained({ ...options, input: inputs, wasm: wasmFileName, sym: symName }, () =>
    calculate(inputs, wasmFileName, wtnsFileName, { ...options, ...trace, sanityCheck: true }),
  );
}

export interface CheckOptions extends SourceOptions {
  /** With the circuit's symbols, `onExplanation` learns why the witness is wrong. The logger does not. */
  sym?: InputFile;
  onExplanation?: (explanation: Explanation) => void;
}

/** Whether the witness satisfies the constraints. */
export async function check(
  r1csFilename: InputFile,
  wtnsFilename: InputFile,
  logger?: Logger | null,
  options: CheckOptions = {},
): Promise<boolean> {
  const report = await reportOnWitness({ ...options, r1cs: r1csFilename, wtns: wtnsFilename }, logger);
  if (report.error?.subject === "sym") checkReport(report); // that is no verdict on the witness
  if (report.explanation) options.onExplanation?.(report.explanation);
  return verdictOf(Promise.resolve(report).then(checkReport), logger);
}

/** The values of a .wtns file as BigInts, for any prime. */
export async function exportJson(wtnsFileName: InputFile): Promise<Untyped> {
  const file = await Sections.open(await reading("wtns", blobOf(wtnsFileName)), "wtns");
  const [header, values] = [new DataView(await file.section(1)), new DataView(await file.section(2))];
  const bytes = header.byteLength - 8; // the prime is between its size and the number of values
  const length = bytes > 0 && bytes % 4 === 0 ? header.getUint32(4 + bytes, true) : NaN;
  if (length * bytes !== values.byteLength) {
    throw faultIn("wtns", "malformed", "the values of the .wtns file do not fit its header");
  }
  return Array.from({ length }, (_, i) => fromWords(bytes / 4, (word) => values.getUint32(i * bytes + 4 * word, true)));
}
