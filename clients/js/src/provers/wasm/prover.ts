import { orAborted } from "../../base/abort.js";
import { BN254, CURVES, type CurveParameters } from "../../base/curves.js";
import { blamed, blameOf, ZkpError } from "../../base/errors.js";
import { logging, type Log } from "../../base/log.js";
import { platform, type NativeFile, type NativePreparation, type NativeProof, type NativeProver } from "../../base/platform.js";
import { Queue } from "../../base/queue.js";
import { isUniform, timingOfPreparation, warnOfNewCache, warnOfUnusedCache } from "../../base/timing.js";
import type { ProverOptions, Timing } from "../../base/types.js";
import type { Lease } from "../cache.js";
import { withErrorContext, CACHE_IN_MEMORY, fileLabel, warnOfCache, warnOfUnusedR1cs } from "../in_process.js";
import { Files, MAX_HELD_BYTES, tooLarge, type FileInWorker, type FileRequest } from "./files.js";
import { arrayToSource, WorkerRefused, type Host, type Source } from "./host.js";
import { WasmLibrary } from "./library.js";
import { NO_RANDOMNESS, transferList, type RemoteFile } from "./messages.js";
import { peek } from "./peek.js";
import { ThreadPool } from "./thread_pool.js";

const MAX_EXECUTORS = 16;
const DEVICE_BYTES_PER_EXECUTOR = 2 ** 29;
/** The part of the reported progress that belongs to loading the key. */
const LOADING_FRACTION = 0.2;
const IDLE_AFTER_MS = 200;

/** The resources of a call while it is its turn. */
interface Turn {
  pool: ThreadPool;
  files: Files;
  /** The file stays loaded until the turn ends. `isAlone` says that no other file will show the curve. */
  load(request: FileRequest & { isAlone?: boolean }): Promise<FileInWorker>;
  /** Notes the curve of one of the call's files, and chooses it for a new pool. */
  noteCurve(curve?: CurveParameters): void;
}

/** A witness for a proof. A uniform one names the dispatcher's handle of its program, whose ranges make the proof faster. */
type WitnessSource = Source & { program?: number };

/** The text of an input.json, and whether its values are taken modulo r. */
interface Inputs {
  json: string;
  reduce?: boolean;
}

/** The state of one attempt at a call. */
interface Attempt {
  signal?: AbortSignal;
  onSize: Log<number>;
  /** Gets the curves that the call's files show. */
  curves: Set<CurveParameters>;
  /** If this is set, the call starts a pool for this curve. */
  curve?: CurveParameters;
}

/** Works like Promise.all(), but waits for both. So it leaves nothing running, and has the same error each time. */
async function both<A, B>(first: Promise<A>, second: Promise<B>): Promise<[A, B]> {
  await Promise.allSettled([first, second]);
  return [await first, await second];
}

async function hashReferences(references: Uint8Array[]): Promise<string | undefined> {
  if (references.length === 0) return undefined;
  const parts = references.flatMap((bytes) => [`${bytes.length} `, bytes as BlobPart]);
  return platform().sha256(new Blob(parts));
}

const otherCurve = (): Error => blamed(new Error("the pool has the other curve"), { reason: "unsupported_curve" });

/** The reader takes ownership of the array. */
function transferableSource(bytes: Uint8Array, name: string): Source {
  async function* pieces() {
    yield bytes;
  }
  return { name, sizeBytes: bytes.length, pieces: pieces() };
}

/**
 * Proves with the WebAssembly module. Proofs, witnesses and preparations take turns on one pool. To cancel one is to
 * end the pool, and the next call starts another. A call for the other curve also replaces the pool.
 */
export class WasmProver implements NativeProver {
  readonly wasmThreads: number;
  readonly library: WasmLibrary;
  private readonly executors: number;
  private readonly turns = new Queue("proofs", 1);
  /** This map outlasts a pool, so that a key gets its cache again after a cancellation. */
  private readonly namedCaches = new Map<string, string>();
  private current?: { pool: ThreadPool; files: Files };
  private withoutWorkers?: WasmProver;
  private idleTimer?: ReturnType<typeof setTimeout>;

  constructor(private readonly host: Host) {
    const maxExecutors = Math.min(host.cores, MAX_EXECUTORS, Math.floor(host.memoryBytes / DEVICE_BYTES_PER_EXECUTOR));
    this.executors = host.startWorker && maxExecutors > 1 ? maxExecutors : 0;
    this.wasmThreads = Math.max(1, this.executors);
    this.library = new WasmLibrary(host);
  }

  fullProve(inputs: string, wasm: NativeFile, zkey: NativeFile, log: Log, options: ProverOptions = {}): Promise<NativeProof> {
    const [program, given] = [this.absolutePath(wasm), { json: inputs, reduce: options.reduceInputs }];
    const makeWitness = async (turn: Turn, executors: number, timing?: Timing) => {
      if (!isUniform(timing)) return transferableSource(await this.witness(turn, executors, given, program, log), "the witness");
      const { bytes, handle } = await this.uniformWitness(turn, given, program, log);
      return { ...transferableSource(bytes, "the witness"), program: handle };
    };
    return this.proveWith(this.absolutePath(zkey), fileLabel("program", program), options, makeWitness, program).catch(
      (error: ZkpError) => {
        // The caller has given no witness, so its program or its inputs are at fault.
        const isProgramFault = error?.reason === "mismatch" || error?.reason === "unsupported_curve";
        if (error?.subject !== "wtns") throw error;
        Reflect.set(error, "subject", isProgramFault ? "wasm" : "inputs");
        if (error.reason === "unsatisfied")
          error.message += ". The key may be damaged or of another circuit, or the witness program checks no assertions";
        throw error;
      },
    );
  }

  prove(witness: Uint8Array, zkey: NativeFile, options: ProverOptions = {}): Promise<NativeProof> {
    const key = this.absolutePath(zkey);
    const name = `the witness for ${fileLabel("key", key)}`;
    return this.proveWith(key, name, options, async (turn) => {
      const { source, curve } = await peek(arrayToSource(witness, name));
      turn.noteCurve(curve);
      return source;
    });
  }

  calculateWitness(inputs: string, wasm: NativeFile, log: Log, { timing, reduceInputs }: ProverOptions = {}): Promise<Uint8Array> {
    const [program, given] = [this.absolutePath(wasm), { json: inputs, reduce: reduceInputs }];
    const work = async (turn: Turn) =>
      isUniform(timing)
        ? (await this.uniformWitness(turn, given, program, log)).bytes
        : this.witness(turn, this.executors, given, program, log);
    return this.inTurn(fileLabel("program", program), undefined, work).catch((error: unknown) => {
      if (!(error instanceof WorkerRefused)) throw error;
      // A witness is short enough for the calling thread.
      this.withoutWorkers ??= new WasmProver({ ...this.host, startWorker: undefined });
      return this.withoutWorkers.calculateWitness(inputs, wasm, log, { timing, reduceInputs });
    });
  }

  prepare(zkey: NativeFile, preparation: NativePreparation): Promise<number | undefined> {
    const file = this.absolutePath(zkey);
    const [r1cs, wasm] = [this.absolutePath(preparation.r1cs), this.absolutePath(preparation.wasm)];
    const absolute = { ...preparation, r1cs, wasm, saveTo: this.absolutePath(preparation.saveTo) };
    const cache = this.absolutePath(preparation.cache);
    return this.inTurn(fileLabel("key", file), preparation.signal, async (turn) => {
      const work = cache === undefined ? this.makeCache(turn, file, absolute) : this.useCache(turn, file, cache, absolute);
      const isForUniformWork = isUniform(timingOfPreparation(preparation));
      const [saving] = await both(work, this.unroll(turn, isForUniformWork ? undefined : wasm));
      if (wasm !== undefined && isForUniformWork) await this.uniformProgram(turn, wasm);
      return saving;
    }).catch((error: ZkpError) => {
      const remedy =
        cache === undefined
          ? "If only the preparation is too large, lower memoryBytes"
          : "If only the cache is too large, make it with a lower --memory-mb";
      if (error?.code === "too_large") error.message += `. ${remedy}`;
      throw error;
    });
  }

  async release(): Promise<void> {
    await Promise.all([this.turns.run(async () => this.current?.pool.end()), this.library.release(), this.withoutWorkers?.release()]);
  }

  private absolutePath<File extends NativeFile | undefined>(file: File): File | string {
    return typeof file === "string" ? this.host.absolutePath(file) : file;
  }

  private async useCache(
    { pool, files, load }: Turn,
    file: NativeFile,
    cache: NativeFile,
    { onProgress = () => {} }: NativePreparation,
  ): Promise<undefined> {
    // The key is loaded without the earlier cache, which stays its cache if the new one fails.
    const earlier = typeof file === "string" ? this.namedCaches.get(file) : undefined;
    if (typeof file === "string") this.namedCaches.delete(file);
    await logging(onProgress, async (report) => {
      const onKeyProgress = (fraction: number) => report(LOADING_FRACTION * fraction);
      const onCacheProgress = (fraction: number) => {
        if (fraction < 1) report(LOADING_FRACTION + (1 - LOADING_FRACTION) * fraction);
      };
      const key = await load({ kind: "key", file, thread: pool.dispatcher(), onProgress: onKeyProgress, isAlone: true });
      await files.useCache(key, cache, onCacheProgress);
      if (typeof file === "string" && typeof cache === "string") this.namedCaches.set(file, cache);
      report(1);
    }).catch((error: unknown) => {
      if (typeof file === "string" && earlier !== undefined) this.namedCaches.set(file, earlier);
      throw error;
    });
  }

  /** Returns the fraction of a proof's time that the references save, or undefined if the key keeps its cache. */
  private async makeCache({ pool, files, load }: Turn, file: NativeFile, preparation: NativePreparation): Promise<number | undefined> {
    const { host } = this;
    const { r1cs, wasm, references = [], saveTo } = preparation;
    const { onProgress = () => {}, memoryBytes = host.cacheBytes } = preparation;
    const save = saveTo === undefined ? undefined : await withErrorContext(saveTo, () => host.createCacheWriter(saveTo));
    const thread = pool.dispatcher();
    const key = await load({ kind: "key", file, thread, isAlone: true });
    const timing = timingOfPreparation(preparation);
    files.mayHaveFastestKey ||= !isUniform(timing);
    // A page asks on each visit, since it cannot know what was kept.
    const digest = host.storeCache && (await hashReferences(references));
    const suits = !key.hasInvalidCache && digest === key.referencesDigest && isUniform(timing) === isUniform(key.cacheTiming);
    if (host.storeCache && key.cacheName && suits) {
      key.timing = timing;
      return void onProgress(1);
    }

    const libraryHandle = async (file: NativeFile) => {
      const { held } = await load({ kind: "program", file, thread });
      return withErrorContext(fileLabel("program", file), () => thread.run("handleOfProgram", [held.id]));
    };
    // References may need the program, and a uniform cache uses its ranges.
    // Only the addon takes the unrolled program from a saved cache.
    const program = wasm && (save || references.length > 0 || isUniform(timing)) ? await libraryHandle(wasm) : 0;
    const maxBytes = Math.min(memoryBytes, MAX_HELD_BYTES - key.held.fileBytes);
    const prepare = (r1cs?: RemoteFile) => {
      const copies = references.map((bytes) => new Uint8Array(bytes));
      const task = { r1cs, program, references: copies, memoryBytes: maxBytes, timing, reduceInputs: preparation.reduceInputs };
      const transfer = copies.flatMap(transferList);
      return logging(onProgress, (onProgress) =>
        withErrorContext(fileLabel("key", file), () => thread.run("prepare", [key.held.id, task], { onProgress, transfer })),
      );
    };
    const constraints =
      typeof r1cs === "string"
        ? await withErrorContext(r1cs, () => host.open(r1cs, pool.signal), "r1cs")
        : r1cs && arrayToSource(r1cs, "the .r1cs in memory");
    const made = await (constraints ? thread.offer(constraints, prepare) : prepare());
    key.held.memoryBytes = made.keyBytes;
    key.cacheName = undefined;
    key.timing = key.cacheTiming = timing;
    if (typeof file === "string") this.namedCaches.delete(file);

    const exportCache = () => thread.run("exportCache", [key.held.id]);
    if (save) await withErrorContext(saveTo!, async () => save(await exportCache()));
    if (typeof file === "string") await host.storeCache?.(file, exportCache, digest);
    warnOfNewCache(timing);
    warnOfUnusedR1cs(fileLabel("key", file), made.neededMib);
    return made.saving;
  }

  private async unroll({ pool, files, load }: Turn, file?: NativeFile): Promise<void> {
    if (file === undefined) return;
    const program = await load({ kind: "program", file, thread: pool.witnessThread(this.executors) });
    await withErrorContext(fileLabel("program", file), () => files.unroll(program));
  }

  private async witness(turn: Turn, executors: number, inputs: Inputs, file: NativeFile, log: Log): Promise<Uint8Array> {
    const program = await turn.load({ kind: "program", file, thread: turn.pool.witnessThread(executors) });
    turn.files.countWitness(program);
    return logging(log, (onLog) =>
      withErrorContext(fileLabel("program", file), () =>
        program.thread.run("calculateWitness", [program.held.id, inputs.json, inputs.reduce], { onLog }),
      ),
    );
  }

  // The dispatcher runs a uniform program, so that the proof can read its ranges.
  private async uniformProgram({ pool, files, load }: Turn, file: NativeFile): Promise<FileInWorker & { handle: number }> {
    const program = await load({ kind: "program", file, thread: pool.dispatcher() });
    return { ...program, handle: await files.makeUniform(program, fileLabel("program", file)) };
  }

  private async uniformWitness(turn: Turn, inputs: Inputs, file: NativeFile, log: Log): Promise<{ bytes: Uint8Array; handle: number }> {
    const { thread, held, handle } = await this.uniformProgram(turn, file);
    const calculate = (onLog: Log) => thread.run("calculateWithLibrary", [held.id, inputs.json, "uniform", inputs.reduce], { onLog });
    return { bytes: await logging(log, (onLog) => withErrorContext(fileLabel("program", file), () => calculate(onLog))), handle };
  }

  // The workers start, the module compiles and the files arrive at the same time. The witness need not wait for the
  // key. `witnessName` is blamed if the witness does not fit.
  private async proveWith(
    file: NativeFile,
    witnessName: string,
    { signal, onProgress, singleThread, timing: wanted }: ProverOptions,
    makeWitness: (turn: Turn, executors: number, timing?: Timing) => Promise<WitnessSource>,
    program?: NativeFile,
  ): Promise<NativeProof> {
    if (typeof globalThis.crypto?.getRandomValues !== "function") {
      throw new ZkpError("no_prover", NO_RANDOMNESS);
    }
    const executors = singleThread ? 0 : this.executors;
    const whileLoading = (fraction: number) => onProgress?.(LOADING_FRACTION * fraction);
    const whileProving = (fraction: number) => onProgress?.(LOADING_FRACTION + (1 - LOADING_FRACTION) * fraction);
    return this.inTurn(fileLabel("key", file), signal, async (turn) => {
      const thread = turn.pool.dispatcher();
      turn.pool.connect(executors);
      // If the key may name the timing, the witness waits for it.
      const isKeyFirst = wanted === undefined && turn.files.mayHaveFastestKey;
      const loading = turn.load({ kind: "key", file, thread, onProgress: whileLoading, isAlone: isKeyFirst });
      // The witness of such a key would take long, and much memory.
      loading.catch((error: ZkpError) => (error.code === "too_large" ? turn.pool.end(error) : undefined));
      const timing = isKeyFirst ? (await loading).timing : wanted;
      // If no file shows its curve, the module of BN254 says what is wrong with them.
      const made = makeWitness(turn, executors, timing).finally(() => turn.pool.choose(BN254));
      const [key, witness] = await both(loading, made);
      whileLoading(1);
      warnOfUnusedCache(fileLabel("key", file), timing, key.cacheTiming);
      const prove = (remote: RemoteFile) =>
        thread.run("prove", [key.held.id, witness.program ?? 0, remote, executors, isUniform(timing)], { onProgress: whileProving });
      const { cacheProblem, ...proof } = await withErrorContext(witnessName, () => thread.offer(witness, prove));
      // This comes last, so that a program with another number of wires gets the error that says so.
      await turn.files.refuseStaleKey(key, program ?? file);
      key.hasInvalidCache = cacheProblem !== undefined;
      if (cacheProblem) warnOfCache(`${key.cacheName ?? CACHE_IN_MEMORY}: ${cacheProblem}`);
      return proof;
    });
  }

  /** `name` is the file that is too large if memory runs out. */
  private async inTurn<Result>(name: string, signal: AbortSignal | undefined, work: (turn: Turn) => Promise<Result>): Promise<Result> {
    signal?.throwIfAborted();
    let sizeBytes = 0;
    const onSize = (bytes: number) => (sizeBytes = Math.max(sizeBytes, bytes));
    const curves = new Set<CurveParameters>();
    const attempt = async (curve?: CurveParameters): Promise<Result> => {
      signal?.throwIfAborted();
      const isFresh = !this.current?.pool.isAlive;
      try {
        return await this.onPool({ signal, onSize, curves, curve }, work);
      } catch (error) {
        const { pool } = this.current!;
        const other = CURVES.find((candidate) => candidate !== pool.curve)!;
        if (!curve && blameOf(error).reason === "unsupported_curve" && (curves.size === 0 || curves.has(other))) {
          await pool.end();
          return attempt(other);
        }
        if (!(error instanceof ZkpError && error.code === "out_of_memory")) throw error;
        if (isFresh) throw tooLarge(name, sizeBytes, error.message);
        return attempt(curve); // A new pool does not hold the files of earlier calls.
      }
    };
    const result = this.turns.run(() => attempt()).finally(() => this.whenIdle());
    return orAborted(result, signal);
  }

  private async onPool<Result>({ signal, onSize, curves, curve }: Attempt, work: (turn: Turn) => Promise<Result>): Promise<Result> {
    clearTimeout(this.idleTimer);
    if (!this.current?.pool.isAlive) {
      const pool = new ThreadPool(this.host);
      this.current = { pool, files: new Files(this.host, pool, this.namedCaches) };
    }
    const { pool, files } = this.current;
    const leases: Lease<FileInWorker>[] = [];
    const noteCurve = (shown?: CurveParameters) => {
      if (!shown) return;
      curves.add(shown);
      pool.choose(shown);
      // The next attempt would repeat any further work of this pool.
      if (!curve && curves.size === 1 && pool.curve !== shown) void pool.end(otherCurve());
    };
    if (curve) pool.choose(curve);
    const load: Turn["load"] = async (request) => {
      const onCurve = (shown?: CurveParameters) => {
        noteCurve(shown);
        if (request.isAlone) pool.choose(BN254);
      };
      const lease = await files.lease({ ...request, onSize, onCurve });
      noteCurve(lease.value.curve);
      leases.push(lease);
      onSize(lease.value.held.fileBytes);
      return lease.value;
    };
    const cancel = () => void pool.end(new ZkpError("cancelled", "the call was cancelled"));
    signal?.addEventListener("abort", cancel);
    try {
      return await orAborted(work({ pool, files, load, noteCurve }), pool.signal);
    } finally {
      signal?.removeEventListener("abort", cancel);
      await files.cache.trim();
      for (const lease of leases) await lease.end();
    }
  }

  private whenIdle(): void {
    if (!this.turns.isIdle || !this.current?.pool.isAlive) return;
    const { pool, files } = this.current;
    // An instance never shrinks. Only its end gives back the memory of a key that is too large to stay.
    if (files.cache.freeBytes() < 0) return void pool.end();
    clearTimeout(this.idleTimer);
    this.idleTimer = setTimeout(() => files.unrollOftenUsed(), IDLE_AFTER_MS);
    this.idleTimer.unref?.(); // In browsers, a timer is a number.
  }
}
