import { ZkpError } from "./errors.js";

export const MAX_WAITING = 100_000;

interface Waiting {
  start(): void;
  next?: Waiting;
}

/** Runs calls in the order of their arrival, at most `atOnce` at a time. */
export class Queue {
  private running = 0;
  private waiting = 0;
  private first?: Waiting;
  private last?: Waiting;

  /** `what` names the calls in errors, such as "proofs". */
  constructor(
    private readonly what: string,
    private readonly atOnce: number,
  ) {}

  get isIdle(): boolean {
    return this.running === 0;
  }

  async run<Result>(call: () => Promise<Result>): Promise<Result> {
    if (this.running < this.atOnce) this.running += 1;
    else await this.turn();
    try {
      return await call();
    } finally {
      this.handOver();
    }
  }

  private turn(): Promise<void> {
    if (this.waiting === MAX_WAITING) {
      const message = `${MAX_WAITING} ${this.what} are waiting, which is the limit: await some before you start more`;
      throw new ZkpError("queue_full", message);
    }
    this.waiting += 1;
    return new Promise((start) => {
      const added = { start };
      if (this.last) this.last.next = added;
      else this.first = added;
      this.last = added;
    });
  }

  private handOver(): void {
    const next = this.first;
    if (!next) {
      this.running -= 1;
      return;
    }
    this.first = next.next;
    if (!this.first) this.last = undefined;
    this.waiting -= 1;
    next.start();
  }
}

/**
 * Visits the items in their order, some at a time. The first failure aborts the signal that `visit` gets, and is thrown
 * when all visits have ended.
 */
export async function forEach<Item>(
  items: Item[],
  { atOnce, signal }: { atOnce: number; signal?: AbortSignal },
  visit: (item: Item, signal: AbortSignal) => Promise<void>,
): Promise<void> {
  signal?.throwIfAborted();
  const stop = new AbortController();
  const cancel = () => stop.abort(signal!.reason);
  signal?.addEventListener("abort", cancel);
  let next = 0;
  const work = async () => {
    while (next < items.length && !stop.signal.aborted) await visit(items[next++], stop.signal);
  };
  await Promise.all(Array.from({ length: atOnce }, () => work().catch((error: unknown) => stop.abort(error))));
  signal?.removeEventListener("abort", cancel);
  stop.signal.throwIfAborted();
}
