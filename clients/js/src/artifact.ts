import { platform } from "./platform.js";
import type { MemoryFile, ZKArtifact } from "./types.js";
import { decodeJson, isPacked, unpack } from "./unpack.js";

/** The name of a file in a path or URL, without its ending. */
export function nameOf(artifact: ZKArtifact): string | undefined {
  if (typeof artifact !== "string") return undefined;
  const name = artifact.split(/[?#]/)[0].split(/[/\\]/).pop();
  return name?.replace(/\.[^.]*$/, "") || undefined;
}

const IN_MEMORY = "the file in memory";

/** The bytes of a file in memory, as they are. */
export function dataOf(artifact: Uint8Array | MemoryFile): Uint8Array {
  if (artifact instanceof Uint8Array) return artifact;
  if (artifact?.data instanceof Uint8Array) return artifact.data;
  throw new TypeError('expected a path, a URL, a Uint8Array or {type: "mem", data}');
}

// These three return the content of a file, which is unpacked if it is compressed.
export async function blobOf(artifact: ZKArtifact | MemoryFile): Promise<Blob> {
  if (typeof artifact === "string") return unpack(await platform().open(artifact), artifact);
  return unpack(new Blob([dataOf(artifact) as BlobPart]), IN_MEMORY);
}

export async function bytesOf(artifact: ZKArtifact | MemoryFile): Promise<Uint8Array> {
  if (typeof artifact !== "string" && !isPacked(dataOf(artifact), IN_MEMORY)) return dataOf(artifact);
  return new Uint8Array(await (await blobOf(artifact)).arrayBuffer());
}

export async function jsonOf<Value>(artifact: ZKArtifact): Promise<Value> {
  return JSON.parse(decodeJson(await bytesOf(artifact)));
}

/** snarkjs unpacks nothing. It reads other paths and URLs itself, so that none is fetched twice. */
export async function forSnarkjs(artifact: ZKArtifact | MemoryFile): Promise<ZKArtifact | MemoryFile> {
  const mayBePacked = typeof artifact === "string" ? /\.gz($|[?#])/i.test(artifact) : artifact instanceof Uint8Array;
  return mayBePacked ? bytesOf(artifact) : artifact;
}

const digests = new Map<string, Promise<string>>();
const digestsOfBytes = new WeakMap<Uint8Array, Promise<string>>();

/** `sha256:...`. A file is read once, as long as it does not change and the page or process lasts. */
export async function digestOf(artifact: ZKArtifact): Promise<string> {
  const calculate = async () => `sha256:${await platform().sha256(await blobOf(artifact))}`;
  if (typeof artifact !== "string") {
    const digest = digestsOfBytes.get(artifact) ?? calculate();
    digestsOfBytes.set(artifact, digest);
    return digest;
  }
  const version = await platform().versionOf(artifact);
  const digest = digests.get(version) ?? calculate();
  digests.set(version, digest);
  digest.catch(() => digests.delete(version));
  return digest;
}
