// Reads the files that reach a web worker in pieces, and discards each piece after its use.
import { ZkpError } from "../../../base/errors.js";
import { megabytes, type RemoteFile } from "../messages.js";
import { discard } from "./discard.js";
import type { Block, Instance } from "./instance.js";

/** The block for a file of unknown size grows by this fraction at a time. */
const GROWTH = 1 / 8;

/** Returns the unpacked content of a file. */
export type Read = (file: RemoteFile) => AsyncIterable<Uint8Array>;

/** `held` is a function because a view of the instance's memory does not last. */
export async function isSame(pieces: AsyncIterable<Uint8Array>, held: () => Uint8Array): Promise<boolean> {
  let offset = 0;
  for await (const piece of pieces) {
    const rest = held().subarray(offset);
    for (let at = 0; at < piece.length; ++at) if (piece[at] !== rest[at]) return false;
    offset += piece.length;
    discard(piece);
  }
  return offset === held().length;
}

/** Each piece goes to its place in the instance's memory as it arrives, and `onGrowth` gets all so far. The caller frees the block. */
export async function receive(
  instance: Instance,
  read: Read,
  file: RemoteFile,
  maxBytes = 2 ** 32 - 1,
  onGrowth?: (beginning: Block) => void,
): Promise<Block> {
  let block = instance.allocate(Math.min(maxBytes, file.sizeBytes ?? 0));
  let size = 0;
  try {
    for await (const piece of read(file)) {
      const end = size + piece.length;
      if (end > maxBytes) throw new ZkpError("out_of_memory", `the limit is ${megabytes(maxBytes)}`);
      if (end > block.size) block = instance.resize(block, Math.min(maxBytes, end + Math.floor(end * GROWTH)));
      instance.view(block).set(piece, size);
      discard(piece);
      size = end;
      onGrowth?.({ pointer: block.pointer, size });
    }
    return size === block.size ? block : instance.resize(block, size);
  } catch (error) {
    instance.free({ ...block, size });
    throw error;
  }
}
