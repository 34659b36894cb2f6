// Borrows the arithmetic of BN254 from the application's own ffjavascript, for libraries that take our stand-in for a curve.
//
// A library reads `curve.G1` and computes at once, but ffjavascript builds its curves asynchronously. So its file runs once
// more, in a context that finishes its promises before it returns. docs/decisions/0059-the-global-curve.md has the reasons.
import { existsSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { compileFunction, createContext, runInContext } from "node:vm";

import type { Curve, Ffjavascript } from "../global_curve.js";
import type { Untyped } from "../types.js";
import { machine } from "./limits.js";
import { findPackage, optionalRequire, startingPoints } from "./packages.js";

const MAIN = join("build", "main.cjs");
const PARTS = ["Fr", "F1", "F2", "F6", "F12", "G1", "G2", "tm"];

const synchronousWebAssembly = (): object => ({
  Memory: WebAssembly.Memory,
  compile: (code: BufferSource) => new WebAssembly.Module(code),
  instantiate: (module: WebAssembly.Module, imports: WebAssembly.Imports) => new WebAssembly.Instance(module, imports),
});

/** Returns ffjavascript's curve for one thread. Its asynchronous methods would never finish. */
function buildInContext(file: string): Untyped {
  const context = createContext({ exports: {} }, { microtaskMode: "afterEvaluate" });
  // With our classes, `instanceof` works for the caller's bytes and for the results.
  const classes = { Array, ArrayBuffer, DataView, Error, Uint8Array, Uint32Array };
  const scope = { ...classes, Buffer, console, process, WebAssembly: synchronousWebAssembly() };
  const names = { ...scope, exports: context.exports, require: optionalRequire(file) };
  const options = { filename: file, parsingContext: context };
  compileFunction(readFileSync(file, "utf8"), Object.keys(names), options)(...Object.values(names));
  runInContext("exports.buildBn128(true).then((c) => (this.curve = c), (e) => (this.cause = e))", context);
  if (context.curve) return context.curve;
  throw new Error(`${file} has built no curve for globalThis.curve_bn128`, { cause: context.cause });
}

/** An array of the context has another prototype than ours, for which deepStrictEqual() would refuse a proof. */
const withOurArrays = (value: unknown): unknown => (Array.isArray(value) ? Array.from(value, withOurArrays) : value);

/** Makes the asynchronous methods of the curve, or of one of its parts, call those of `twin()`. */
function adapt(part: Untyped, twin: () => Promise<Untyped>): void {
  for (const name of [...Object.keys(part), ...Object.getOwnPropertyNames(Object.getPrototypeOf(part))]) {
    const method = part[name];
    if (method?.[Symbol.toStringTag] === "AsyncFunction" || name === "queueAction") {
      part[name] = async (...args: unknown[]) => (await twin())[name](...args);
    } else if (name === "toObject") {
      part[name] = (element: unknown) => withOurArrays(method.call(part, element));
    }
  }
}

function buildAtOnce(file: string, threaded: () => Promise<Untyped>): Curve {
  const curve = buildInContext(file);
  adapt(curve, threaded);
  for (const name of PARTS) adapt(curve[name], async () => (await threaded())[name]);
  Object.assign(curve.tm, { singleThread: false, concurrency: machine().cores });
  return curve;
}

/** Whether this engine has contexts that finish their promises before they return. */
function finishesPromises(): boolean {
  const context = createContext({}, { microtaskMode: "afterEvaluate" });
  runInContext("Promise.resolve().then(() => (this.hasFinished = true))", context);
  return context.hasFinished === true;
}

/** The copies that require() has loaded, and then those that the application or this package can import. */
function* copies(): Generator<string> {
  const ending = sep + join("ffjavascript", MAIN);
  yield* Object.keys(optionalRequire().cache ?? {}).filter((file) => file.endsWith(ending));
  for (const from of startingPoints()) {
    const found = findPackage("ffjavascript", from);
    if (found) yield join(found.folder, MAIN);
  }
}

export function findFfjavascript(): Ffjavascript | undefined {
  for (const file of copies()) {
    // Versions that do not know the variable have other curves.
    if (!existsSync(file) || !readFileSync(file, "utf8").includes("globalThis.curve_bn128")) continue;
    if (!finishesPromises()) return undefined;
    return {
      buildAtOnce: (threaded) => buildAtOnce(file, threaded),
      buildThreaded: () => optionalRequire(file)(file).buildBn128(),
    };
  }
  return undefined;
}
