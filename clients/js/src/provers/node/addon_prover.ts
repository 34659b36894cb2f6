import { access, constants, readFile } from "node:fs/promises";
import { dirname } from "node:path";

import { blameOf, ZkpError } from "../../base/errors.js";
import { logging, warnOnce, type Log } from "../../base/log.js";
import type { Library, LibraryFunction, NativeFile, NativePreparation, NativeProof, NativeProver } from "../../base/platform.js";
import { Queue } from "../../base/queue.js";
import { isUniform, timingOfPreparation, warnOfNewCache, warnOfUnusedCache } from "../../base/timing.js";
import type { ProverOptions, Timing } from "../../base/types.js";
import { Cache, type Lease } from "../cache.js";
import {
  withErrorContext,
  CACHE_IN_MEMORY,
  MAX_FILES,
  MAX_VERIFIERS,
  fileLabel,
  warnOfCache,
  warnOfUnusedR1cs,
  type FileKind,
} from "../in_process.js";
import type { Addon, Bytes, Handle } from "./addon.js";
import { copyIn, moveOut } from "./bytes.js";
import { absolutePath } from "./files.js";
import { IdlePreparation } from "./idle_preparation.js";
import type { Limits } from "./limits.js";
import { wantedFile, wantedVerifier, type LoadedFile, type LoadedVerifier } from "./loaded.js";

type Files = Partial<Record<FileKind, NativeFile>>;
type Handles<Given extends Files> = { [Kind in keyof Given]: Handle<Kind & FileKind> };

/** Proves with the addon. Files are read when it is a call's turn, so a call that waits holds only its arguments. */
export class AddonProver implements NativeProver, Library {
  private readonly proofs: Queue;
  private readonly witnesses: Queue;
  private readonly verifications: Queue;
  private readonly preparations = new Queue("preparations", 1);
  private readonly files: Cache<LoadedFile>;
  private readonly verifiers = new Cache<LoadedVerifier>(MAX_VERIFIERS);
  private readonly idle: IdlePreparation;
  /** A key that was prepared on request has that timing for proofs that name none. */
  private readonly keyTimings = new WeakMap<Handle<"key">, Timing>();
  private readonly checkedPrograms = new WeakSet<Handle<"program">>();

  constructor(
    private readonly addon: Addon,
    private readonly limits: Limits,
  ) {
    this.proofs = new Queue("proofs", limits.proofsAtOnce);
    this.witnesses = new Queue("witnesses", limits.proofsAtOnce);
    this.verifications = new Queue("verifications", limits.verificationsAtOnce);
    this.files = new Cache({ entries: MAX_FILES, bytes: limits.cacheBytes });
    this.idle = new IdlePreparation(addon, () => this.files.freeBytes());
  }

  fullProve(inputs: string, wasm: NativeFile, zkey: NativeFile, log: Log, options?: ProverOptions): Promise<NativeProof> {
    return this.run(this.proofs, { program: wasm, key: zkey }, async ({ key, program }) => {
      options?.signal?.throwIfAborted();
      const timing = this.timingFor(zkey, key, options);
      try {
        const proof = await logging(log, (safeLog) =>
          withErrorContext(fileLabel("program", wasm), () =>
            this.addon.fullProve(key, program, inputs, safeLog, timing, options?.reduceInputs),
          ),
        );
        return this.proved(key, proof, program);
      } finally {
        // The check comes last, because the proof may have taken the unrolled program from the key's cache.
        if (isUniform(timing)) await this.checkProgram(wasm, program);
      }
    });
  }

  prove(witness: Uint8Array, zkey: NativeFile, options?: ProverOptions): Promise<NativeProof> {
    return this.run(this.proofs, { key: zkey }, ({ key }) => {
      options?.signal?.throwIfAborted();
      return withErrorContext(`the witness for ${fileLabel("key", zkey)}`, async () => {
        const copy = await copyIn(this.addon, witness);
        try {
          return this.proved(key, await this.addon.prove(key, copy, this.timingFor(zkey, key, options)));
        } finally {
          await this.addon.free(copy);
        }
      });
    });
  }

  calculateWitness(inputs: string, wasm: NativeFile, log: Log, { timing, reduceInputs }: ProverOptions = {}): Promise<Uint8Array> {
    return this.run(this.witnesses, { program: wasm }, async ({ program }) => {
      try {
        return await logging(log, (safeLog) =>
          withErrorContext(fileLabel("program", wasm), async () =>
            moveOut(this.addon, await this.addon.calculateWitness(program, inputs, safeLog, timing, reduceInputs)),
          ),
        );
      } finally {
        // An earlier check may have accepted the unrolled program from a key's cache, which serves only proofs.
        if (isUniform(timing)) await this.checkProgram(wasm, program, { again: true });
      }
    });
  }

  verify(key: string, publicSignals: string, proof: string): Promise<boolean> {
    const verify = async ({ handle }: LoadedVerifier) => this.addon.verify(handle, publicSignals, proof);
    return this.verifications.run(() =>
      withErrorContext("the verification key", () => this.verifiers.use(wantedVerifier(this.addon, key), verify)),
    );
  }

  call(name: LibraryFunction, inputs: Uint8Array[]): Promise<Uint8Array> {
    return this.verifications.run(async () => {
      const copies: Bytes[] = [];
      try {
        for (const input of inputs) copies.push(await copyIn(this.addon, input));
        return await moveOut(this.addon, await this.addon[name](...copies));
      } catch (error) {
        throw new ZkpError("native", (error as Error).message, blameOf(error));
      } finally {
        for (const copy of copies) await this.addon.free(copy);
      }
    });
  }

  prepare(zkey: NativeFile, preparation: NativePreparation): Promise<number | undefined> {
    const { wasm } = preparation;
    const [r1cs, cache] = [absolutePath(preparation.r1cs), absolutePath(preparation.cache)];
    const absolute = { ...preparation, r1cs, saveTo: absolutePath(preparation.saveTo) };
    const files: { key: NativeFile; program?: NativeFile } = { key: zkey, program: wasm };
    return this.run(this.preparations, files, async (handles) => {
      const timing = timingOfPreparation(preparation);
      let saving;
      if (cache === undefined) saving = await this.makeCache(fileLabel("key", zkey), handles, { ...absolute, timing });
      else await this.useCache(handles.key, cache, preparation);
      if (cache === undefined && isUniform(timing) && handles.program) await this.checkProgram(wasm!, handles.program);
      return saving;
    });
  }

  async release(): Promise<void> {
    await Promise.all([this.files.clear(), this.verifiers.clear()]);
  }

  /** Returns the fraction of a proof's time that the references save. Error messages call the key `name`. */
  private async makeCache(
    name: string,
    { key, program }: { key: Handle<"key">; program?: Handle<"program"> },
    preparation: NativePreparation & { timing: Timing },
  ): Promise<number> {
    const { r1cs, saveTo, timing, signal, onProgress, memoryBytes = this.limits.cacheBytes } = preparation;
    // A folder that cannot be written is reported before the work.
    if (saveTo !== undefined) await withErrorContext(saveTo, () => access(dirname(saveTo), constants.W_OK));
    const report = (percent: string) => signal?.aborted || onProgress?.(Number(percent) / 100);
    const stop = this.addon.newStop();
    const requestStop = () => this.addon.requestStop(stop);
    const constraints = r1cs === undefined ? undefined : await this.copyConstraints(r1cs);
    const references: Bytes[] = [];
    let saving;
    try {
      for (const bytes of preparation.references ?? []) {
        references.push(await copyIn(this.addon, bytes));
      }
      signal?.throwIfAborted();
      signal?.addEventListener("abort", requestStop);
      this.idle.stop(key);
      const prepare = (onPercent: Log) =>
        this.addon.prepare(key, stop, memoryBytes, constraints, program, references, onPercent, timing, preparation.reduceInputs);
      saving = await logging(report, (safeReport) => withErrorContext(name, () => prepare(safeReport)));
    } finally {
      signal?.removeEventListener("abort", requestStop);
      for (const copy of [constraints, ...references]) if (copy) await this.addon.free(copy);
    }
    this.keyTimings.set(key, timing);
    signal?.throwIfAborted();
    if (saveTo !== undefined) await withErrorContext(saveTo, () => this.addon.saveCache(key, saveTo));
    warnOfNewCache(timing);
    warnOfUnusedR1cs(name, this.addon.neededMib(key));
    return saving;
  }

  private async useCache(key: Handle<"key">, cache: NativeFile, { signal, onProgress }: NativePreparation): Promise<void> {
    const file = typeof cache === "string" ? cache : await copyIn(this.addon, cache);
    try {
      signal?.throwIfAborted();
      this.idle.stop(key);
      const name = typeof cache === "string" ? cache : CACHE_IN_MEMORY;
      await withErrorContext(name, () => this.addon.useCache(key, file), "cache");
    } finally {
      if (typeof file !== "string") await this.addon.free(file);
    }
    if (!signal?.aborted) onProgress?.(1);
  }

  private copyConstraints(r1cs: NativeFile): Promise<Bytes> {
    if (typeof r1cs !== "string") return withErrorContext("the .r1cs in memory", () => copyIn(this.addon, r1cs));
    return withErrorContext(r1cs, async () => copyIn(this.addon, await readFile(r1cs)), "r1cs");
  }

  /** Returns the timing of a proof with this key, and warns if the key's cache does not serve it. */
  private timingFor(file: NativeFile, key: Handle<"key">, options?: ProverOptions): Timing {
    const timing = options?.timing ?? this.keyTimings.get(key) ?? "uniform";
    warnOfUnusedCache(fileLabel("key", file), timing, this.addon.cacheTiming(key) || undefined);
    return timing;
  }

  /** Warns if the program's time can depend on its inputs even in uniform calls. */
  private async checkProgram(file: NativeFile, program: Handle<"program">, { again = false } = {}): Promise<void> {
    if (!again && this.checkedPrograms.has(program)) return;
    const name = fileLabel("program", file);
    const warning = await withErrorContext(name, async () => moveOut(this.addon, await this.addon.timingWarning(program)));
    this.checkedPrograms.add(program);
    if (warning.length > 0) warnOnce(`${name}: ${new TextDecoder().decode(warning)}`);
  }

  private proved(key: Handle<"key">, proof: NativeProof, program?: Handle<"program">): NativeProof {
    const cache = this.addon.checkCache(key);
    if (typeof cache !== "boolean") warnOfCache(cache.message);
    // A preparation that was asked for may make a better cache, which must not be replaced.
    if (cache !== true && this.limits.autoPrepare && this.preparations.isIdle) this.idle.count(key, program);
    const safety = this.addon.checkSafety(key);
    return safety === true ? proof : { ...proof, flaws: safety.message };
  }

  // The cache is trimmed when a call has its files, and when no call is left. Between two calls, it would lose a key
  // that is too large for it, which the next one may need.
  private async run<Given extends Files, Result>(
    queue: Queue,
    files: Given,
    call: (handles: Handles<Given>) => Promise<Result>,
  ): Promise<Result> {
    const wanted = Object.entries(files)
      .filter(([, file]) => file !== undefined)
      .map(([kind, file]) => [kind as FileKind, absolutePath<NativeFile>(file)] as const);
    try {
      return await queue.run(async () => {
        const leases = await Promise.allSettled(wanted.map(([kind, file]) => this.lease(kind, file)));
        try {
          await this.files.trim();
          this.idle.makeRoom();
          const handles = leases.map((lease, index) => {
            if (lease.status === "rejected") throw lease.reason;
            return [wanted[index][0], lease.value.value.handle];
          });
          return await call(Object.fromEntries(handles));
        } finally {
          for (const lease of leases) if (lease.status === "fulfilled") await lease.value.end();
        }
      });
    } finally {
      if (this.proofs.isIdle && this.witnesses.isIdle) await this.files.trim();
    }
  }

  private lease(kind: FileKind, file: NativeFile): Promise<Lease<LoadedFile>> {
    return withErrorContext(fileLabel(kind, file), async () => {
      const wanted = await wantedFile(this.addon, kind, file);
      const load = async (): Promise<LoadedFile> => {
        const loaded = await wanted.load();
        const free = () => {
          this.idle.stop(loaded.handle);
          return loaded.free();
        };
        return { ...loaded, free };
      };
      return this.files.lease({ ...wanted, load });
    });
  }
}
