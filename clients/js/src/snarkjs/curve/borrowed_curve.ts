// Prepares a curve of ffjavascript for the stand-in of global_curve.ts.
import type { Untyped } from "../../base/types.js";
import { foundBy, type Finder } from "./finder.js";
import type { Curve, Ffjavascript } from "./global_curve.js";

const PARTS = ["Fr", "F1", "F2", "F6", "F12", "G1", "G2", "tm"];

/** Makes the asynchronous methods of the curve, or of one of its parts, call those of `twin()`. */
function redirect(part: Untyped, twin: () => Promise<Untyped>): void {
  for (const name of [...Object.keys(part), ...Object.getOwnPropertyNames(Object.getPrototypeOf(part))]) {
    if (part[name]?.[Symbol.toStringTag] === "AsyncFunction" || name === "queueAction") {
      part[name] = async (...args: unknown[]) => (await twin())[name](...args);
    }
  }
}

/** Changes a curve for one thread so that its asynchronous methods run on `threaded()`. */
export function withThreads(curve: Untyped, threaded: () => Promise<Untyped>, cores: number): Curve {
  redirect(curve, threaded);
  for (const name of PARTS) redirect(curve[name], async () => (await threaded())[name]);
  Object.assign(curve.tm, { singleThread: false, concurrency: cores });
  return curve;
}

/**
 * Builds the curve of the copy that a bundler has included, if there is one and it works here. Without `cores`, the
 * curve never starts threads.
 */
export async function lenderOf(load: () => Promise<Finder>, cores?: number): Promise<Ffjavascript | undefined> {
  try {
    const copy = foundBy(await load());
    if (!copy?.buildBn128?.length) return undefined; // Early versions have no parameter, and always start threads.
    const curve = await copy.buildBn128(true);
    return {
      buildAtOnce: (threaded) => (cores ? withThreads(curve, threaded, cores) : curve),
      buildThreaded: () => copy.buildBn128(),
      buildSecondCurve: () => copy.buildBls12381(),
    };
  } catch {
    return undefined; // The proof that waits for this does not need the curve.
  }
}
