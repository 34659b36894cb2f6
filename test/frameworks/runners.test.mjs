// Test suites that were written for snarkjs pass in Jest and Vitest, and compile with TypeScript.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { top } from "../harness/files.mjs";
import { installApplication, isReal, onlyOurs } from "./application.mjs";
import { recipeFiles } from "./manual.mjs";

const NAMESPACES = `{
  groth16: ["fullProve", "prove", "verify", "exportSolidityCallData"], plonk: ["setup", "fullProve", "verify"],
  fflonk: ["setup", "fullProve", "verify"], powersOfTau: ["newAccumulator", "verify"], r1cs: ["info"],
  wtns: ["calculate", "check"], zKey: ["newZKey", "exportVerificationKey"], curves: ["getCurveFromName"],
}`;
const forEachFunction = (body) => `
  for (const [namespace, names] of Object.entries(${NAMESPACES})) {
    test.each(names)(namespace + ".%s", async (name) => {
      ${body}.mockResolvedValue(7);
      expect(await snarkjs[namespace][name]()).toBe(7);
    });
  }`;
const REQUIRE = 'const snarkjs = require("snarkjs");';
const IMPORT = 'import * as snarkjs from "snarkjs";';
const mocks = (load, runner) => `${load} ${runner}.mock("snarkjs"); ${forEachFunction("snarkjs[namespace][name]")}`;
const spies = (load, runner) => `${load} ${forEachFunction(`${runner}.spyOn(snarkjs[namespace], name)`)}`;

const REPLACED = `${REQUIRE}
  test("a namespace can be replaced", () => {
    jest.replaceProperty(snarkjs, "groth16", { verify: () => 7 });
    expect(require("snarkjs").groth16.verify()).toBe(7);
  });`;

const MESSAGES = `${REQUIRE}
  const calls = {
    calculate: (inputs, circuit) => snarkjs.wtns.calculate(inputs, circuit + ".wasm", { type: "mem" }),
    debug: (inputs, circuit) => snarkjs.wtns.debug(inputs, circuit + ".wasm", "debug.wtns", "product.sym", {}),
    fullProve: (inputs, circuit) => snarkjs.groth16.fullProve(inputs, circuit + ".wasm", circuit + ".zkey"),
  };
  for (const [name, call] of Object.entries(calls)) {
    test.each([
      ["Assert Failed", { factors: [1, 15] }, "factors"],
      ["Not all inputs have been set", { x: 3 }, "product"],
      ["Not enough values for input signal", { x: [], y: 5 }, "product"],
      ["Too many values for input signal", { x: [3, 4], y: 5 }, "product"],
    ])(name + ": %s", (words, inputs, circuit) => expect(call(inputs, circuit)).rejects.toThrow(words), 600_000);
  }`;

const WITH_CIRCOMLIBJS = `${REQUIRE}
  const { buildPoseidon } = require("circomlibjs");
  afterAll(() => globalThis.curve_bn128.terminate(), 600_000);
  test("the curve computes, and can be terminated", async () => {
    await buildPoseidon();
    await snarkjs.groth16.fullProve({ x: 3, y: 5 }, "product.wasm", "product.zkey");
    const { G1, G2, pairingEq } = globalThis.curve_bn128;
    expect(await pairingEq(G1.g, G2.g, G1.neg(G1.g), G2.g)).toBe(true);
  }, 600_000);`;

const IN_JSDOM = `${REQUIRE}
  const { readFileSync } = require("fs");
  const { gzipSync } = require("zlib");
  test("files in memory, with and without gzip", async () => {
    const [wasm, zkey] = ["product.wasm", "product.zkey"].map((name) => new Uint8Array(readFileSync(name)));
    const witness = { type: "mem" };
    await snarkjs.wtns.calculate({ x: 3, y: 5 }, wasm, witness);
    const { proof, publicSignals } = await snarkjs.groth16.prove(new Uint8Array(gzipSync(zkey)), witness);
    expect(await snarkjs.groth16.verify(await snarkjs.zKey.exportVerificationKey(zkey), publicSignals, proof)).toBe(true);
    expect((await snarkjs.where()).place).toBe(process.env.ZKP_WASM ? "wasm" : "native");
    expect(globalThis.TextEncoder).toBeUndefined();
  }, 600_000);`;

const TYPED = `import { groth16, plonk } from "snarkjs";
  export async function run(): Promise<boolean> {
    await plonk.fullProve({ x: 3 }, "a.wasm", "a.zkey", null);
    const { proof, publicSignals } = await groth16.fullProve({ x: 3 }, "a.wasm", "a.zkey", null);
    return groth16.verify({}, publicSignals, proof, null);
  }`;

const FORCE_EXIT = isReal ? "--forceExit" : ""; // snarkjs' threads keep Jest alive
const WASM_TOO = (command) => `${command}\nZKP_WASM=true ${command}`;

test("Jest 30, Vitest and TypeScript", async (t) => {
  const project = await installApplication(t, "node");
  for (const name of ["factors.wasm", "factors.zkey"]) cpSync(join(top, "docs/site/example", name), project.path(name));
  cpSync(join(top, "test/data/product.sym"), project.path("product.sym"));
  project.write({
    ...recipeFiles("proof.test.js", "mock.test.mjs"),
    "mocks.test.js": mocks(REQUIRE, "jest"),
    "spies.test.js": spies(REQUIRE, "jest"),
    "replaced.test.js": REPLACED,
    "messages.test.js": MESSAGES,
    "circomlibjs.test.js": WITH_CIRCOMLIBJS,
    "jsdom.test.js": IN_JSDOM,
    "mocks.test.mjs": mocks(IMPORT, "vi"),
    "spies.test.mjs": spies(IMPORT, "vi"),
    "typed.ts": TYPED,
  });
  const jest = (words) => `npx jest ${FORCE_EXIT} --runInBand --runTestsByPath ${words}`;
  const vitest = (words) => `npx vitest run --globals ${words}`;
  const check = (name, commands, options = {}) => t.test(name, options, () => project.run(commands));

  await check("Jest proves", jest("proof.test.js"));
  await check("Jest with circomlibjs", jest("circomlibjs.test.js"));
  await check("jest.mock", jest("mocks.test.js"));
  await check("jest.replaceProperty", jest("replaced.test.js"));
  await check("jest.spyOn", jest("spies.test.js"), onlyOurs); // the namespaces of snarkjs are frozen
  await check("errors have the words of snarkjs", jest("messages.test.js"));
  await check("Jest with jsdom", WASM_TOO(jest("proof.test.js jsdom.test.js mocks.test.js --env jsdom")), onlyOurs);
  for (const environment of ["node", "jsdom", "happy-dom"]) {
    await check(`Vitest proves with ${environment}`, vitest(`proof.test.js --environment ${environment}`));
  }
  await check("vi.mock", vitest("mock.test.mjs mocks.test.mjs"));
  await check("vi.spyOn", vitest("spies.test.mjs"), onlyOurs);
  await check("null as a logger compiles", "npx tsc --noEmit --strict --skipLibCheck --module nodenext --types snarkjs typed.ts");
});
