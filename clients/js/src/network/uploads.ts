// Large files go to a gateway in parts. The gateway knows an open upload by its file's SHA-256, and says which parts it
// lacks. So an upload continues after an interruption, and the client stores nothing for that.
import { blameOf, ZkpError } from "../base/errors.js";
import type { Ranges } from "../base/platform.js";
import { forEach } from "../base/queue.js";
import type { UploadOptions } from "../base/types.js";
import { withJson, type Gateway } from "./gateway.js";

/** A file of up to this size goes into the request that uses it. */
export const MAX_INLINE_BYTES = 8 * 2 ** 20;
const PARTS_AT_ONCE = 2;
/** Processes with the same file share an upload, and in each round only one of them gets it. */
const ROUNDS = 64;

export interface FileToUpload {
  kind: "witness" | "share" | "zkey" | "r1cs" | "wasm" | "sym";
  content: Ranges;
  sha256: string;
  /** Only witnesses and shares name their circuit. */
  circuit?: string;
}

/** An upload as the API describes it. */
interface Upload {
  upload_id: string;
  part_bytes: number;
  missing_parts: number[];
}

interface Part {
  path: string;
  file: FileToUpload;
  start: number;
  end: number;
}

const uploadPath = ({ upload_id }: Upload) => `/api/v1/uploads/${upload_id}`;

function makePart(file: FileToUpload, upload: Upload, number: number): Part {
  const start = number * upload.part_bytes;
  const end = Math.min(start + upload.part_bytes, file.content.size);
  return { path: `${uploadPath(upload)}/parts/${number}`, file, start, end };
}

async function open(gateway: Gateway, files: FileToUpload[]): Promise<Upload[]> {
  const uploads: Upload[] = [];
  for (const { kind, content, sha256, circuit } of files) {
    const request = withJson({ kind, size_bytes: content.size, sha256, circuit_type: circuit });
    uploads.push(await gateway.call("/api/v1/uploads", { ...request, method: "POST" }));
  }
  return uploads;
}

async function sendMissing(gateway: Gateway, files: FileToUpload[], uploads: Upload[], options: UploadOptions) {
  const parts = uploads.flatMap((upload, i) => upload.missing_parts.map((number) => makePart(files[i], upload, number)));
  const totalBytes = files.reduce((sum, { content }) => sum + content.size, 0);
  let sentBytes = parts.reduce((sum, { start, end }) => sum - (end - start), totalBytes);
  const send = async ({ path, file, start, end }: Part, signal: AbortSignal) => {
    const body = await file.content.slice(start, end).arrayBuffer();
    if (body.byteLength < end - start) {
      throw new ZkpError("invalid_argument", `the ${file.kind} has become shorter during its upload`);
    }
    await gateway.call(path, { method: "PUT", headers: { "Content-Type": "application/octet-stream" }, body, signal });
    sentBytes += end - start;
    options.onUpload?.({ sentBytes, totalBytes });
  };
  options.onUpload?.({ sentBytes, totalBytes });
  // The first part goes alone, because the gateway sees from it whether a witness fits its circuit.
  for (const some of [parts.slice(0, 1), parts.slice(1)]) {
    await forEach(some, { atOnce: PARTS_AT_ONCE, signal: options.signal }, send);
  }
}

// Calls with the same files would get the same uploads, which can be used once. So they take turns.
const lastTurns = new Map<string, Promise<unknown>>();

function inTurn<Result>(name: string, call: () => Promise<Result>): Promise<Result> {
  const result = (lastTurns.get(name) ?? Promise.resolve()).then(call);
  const turn: Promise<unknown> = result.catch(() => {}).then(() => lastTurns.get(name) === turn && lastTurns.delete(name));
  lastTurns.set(name, turn);
  return result;
}

/** Whether a later call can go on with the upload. A share is never sent again. */
function isWorthKeeping({ kind }: FileToUpload, error: unknown, signal?: AbortSignal): boolean {
  const isRefused = error instanceof ZkpError && ["invalid_argument", "conflict"].includes(error.code);
  return kind !== "share" && !(kind === "witness" && (isRefused || signal?.aborted));
}

/** Uploads the files, and returns the result of `use`, which gets the ids of the uploads. It repeats both if an upload is lost. */
export function withUploads<Result>(
  gateway: Gateway,
  files: FileToUpload[],
  options: UploadOptions,
  use: (ids: string[]) => Promise<Result>,
): Promise<Result> {
  const { signal } = options;
  return inTurn([gateway.url, ...files.map(({ sha256 }) => sha256)].join(" "), async () => {
    for (let round = 1; ; ++round) {
      signal?.throwIfAborted();
      // These requests do not take the signal, because their responses say which uploads to delete.
      const uploads = await open(gateway, files);
      try {
        await sendMissing(gateway, files, uploads, options);
        return await use(uploads.map(({ upload_id }) => upload_id));
      } catch (error) {
        if (round < ROUNDS && blameOf(error).reason === "upload_lost") continue;
        const useless = uploads.filter((_, i) => !isWorthKeeping(files[i], error, signal));
        await Promise.all(useless.map((upload) => gateway.discard(uploadPath(upload))));
        throw error;
      }
    }
  });
}
