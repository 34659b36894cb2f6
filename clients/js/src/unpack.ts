// Files as users bring them. src/files does the same for the program zkp and the network.
import { ZkpError } from "./errors.js";

const MOST_UNPACKED_BYTES = 2 ** 32 - 1; // of a Blob in Node
const MOST_WRAPPINGS = 3;
export const HEAD_BYTES = 512;

const GZIP = "\x1f\x8b";
const onlyGzip = (name: string): string =>
  `compressed with ${name}, but JavaScript reads only gzip: use \`${name} -d\``;
const OTHER_FILES: [RegExp, string][] = [
  [/^$/, "empty: make or download it again"],
  [/^.{257}ustar(\0| {2}\0)/s, "a tar archive: extract the file with `tar -xf`"],
  [/^PK\x03\x04/, "a zip archive: extract the file with `unzip`"],
  [/^\x28\xb5\x2f\xfd/, onlyGzip("zstd")],
  [/^\xfd7zXZ/, onlyGzip("xz")],
  [/^BZh/, onlyGzip("bzip2")],
  [/^version https:\/\/git-lfs/, "a Git LFS pointer: fetch the file itself with `git lfs pull`"],
  [/^\s*</, "a web page (HTML or XML): the download has failed, or its link leads to a page about the file"],
  [/^zky/, "one chunk of a key that was split: use the whole .zkey, as snarkjs itself writes it"],
];

async function gunzip(file: Blob, name: string): Promise<Blob> {
  const reader = file.stream().pipeThrough(new DecompressionStream("gzip")).getReader();
  const pieces: BlobPart[] = [];
  for (let size = 0; size <= MOST_UNPACKED_BYTES;) {
    const { done, value } = await reader.read().catch((cause: unknown) => {
      const message = `${name} is compressed with gzip, but damaged or incomplete: download it again`;
      throw new ZkpError("invalid_argument", message, { cause });
    });
    if (done) return new Blob(pieces);
    pieces.push(value);
    size += value.length;
  }
  await reader.cancel();
  throw new ZkpError("too_large", `unpacked, ${name} exceeds the limit of ${MOST_UNPACKED_BYTES} bytes`);
}

/** Whether a file with this beginning is compressed. Throws if it is known to be of no use. */
export function isPacked(bytes: Uint8Array, name: string): boolean {
  const head = String.fromCharCode(...bytes.subarray(0, HEAD_BYTES));
  if (head.startsWith(GZIP)) return true;
  const other = OTHER_FILES.find(([pattern]) => pattern.test(head));
  if (other) throw new ZkpError("invalid_argument", `${name} is ${other[1]}`);
  return false;
}

/** The content of the file. Of a plain file, only the beginning is read. `name` is for errors. */
export async function unpack(file: Blob, name: string): Promise<Blob> {
  for (let removed = 0; removed <= MOST_WRAPPINGS; ++removed) {
    if (!isPacked(new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer()), name)) return file;
    file = await gunzip(file, name);
  }
  throw new ZkpError("invalid_argument", `${name} is compressed more than ${MOST_WRAPPINGS} times: unpack it first`);
}

/** JSON text in UTF-8 or UTF-16, with or without a byte order mark. */
export function decodeJson(bytes: Uint8Array): string {
  const isLittle = bytes[0] === 0xff || bytes[1] === 0;
  const isBig = bytes[0] === 0xfe || bytes[0] === 0;
  return new TextDecoder(isLittle ? "utf-16le" : isBig ? "utf-16be" : "utf-8").decode(bytes);
}
