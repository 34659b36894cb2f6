// Recognizes and unpacks compressed files. src/files does the same for the program zkp and the network.
import { ZkpError } from "../base/errors.js";

const MAX_UNPACKED_BYTES = 2 ** 32 - 1; // unpack() holds the content in memory.
const MAX_WRAPPINGS = 3;
export const HEAD_BYTES = 512;

const IN_BROWSERS = ". Browsers also refuse gzip in several parts, which bgzip writes: unpack that first";
const GZIP = "\x1f\x8b";
const onlyGzip = (name: string): string => `compressed with ${name}, but JavaScript reads only gzip: use \`${name} -d\``;
const OTHER_FILES: [RegExp, string][] = [
  [/^$/, "empty: make or download it again"],
  [/^.{257}ustar(\0| {2}\0)/s, "a tar archive: extract the file with `tar -xf`"],
  [/^PK\x03\x04/, "a zip archive: extract the file with `unzip`"],
  [/^\x28\xb5\x2f\xfd/, onlyGzip("zstd")],
  [/^\xfd7zXZ/, onlyGzip("xz")],
  [/^BZh/, onlyGzip("bzip2")],
  [/^version https:\/\/git-lfs/, "a Git LFS pointer: fetch the file itself with `git lfs pull`"],
  [/^(wtns\.cvm\.|CWGR)/, "bytecode of circom-witnesscalc, or a graph of circom-witness-rs after 0.3: use the .wasm"],
  [/^\s*<[^\0-\x08]*$/, "a web page (HTML or XML): the download has failed, or its link leads to a page about the file"],
  [/^zky/, "one chunk of a key that was split: use the whole .zkey, as snarkjs itself writes it"],
];

/** Iterates over a stream, which Safari cannot do by itself. */
export async function* readPieces(stream: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  const reader = stream.getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
  } finally {
    reader.cancel().catch(() => {});
  }
}

async function* gunzip(pieces: AsyncIterator<Uint8Array>, name: string): AsyncGenerator<Uint8Array> {
  let unreadable: unknown;
  const packed = new ReadableStream<BufferSource>({
    async pull(stream) {
      const { done, value } = await pieces.next().catch((error: unknown) => Promise.reject((unreadable = error)));
      if (done) stream.close();
      else stream.enqueue(value as BufferSource);
    },
  });
  try {
    yield* readPieces(packed.pipeThrough(new DecompressionStream("gzip")));
  } catch (cause) {
    const message = `${name} is compressed with gzip, but damaged or incomplete: download it again${IN_BROWSERS}`;
    throw unreadable ?? new ZkpError("invalid_argument", message, { cause, reason: "damaged_file" });
  }
}

/** Returns whether a file with this beginning is compressed. Throws if it is a known kind of unusable file. */
export function isPacked(bytes: Uint8Array, name: string): boolean {
  const head = String.fromCharCode(...bytes.subarray(0, HEAD_BYTES));
  if (head.startsWith(GZIP)) return true;
  const other = OTHER_FILES.find(([pattern]) => pattern.test(head));
  if (other) throw new ZkpError("invalid_argument", `${name} is ${other[1]}`, { reason: "wrong_file" });
  return false;
}

/** Yields the unpacked content of a file that arrives in pieces. Error messages call the file `name`. */
export async function* unpacked(file: AsyncIterable<Uint8Array>, name: string, removed = 0): AsyncGenerator<Uint8Array> {
  const rest = file[Symbol.asyncIterator]();
  try {
    const first: Uint8Array[] = [];
    const head: number[] = [];
    while (head.length < HEAD_BYTES) {
      const { done, value } = await rest.next();
      if (done) break;
      first.push(value);
      head.push(...value.subarray(0, HEAD_BYTES));
    }
    const whole = async function* () {
      yield* first.splice(0);
      yield* { [Symbol.asyncIterator]: () => rest };
    };
    if (!isPacked(Uint8Array.from(head), name)) return yield* whole();
    if (removed === MAX_WRAPPINGS) {
      throw new ZkpError("invalid_argument", `${name} is compressed more than ${MAX_WRAPPINGS} times: unpack it first`, {
        reason: "wrong_file",
      });
    }
    yield* unpacked(gunzip(whole(), name), name, removed + 1);
  } finally {
    rest.return?.().catch(() => {});
  }
}

/** Returns the unpacked file. If it is not compressed, only its beginning is read. */
export async function unpack(file: Blob, name: string): Promise<Blob> {
  if (!isPacked(new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer()), name)) return file;
  const pieces: BlobPart[] = [];
  let size = 0;
  for await (const piece of unpacked(readPieces(file.stream()), name)) {
    size += piece.length;
    if (size > MAX_UNPACKED_BYTES) {
      throw new ZkpError("too_large", `unpacked, ${name} exceeds the limit of ${MAX_UNPACKED_BYTES} bytes`);
    }
    pieces.push(piece as BlobPart);
  }
  return new Blob(pieces);
}

const ENCODING_BY_MARK: Record<string, string | undefined> = { "255,254": "utf-16le", "254,255": "utf-16be" };

/** Decodes text in UTF-8, or in UTF-16 with a byte order mark. */
export const decodeText = (bytes: Uint8Array): string => new TextDecoder(ENCODING_BY_MARK[bytes.subarray(0, 2).join()]).decode(bytes);
