// The real snarkjs, for what this package lacks. It is loaded when it is first needed.
import { needsSnarkjs } from "./errors.js";
import { keepingRealCurve } from "./global_curve.js";
import { platform } from "./platform.js";

export type Snarkjs = Record<string, Record<string, <Result>(...args: unknown[]) => Promise<Result>>>;

let found: Promise<Snarkjs | undefined> | undefined;

export function findSnarkjs(): Promise<Snarkjs | undefined> {
  // An alias can make this package its own snarkjs.
  found ??= keepingRealCurve(platform().findSnarkjs).then((module) => (module?.zkpNetwork ? undefined : module));
  return found;
}

/** `what` needs it, says the error. */
export async function loadSnarkjs(what: string): Promise<Snarkjs> {
  const module = await findSnarkjs();
  if (module) return module;
  throw needsSnarkjs(what);
}
