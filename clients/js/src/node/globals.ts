// Stands in for globals of Node that do too little, or that a test runner has taken away, as Jest does for jsdom. build.mjs
// makes each use of such a name in the files for Node refer to this module. No global is changed.
import buffer from "node:buffer";
import { webcrypto } from "node:crypto";
import { Duplex } from "node:stream";
import streams from "node:stream/web";
import util from "node:util";
import threads from "node:worker_threads";
import zlib from "node:zlib";

const given: Partial<typeof globalThis> = globalThis;

export const TextEncoder = given.TextEncoder ?? util.TextEncoder;
export const TextDecoder = given.TextDecoder ?? util.TextDecoder;
export const MessageChannel = given.MessageChannel ?? threads.MessageChannel;
export const ReadableStream = given.ReadableStream ?? streams.ReadableStream;
export const crypto = given.crypto ?? webcrypto;

/** Unpacks gzip. Node's own class refuses a file that has several members, as those of bgzip do. */
export function DecompressionStream(): ReturnType<typeof Duplex.toWeb> {
  return Duplex.toWeb(zlib.createGunzip());
}

// jsdom has its own versions of these two. Its blobs have no streams, and its signals had no reasons before version 22.
export const Blob = given.Blob?.prototype.stream ? given.Blob : buffer.Blob;
export const AbortController = given.AbortSignal?.prototype.throwIfAborted
  ? given.AbortController
  : util.transferableAbortController().constructor;
