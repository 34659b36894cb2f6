// On a network, the timing belongs to the circuit. A client can only insist on "uniform".
import { ZkpError } from "../base/errors.js";
import { warnOnce } from "../base/log.js";
import { chosenTiming, notUniform } from "../base/timing.js";
import type { Timing, TimingOptions } from "../base/types.js";

export interface TimedCircuit {
  /** The version, such as `vote@1`. */
  circuit: string;
  /** A gateway that does not know timings leaves this out. */
  timing?: Timing;
}

export const circuitPath = (name: string): string => `/api/v1/circuits/${encodeURIComponent(name)}`;

export function expectUniform(name: string, { timing }: TimedCircuit): void {
  if (timing === "uniform") return;
  throw notUniform(
    timing
      ? `the server has ${name} with the timing "${timing}". Register it again with "uniform"`
      : `the server does not confirm it for ${name}`,
  );
}

/** Returns the member `timing` of a task. With it, the gateway refuses the task unless its circuit is uniform. */
export const timingOfTask = ({ timing }: TimingOptions): "uniform" | undefined =>
  chosenTiming(timing) === "uniform" ? "uniform" : undefined;

/** Turns the refusal of a task's timing into the error of a call that cannot be uniform. Other errors stay as they are. */
export function explainTimingRefusal(error: unknown): unknown {
  if (!(error instanceof ZkpError) || (error.status !== 409 && error.status !== 422)) return error;
  const refusal = error.errors.find(({ pointer }) => pointer === "/timing");
  if (!refusal) return error;
  const why = error.status === 409 ? refusal.detail : "gateways up to release 4 do not know it: upgrade the network";
  const { code, message } = notUniform(why);
  return new ZkpError(code, message, { ...error, cause: error });
}

const circuitsWarnedOf = new Set<string>();

/** Warns once for each version of a circuit. */
export function warnOfVaryingTime(circuit: string, onWarning: (message: string) => void = warnOnce): void {
  if (circuitsWarnedOf.has(circuit)) return;
  circuitsWarnedOf.add(circuit);
  onWarning(`${circuit}: the time of the witness program can reveal its inputs even with the timing "uniform"`);
}
