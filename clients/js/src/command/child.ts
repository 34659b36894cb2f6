import { spawn } from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";
import { createInterface } from "node:readline";

const SIGNALS: NodeJS.Signals[] = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"];

/** An exit status, or the signal that has ended a process. */
export type Ending = number | NodeJS.Signals;

/** Runs a program with the streams and signals of this process. `onError` gets the lines of its standard error instead. */
export async function run(program: string, args: string[], onError?: (line: string) => void): Promise<Ending> {
  const pass = (signal: NodeJS.Signals): boolean => child.kill(signal);
  for (const signal of SIGNALS) process.on(signal, pass);
  const child = spawn(program, args, { stdio: ["inherit", "inherit", onError ? "pipe" : "inherit"] });
  if (onError) createInterface({ input: child.stderr! }).on("line", onError);
  try {
    const [status, signal] = await once(child, "close");
    return signal ?? status;
  } finally {
    for (const signal of SIGNALS) process.off(signal, pass);
  }
}

/** Ends this process in the same way. */
export function endAs(ending: Ending): void {
  // Node survives some signals, such as SIGPIPE. Then it ends with the status that a shell would report.
  process.exitCode = typeof ending === "number" ? ending : 128 + constants.signals[ending];
  if (typeof ending === "string") process.kill(process.pid, ending);
}
