import { ZkpError } from "../../base/errors.js";
import type { Library, LibraryFunction } from "../../base/platform.js";
import { Queue } from "../../base/queue.js";
import { Cache, type Loaded } from "../cache.js";
import { about, MAX_VERIFIERS, sizeOfVerifier } from "../in_process.js";
import { WorkerRefused, type Host } from "./host.js";
import { transferOf } from "./messages.js";
import { Team } from "./team.js";
import { inThisThread, type Thread } from "./thread.js";

type Verifiers = Cache<Loaded & { handle: number }>;

/** The module's short calls. They have a worker of their own, so they neither wait for proofs nor end with them. */
export class WasmLibrary implements Library {
  private readonly calls = new Queue("verifications", 1);
  private current?: { team: Team; verifiers: Verifiers };

  constructor(private readonly host: Host) {}

  verify(key: string, publicSignals: string, proof: string): Promise<boolean> {
    return this.run((thread, verifiers) =>
      about("the verification key", async () => {
        const load = async () => {
          const handle = await thread.run("loadVerifier", [key]);
          return { handle, sizeBytes: () => sizeOfVerifier(key), free: () => thread.run("freeVerifier", [handle]) };
        };
        const verify = ({ handle }: { handle: number }) => thread.run("verify", [handle, publicSignals, proof]);
        return verifiers.use({ name: key, compare: () => "same", load }, verify);
      }),
    );
  }

  call(name: LibraryFunction, inputs: Uint8Array[]): Promise<Uint8Array> {
    return this.run((thread) => {
      const copies = inputs.map((input) => new Uint8Array(input));
      return thread.run("call", [name, copies], { transfer: copies.flatMap(transferOf) });
    });
  }

  release(): Promise<void> {
    return this.calls.run(async () => this.current?.team.end());
  }

  private run<Result>(work: (thread: Thread, verifiers: Verifiers) => Promise<Result>): Promise<Result> {
    const attempt = async (replacement?: Team) => {
      if (replacement || !this.current?.team.isAlive) {
        this.current = { team: replacement ?? new Team(this.host), verifiers: new Cache(MAX_VERIFIERS) };
      }
      return work(this.current.team.leader(), this.current.verifiers);
    };
    return this.calls.run(() =>
      attempt().catch((error: unknown) => {
        if (error instanceof WorkerRefused) return attempt(new Team(this.host, inThisThread));
        const isFull = error instanceof ZkpError && error.code === "out_of_memory";
        throw isFull ? new ZkpError("too_large", error.message) : error;
      }),
    );
  }
}
