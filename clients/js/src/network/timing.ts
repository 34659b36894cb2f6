// On a network, the timing belongs to the circuit. A client can only insist on "uniform".
import { ZkpError } from "../base/errors.js";
import { warnOnce } from "../base/log.js";
import { chosenTiming, demandsUniform, notUniform } from "../base/timing.js";
import type { TimingOptions } from "../base/types.js";

/** Returns the member `timing` of a task. With it, the gateway refuses the task unless its circuit is uniform. */
export const timingOfTask = ({ timing }: TimingOptions): "uniform" | undefined =>
  demandsUniform(chosenTiming(timing)) ? "uniform" : undefined;

/** Turns the refusal of a task's timing into the error of a call that cannot be uniform. Other errors stay as they are. */
export function explainTimingRefusal(error: unknown): unknown {
  const refusal = error instanceof ZkpError && error.status === 409 && error.errors.find(({ pointer }) => pointer === "/timing");
  if (!refusal) return error;
  const { code, message } = notUniform(refusal.detail);
  return new ZkpError(code, message, { ...error, cause: error });
}

/** The tasks of a batch come without the cause. */
const WITHOUT_CAUSE = "the time of the witness program can reveal its inputs; for a .wasm, `zkp wtns calculate` names the template";
const circuitsWarnedOf = new Set<string>();

/** Warns once for each version of a circuit. */
export function warnIfTimeVaries(
  task: { circuit: string; witness_time_varies?: boolean; witness_time_warning?: string },
  options: { onWarning?: (message: string) => void },
): void {
  if (!task.witness_time_varies || circuitsWarnedOf.has(task.circuit)) return;
  circuitsWarnedOf.add(task.circuit);
  const warning = task.witness_time_warning ?? WITHOUT_CAUSE;
  (options.onWarning ?? warnOnce)(`${task.circuit}: ${warning}`);
}
