import { platform } from "../base/platform.js";
import { randomKey } from "./gateway.js";

// A page or process can end while its proof is being made. So the task is remembered until its result was delivered,
// and the same call then gets the same task. The name of the entry is a hash of the request.

interface Entry {
  idempotencyKey: string;
  taskId?: string;
}

/** How long a task is remembered. Servers keep tasks longer. */
const MOST_MS = 24 * 60 * 60 * 1000;

// The entries of calls that wait now. An equal call at the same time has an entry, and a task, of its own.
const inUse = new Set<string>();

export class PendingTask {
  private constructor(
    private readonly name: string,
    private readonly entry: Entry,
  ) {}

  static async find(request: BlobPart[]): Promise<PendingTask> {
    const { memory, sha256 } = platform();
    await memory.removeOlder(MOST_MS);
    const hash = await sha256(new Blob(request));
    let name = hash;
    for (let other = 2; inUse.has(name); ++other) name = `${hash}-${other}`;
    inUse.add(name);
    const known = await memory.get(name);
    if (known !== undefined) return new PendingTask(name, JSON.parse(known));
    const task = new PendingTask(name, { idempotencyKey: randomKey() });
    await task.save();
    return task;
  }

  get idempotencyKey(): string {
    return this.entry.idempotencyKey;
  }
  get taskId(): string | undefined {
    return this.entry.taskId;
  }
  async setTask(taskId: string): Promise<void> {
    this.entry.taskId = taskId;
    await this.save();
  }
  /** The next equal call gets another task. */
  async forget(): Promise<void> {
    await platform().memory.remove(this.name);
  }
  /** The next equal call gets this task, unless it was forgotten. */
  release(): void {
    inUse.delete(this.name);
  }

  private save(): Promise<void> {
    return platform().memory.set(this.name, JSON.stringify(this.entry));
  }
}
