// Chooses, loads and compiles the module. Each one is in a file of JavaScript, which bundlers handle without being told.
import { whyMissing } from "#dist/built.js";

import { ZkpError } from "../errors.js";
import type { Host } from "./host.js";

/** Whether the engine takes a function that applies this instruction to `operands` vectors. */
function knows(instruction: number[], operands: number): boolean {
  const [V128, LOCAL_GET, END] = [0x7b, 0x20, 0x0b];
  const sized = (bytes: number[]) => [bytes.length, ...bytes];
  const body = [0, ...Array.from({ length: operands }, () => [LOCAL_GET, 0]).flat(), ...instruction, END];
  const sections = [1, ...sized([1, 0x60, 1, V128, 1, V128]), 3, ...sized([1, 0]), 10, ...sized([1, ...sized(body)])];
  return WebAssembly.validate(Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0, ...sections));
}
const hasSimd = (): boolean => knows([0xfd, 0xce, 0x01], 2); // i64x2.add
const hasRelaxedSimd = (): boolean => knows([0xfd, 0x87, 0x02], 3); // f64x2.relaxed_madd

/** Loads nothing. */
export function whyNoModule(): string | undefined {
  if (whyMissing) return whyMissing;
  if (typeof WebAssembly !== "object") return "this engine has no WebAssembly";
  return hasSimd() ? undefined : "this engine has no WebAssembly SIMD";
}

async function load(host: Host): Promise<WebAssembly.Module> {
  const file = hasRelaxedSimd() ? import("#dist/zkp-wasm-relaxed.js") : import("#dist/zkp-wasm.js");
  const { packed } = await file.catch((cause: Error) => {
    const remedy = "Without a bundler, serve the files zkp-wasm*.js beside the script, and allow them in script-src";
    throw new ZkpError("no_prover", `The prover's WebAssembly does not load: ${cause.message}. ${remedy}`, { cause });
  });
  const bytes = await host.unpack(packed);
  try {
    return await WebAssembly.compile(bytes);
  } catch (cause) {
    const remedy = "A Content-Security-Policy needs 'wasm-unsafe-eval' in script-src";
    throw new ZkpError("no_prover", `The prover's WebAssembly does not compile. ${remedy}. ${cause}`, { cause });
  }
}

let compiled: Promise<WebAssembly.Module> | undefined;

/** All workers share one module, and so the code that the engine has optimised. A failure is forgotten. */
export function compile(host: Host): Promise<WebAssembly.Module> {
  compiled ??= load(host).catch((error: unknown) => {
    compiled = undefined;
    throw error;
  });
  return compiled;
}
