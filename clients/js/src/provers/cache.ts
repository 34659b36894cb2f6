/** Something that is costly to load, and that holds memory which the garbage collector does not see. */
export interface Loaded {
  /** May grow. */
  sizeBytes(): number;
  free(): Promise<unknown>;
}

/** Says what to look for, and how to load it if it is not there. */
export interface Wanted<Value> {
  name: string;
  /** Tells apart the values of one name. One that is "outdated" is of no use to anybody. */
  compare(value: Value): "same" | "other" | "outdated" | Promise<"same" | "other">;
  load(): Promise<Value>;
}

/** `value` is not freed before end() is called. */
export interface Lease<Value> {
  value: Value;
  end(): Promise<void>;
}

interface Entry<Value> {
  name: string;
  loading: Promise<Value>;
  value?: Value;
  users: number;
  usedAt: number;
}

/** Keeps what was used last. It exceeds its limits by what is leased, and until trim() is called. */
export class Cache<Value extends Loaded> {
  // An entry that has left this set is freed by its last user.
  private readonly entries = new Set<Entry<Value>>();
  private clock = 0;

  constructor(private readonly limits: { bytes: number; entries: number }) {}

  /** Calls that want the same share one load. A load that fails is forgotten. */
  async lease({ name, compare, load }: Wanted<Value>): Promise<Lease<Value>> {
    // The loop also sees the entries that other calls add while this one waits.
    for (const entry of this.entries) {
      if (entry.name !== name) continue;
      entry.users += 1;
      let found;
      try {
        const value = await entry.loading.catch(() => undefined);
        found = value && (await compare(value));
        if (found === "same") return this.leaseOf(entry, value!);
        if (found === "outdated") this.entries.delete(entry);
      } finally {
        if (found !== "same") await this.leave(entry);
      }
    }
    const entry: Entry<Value> = { name, loading: load(), users: 1, usedAt: 0 };
    this.entries.add(entry);
    try {
      entry.value = await entry.loading;
    } catch (error) {
      this.entries.delete(entry);
      throw error;
    }
    return this.leaseOf(entry, entry.value);
  }

  /** Leases a value while `work` runs, and then trims the cache. */
  async use<Result>(wanted: Wanted<Value>, work: (value: Value) => Promise<Result>): Promise<Result> {
    const lease = await this.lease(wanted);
    return work(lease.value).finally(() => lease.end().then(() => this.trim()));
  }

  /** Negative if the limit is exceeded. */
  freeBytes(): number {
    return [...this.entries].reduce((free, { value }) => free - (value?.sizeBytes() ?? 0), this.limits.bytes);
  }

  /** Keeps the most recent values that fit. So one that is larger than the cache displaces no other. */
  async trim(): Promise<void> {
    const room = { ...this.limits };
    const unwanted: Entry<Value>[] = [];
    for (const entry of [...this.entries].sort((a, b) => b.usedAt - a.usedAt)) {
      const size = entry.value?.sizeBytes() ?? 0;
      if (room.entries > 0 && size <= room.bytes) {
        room.entries -= 1;
        room.bytes -= size;
      } else if (entry.users === 0) {
        unwanted.push(entry);
      }
    }
    await this.remove(unwanted);
  }

  /** What is leased is freed when its lease ends. */
  clear(): Promise<void> {
    return this.remove([...this.entries]);
  }

  private async remove(entries: Entry<Value>[]): Promise<void> {
    for (const entry of entries) this.entries.delete(entry);
    for (const entry of entries.filter(({ users }) => users === 0)) await entry.value?.free();
  }

  private leaseOf(entry: Entry<Value>, value: Value): Lease<Value> {
    entry.usedAt = ++this.clock;
    return { value, end: () => this.leave(entry) };
  }

  private async leave(entry: Entry<Value>): Promise<void> {
    entry.users -= 1;
    if (entry.users === 0 && !this.entries.has(entry)) await entry.value?.free();
  }
}
