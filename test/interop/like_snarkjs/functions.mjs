// Each function of snarkjs, in a client that has no snarkjs. What involves no randomness is the same in both, and the real
// one accepts the rest.
import { strict as assert } from "node:assert";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import * as snarkjs from "snarkjs";
import { R, sectionsOf, testdata } from "../../harness/files.mjs";
import { ourTemplates, theirTemplates } from "../../harness/programs.mjs";
import loadSymbols from "../node_modules/snarkjs/src/loadsyms.js";
import { functionsOf } from "../counterparts.mjs";
import { check, compileText, file, saved } from "../tools.mjs";
import { printed, product, witnessData, witnessOf } from "./places.mjs";

const SYSTEMS = ["groth16", "plonk", "fflonk"];
const BEACON = ["a beacon", "00ff0102", 10];
const INPUTS = { x: 3, y: 5 };
const r1cs = testdata("product.r1cs");

const mem = () => ({ type: "mem" });
/** In the arguments of same(): a file to write. */
const OUT = Symbol("output");
const called = new Set();

function newLogger() {
  const lines = { debug: [], info: [], warn: [], error: [] };
  return { lines, ...Object.fromEntries(Object.keys(lines).map((level) => [level, (line) => lines[level].push(line)])) };
}

function call(library, path, ...args) {
  const [space, name] = path.split(".");
  if (library !== snarkjs) called.add(path);
  return library[space][name](...args);
}

/** Both return and write the same. Returns the file if there is one, else the result. */
async function same(zkp, path, ...args) {
  const [ours, theirs] = [{ file: mem() }, { file: mem() }];
  for (const [library, side] of [
    [zkp, ours],
    [snarkjs, theirs],
  ]) {
    side.result = await call(library, path, ...args.map((one) => (one === OUT ? side.file : one)));
  }
  assert.deepEqual(ours.result, theirs.result, `the result of ${path}`);
  if (!args.includes(OUT) || [false, -1].includes(ours.result)) return ours.result;
  assert.ok(Buffer.from(theirs.file.data).equals(ours.file.data), `the file of ${path}`);
  return ours.file;
}

/** The hash is among those that snarkjs logs while it accepts the files. */
async function assertLogged(hash, path, ...files) {
  const logger = newLogger();
  assert.equal(await call(snarkjs, path, ...files, logger), true);
  assert.equal(hash.constructor, Uint8Array);
  assert.equal(hash.length, 64);
  assert.ok(logger.lines.info.join("").replace(/\s/g, "").includes(Buffer.from(hash).toString("hex")));
}

/** With two neighbouring points of a section exchanged: in memory, and in a file. zkp words their errors differently. */
function withPointsSwapped({ data }, section, name) {
  const bytes = Buffer.from(data);
  const points = sectionsOf(bytes).get(section);
  points.set(Buffer.concat([points.subarray(128, 192), points.subarray(64, 128)]), 64);
  return [{ type: "mem", data: new Uint8Array(bytes) }, saved(name, bytes)];
}

async function checkPowers(zkp) {
  const curve = await snarkjs.curves.getCurveFromName("bn128");
  const first = await same(zkp, "powersOfTau.newAccumulator", curve, 2, OUT);
  const [second, response] = [mem(), mem()];
  await assertLogged(await call(zkp, "powersOfTau.contribute", first, second, "Ann", "words"), "powersOfTau.verify", second);
  const challenge = await same(zkp, "powersOfTau.exportChallenge", second, OUT);
  assert.equal(await call(zkp, "powersOfTau.challengeContribute", curve, challenge, response, "words"), undefined);
  await same(zkp, "powersOfTau.importResponse", second, response, OUT);
  const third = await same(zkp, "powersOfTau.importResponse", second, response, OUT, "-n ü=1".repeat(20), true);
  const fourth = await same(zkp, "powersOfTau.beacon", third, OUT, ...BEACON);
  const prepared = await same(zkp, "powersOfTau.preparePhase2", fourth, OUT);
  await same(zkp, "powersOfTau.convert", prepared, OUT);
  await same(zkp, "powersOfTau.exportJson", prepared);
  assert.equal(await same(zkp, "powersOfTau.verify", prepared), true);
  for (const wrong of [first, ...withPointsSwapped(fourth, 2, "swapped.ptau")])
    assert.equal(await same(zkp, "powersOfTau.verify", wrong), false);

  for (const [name, library] of Object.entries({ ours: zkp, theirs: snarkjs })) {
    assert.equal(await call(library, "powersOfTau.truncate", prepared, file(`cut ${name}-`)), true);
  }
  assert.deepEqual(
    readdirSync(file(".")).filter((name) => name.startsWith("cut ours")),
    ["cut ours-01.ptau"],
  );
  assert.deepEqual(readFileSync(file("cut ours-01.ptau")), readFileSync(file("cut theirs-01.ptau")));

  const quiet = newLogger();
  for (const beacon of [
    ["0a1", 10],
    ["0x0a", 10],
    ["00".repeat(256), 10],
    ["0a", 9],
    ["0a", "64"],
  ]) {
    assert.equal(await same(zkp, "powersOfTau.beacon", third, OUT, "", ...beacon, quiet), false);
  }
  assert.equal(await same(zkp, "powersOfTau.beacon", file("cut ours-01.ptau"), OUT, ...BEACON, quiet), false);
  for (const path of ["zKey.newZKey", "plonk.setup"]) {
    assert.equal(await same(zkp, path, r1cs, file("cut ours-01.ptau"), OUT, quiet), -1);
  }
  assert.equal(await same(zkp, "zKey.newZKey", r1cs, fourth, OUT, quiet), -1);
  assert.match((await printed("warn", () => zkp.zKey.newZKey(r1cs, fourth, mem()))).join(), /prepare/);
  await assert.rejects(zkp.fflonk.setup(r1cs, prepared, mem()), { code: "native" });
}

async function checkKeyCeremony(zkp, ptau) {
  const curve = await snarkjs.curves.getCurveFromName("bn128");
  const first = await same(zkp, "zKey.newZKey", r1cs, ptau, OUT);
  const [second, response] = [mem(), mem()];
  const hash = await call(zkp, "zKey.contribute", first, second, "Ann", Buffer.from([0, 1, 2]));
  const challenge = await same(zkp, "zKey.exportBellman", second, OUT);
  const bellmanHash = await call(zkp, "zKey.bellmanContribute", curve, challenge, response, "words");
  const third = await same(zkp, "zKey.importBellman", second, response, OUT, "Bob");
  for (const one of [hash, bellmanHash]) await assertLogged(one, "zKey.verifyFromInit", first, ptau, third);
  const last = await same(zkp, "zKey.beacon", third, OUT, ...BEACON);
  assert.equal(await same(zkp, "zKey.importBellman", last, response, OUT, "Bob", newLogger()), false);
  await same(zkp, "zKey.exportJson", last);
  for (const [path, origin] of [
    ["zKey.verifyFromR1cs", r1cs],
    ["zKey.verifyFromInit", first],
  ]) {
    for (const key of [first, last]) assert.equal(await same(zkp, path, origin, ptau, key, newLogger()), true);
    for (const key of withPointsSwapped(last, 9, "swapped.zkey")) {
      assert.equal(await same(zkp, path, origin, ptau, key, newLogger()), false);
    }
  }
  return last;
}

async function checkSystem(zkp, system, zkey) {
  const key = await same(zkp, "zKey.exportVerificationKey", zkey);
  assert.equal(JSON.stringify(key), JSON.stringify(await snarkjs.zKey.exportVerificationKey(zkey)), "the order of fields");
  const witness = await witnessOf(snarkjs, INPUTS, product.wasm);
  const theirs = await snarkjs[system].prove(zkey, witness);
  const ours = [await call(zkp, `${system}.prove`, zkey, witness), await call(zkp, `${system}.fullProve`, INPUTS, product.wasm, zkey)];
  const shapeOf = (result) => JSON.parse(JSON.stringify(result).replace(/"\d{9,}"/g, "0"));
  for (const { proof, publicSignals } of [theirs, ...ours]) {
    assert.deepEqual(shapeOf({ proof, publicSignals }), shapeOf(theirs));
    assert.equal(await same(zkp, `${system}.verify`, key, publicSignals, proof, newLogger()), true);
  }
  assert.equal(await same(zkp, `${system}.verify`, key, ["1"], theirs.proof, newLogger()), false);
  const statement = [theirs.proof, theirs.publicSignals];
  await same(zkp, `${system}.exportSolidityCallData`, ...(system === "fflonk" ? statement.reverse() : statement));

  for (const templates of [theirTemplates(system), ourTemplates(system)]) {
    assert.match(await same(zkp, "zKey.exportSolidityVerifier", zkey, templates), /function verifyProof/);
    if (system === "fflonk") await same(zkp, "fflonk.exportSolidityVerifier", { ...key }, templates);
  }
  await assert.rejects(zkp.zKey.exportSolidityVerifier(zkey, {}), RegExp(`templates.${system}`));
}

const WITH_GATES = `pragma circom 2.1.0;
pragma custom_templates;
template custom Gate(k, l) { signal input a; signal output b; b <-- a * k + l; }
template Main() { signal input x; signal output y; signal output z; y <== Gate(7, -1)(x); z <== (1 - x) * (y + 2 * x); }
component main = Main();`;

async function checkConstraints(zkp) {
  compileText("gates", WITH_GATES);
  const symbols = await loadSymbols(file("gates.sym"));
  const infoOf = async (library, path) => {
    const logger = newLogger();
    const info = await call(library, "r1cs.info", path, logger);
    call(library, "r1cs.print", info, symbols, logger);
    return [{ ...info, curve: info.curve.name, F: info.F.p }, logger.lines];
  };
  for (const path of [r1cs, file("gates.r1cs")]) {
    assert.deepEqual(await infoOf(zkp, path), await infoOf(snarkjs, path));
    await same(zkp, "r1cs.exportJson", path);
  }
}

async function checkWitnesses(zkp) {
  const witness = await same(zkp, "wtns.calculate", INPUTS, product.wasm, OUT);
  await same(zkp, "wtns.exportJson", witness);
  const wrong = witness.data.slice();
  wrong[wrong.length - 32] ^= 1;
  for (const [one, verdict] of [
    [witness, true],
    [testdata("product.wtns"), true],
    [wrong, false],
    [saved("wrong.wtns", wrong), false],
  ]) {
    assert.equal(await same(zkp, "wtns.check", r1cs, one, newLogger()), verdict);
  }

  writeFileSync(file("some.sym"), Array.from({ length: 99 }, (_, i) => `${i + 1},-1,${i >> 1},main.part${i >> 1}.s${i}\n`).join(""));
  const traces = [];
  for (const [inputs, wasm] of [
    [INPUTS, product.wasm],
    [{ a: [1, 2, 3, 4, 5, 6], b: 77 }, witnessData("choose-0.5.46.wasm")],
  ]) {
    const logger = newLogger();
    await printed("log", () => same(zkp, "wtns.debug", inputs, wasm, OUT, file("some.sym"), { get: 1, set: 1, trigger: 1 }, logger));
    const { info } = logger.lines;
    assert.deepEqual(info.slice(0, info.length / 2), info.slice(info.length / 2));
    traces.push(...info);
  }
  assert.match(traces.join("\n"), /^SET main.part\d+.s\d+ <-- 77$/m);
}

async function checkCurves(zkp) {
  const real = await snarkjs.curves.getCurveFromName("bn128");
  for (const [name, argument] of Object.entries({ Name: "bn128", R: real.r, Q: real.q })) {
    const curve = await call(zkp, `curves.getCurveFrom${name}`, argument);
    const resultsIn = (F) => {
      const [a, b, bytes] = [F.e(-7), F.e(String(R / 3n)), new Uint8Array(33)];
      F.toRprLE(bytes, 1, a);
      return [
        [F.p, F.n8, F.zero, F.one, F.negone, F.e("ff", 16), F.e(a), F.fromObject(5n), F.exp(a, 77), bytes, F.fromRprLE(bytes, 1)],
        ["add", "sub", "mul", "div", "eq"].map((operation) => F[operation](a, b)),
        ["neg", "square", "inv", "isZero", "toObject", "toString"].map((operation) => F[operation](b)),
      ];
    };
    for (const field of ["Fr", "F1"]) assert.deepEqual(resultsIn(curve[field]), resultsIn(real[field]));
  }
}

/** Makes powers of tau, for product.r1cs in all systems. */
async function powersBy(zkp) {
  const [first, second] = [mem(), { type: "bigMem" }];
  await zkp.powersOfTau.newAccumulator(await zkp.curves.getCurveFromName("bn128"), 6, first);
  await zkp.powersOfTau.contribute(first, second);
  await zkp.powersOfTau.preparePhase2(second, file("like.ptau"));
  return file("like.ptau");
}

/** Returns a key of each system for product.wasm. */
export async function checkFunctions(place) {
  const keys = {};
  await place.use(async (zkp) => {
    await check("functions: powersOfTau", () => checkPowers(zkp));
    const ptau = await powersBy(zkp);
    await check("functions: zKey", async () => (keys.groth16 = await checkKeyCeremony(zkp, ptau)));
    for (const system of SYSTEMS) {
      await check(`functions: ${system}`, async () => {
        keys[system] ??= await same(zkp, `${system}.setup`, r1cs, ptau, OUT);
        await checkSystem(zkp, system, keys[system]);
      });
    }
    await check("functions: r1cs", () => checkConstraints(zkp));
    await check("functions: wtns", () => checkWitnesses(zkp));
    await check("functions: curves", () => checkCurves(zkp));
    await check("functions: these are all that snarkjs exports", () => assert.deepEqual([...called].sort(), functionsOf(snarkjs).sort()));
  });
  return keys;
}
