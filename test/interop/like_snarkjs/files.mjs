// File arguments, options, and circom's log().
import { strict as assert } from "node:assert";
import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { runInNewContext } from "node:vm";
import * as snarkjs from "snarkjs";
import { testdata } from "../../harness/files.mjs";
import { check, compileText, file, withKey } from "../tools.mjs";
import { inEach, printed, product, productJson, witnessData, witnessOf } from "./places.mjs";

const bytes = (path) => new Uint8Array(readFileSync(path));
const foreign = (path) => runInNewContext("new Uint8Array(bytes)", { bytes: bytes(path) });

const formsOfSnarkjs = {
  path: (path) => path,
  Buffer: (path) => readFileSync(path),
  "a part of an array": (path) => Uint8Array.of(1, ...bytes(path), 2).subarray(1, -1),
  mem: (path) => ({ type: "mem", data: bytes(path) }),
  "mem of another realm": (path) => ({ type: "mem", data: foreign(path) }),
  bigMem: (path) => ({ type: "bigMem", data: [bytes(path)] }),
  file: (path) => ({ type: "file", fileName: path }),
  "file with a URL": (path) => ({ type: "file", fileName: pathToFileURL(path) }),
  "file with a Buffer": (path) => ({ type: "file", fileName: Buffer.from(path) }),
};
const moreForms = {
  URL: (path) => pathToFileURL(path),
  ArrayBuffer: (path) => bytes(path).buffer,
  "an array of another realm": foreign,
  "small pages": (path) => ({ type: "bigMem", data: [bytes(path).subarray(0, 99), foreign(path).subarray(99)] }),
};

const inputs = { x: 3, y: 5 };
const oneThread = { singleThread: true };

async function resultsWith(library, form) {
  const [wasm, zkey, wtns] = [product.wasm, product.zkey, testdata("product.wtns")].map(form);
  return {
    witness: (await witnessOf(library, inputs, wasm)).data,
    values: await library.wtns.exportJson(wtns),
    key: await library.zKey.exportVerificationKey(zkey),
    fullyProved: (await library.groth16.fullProve(inputs, wasm, zkey)).publicSignals,
    proved: (await library.groth16.prove(zkey, wtns)).publicSignals,
  };
}

// Its witness needs two pages.
function compileWide() {
  const body = "signal input x; signal output y[132000]; y[0] <== x; y[131999] <== 132000 * x;";
  return compileText("wide", `pragma circom 2.0.0; template Wide() { ${body} } component main = Wide();`, "--O0").wasm;
}

async function written(library, wasm) {
  const used = () => new Uint8Array(5_000_000).fill(1);
  const inMemory = [{ type: "mem", data: used() }, { type: "bigMem" }];
  const paths = [file("first.wtns"), file("second.wtns")];
  for (const path of paths) writeFileSync(path, used());
  for (const output of [...inMemory, paths[0], { type: "file", fileName: paths[1] }]) {
    await library.wtns.calculate({ x: 1 }, wasm, output);
  }
  assert.equal((await library.wtns.exportJson(inMemory[1]))[132000], 132000n);
  return [...inMemory, ...paths.map(bytes)];
}

export async function checkFiles(places) {
  await check("like snarkjs: exports the same functions, and also wtns.explain", () => {
    const names = (library) => Object.keys(snarkjs).map((space) => [space, Object.keys(library[space]).sort()]);
    const wanted = names({ ...snarkjs, wtns: { ...snarkjs.wtns, explain: true } });
    return places.native.use((zkp) => assert.deepEqual(names(zkp), wanted));
  });
  await check("like snarkjs: all functions read all forms of files", async () => {
    const expected = await resultsWith(snarkjs, formsOfSnarkjs.path);
    for (const form of Object.values(formsOfSnarkjs)) assert.deepEqual(await resultsWith(snarkjs, form), expected);
    await inEach(places, async (zkp) => {
      for (const [name, form] of Object.entries({ ...formsOfSnarkjs, ...moreForms })) {
        assert.deepEqual(await resultsWith(zkp, form), expected, name);
      }
    });
  });
  await check("like snarkjs: wtns.calculate writes all forms of files, and replaces their content", async () => {
    const wasm = compileWide();
    const expected = await written(snarkjs, wasm);
    assert.equal(expected[1].data.length, 2);
    await inEach({ native: places.native, wasm: places.wasm }, async (zkp) => assert.deepEqual(await written(zkp, wasm), expected));
  });
  await check("like snarkjs: what is no file is refused", async () => {
    const module = new WebAssembly.Module(readFileSync(product.wasm));
    const wrong = [undefined, 7, module, { type: "mem" }, { type: "file" }, { type: "bigMem" }];
    for (const wasm of wrong) await assert.rejects(witnessOf(snarkjs, inputs, wasm));
    await inEach(places, async (zkp) => {
      for (const other of wrong) {
        await assert.rejects(witnessOf(zkp, inputs, other), /^TypeError: expected a path/);
        await assert.rejects(zkp.groth16.fullProve(inputs, product.wasm, other), /^TypeError: expected a path/);
      }
      for (const output of [undefined, new Uint8Array(999), { type: "file" }]) {
        await assert.rejects(zkp.wtns.calculate(inputs, product.wasm, output), /to write to/);
      }
      await assert.rejects(witnessOf(zkp, inputs, file("missing.wasm")), { reason: "missing_file", subject: "wasm" });
      await assert.rejects(zkp.wtns.exportJson(bytes(testdata("product.wtns")).subarray(0, -1)), { reason: "damaged_file" });
    });
  });
  await check("like snarkjs: takes its options, and inputs may change as soon as a call has begun", async () => {
    const signals = async ({ groth16 }) => {
      const reused = { x: 1, y: [0] };
      const proofs = [1, 2].map((y) => {
        reused.y[0] = y;
        return groth16.fullProve(reused, product.wasm, product.zkey, undefined, { memorySize: 0 }, oneThread);
      });
      return (await Promise.all(proofs)).map(({ publicSignals }) => publicSignals);
    };
    assert.deepEqual(await signals(snarkjs), [["4"], ["5"]]);
    await inEach(places, async (zkp) => assert.deepEqual(await signals(zkp), [["4"], ["5"]]));
  });
  await check("like snarkjs: a witness in memory may be replaced as soon as prove has begun", () =>
    inEach(places, async (zkp) => {
      const witness = { type: "mem", data: bytes(testdata("product.wtns")) };
      const proof = zkp.groth16.prove(product.zkey, witness);
      witness.data = new Uint8Array();
      assert.deepEqual((await proof).publicSignals, productJson("public.json"));
    }),
  );
}

function compileTalker() {
  const body = `signal input b; signal output c; c <== b * b;
    log(); log(" 100%d ", -b, "", c); log("last"); assert(b != 9);`;
  return { ...withKey(compileText("talker", `pragma circom 2.1.0; template T() { ${body} } component main = T();`)), inputs: { b: 7 } };
}

export async function checkLog(places) {
  const local = Object.fromEntries(Object.entries(places).filter(([name]) => name !== "server"));
  const inputs = { a: [1, 2, 3, 4, 5, 6], b: 7 };
  const talker = compileTalker();
  const old = withKey({ wasm: witnessData("choose-0.5.46.wasm"), r1cs: witnessData("choose.r1cs"), zkey: file("choose.zkey"), inputs });
  const circuits = [talker, { wasm: witnessData("weigh-2.0.3.wasm"), inputs }, old];
  await check("like snarkjs: circom's log() is printed, once", async () => {
    for (const { wasm, zkey, inputs } of circuits) {
      const expected = await printed("log", () => witnessOf(snarkjs, inputs, wasm));
      assert.notDeepEqual(expected, []);
      await inEach(local, async (zkp) => {
        assert.deepEqual(await printed("log", () => witnessOf(zkp, inputs, wasm)), expected);
        if (zkey) assert.deepEqual(await printed("log", () => zkp.groth16.fullProve(inputs, wasm, zkey)), expected);
      });
    }
  });
  await check("like snarkjs: log() is printed before an assertion fails", async () => {
    const failing = (call) => printed("log", () => printed("error", () => assert.rejects(call, /assert/i)));
    const expected = await failing(() => witnessOf(snarkjs, { b: 9 }, talker.wasm));
    assert.equal(expected.length, 3);
    await inEach(local, async (zkp) => {
      assert.deepEqual(await failing(() => witnessOf(zkp, { b: 9 }, talker.wasm)), expected);
      assert.deepEqual(await failing(() => zkp.groth16.fullProve({ b: 9 }, talker.wasm, talker.zkey)), expected);
    });
  });
  await check("like snarkjs: programs of circom 0.5 call the functions in the options", async () => {
    const traceOf = async (call) => {
      const trace = [];
      const names = ["logGetSignal", "logSetSignal", "logStartComponent", "logFinishComponent"];
      const options = Object.fromEntries(names.map((name) => [name, (...args) => trace.push([name, ...args])]));
      await printed("log", () => call(options));
      return trace;
    };
    const expected = await traceOf((options) => witnessOf(snarkjs, inputs, old.wasm, options));
    assert.notDeepEqual(expected, []);
    await inEach(local, async (zkp) => {
      assert.deepEqual(await traceOf((options) => witnessOf(zkp, inputs, old.wasm, options)), expected);
      const prove = (options) => zkp.groth16.fullProve(inputs, old.wasm, old.zkey, undefined, options);
      assert.deepEqual(await traceOf(prove), expected);
    });
  });
}
