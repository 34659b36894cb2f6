import { hash } from "node:crypto";
import { readFileSync } from "node:fs";

import { blamed, notPinnedFile } from "../base/errors.js";

// The provers recognise a file in memory by its array, so a file keeps its array for as long as anything uses it.
const contents = new Map<string, WeakRef<Uint8Array>>();

function read(path: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch (error) {
    throw blamed(error, {});
  }
}

/** Returns the bytes that were checked, because the file could change before a prover reads it. */
export function readPinned(path: string, sha256: string): Uint8Array {
  const name = `${sha256} ${path}`;
  const known = contents.get(name)?.deref();
  if (known) return known;
  const bytes = read(path);
  const got = hash("sha256", bytes);
  if (got !== sha256) throw notPinnedFile(path, got, sha256);
  contents.set(name, new WeakRef(bytes));
  return bytes;
}
