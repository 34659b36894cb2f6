// The hash functions that src/base/crypto calls.
import { createHash, type Hash } from "node:crypto";

import { Handles } from "./calls.js";

const running = new Handles<Hash>();

export const hashes = {
  beginBlake2b: (like?: number) => running.add(like === undefined ? createHash("blake2b512") : running.get(like)!.copy()),
  beginSha256: () => running.add(createHash("sha256")),
  updateHash: (hash: number, bytes: Buffer) => void running.get(hash)!.update(bytes),
  endHash: (hash: number) => void running.take(hash),

  finishHash(hash: number, buffer: Buffer): void {
    const digest = running.get(hash)!.digest();
    buffer.set(digest);
    digest.fill(0); // It may be the seed of a contribution.
  },

  repeatedSha256(bytes: Buffer, times: number, buffer: Buffer): void {
    for (let done = 0; done < times; ++done) bytes = createHash("sha256").update(bytes).digest();
    buffer.set(bytes);
  },
};
