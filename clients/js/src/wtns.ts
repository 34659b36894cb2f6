import { bytesOf } from "./artifact.js";
import { platform } from "./platform.js";
import type { CircuitInputs, MemoryFile, ZKArtifact } from "./types.js";
import { calculateWitness, toWtns } from "./witness.js";

/** Writes a .wtns file, or sets `data` of a file in memory. */
export async function calculate(
  input: CircuitInputs,
  wasmFileName: ZKArtifact,
  wtnsFileName: string | MemoryFile,
  options?: { sanityCheck?: boolean },
): Promise<void> {
  const file = toWtns(await calculateWitness(input, await bytesOf(wasmFileName), options?.sanityCheck));
  if (typeof wtnsFileName === "string") await platform().write(wtnsFileName, file);
  else wtnsFileName.data = file;
}
