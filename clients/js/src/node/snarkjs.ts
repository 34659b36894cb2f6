import { optionalRequire } from "./packages.js";

/** The functions of snarkjs, if it is installed. */
export async function findSnarkjs(): Promise<unknown> {
  try {
    return optionalRequire()("snarkjs");
  } catch {
    return undefined;
  }
}
