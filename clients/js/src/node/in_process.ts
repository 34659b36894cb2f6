import { ZkpError } from "../errors.js";
import type { NativeFile, NativeProof, NativeProver } from "../platform.js";
import type { Addon, Handle } from "./addon.js";
import { copyIn, moveOut } from "./bytes.js";
import { Cache, type Lease } from "./cache.js";
import { anchored } from "./files.js";
import type { Limits } from "./limits.js";
import { wantedFile, wantedVerifier, type FileKind, type LoadedFile, type LoadedVerifier } from "./loaded.js";
import { logging, type Log } from "./log.js";
import { Queue } from "./queue.js";

const MOST_FILES = 128;
const MOST_VERIFIERS = { entries: 64, bytes: 64 * 2 ** 20 };

type Files<Kind extends FileKind> = Record<Kind, NativeFile>;
type Handles<Kinds extends FileKind> = { [Kind in Kinds]: Handle<Kind> };

const nameOf = (kind: FileKind, file: NativeFile): string =>
  typeof file === "string" ? file : `the ${kind === "key" ? ".zkey" : ".wasm"} in memory`;

/** Makes the error of a step name the file that it is about, once. */
async function about<Result>(name: string, step: () => Promise<Result>): Promise<Result> {
  try {
    return await step();
  } catch (error) {
    const { message } = error as Error;
    throw new ZkpError("native", message.includes(name) ? message : `${name}: ${message}`);
  }
}

/** Proves with the addon. Files are read when it is a call's turn, so a call that waits holds only its arguments. */
export class InProcess implements NativeProver {
  readonly inProcess = true;
  private readonly proofs: Queue;
  private readonly witnesses: Queue;
  private readonly verifications: Queue;
  private readonly files: Cache<LoadedFile>;
  private readonly verifiers = new Cache<LoadedVerifier>(MOST_VERIFIERS);

  constructor(
    private readonly addon: Addon,
    readonly program: string,
    limits: Limits,
  ) {
    this.proofs = new Queue("proofs", limits.proofsAtOnce);
    this.witnesses = new Queue("witnesses", limits.proofsAtOnce);
    this.verifications = new Queue("verifications", limits.verificationsAtOnce);
    this.files = new Cache({ entries: MOST_FILES, bytes: limits.cacheBytes });
  }

  fullProve(inputs: string, wasm: NativeFile, zkey: NativeFile, log: Log): Promise<NativeProof> {
    return this.run(this.proofs, { program: wasm, key: zkey }, ({ key, program }) =>
      logging(log, (safeLog) =>
        about(nameOf("program", wasm), () => this.addon.fullProve(key, program, inputs, safeLog)),
      ),
    );
  }

  prove(witness: Uint8Array, zkey: NativeFile): Promise<NativeProof> {
    return this.run(this.proofs, { key: zkey }, ({ key }) =>
      about(`the witness for ${nameOf("key", zkey)}`, async () => {
        const copy = await copyIn(this.addon, witness);
        try {
          return await this.addon.prove(key, copy);
        } finally {
          await this.addon.free(copy);
        }
      }),
    );
  }

  calculateWitness(inputs: string, wasm: NativeFile, log: Log): Promise<Uint8Array> {
    return this.run(this.witnesses, { program: wasm }, ({ program }) =>
      logging(log, (safeLog) =>
        about(nameOf("program", wasm), async () =>
          moveOut(this.addon, await this.addon.calculateWitness(program, inputs, safeLog)),
        ),
      ),
    );
  }

  verify(key: string, publicSignals: string, proof: string): Promise<boolean> {
    return this.verifications.run(() =>
      about("the verification key", async () => {
        const lease = await this.verifiers.lease(wantedVerifier(this.addon, key));
        try {
          return await this.addon.verify(lease.value.handle, publicSignals, proof);
        } finally {
          await lease.end();
          await this.verifiers.trim();
        }
      }),
    );
  }

  async release(): Promise<void> {
    await Promise.all([this.files.clear(), this.verifiers.clear()]);
  }

  // The cache is trimmed when a call has its files, and when no call is left. Between two calls, it would lose a key
  // that is too large for it, which the next one may need.
  private async run<Kind extends FileKind, Result>(
    queue: Queue,
    files: Files<Kind>,
    call: (handles: Handles<Kind>) => Promise<Result>,
  ): Promise<Result> {
    const wanted = Object.entries<NativeFile>(files).map(([kind, file]) => [kind as Kind, anchored(file)] as const);
    try {
      return await queue.run(async () => {
        const leases = await Promise.allSettled(wanted.map(([kind, file]) => this.lease(kind, file)));
        try {
          await this.files.trim();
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
    return about(nameOf(kind, file), async () => this.files.lease(await wantedFile(this.addon, kind, file)));
  }
}
