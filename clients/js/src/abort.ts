/** Rejects with the signal's reason when it is aborted. `promise` goes on. */
export function orAborted<Result>(promise: Promise<Result>, signal?: AbortSignal | null): Promise<Result> {
  if (!signal) return promise;
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const stop = () => reject(signal.reason);
    signal.addEventListener("abort", stop, { once: true });
    promise.then(resolve, reject).finally(() => signal.removeEventListener("abort", stop));
  });
}
