import { warnOnConsole } from "../inputs.js";

const warnings = new Set<string>();

export function warnOnce(message: string): void {
  if (!warnings.has(message)) warnOnConsole(message);
  warnings.add(message);
}

/** Gets one line of circom's log(). */
export type Log = (line: string) => void;

/** If `log` throws, it gets no more lines, and the call fails with its error. */
export async function logging<Result>(log: Log, call: (safeLog: Log) => Promise<Result>): Promise<Result> {
  const thrown: unknown[] = [];
  const result = await call((line) => {
    try {
      if (thrown.length === 0) log(line);
    } catch (error) {
      thrown.push(error);
    }
  });
  if (thrown.length > 0) throw thrown[0];
  return result;
}
