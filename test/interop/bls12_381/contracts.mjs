// The contracts for BLS12-381, in an EVM with EIP-2537.
import { strict as assert } from "node:assert";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import ejs from "ejs";
import { assertNeedsPrecompiles, compile, deploy, optimized, plain, viaIR, wordsOf } from "../evm.mjs";
import { proven, signals } from "../shapes.mjs";
import { check, file, here, zkp } from "../tools.mjs";
import { onCurve, outsideGroup, Q, R, replaced } from "./curve.mjs";

// `points` has the count of numbers for each point of a proof. Scalars follow the points.
const SYSTEMS = {
  groth16: { points: [2, 4, 2], precompiles: [0x0b, 0x0c, 0x0f] },
  plonk: { points: Array(9).fill(2), precompiles: [0x05, 0x0c, 0x0f] },
};
const MANY_SIGNALS = 200;

const inTwoWords = (number) => [number >> 256n, BigInt.asUintN(256, number)];

// Yields descriptions and words of calls that a contract must refuse.
function* changesOf({ protocol, calldata }) {
  const words = wordsOf(calldata);
  let at = 0;
  for (const count of SYSTEMS[protocol].points) {
    const point = Array.from({ length: count }, (_, i) => (words[at + 2 * i] << 256n) + words[at + 2 * i + 1]);
    const changes = {
      "outside its group": outsideGroup(point),
      "off the curve": replaced(point, 0, point[0] + 1n),
      "with x + q": replaced(point, 0, point[0] + Q),
      "with y + q": replaced(point, count - 1, point.at(-1) + Q),
      "with a bit in the padding": replaced(point, count - 1, point.at(-1) + (1n << 400n)),
      negated: point.map((number, i) => (2 * i < count ? number : Q - number)),
      "at infinity": point.map(() => 0n),
    };
    for (const [what, numbers] of Object.entries(changes)) {
      yield [`the point at ${at} ${what}`, replaced(words, at, ...numbers.flatMap(inTwoWords))];
    }
    at += 2 * count;
  }
  for (; at < words.length; ++at) {
    yield [`word ${at} plus 1`, replaced(words, at, (words[at] + 1n) % R)];
    yield [`word ${at} plus r`, replaced(words, at, words[at] + R)];
  }
}

async function assertJudges(statement, call) {
  const words = wordsOf(statement.calldata);
  const { valid, gas } = await call(words);
  assert.ok(valid);
  assert.ok(!(await call(replaced(words, words.length - 1, words.at(-1) ^ 1n))).valid);
  return gas;
}

async function checkSystem(protocol, ptau) {
  const [none, one, many] = [0, 1, MANY_SIGNALS].map((count) => proven(protocol, onCurve(signals(count)), ptau));
  await check(`${protocol}: zkp writes the same contracts as EJS`, () => {
    const template = readFileSync(join(here, `../../api/solidity/verifier_${protocol}_bls12381.sol.ejs`), "utf8");
    for (const { contract, key } of [none, one, many]) assert.equal(contract.replace(/^\/\/ WARNING: .*\n/, ""), ejs.render(template, key));
  });
  await check(`${protocol}: the contract works with each setting of the compiler, and with 0 to ${MANY_SIGNALS} signals`, async () => {
    for (const [name, settings] of Object.entries({ plain, optimized, "via IR": viaIR(optimized)[0] ?? plain })) {
      console.log(`gas of ${one.title}, ${name}: ${await assertJudges(one, await deploy(compile(one.contract, settings)))}`);
    }
    for (const statement of [none, many]) {
      console.log(`gas of ${statement.title}: ${await assertJudges(statement, await deploy(compile(statement.contract)))}`);
    }
  });
  const contract = compile(one.contract);
  await check(`${protocol}: the contract rejects each change of the proof or a signal`, async () => {
    const call = await deploy(contract);
    for (const [what, words] of changesOf(one)) assert.ok(!(await call(words)).valid, `accepts ${what}`);
  });
  await check(`${protocol}: the result is false if a precompiled contract fails or is absent`, async () => {
    await assertNeedsPrecompiles(contract, wordsOf(one.calldata), SYSTEMS[protocol].precompiles);
  });
  await check(`${protocol}: zkp audit reads the contract, and notices another key and other code`, () => {
    assert.match(zkp("audit", one.paths.contract).stdout, /has the code that zkp exports/);
    assert.doesNotMatch(zkp("audit", one.paths.contract, one.paths.zkey).stdout, /differ/);
    assert.match(zkp("audit", one.paths.contract, none.paths.zkey).stdout, /differ/);
    writeFileSync(file("edited.sol"), one.contract.replace(/hex"[0-9a-f]+"(\s*;)/, `hex"${"0".repeat(96)}"$1`));
    assert.doesNotMatch(zkp("audit", file("edited.sol")).stdout, /has the code that zkp exports/);
  });
}

export async function checkContracts(ptau) {
  for (const protocol of Object.keys(SYSTEMS)) await checkSystem(protocol, ptau);
}
