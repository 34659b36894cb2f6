import type { Addon, Handle } from "./addon.js";

type Key = Handle<"key">;

/**
 * Prepares the keys that are used often, one at a time and each once. Nothing waits for that, and no file is written.
 * A preparation that has to stop begins again after as many proofs as at first. It is uniform, and has no references,
 * because the witnesses of proofs are secret.
 */
export class IdlePreparation {
  private readonly proofs = new WeakMap<Key, number>();
  private readonly done = new WeakSet<Key>();
  private running?: { key: Key; stop: Handle<"stop">; memoryBytes: number; isStopped: boolean };

  /** `freeBytes` returns how much of the memory limit the loaded files leave unused. */
  constructor(
    private readonly addon: Addon,
    private readonly freeBytes: () => number,
  ) {}

  /** Counts a proof with a key that has no cache. */
  count(key: Key, program?: Handle<"program">): void {
    const proofs = (this.proofs.get(key) ?? 0) + 1;
    this.proofs.set(key, proofs);
    if (proofs < this.addon.proofsBeforePreparing || this.running || this.done.has(key)) return;
    // The other half is for the files that are loaded meanwhile.
    const memoryBytes = Math.floor(this.freeBytes() / 2);
    if (memoryBytes >= this.addon.sizeOf(key)) void this.prepare(key, memoryBytes, program);
  }

  /** Does not wait. The preparation cannot replace a cache that the key gets after this call. */
  stop(key: Handle): void {
    if (this.running?.key !== key) return;
    this.running.isStopped = true;
    this.addon.requestStop(this.running.stop);
  }

  /** Call this after loading files, which take precedence over a preparation. */
  makeRoom(): void {
    if (this.running && this.running.memoryBytes > this.freeBytes()) this.stop(this.running.key);
  }

  private async prepare(key: Key, memoryBytes: number, program?: Handle<"program">): Promise<void> {
    let running;
    try {
      running = this.running = { key, stop: this.addon.newStop(), memoryBytes, isStopped: false };
      await this.addon.prepareInIdleTime(key, running.stop, memoryBytes, undefined, program);
    } catch {
      // Without memory or threads, the key remains as it is.
    }
    this.running = undefined;
    if (running?.isStopped) this.proofs.delete(key);
    else this.done.add(key);
  }
}
