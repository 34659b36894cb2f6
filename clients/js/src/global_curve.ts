// globalThis.curve_bn128. Applications call its terminate() after a proof, to end the threads of snarkjs.
//
// The variable belongs to ffjavascript, of which other libraries bring their own copies. A copy sets it to null when it is
// loaded, and keeps its curve there. Libraries compute with any value but null. So the variable shows:
//
// 1. the real curve, if there is one;
// 2. else null, before the first proof and after terminate(), as with snarkjs;
// 3. else the stand-in, which borrows its arithmetic from an installed ffjavascript when a library first uses it;
// 4. but null if a library has loaded ffjavascript and there is no copy to borrow from, as in a page.
import { needsSnarkjs } from "./errors.js";
import { FIELD_ORDER, SCALAR_ORDER } from "./field.js";
import { F1, Fr, type Field } from "./montgomery.js";
import { platform } from "./platform.js";

export interface Curve {
  name: string;
  q: bigint;
  r: bigint;
  Fr: Field;
  F1: Field;
  terminate(): Promise<void>;
}

/** An installed copy of ffjavascript. */
export interface Ffjavascript {
  /** Builds a curve before it returns, and starts no threads. The curve's asynchronous methods run on `threaded()`. */
  buildAtOnce(threaded: () => Promise<Curve>): Curve;
  /** ffjavascript's buildBn128(), which reads the variable before it returns, and later writes its curve there. */
  buildThreaded(): Promise<Curve>;
}

interface State {
  real?: Curve;
  hasFfjavascript: boolean;
  isInUse: boolean;
  releases: Set<() => Promise<void>>;
  releaseTimer?: ReturnType<typeof setTimeout>;
  /** The real curve that the stand-in is waiting for. */
  starting?: Promise<Curve>;
}

// Libraries call terminate() after each proof. Their next proof should not have to load its key again.
const RELEASE_AFTER_MS = 10_000;
const NAME = "curve_bn128";
const BORROWED_MEMBERS = [
  ...["Fr", "F1", "F2", "F6", "F12", "G1", "G2", "Gt", "tm", "prePSize", "preQSize", "array2buffer", "buffer2array"],
  ...["pairing", "pairingEq", "prepareG1", "prepareG2", "millerLoop", "finalExponentiation"],
];
const globals = globalThis as { [NAME]?: Curve | null; [shared: symbol]: State | undefined };

// An application can load this package twice, with import and with require().
const state = (globals[Symbol.for("zkp-network curve 1")] ??= {
  hasFfjavascript: NAME in globals,
  isInUse: false,
  releases: new Set(),
} as State);

let findFfjavascript: (() => Ffjavascript | undefined) | undefined;
let lender: Ffjavascript | undefined;
let borrowed: Curve | undefined;

/** Tells the stand-in how to find a copy of ffjavascript. Only Node can. */
export function useFfjavascript(find: () => Ffjavascript | undefined): void {
  findFfjavascript = find;
}

const findLender = (): Ffjavascript | undefined => (lender ??= findFfjavascript?.());
const isWatched = (): boolean => Object.getOwnPropertyDescriptor(globals, NAME)?.get !== undefined;

/** The curve that a copy of ffjavascript has built, until it is terminated. */
export const realCurve = (): Curve | undefined => (isWatched() ? state.real : globals[NAME] || undefined);

async function threaded(): Promise<Curve> {
  const { isInUse } = state;
  state.isInUse = false; // ffjavascript would return the stand-in instead of building a curve
  try {
    return realCurve() ?? (state.starting ??= lender!.buildThreaded().finally(() => (state.starting = undefined)));
  } finally {
    state.isInUse = isInUse;
  }
}

async function terminate(): Promise<void> {
  state.isInUse = false;
  clearTimeout(state.releaseTimer);
  const releaseAll = () => Promise.allSettled(Array.from(state.releases, (release) => release()));
  state.releaseTimer = setTimeout(releaseAll, RELEASE_AFTER_MS);
  state.releaseTimer.unref?.(); // a number in browsers
  if (state.starting) await Promise.allSettled([state.starting]);
  await realCurve()?.terminate();
}

function memberOfCurve(name: string): unknown {
  borrowed ??= findLender()?.buildAtOnce(threaded);
  const curve = borrowed ?? { Fr, F1 };
  if (!borrowed && !(name in curve)) throw needsSnarkjs(`${name} of a curve`);
  return Reflect.get(curve, name);
}

/**
 * BN254. Without ffjavascript, it has only its prime fields. Its terminate() frees the loaded circuits, unless a proof
 * follows soon.
 */
export const standIn = { name: "bn128", q: FIELD_ORDER, r: SCALAR_ORDER, terminate } as Curve;
for (const name of BORROWED_MEMBERS) {
  const enumerable = name === "Fr" || name === "F1"; // reading the others may throw
  Object.defineProperty(standIn, name, { get: () => memberOfCurve(name), enumerable });
}

function get(): Curve | null {
  if (state.real || !state.isInUse) return state.real ?? null;
  return !state.hasFfjavascript || findLender() ? standIn : null;
}

function set(curve: Curve | null): void {
  if (curve === standIn) return;
  if (state.real) state.isInUse = false; // it is being terminated
  state.real = curve || undefined;
  state.hasFfjavascript = true;
}

async function release(): Promise<void> {
  const holders = new Set([await platform().findNative(), await platform().findLibrary()]);
  for (const holder of holders) await holder?.release();
}

/** From now on, globalThis.curve_bn128.terminate() works. */
export function offerCurve(): void {
  state.isInUse = true;
  clearTimeout(state.releaseTimer);
  state.releases.add(release);
  if (isWatched()) return;
  state.real = realCurve();
  state.hasFfjavascript ||= NAME in globals;
  Reflect.defineProperty(globals, NAME, { get, set, configurable: true, enumerable: true });
}

/** Loading snarkjs would drop the curve of another library, whose threads could then never be ended. */
export async function keepingRealCurve<Module>(load: () => Promise<Module>): Promise<Module> {
  const curve = realCurve();
  const module = await load();
  if (curve && !realCurve()) globals[NAME] = curve;
  return module;
}
