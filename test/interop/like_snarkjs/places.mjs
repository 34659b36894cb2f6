// A copy of the client for each place where it can prove, and the circuits that the checks share.
import { strict as assert } from "node:assert";
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { mock } from "node:test";
import { pathToFileURL } from "node:url";
import { jsonIn, testdata, top } from "../../harness/files.mjs";
import { zkpProgram } from "../../harness/programs.mjs";
import { file, here, skip } from "../tools.mjs";

export const witnessData = (name) => testdata(`programs/${name}`);
export const productJson = (name) => jsonIn(testdata(name));
/** z = x * y * x + 3 */
export const product = { wasm: testdata("product.wasm"), zkey: testdata("product.zkey") };

/** Makes a copy of the client what it is if emscripten was missing when it was built. */
export function removeWasm(installed) {
  for (const name of readdirSync(join(installed, "dist"), { recursive: true })) {
    if (/zkp(-wasm|-commands|\.cjs)/.test(name)) rmSync(join(installed, "dist", name));
  }
  for (const path of ["node.js", "cjs/node.js"].map((name) => join(installed, "dist", name))) {
    writeFileSync(path, readFileSync(path, "utf8").replace("whyMissing = void 0", 'whyMissing = "no modules"'));
  }
}

async function makePlace(folder, { addon, hasWasm, hasSnarkjs, url, env = {} }, expected) {
  const installed = join(folder, "node_modules/zkp-network");
  for (const name of ["dist", "package.json"]) {
    cpSync(join(top, "clients/js", name), join(installed, name), { recursive: true });
  }
  rmSync(join(installed, "dist/zkp.node"), { force: true });
  if (addon) symlinkSync(addon, join(installed, "dist/zkp.node"));
  if (!hasWasm) removeWasm(installed);
  for (const name of hasSnarkjs ? ["snarkjs", "ffjavascript"] : []) {
    symlinkSync(join(here, "node_modules", name), join(folder, "node_modules", name));
  }
  const zkp = await import(pathToFileURL(join(installed, "dist/node.js")));
  /** Calls `body` with the client. */
  async function use(body) {
    const { env: environment, argv } = process;
    process.env = { ...environment, ...env };
    process.argv = [argv[0]]; // the client also looks for snarkjs beside the application's script
    if (url) zkp.configure({ url });
    try {
      return await body(zkp);
    } finally {
      if (url) zkp.configure({});
      Object.assign(process, { env: environment, argv });
    }
  }
  const found = await use(zkp.where);
  assert.deepEqual(found, { ...found, ...expected });
  return { folder, env, url, use };
}

export async function makePlaces(url, { hasSnarkjs, only }) {
  const addon = resolve(dirname(zkpProgram), "../lib/zkp.node");
  const env = { ZKP_PROGRAM: zkpProgram };
  if (!existsSync(addon)) skip(`like snarkjs, with the addon: there is no ${addon}`);
  const wanted = {
    native: existsSync(addon) ? [{ addon, env }, { place: "native" }] : [{ hasWasm: true, env }, { place: "wasm" }],
    wasm: [{ hasWasm: true }, { place: "wasm" }],
    server: [
      { hasWasm: true, url },
      { place: "server", url },
    ],
    nowhere: [{}, { place: "nowhere" }],
  };
  const places = {};
  for (const [name, [options, expected]] of Object.entries(wanted)) {
    if (only && !only.includes(name)) continue;
    places[name] = await makePlace(file(`like-${name}-${hasSnarkjs}`), { ...options, hasSnarkjs }, expected);
  }
  return places;
}

/** Calls `body` with the client and the name of each place. */
export async function inEach(places, body) {
  for (const [name, { use }] of Object.entries(places)) {
    await use((zkp) => body(zkp, name)).catch((error) => {
      throw new Error(`with ${name}: ${error.stack}`);
    });
  }
}

/** The arguments of each call of console[method] during `body`. */
export async function printed(method, body) {
  const printer = mock.method(console, method, () => {});
  try {
    await body();
    return printer.mock.calls.map((call) => call.arguments.join(" "));
  } finally {
    printer.mock.restore();
  }
}

export async function witnessOf(library, inputs, wasm, options) {
  const witness = { type: "mem" };
  await library.wtns.calculate(inputs, wasm, witness, options);
  return witness;
}
