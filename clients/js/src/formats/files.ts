// The forms in which snarkjs takes files. Nothing here relies on instanceof: test runners such as Jest give the
// application classes of its own, while Node's functions return objects of the original ones.
import { concatBytes } from "@noble/hashes/utils.js";

import { platform } from "../base/platform.js";
import type { InputFile, MemoryFile, NamedFile, OutputFile, PagedFile, PinnedFile, ZKArtifact } from "../base/types.js";

const PAGE_BYTES = 2 ** 22;
const FILE_TYPES = new Set<unknown>(["mem", "bigMem", "file"]);

export const classTag = (value: unknown): string => Object.prototype.toString.call(value).slice("[object ".length, -1);
const fileType = (file: unknown): unknown => (file as { type?: unknown } | undefined)?.type;

const isPaged = (file: InputFile): file is PagedFile => fileType(file) === "bigMem";
export const isBlob = (file: unknown): file is Blob => /^(Blob|File)$/.test(classTag(file));

// One object always gets the same view, because caches identify a file in memory by its array.
const views = new WeakMap<object, Uint8Array>();

function bytesIn(value: unknown): Uint8Array | undefined {
  if (value instanceof Uint8Array) return value;
  if (!/^(Uint8Array|(Shared)?ArrayBuffer)$/.test(classTag(value))) return undefined;
  const bytes = value as Uint8Array | ArrayBuffer;
  const { buffer, byteOffset } = ArrayBuffer.isView(bytes) ? bytes : { buffer: bytes, byteOffset: 0 };
  if (!views.has(bytes)) views.set(bytes, new Uint8Array(buffer, byteOffset, bytes.byteLength));
  return views.get(bytes);
}

function joined(pages: unknown): Uint8Array | undefined {
  if (!Array.isArray(pages)) return undefined;
  const parts = Array.from(pages, bytesIn);
  if (!parts.every((part) => part !== undefined)) return undefined;
  return parts.length === 1 ? parts[0] : concatBytes(...parts);
}

export function pathIn(file: unknown): string | undefined {
  // Errors quote paths, so inputs that were given in place of one must not get that far.
  if (typeof file === "string" && /^\s*\{\s*"/.test(file)) throw new TypeError("expected a file, got JSON text");
  if (typeof file === "string") return file;
  if (classTag(file) === "URL") return platform().pathOf(String(file));
  if (fileType(file) !== "file") return undefined;
  const { fileName } = file as NamedFile;
  const bytes = bytesIn(fileName);
  return bytes ? new TextDecoder().decode(bytes) : pathIn(fileName);
}

const isPinned = (file: unknown): file is PinnedFile =>
  classTag(file) === "Object" && "url" in (file as object) && "sha256" in (file as object);

function pinnedArtifact({ url, sha256 }: PinnedFile): ZKArtifact {
  const [path, digits] = [pathIn(url), /^(?:sha256:|0x)?([0-9a-f]{64})$/i.exec(String(sha256))?.[1]];
  if (path === undefined || !digits) throw new TypeError("expected {url, sha256} with a URL or a path, and with 64 hexadecimal digits");
  return platform().pinned(path, digits.toLowerCase());
}

/** Whether the value is meant as a file. Its content may still be missing. */
export const isFile = (value: unknown): value is InputFile =>
  pathIn(value) !== undefined || bytesIn(value) !== undefined || isPinned(value) || FILE_TYPES.has(fileType(value));

/** The path or the bytes of a file. */
export function artifactOf(file: InputFile): ZKArtifact {
  if (isPinned(file)) return pinnedArtifact(file);
  const data = (file as MemoryFile | undefined)?.data;
  const artifact = pathIn(file) ?? bytesIn(file) ?? bytesIn(data) ?? joined(data);
  if (artifact !== undefined) return artifact;
  const forms = 'a path, a URL, a Uint8Array, {url, sha256}, {type: "mem", data}, {type: "bigMem", data} or {type: "file", fileName}';
  const got = typeof fileType(file) === "string" ? `{type: "${fileType(file)}"} without its content` : classTag(file);
  throw new TypeError(`expected ${forms}, got ${got}`);
}

const failToWrite = (error: Error): Promise<never> => Promise.reject(Object.assign(error, { reason: "io_error" }));

/** Returns the function that writes the file, which is private on disk. A file in memory gets new arrays: earlier ones stay as they are. */
export function writerOf(file: OutputFile): (bytes: Uint8Array) => unknown {
  const path = pathIn(file);
  if (path !== undefined) return (bytes) => platform().writeSecret(path, bytes).catch(failToWrite);
  if (classTag(file) !== "Object" || fileType(file) === "file") {
    const forms = 'a path, {type: "mem"}, {type: "bigMem"} or {type: "file", fileName}';
    throw new TypeError(`expected ${forms} to write to, got ${classTag(file)}`);
  }
  if (!isPaged(file)) return (bytes) => ((file as MemoryFile).data = bytes);
  return (bytes) => {
    const length = Math.ceil(bytes.length / PAGE_BYTES);
    file.data = Array.from({ length }, (_, page) => bytes.slice(page * PAGE_BYTES, (page + 1) * PAGE_BYTES));
  };
}
