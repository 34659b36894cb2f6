// Reads the text of an input.json that may be compressed, or saved by a Windows program.

const MAX_BYTES = 64 << 20; // This limits the unpacked file, and is far more than a gateway takes by default.

/** @type {[RegExp, string][]} */
const OTHER_FILES = [
  [/^$/, "empty"],
  [/^(\x28\xb5\x2f\xfd|\xfd7zXZ|BZh)/, "compressed, but not with gzip: unpack it first"],
  [/^PK\x03\x04/, "a zip archive: extract the file first"],
  [/^(zkey|r1cs|wtns|ptau|\0asm)/, "another file of the circuit: choose its input.json"],
];

/** @type {(stream: ReadableStream<Uint8Array<ArrayBuffer>>) => Promise<Blob>} */
async function readAll(stream) {
  const reader = stream.getReader();
  const pieces = [];
  for (let size = 0; size <= MAX_BYTES;) {
    const { done, value } = await reader.read().catch(() => {
      throw new Error("This file is damaged, incomplete, or gzip in several parts, which you must unpack first.");
    });
    if (done) return new Blob(pieces);
    pieces.push(value);
    size += value.length;
  }
  await reader.cancel();
  throw new Error(`This file has more than ${MAX_BYTES >> 20} MiB.`);
}

/**
 * A FileReader follows a byte order mark, which Blob.text() does not.
 * @type {(blob: Blob) => Promise<string>}
 */
function decode(blob) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsText(blob);
  });
}

/**
 * Throws an Error whose message is for the user.
 * @type {(file: Blob) => Promise<string>}
 */
export async function readText(file) {
  const head = String.fromCharCode(...new Uint8Array(await file.slice(0, 8).arrayBuffer()));
  const other = OTHER_FILES.find(([pattern]) => pattern.test(head));
  if (other) throw new Error(`This file is ${other[1]}.`);
  const isGzip = head.startsWith("\x1f\x8b");
  const text = await decode(await readAll(isGzip ? file.stream().pipeThrough(new DecompressionStream("gzip")) : file.stream()));
  if (/[\0\ufffd]/.test(text)) throw new Error("This file is not text in UTF-8, or in UTF-16 with a byte order mark: save it as UTF-8.");
  return text;
}
