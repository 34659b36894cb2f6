import { orAborted } from "../../base/abort.js";
import { BN254, CURVES, type CurveParameters } from "../../base/curves.js";
import { blamed, blameOf, ZkpError } from "../../base/errors.js";
import { logging, type Log } from "../../base/log.js";
import {
  platform,
  type NativeFile,
  type NativePreparation,
  type NativeProof,
  type NativeProver,
} from "../../base/platform.js";
import { Queue } from "../../base/queue.js";
import type { System } from "../../base/systems.js";
import type { ProverOptions } from "../../base/types.js";
import type { Lease } from "../cache.js";
import { about, CACHE_IN_MEMORY, nameOf, warnOfCache } from "../in_process.js";
import { Files, MAX_HELD_BYTES, tooLarge, type LoadedFile, type Request } from "./files.js";
import { sourceOf, type Host, type Source } from "./host.js";
import { WasmLibrary } from "./library.js";
import { NO_RANDOMNESS, transferOf, type RemoteFile } from "./messages.js";
import { peek } from "./peek.js";
import { Team } from "./team.js";

const MAX_HELPERS = 16;
const DEVICE_BYTES_PER_HELPER = 2 ** 29;
/** The share of the key in the progress of a proof, or of the loading of a cache. */
const SHARE_OF_LOADING = 0.2;
const IDLE_AFTER_MS = 200;

/** What a call has while it is its turn. */
interface Turn {
  team: Team;
  files: Files;
  /** The file stays loaded until the turn ends. `isAlone` says that no other file will show the curve. */
  load(request: Request & { isAlone?: boolean }): Promise<LoadedFile>;
  /** Notes the curve of one of the call's files, and chooses it for a new team. */
  noteCurve(curve?: CurveParameters): void;
}

/** One try of a call. */
interface Attempt {
  signal?: AbortSignal;
  onSize: Log<number>;
  /** Gets the curves that the call's files show. */
  curves: Set<CurveParameters>;
  /** If this is set, the call starts a team for this curve. */
  curve?: CurveParameters;
}

/** Like Promise.all(), but leaves nothing running, and so has the same error each time. */
async function both<A, B>(first: Promise<A>, second: Promise<B>): Promise<[A, B]> {
  await Promise.allSettled([first, second]);
  return [await first, await second];
}

/** Returns a text that differs for other references, or nothing if there are none. */
async function digestOf(references: Uint8Array[]): Promise<string | undefined> {
  if (references.length === 0) return undefined;
  const parts = references.flatMap((bytes) => [`${bytes.length} `, bytes as BlobPart]);
  return platform().sha256(new Blob(parts));
}

const otherCurve = (): Error => blamed(new Error("the team has the other curve"), { reason: "unsupported_curve" });

/** Gives the array away. */
function sourceOfOwn(bytes: Uint8Array, name: string): Source {
  async function* pieces() {
    yield bytes;
  }
  return { name, sizeBytes: bytes.length, pieces: pieces() };
}

/**
 * Proves with the WebAssembly module. Proofs, witnesses and preparations take turns on one team. To cancel one is to
 * end the team, and the next call starts another. A call for the other curve also replaces the team.
 */
export class WasmProver implements NativeProver {
  readonly program = "WebAssembly";
  readonly inProcess = true;
  readonly wasmThreads: number;
  readonly library: WasmLibrary;
  private readonly helpers: number;
  private readonly turns = new Queue("proofs", 1);
  /** They outlast a team, so that a key gets its cache again after a cancellation. */
  private readonly namedCaches = new Map<string, string>();
  private current?: { team: Team; files: Files };
  private idleTimer?: ReturnType<typeof setTimeout>;

  constructor(private readonly host: Host) {
    const maxHelpers = Math.min(host.cores, MAX_HELPERS, Math.floor(host.memoryBytes / DEVICE_BYTES_PER_HELPER));
    this.helpers = host.startWorker && maxHelpers > 1 ? maxHelpers : 0;
    this.wasmThreads = Math.max(1, this.helpers);
    this.library = new WasmLibrary(host);
  }

  fullProve(
    inputs: string,
    wasm: NativeFile,
    zkey: NativeFile,
    log: Log,
    _system: System,
    options: ProverOptions = {},
  ): Promise<NativeProof> {
    const program = this.absolutePath(wasm);
    return this.proveWith(this.absolutePath(zkey), nameOf("program", program), options, async (turn, helpers) =>
      sourceOfOwn(await this.witness(turn, helpers, inputs, program, log), "the witness"),
    ).catch((error: ZkpError) => {
      // The caller has given no witness, so its program or its inputs are at fault.
      const isOfProgram = error?.reason === "mismatch" || error?.reason === "unsupported_curve";
      if (error?.subject === "wtns") Reflect.set(error, "subject", isOfProgram ? "wasm" : "inputs");
      throw error;
    });
  }

  prove(witness: Uint8Array, zkey: NativeFile, _system: System, options: ProverOptions = {}): Promise<NativeProof> {
    const key = this.absolutePath(zkey);
    const name = `the witness for ${nameOf("key", key)}`;
    return this.proveWith(key, name, options, async (turn) => {
      const { source, curve } = await peek(sourceOf(witness, name));
      turn.noteCurve(curve);
      return source;
    });
  }

  calculateWitness(inputs: string, wasm: NativeFile, log: Log): Promise<Uint8Array> {
    const program = this.absolutePath(wasm);
    const work = (turn: Turn) => this.witness(turn, this.helpers, inputs, program, log);
    return this.inTurn(nameOf("program", program), undefined, work);
  }

  prepare(zkey: NativeFile, preparation: NativePreparation): Promise<number | undefined> {
    const file = this.absolutePath(zkey);
    const [r1cs, wasm] = [this.absolutePath(preparation.r1cs), this.absolutePath(preparation.wasm)];
    const absolute = { ...preparation, r1cs, wasm, saveTo: this.absolutePath(preparation.saveTo) };
    const cache = this.absolutePath(preparation.cache);
    return this.inTurn(nameOf("key", file), preparation.signal, async (turn) => {
      const work =
        cache === undefined
          ? this.makeCache(turn, file, absolute)
          : this.useCache(turn, file, cache, absolute);
      const [saving] = await both(work, this.translate(turn, wasm));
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
    await Promise.all([this.turns.run(async () => this.current?.team.end()), this.library.release()]);
  }

  private absolutePath<File extends NativeFile | undefined>(file: File): File | string {
    return typeof file === "string" ? this.host.absolutePath(file) : file;
  }

  private async useCache(
    { team, files, load }: Turn,
    file: NativeFile,
    cache: NativeFile,
    { onProgress = () => {} }: NativePreparation,
  ): Promise<undefined> {
    // The key is loaded without the earlier cache, which stays its cache if the new one fails.
    const earlier = typeof file === "string" ? this.namedCaches.get(file) : undefined;
    if (typeof file === "string") this.namedCaches.delete(file);
    await logging(onProgress, async (report) => {
      const ofKey = (fraction: number) => report(SHARE_OF_LOADING * fraction);
      const ofCache = (fraction: number) => {
        if (fraction < 1) report(SHARE_OF_LOADING + (1 - SHARE_OF_LOADING) * fraction);
      };
      const key = await load({ kind: "key", file, thread: team.leader(), onProgress: ofKey, isAlone: true });
      await files.useCache(key, cache, ofCache);
      if (typeof file === "string" && typeof cache === "string") this.namedCaches.set(file, cache);
      report(1);
    }).catch((error: unknown) => {
      if (typeof file === "string" && earlier !== undefined) this.namedCaches.set(file, earlier);
      throw error;
    });
  }

  /** Returns what the references save, unless the key keeps the cache that it has. */
  private async makeCache(
    { team, load }: Turn,
    file: NativeFile,
    preparation: NativePreparation,
  ): Promise<number | undefined> {
    const { host } = this;
    const { r1cs, wasm, references = [], saveTo } = preparation;
    const { onProgress = () => {}, memoryBytes = host.cacheBytes } = preparation;
    const save = saveTo === undefined ? undefined : await about(saveTo, () => host.saverOf(saveTo));
    const thread = team.leader();
    const key = await load({ kind: "key", file, thread, isAlone: true });
    // A page asks on each visit, since it cannot know what was kept.
    const digest = host.keepCache && (await digestOf(references));
    const suits = !key.isRefuted && digest === key.referencesDigest;
    if (host.keepCache && key.cacheName && suits) return void onProgress(1);

    const handleOf = async (file: NativeFile) => {
      const { held } = await load({ kind: "program", file, thread });
      return about(nameOf("program", file), () => thread.run("handleOfProgram", [held.id]));
    };
    // References may need the program. Only the addon takes its translation from a saved cache.
    const program = wasm && (save || references.length > 0) ? await handleOf(wasm) : 0;
    const maxBytes = Math.min(memoryBytes, MAX_HELD_BYTES - key.held.fileBytes);
    const prepare = (r1cs?: RemoteFile) => {
      const copies = references.map((bytes) => new Uint8Array(bytes));
      const task = { r1cs, program, references: copies, memoryBytes: maxBytes };
      const transfer = copies.flatMap(transferOf);
      return logging(onProgress, (onProgress) =>
        about(nameOf("key", file), () =>
          thread.run("prepare", [key.held.id, task], { onProgress, transfer }),
        ),
      );
    };
    const constraints =
      typeof r1cs === "string"
        ? await about(r1cs, () => host.open(r1cs, team.signal), "r1cs")
        : r1cs && sourceOf(r1cs, "the .r1cs in memory");
    const made = await (constraints ? thread.offer(constraints, prepare) : prepare());
    key.held.memoryBytes = made.keyBytes;
    key.cacheName = undefined;
    if (typeof file === "string") this.namedCaches.delete(file);

    const exportCache = () => thread.run("exportCache", [key.held.id]);
    if (save) await about(saveTo!, async () => save(await exportCache()));
    if (typeof file === "string") await host.keepCache?.(file, exportCache, digest);
    return made.saving;
  }

  private async translate({ team, files, load }: Turn, file?: NativeFile): Promise<void> {
    if (file === undefined) return;
    const program = await load({ kind: "program", file, thread: team.makerOfWitnesses(this.helpers) });
    await about(nameOf("program", file), () => files.translate(program));
  }

  private async witness(turn: Turn, helpers: number, inputs: string, file: NativeFile, log: Log): Promise<Uint8Array> {
    const program = await turn.load({ kind: "program", file, thread: turn.team.makerOfWitnesses(helpers) });
    turn.files.countWitness(program);
    return logging(log, (onLog) =>
      about(nameOf("program", file), () =>
        program.thread.run("calculateWitness", [program.held.id, inputs], { onLog }),
      ),
    );
  }

  // The workers start, the module compiles and the files arrive at the same time. The witness is made while the leader
  // checks the key. `nameOfWitness` is blamed if the witness does not fit.
  private async proveWith(
    file: NativeFile,
    nameOfWitness: string,
    { signal, onProgress, singleThread }: ProverOptions,
    makeWitness: (turn: Turn, helpers: number) => Promise<Source>,
  ): Promise<NativeProof> {
    if (typeof globalThis.crypto?.getRandomValues !== "function") {
      throw new ZkpError("no_prover", NO_RANDOMNESS);
    }
    const helpers = singleThread ? 0 : this.helpers;
    const whileLoading = (fraction: number) => onProgress?.(SHARE_OF_LOADING * fraction);
    const whileProving = (fraction: number) => onProgress?.(SHARE_OF_LOADING + (1 - SHARE_OF_LOADING) * fraction);
    return this.inTurn(nameOf("key", file), signal, async (turn) => {
      const thread = turn.team.leader();
      turn.team.connect(helpers);
      const loading = turn.load({ kind: "key", file, thread, onProgress: whileLoading });
      // The witness of such a key would take long, and much memory.
      loading.catch((error: ZkpError) => (error.code === "too_large" ? turn.team.end(error) : undefined));
      // If no file shows its curve, the module of BN254 says what is wrong with them.
      const made = makeWitness(turn, helpers).finally(() => turn.team.choose(BN254));
      const [key, witness] = await both(loading, made);
      whileLoading(1);
      const prove = (remote: RemoteFile) =>
        thread.run("prove", [key.held.id, remote, helpers], { onProgress: whileProving });
      const { cacheProblem, ...proof } = await about(nameOfWitness, () => thread.offer(witness, prove));
      key.isRefuted = cacheProblem !== undefined;
      if (cacheProblem) warnOfCache(`${key.cacheName ?? CACHE_IN_MEMORY}: ${cacheProblem}`);
      return proof;
    });
  }

  /** `name` is the file that is too large if memory runs out. */
  private async inTurn<Result>(
    name: string,
    signal: AbortSignal | undefined,
    work: (turn: Turn) => Promise<Result>,
  ): Promise<Result> {
    signal?.throwIfAborted();
    let sizeBytes = 0;
    const onSize = (bytes: number) => (sizeBytes = Math.max(sizeBytes, bytes));
    const curves = new Set<CurveParameters>();
    const attempt = async (curve?: CurveParameters): Promise<Result> => {
      signal?.throwIfAborted();
      const isFresh = !this.current?.team.isAlive;
      try {
        return await this.onTeam({ signal, onSize, curves, curve }, work);
      } catch (error) {
        const { team } = this.current!;
        const other = CURVES.find((candidate) => candidate !== team.curve)!;
        if (!curve && blameOf(error).reason === "unsupported_curve" && (curves.size === 0 || curves.has(other))) {
          await team.end();
          return attempt(other);
        }
        if (!(error instanceof ZkpError && error.code === "out_of_memory")) throw error;
        if (isFresh) throw tooLarge(name, sizeBytes, error.message);
        return attempt(curve); // without the files of earlier calls
      }
    };
    const result = this.turns.run(() => attempt()).finally(() => this.whenIdle());
    return orAborted(result, signal);
  }

  private async onTeam<Result>(
    { signal, onSize, curves, curve }: Attempt,
    work: (turn: Turn) => Promise<Result>,
  ): Promise<Result> {
    clearTimeout(this.idleTimer);
    if (!this.current?.team.isAlive) {
      const team = new Team(this.host);
      this.current = { team, files: new Files(this.host, team, this.namedCaches) };
    }
    const { team, files } = this.current;
    const leases: Lease<LoadedFile>[] = [];
    const noteCurve = (shown?: CurveParameters) => {
      if (!shown) return;
      curves.add(shown);
      team.choose(shown);
      // The next attempt would repeat all that this team still did.
      if (!curve && curves.size === 1 && team.curve !== shown) void team.end(otherCurve());
    };
    if (curve) team.choose(curve);
    const load: Turn["load"] = async (request) => {
      const onCurve = (shown?: CurveParameters) => {
        noteCurve(shown);
        if (request.isAlone) team.choose(BN254);
      };
      const lease = await files.lease({ ...request, onSize, onCurve });
      noteCurve(lease.value.curve);
      leases.push(lease);
      onSize(lease.value.held.fileBytes);
      return lease.value;
    };
    const cancel = () => void team.end(new ZkpError("cancelled", "the call was cancelled"));
    signal?.addEventListener("abort", cancel);
    try {
      return await orAborted(work({ team, files, load, noteCurve }), team.signal);
    } finally {
      signal?.removeEventListener("abort", cancel);
      await files.cache.trim();
      for (const lease of leases) await lease.end();
    }
  }

  private whenIdle(): void {
    if (!this.turns.isIdle || !this.current?.team.isAlive) return;
    const { team, files } = this.current;
    // An instance never shrinks. Only its end gives back the memory of a key that is too large to stay.
    if (files.cache.freeBytes() < 0) return void team.end();
    clearTimeout(this.idleTimer);
    this.idleTimer = setTimeout(() => files.translateOftenUsed(), IDLE_AFTER_MS);
    this.idleTimer.unref?.(); // a number in browsers
  }
}
