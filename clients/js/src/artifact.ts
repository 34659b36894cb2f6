import { artifactOf, isPaged } from "./files.js";
import { platform, type Ranges } from "./platform.js";
import type { InputFile, ZKArtifact } from "./types.js";
import { HEAD_BYTES, decodeJson, isPacked, unpack } from "./unpack.js";

/** The name of a file in a path or URL, without its ending. */
export function nameOf(artifact: ZKArtifact): string | undefined {
  if (typeof artifact !== "string") return undefined;
  const name = artifact.split(/[?#]/)[0].split(/[/\\]/).pop();
  return name?.replace(/\.[^.]*$/, "") || undefined;
}

const IN_MEMORY = "the file in memory";

// These four return the content of a file, which is unpacked if it is compressed.
export async function blobOf(file: InputFile): Promise<Blob> {
  const artifact = artifactOf(file);
  if (typeof artifact === "string") return unpack(await platform().open(artifact), artifact);
  return unpack(new Blob([artifact as BlobPart]), IN_MEMORY);
}

export async function rangesOf(file: InputFile): Promise<Ranges> {
  const artifact = artifactOf(file);
  if (typeof artifact !== "string") return blobOf(artifact);
  const ranges = platform().rangesOf?.(artifact);
  const isPlain = ranges && !isPacked(new Uint8Array(await ranges.slice(0, HEAD_BYTES).arrayBuffer()), artifact);
  return isPlain ? ranges : blobOf(artifact);
}

export async function bytesOf(file: InputFile): Promise<Uint8Array> {
  const artifact = artifactOf(file);
  if (typeof artifact !== "string" && !isPacked(artifact, IN_MEMORY)) return artifact;
  return new Uint8Array(await (await blobOf(artifact)).arrayBuffer());
}

export async function jsonOf<Value>(artifact: ZKArtifact): Promise<Value> {
  return JSON.parse(decodeJson(await bytesOf(artifact)));
}

/** snarkjs unpacks nothing. It reads other paths and URLs itself, so that none is fetched twice. */
export async function forSnarkjs(file: InputFile): Promise<InputFile> {
  if (isPaged(file) && Array.isArray(file.data)) return file; // it may not fit into one array
  const artifact = artifactOf(file);
  if (typeof artifact === "string" && !/\.gz($|[?#])/i.test(artifact)) return artifact;
  return { type: "mem", data: await bytesOf(artifact) };
}

/** Makes a function that reads each file once, as long as it does not change and the page or process lasts. */
export function oncePerFile<Result>(read: (content: Blob) => Promise<Result>): (file: ZKArtifact) => Promise<Result> {
  const ofPaths = new Map<string, Promise<Result>>();
  const ofBytes = new WeakMap<Uint8Array, Promise<Result>>();
  return async (artifact) => {
    if (typeof artifact !== "string") {
      const result = ofBytes.get(artifact) ?? blobOf(artifact).then(read);
      ofBytes.set(artifact, result);
      return result;
    }
    const version = await platform().versionOf(artifact);
    const result = ofPaths.get(version) ?? blobOf(artifact).then(read);
    ofPaths.set(version, result);
    result.catch(() => ofPaths.delete(version));
    return result;
  };
}
