// globalThis.curve_bn128. Applications call its terminate() after a proof, to end the threads of snarkjs.
//
// The variable belongs to ffjavascript, of which other libraries bring their own copies. A copy sets it to null when it is
// loaded, keeps its curve there, and takes any truthy value for that curve. So the variable shows:
//
// 1. the real curve, if there is one;
// 2. else null, before the first proof and after terminate(), as with snarkjs;
// 3. else a stand-in, as long as no ffjavascript is loaded;
// 4. else `false`. Only a primitive is falsy and can have a method, so Boolean.prototype gets a hidden terminate().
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

interface State {
  real?: Curve;
  hasFfjavascript: boolean;
  isInUse: boolean;
  releases: Set<() => Promise<void>>;
  releaseTimer?: ReturnType<typeof setTimeout>;
}

// Libraries call terminate() after each proof. Their next proof should not have to load its key again.
const RELEASE_AFTER_MS = 10_000;
const NAME = "curve_bn128";
const globals = globalThis as { [NAME]?: Curve | null | false; [shared: symbol]: State | undefined };

// An application can load this package twice, with import and with require().
const state = (globals[Symbol.for("zkp-network curve 1")] ??= {
  hasFfjavascript: NAME in globals,
  isInUse: false,
  releases: new Set(),
} as State);

const isWatched = (): boolean => Object.getOwnPropertyDescriptor(globals, NAME)?.get !== undefined;

/** The curve that a copy of ffjavascript has built, until it is terminated. */
export const realCurve = (): Curve | undefined => (isWatched() ? state.real : globals[NAME] || undefined);

async function terminate(): Promise<void> {
  state.isInUse = false;
  clearTimeout(state.releaseTimer);
  const releaseAll = () => Promise.allSettled(Array.from(state.releases, (release) => release()));
  state.releaseTimer = setTimeout(releaseAll, RELEASE_AFTER_MS);
  state.releaseTimer.unref?.(); // a number in browsers
  await realCurve()?.terminate();
}

/** BN254 with its prime fields only. Its terminate() frees the loaded circuits, unless a proof follows soon. */
export const standIn: Curve = { name: "bn128", q: FIELD_ORDER, r: SCALAR_ORDER, Fr, F1, terminate };
for (const member of ["F2", "F6", "F12", "G1", "G2", "Gt", "pairing", "pairingEq"]) {
  Object.defineProperty(standIn, member, {
    get() {
      throw needsSnarkjs(`${member} of a curve`);
    },
  });
}

function get(): Curve | null | false {
  if (state.real || !state.isInUse) return state.real ?? null;
  if (!state.hasFfjavascript) return standIn;
  Reflect.defineProperty(Boolean.prototype, "terminate", { value: terminate, configurable: true, writable: true });
  return false;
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
