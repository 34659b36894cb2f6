import { ZkpError } from "../../errors.js";
import { transferOf, type FromWorker, type Post, type RemoteFile, type ToWorker } from "../messages.js";
import { Operations } from "./operations.js";

/** So many pieces are under way while the worker copies one. */
const PIECES_AHEAD = 4;

type Piece = Extract<ToWorker, { type: "piece" }>;

/** Returns the function that takes the messages for a worker. */
export function serve(post: Post<FromWorker>): (message: ToWorker) => void {
  const operations = new Operations(post, pull);
  const waiting = new Map<number, ((piece: Piece) => void)[]>();
  let started: Promise<void>;

  async function* pull({ id: file }: RemoteFile): AsyncGenerator<Uint8Array> {
    const takers: ((piece: Piece) => void)[] = [];
    const ask = () => {
      post({ type: "pull", file });
      return new Promise<Piece>((take) => takers.push(take));
    };
    waiting.set(file, takers);
    try {
      for (const asked = Array.from({ length: PIECES_AHEAD }, ask); ; asked.push(ask())) {
        const { bytes, failure } = await asked.shift()!;
        if (failure) throw new ZkpError(failure.code, failure.message);
        if (!bytes) return;
        yield bytes;
      }
    } finally {
      waiting.delete(file);
    }
  }

  async function call(id: number, operation: string, args: unknown[]): Promise<void> {
    try {
      await started;
      const result = await Reflect.apply(operations[operation as keyof Operations], operations, args);
      post({ type: "result", id, result }, transferOf(result));
    } catch (error) {
      post({ type: "result", id, failure: operations.failureOf(error) });
    }
  }

  return (message) => {
    if (message.type === "start") started = operations.start(message.module);
    else if (message.type === "call") void call(message.id, message.operation, message.args);
    else waiting.get(message.file)?.shift()?.(message);
  };
}
