// The decompression that src/files/decompress_wasm.cpp calls.
import type { Transform } from "node:stream";
import zlib from "node:zlib";

import { failure, Handles, createReader } from "./calls.js";

const DECODERS: Record<string, (() => Transform) | undefined> = { gzip: zlib.createGunzip, zstd: zlib.createZstdDecompress };

const streams = new Handles<{ decoder: Transform; read: ReturnType<typeof createReader> }>();

export const unpacking = {
  beginUnpacking(compression: string, file: Buffer): number {
    const decoder = DECODERS[compression]?.();
    if (!decoder) throw failure("ENOSYS");
    decoder.on("error", () => {}); // The reader gets the error.
    decoder.end(Buffer.from(file)); // The decoder needs a copy, because its thread may read after the end.
    return streams.add({ decoder, read: createReader(decoder) });
  },

  /** Fills `buffer`, unless the content ends. */
  async unpack(stream: number, buffer: Buffer): Promise<number> {
    const { read } = streams.get(stream)!;
    let filled = 0;
    try {
      for (let size = -1; size !== 0 && filled < buffer.length; filled += size) size = await read(buffer.subarray(filled));
    } catch (error) {
      throw failure((error as NodeJS.ErrnoException).code === "Z_BUF_ERROR" ? "ENODATA" : "EINVAL");
    }
    return filled;
  },

  endUnpacking: (stream: number) => void streams.take(stream)!.decoder.destroy(),
};
