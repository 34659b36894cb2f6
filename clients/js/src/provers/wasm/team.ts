import type { CurveParameters } from "../../base/curves.js";
import type { Host, StartWorker } from "./host.js";
import { compile } from "./module.js";
import { inThisThread, Thread } from "./thread.js";

/**
 * A leader and its helpers, each started when it is first needed. They end together, and if one fails, all do: helpers
 * keep tables of the leader's keys. All have the module of one curve. Until that is chosen, they can only load and run
 * witness programs, and other calls wait.
 */
export class Team {
  private readonly life = new AbortController();
  private readonly threads = new Map<"leader" | number, Thread>();
  private connected = 0;
  private terminated?: Promise<unknown>;
  private chosen?: CurveParameters;
  private onChoice!: (curve: CurveParameters) => void;
  private readonly module = new Promise<CurveParameters>((resolve) => (this.onChoice = resolve)).then((curve) =>
    compile(this.host, curve),
  );

  constructor(
    private readonly host: Host,
    private readonly startWorker: StartWorker = host.startWorker ?? inThisThread,
  ) {
    this.module.catch(() => {}); // Each thread waits for it, but there may be none.
    this.signal.addEventListener("abort", () => {
      this.terminated = Promise.all(Array.from(this.threads.values(), (thread) => thread.terminate()));
    });
  }

  /** Aborted when the team has ended. */
  get signal(): AbortSignal {
    return this.life.signal;
  }

  get isAlive(): boolean {
    return !this.signal.aborted;
  }

  get curve(): CurveParameters | undefined {
    return this.chosen;
  }

  /** Only the first choice counts. */
  choose(curve: CurveParameters): this {
    this.onChoice((this.chosen ??= curve));
    return this;
  }

  leader(): Thread {
    return this.thread("leader");
  }

  /** A helper, if the team has any, so that a witness is made while the leader receives the key. */
  makerOfWitnesses(helpers: number): Thread {
    return this.thread(helpers > 0 ? 0 : "leader");
  }

  /** Gives the leader a channel to each of so many helpers. Their messages do not pass through this thread. */
  connect(helpers: number): void {
    for (; this.connected < helpers; ++this.connected) {
      const [leader, helper] = [this.leader(), this.thread(this.connected)];
      const { port1, port2 } = new MessageChannel();
      const end = (reason: unknown) => this.life.abort(reason);
      leader.run("addHelper", [port1], { transfer: [port1] }).catch(end);
      helper.run("help", [port2], { transfer: [port2] }).catch(end);
    }
  }

  /** Calls under way fail with the reason. */
  async end(reason?: unknown): Promise<void> {
    this.life.abort(reason);
    await this.terminated;
  }

  private thread(role: "leader" | number): Thread {
    this.signal.throwIfAborted();
    const thread = this.threads.get(role) ?? new Thread(this.startWorker, this.module, this.life);
    this.threads.set(role, thread);
    return thread;
  }
}
