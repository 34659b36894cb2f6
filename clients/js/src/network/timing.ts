// On a network, the timing belongs to the circuit. A client can only check it.
import { ZkpError } from "../base/errors.js";
import { chosenTiming, notUniform } from "../base/timing.js";
import type { Timing, TimingOptions } from "../base/types.js";
import type { Gateway } from "./gateway.js";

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

/**
 * Returns the name under which to submit a task. For a uniform call, that is the version whose timing the server has just
 * confirmed, because a name may come to mean another version.
 */
export async function circuitForTask(
  gateway: Gateway,
  name: string,
  { timing, signal }: TimingOptions & { signal?: AbortSignal },
): Promise<string> {
  if (chosenTiming(timing) !== "uniform") return name;
  const found = await gateway.call<TimedCircuit>(circuitPath(name), { signal }).catch((error: unknown) => {
    if (!(error instanceof ZkpError && error.code === "permission_denied")) throw error;
    throw notUniform(`this API key or token may not ask for the timing of ${name}. Check it on your server, and choose no timing here`);
  });
  expectUniform(name, found);
  return found.circuit;
}
