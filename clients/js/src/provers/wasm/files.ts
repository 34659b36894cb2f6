import { curveNamed, type CurveParameters } from "../../base/curves.js";
import { blameOf, ZkpError } from "../../base/errors.js";
import { warnOnce, type Log } from "../../base/log.js";
import type { NativeFile } from "../../base/platform.js";
import type { Timing } from "../../base/types.js";
import { Cache, type Lease, type Loaded, type Wanted } from "../cache.js";
import { withErrorContext, CACHE_IN_MEMORY, MAX_FILES, fileLabel, errorSubject, warnOfCache, type FileKind } from "../in_process.js";
import { arrayToSource, type CacheSource, type Host, type Source } from "./host.js";
import { megabytes, type Held, type RemoteFile } from "./messages.js";
import { peek } from "./peek.js";
import type { ThreadPool } from "./thread_pool.js";
import type { CallOptions, Thread } from "./thread.js";

/** An instance has 4 GiB, and a proof needs memory beside its key and cache. */
export const MAX_HELD_BYTES = 3 * 2 ** 30;

const CALLS = { key: { holds: "holdsKey", free: "freeKey" }, program: { holds: "holdsProgram", free: "freeProgram" } } as const;

export interface FileInWorker extends Loaded {
  thread: Thread;
  held: Held;
  /** The curve is unknown for a key that does not begin with its header. */
  curve?: CurveParameters;
  /** The file from which a key has its cache. */
  cacheName?: string;
  /** Identifies the references of that cache, if they are known. */
  referencesDigest?: string;
  /** Whether the key's cache has led to an invalid proof. */
  hasInvalidCache?: boolean;
  /** The timing for which the key's cache was made. */
  cacheTiming?: Timing;
  /** A key that was prepared on request has that timing for proofs that name none. */
  timing?: Timing;
  /** The version of the last .r1cs that the key was found to fit. */
  fittingR1cs?: string;
}

type Arrived = Pick<FileInWorker, "held" | "curve">;

/** A file to load into a thread, with the listeners of the loading. */
export interface FileRequest {
  kind: FileKind;
  file: NativeFile;
  thread: Thread;
  /** Is called as soon as the file's size is known. */
  onSize?: Log<number>;
  onProgress?: Log<number>;
  /** Gets the file's curve early, because the loading may have to wait until the pool's curve is chosen. */
  onCurve?: Log<CurveParameters | undefined>;
}

export function tooLarge(name: string, sizeBytes: number | undefined, why: string): ZkpError {
  return new ZkpError(
    "too_large",
    `${name}${sizeBytes ? ` (${megabytes(sizeBytes)})` : ""} is too large for this device: ${why}. Prove on a network: ` +
      "with configure({url}), or with provePrivately() if the inputs must stay secret",
  );
}

async function* counted({ pieces, sizeBytes }: Source, onProgress?: Log<number>): AsyncGenerator<Uint8Array> {
  let readBytes = 0;
  for await (const piece of pieces) {
    readBytes += piece.length;
    if (sizeBytes) onProgress?.(Math.min(1, readBytes / sizeBytes));
    yield piece;
  }
}

/** The keys and witness programs that a pool has loaded. They go from their source straight into a worker's memory. */
export class Files {
  readonly cache: Cache<FileInWorker>;
  /** Unless this is set, no loaded key has the timing "fastest". */
  mayHaveFastestKey = false;
  private readonly maxBytes: number;
  /** Counts the witnesses of each loaded program that is not yet unrolled. */
  private readonly witnesses = new Map<Held, { thread: Thread; count: number }>();

  /** `namedCaches` maps the path of a key to that of the cache that the application has named. */
  constructor(
    private readonly host: Host,
    private readonly pool: ThreadPool,
    private readonly namedCaches: ReadonlyMap<string, string>,
  ) {
    this.cache = new Cache({ entries: MAX_FILES, bytes: host.cacheBytes });
    this.maxBytes = Math.min(MAX_HELD_BYTES, host.memoryBytes / 2);
  }

  lease(request: FileRequest): Promise<Lease<FileInWorker>> {
    const { kind, file } = request;
    return withErrorContext(fileLabel(kind, file), async () => this.cache.lease(await this.wanted(request)), errorSubject(kind));
  }

  /** Replaces the key's cache. After an error, the key is as it was. */
  async useCache(key: FileInWorker, cache: NativeFile, onProgress?: Log<number>): Promise<void> {
    const { open, openKey = open } = this.host;
    const name = typeof cache === "string" ? cache : CACHE_IN_MEMORY;
    const read = async () => {
      const source = typeof cache === "string" ? await openKey(cache, this.pool.signal) : arrayToSource(cache, name);
      await this.readCache(key, { ...source, pieces: counted(source, onProgress) });
    };
    await withErrorContext(name, read, "cache");
  }

  /** Fails if the file, a program or the key, has an .r1cs, and the key was made for other constraints. A file that does not load shows nothing. */
  async refuseStaleKey(key: FileInWorker, file: NativeFile): Promise<void> {
    const r1cs = typeof file === "string" ? await this.host.findR1cs?.(file) : undefined;
    if (!r1cs || r1cs.version === key.fittingR1cs) return;
    try {
      const source = await this.host.open(r1cs.path, this.pool.signal);
      if (source.sizeBytes! + key.held.memoryBytes > this.maxBytes) return warnOnce(`${r1cs.path} is too large to compare it with the key`);
      await key.thread.offer(source, (remote) => key.thread.run("refuseStaleKey", [key.held.id, remote, r1cs.path]));
    } catch (error) {
      if (blameOf(error).reason === "mismatch" || !this.pool.isAlive) throw error;
    }
    key.fittingR1cs = r1cs.version;
  }

  /** Unrolls a program for uniform witnesses, warns if that is not enough, and returns the library's handle. */
  async makeUniform(program: FileInWorker, name: string): Promise<number> {
    const { handle, warning, memoryBytes } = await withErrorContext(name, () => program.thread.run("makeUniform", [program.held.id]));
    program.held.memoryBytes = memoryBytes;
    if (warning) warnOnce(`${name}: ${warning}`);
    return handle;
  }

  countWitness({ held }: FileInWorker): void {
    const program = this.witnesses.get(held);
    if (program) program.count += 1;
  }

  async unroll({ thread, held }: Pick<FileInWorker, "thread" | "held">, options?: CallOptions): Promise<void> {
    if (this.witnesses.delete(held)) held.memoryBytes = await thread.run("translate", [held.id], options);
  }

  /** Runs in idle time. It waits for a program's second witness, because a page that needs only one would gain nothing. */
  unrollOftenUsed(): void {
    for (const [held, { thread, count }] of this.witnesses) {
      if (count >= 2) this.unroll({ thread, held }, { inBackground: true }).catch(() => {}); // It fails if the pool has ended.
    }
  }

  private async wanted(request: FileRequest): Promise<Wanted<FileInWorker>> {
    const { kind, file, thread } = request;
    const place = `${kind} in thread ${thread.id}`;
    const load = () => this.load(request);
    if (typeof file === "string") return this.host.wanted(`${place} at ${file}`, file, load);
    const holds = ({ held }: FileInWorker) =>
      thread.offer(arrayToSource(file, fileLabel(kind, file)), (remote) => thread.run(CALLS[kind].holds, [held.id, remote]));
    return { name: `${place} of ${file.length} bytes`, compare: async (loaded) => ((await holds(loaded)) ? "same" : "other"), load };
  }

  private async load(request: FileRequest): Promise<FileInWorker> {
    const { kind, file, thread, onSize } = request;
    const { host, maxBytes } = this;
    const reading = new AbortController();
    const stop = () => reading.abort();
    this.pool.signal.addEventListener("abort", stop);
    try {
      const open = (kind === "key" && host.openKey) || host.open;
      const source = typeof file === "string" ? await open(file, reading.signal) : arrayToSource(file, fileLabel(kind, file));
      const { name, sizeBytes = 0 } = source;
      if (sizeBytes > maxBytes) throw tooLarge(name, sizeBytes, `the limit is ${megabytes(maxBytes)}`);
      onSize?.(sizeBytes);
      const { held, curve } = await (kind === "key" ? this.loadKey(source, request) : this.loadProgram(source, request));
      const loaded: FileInWorker = {
        thread,
        held,
        curve,
        sizeBytes: () => held.memoryBytes,
        free: () => {
          this.witnesses.delete(held);
          return thread.run(CALLS[kind].free, [held.id]).catch(() => {}); // It fails if the pool has ended.
        },
      };
      if (kind === "program") this.witnesses.set(held, { thread, count: 0 });
      if (kind === "key" && typeof file === "string") await this.findCache(loaded, file);
      return loaded;
    } catch (error) {
      stop();
      throw error;
    } finally {
      this.pool.signal.removeEventListener("abort", stop);
    }
  }

  private async loadKey(given: Source, { thread, onProgress, onCurve }: FileRequest): Promise<Arrived> {
    const { source, curve } = await peek({ ...given, pieces: counted(given, onProgress) });
    onCurve?.(curve);
    const load = (remote: RemoteFile) => thread.run("loadKey", [remote, this.maxBytes]);
    return { held: await thread.offer(source, load), curve };
  }

  private async loadProgram(source: Source, { thread, onCurve }: FileRequest): Promise<Arrived> {
    const held = await thread.offer(source, (remote) => thread.run("loadProgram", [remote]));
    const curve = curveNamed(held.curve);
    onCurve?.(curve);
    try {
      if (!held.isCompiled) await thread.run("handleOfProgram", [held.id]);
    } catch (error) {
      await thread.run("freeProgram", [held.id]).catch(() => {}); // It fails if the pool has ended.
      throw error;
    }
    return { held, curve };
  }

  private async findCache(key: FileInWorker, keyPath: string): Promise<void> {
    const named = this.namedCaches.get(keyPath);
    try {
      if (named !== undefined) return await this.useCache(key, named);
      const source = await this.host.openCache(keyPath);
      if (source) await withErrorContext(source.name, () => this.readCache(key, source));
    } catch (error) {
      this.pool.signal.throwIfAborted();
      warnOfCache((error as Error).message);
    }
  }

  private async readCache(key: FileInWorker, source: CacheSource): Promise<void> {
    const { thread, held } = key;
    const use = (remote: RemoteFile) => thread.run("useCache", [held.id, remote]);
    held.memoryBytes = await thread.offer(source, use);
    key.cacheTiming = await thread.run("cacheTiming", [held.id]);
    key.cacheName = source.name;
    key.referencesDigest = source.referencesDigest;
    key.hasInvalidCache = false;
  }
}
