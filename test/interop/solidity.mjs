// The contracts of all three proof systems, in an EVM.
//
//   ZKP=build/release/bin/zkp node test/interop/solidity.mjs [--all]
//
// --all compares the gas for more signals and settings of the compiler, and takes some minutes.
import { strict as assert } from "node:assert";
import { fileURLToPath } from "node:url";
import ejs from "ejs";
import * as snarkjs from "snarkjs";
import { Q, R } from "../harness/files.mjs";
import { ourTemplates, theirTemplates } from "../harness/programs.mjs";
import { replaced } from "./bls12_381/curve.mjs";
import { assertNeedsPrecompiles, compile, deploy, optimized, plain, viaIR, wordsOf } from "./evm.mjs";
import { powersOfTau, proven, signals } from "./shapes.mjs";
import { check, runChecks } from "./tools.mjs";

// The words of a proof are coordinates, then scalars. `points` says where those of G1 begin.
const systems = {
  groth16: {
    name: "Groth16Verifier",
    types: ["uint256[2]", "uint256[2][2]", "uint256[2]"],
    coordinates: 8,
    points: [0, 6],
    precompiles: [6, 7, 8],
  },
  plonk: {
    name: "PlonkVerifier",
    types: ["uint256[24]"],
    coordinates: 18,
    points: [0, 2, 4, 6, 8, 10, 12, 14, 16],
    precompiles: [5, 6, 7, 8],
  },
  fflonk: { name: "FflonkVerifier", types: ["bytes32[24]"], coordinates: 8, points: [0, 2, 4, 6], precompiles: [6, 7, 8] },
};

// For which numbers of signals and which settings the gas is compared. The settings for an inheriting contract, and for
// those with the fewest and the most signals.
const everySetting = [plain, optimized, ...viaIR(plain), ...viaIR(optimized)];
const quick = { counts: [1], settings: [plain, optimized], inherited: [plain, ...viaIR(plain)], sizes: [plain] };
const all = { counts: [1, 2, 30], settings: everySetting, inherited: everySetting, sizes: everySetting };

const renderedByEjs = (key) => ejs.render(ourTemplates(key.protocol)[key.protocol], key);

// Without public signals, FFLONK's contract takes one that is 0, and the others take none.
const signalWords = (protocol, count) => (protocol === "fflonk" ? Math.max(count, 1) : count);
const parameterTypes = (protocol, count) =>
  [...systems[protocol].types, `uint256[${signalWords(protocol, count)}]`].filter((type) => type !== "uint256[0]");
export const wordsOfCall = ({ protocol, calldata, signals: { length } }) => [
  ...wordsOf(calldata),
  ...Array(signalWords(protocol, length) - length).fill(0n),
];

// Compiles without a warning, and has the interface that users know.
export function compileVerifier(source, publicCount, protocol = "groth16", settings = plain) {
  const contract = compile(source, settings);
  assert.equal(contract.name, systems[protocol].name);
  assert.deepEqual(Object.keys(contract.selectors), [`verifyProof(${parameterTypes(protocol, publicCount)})`]);
  assert.equal(contract.abi[0].stateMutability, "view");
  return contract;
}

// Of a result of proven().
export const deployVerifier = (statement, settings) =>
  deploy(compileVerifier(statement.contract, statement.signals.length, statement.protocol, settings));

export async function assertRejectsEachChange(statement, call) {
  const { coordinates, points } = systems[statement.protocol];
  const words = wordsOfCall(statement);
  const rejects = async (what, changed, { malformed }) => {
    const { valid, gas } = await call(changed);
    assert.ok(!valid, `accepts ${what}`);
    // The transcript alone would reject these. The gas shows that a check has come first. Groth16's contract leaves the
    // checks of points to the pairing.
    if (malformed && statement.protocol !== "groth16") assert.ok(gas < 100_000, `${what} costs ${gas} gas`);
  };
  assert.ok((await call(words)).valid);
  for (const [at, word] of words.entries()) {
    const modulus = at < coordinates ? Q : R;
    await rejects(`word ${at} plus 1`, replaced(words, at, (word + 1n) % modulus), { malformed: at < coordinates });
    await rejects(`word ${at} plus its modulus`, replaced(words, at, word + modulus), { malformed: true });
  }
  for (const at of points) {
    await rejects(`the point at ${at} negated`, replaced(words, at + 1, Q - words[at + 1]), { malformed: false });
    await rejects(`infinity at ${at}`, replaced(words, at, 0n, 0n), { malformed: true });
  }
  await rejects(
    "only zeros",
    words.map(() => 0n),
    { malformed: true },
  );
}

// Scripts read the key from these constants. The other constants of snarkjs are offsets in memory, and are not compared.
function assertConstantsOfSnarkjs(ours, theirs) {
  const constantsOf = (source) => [...source.matchAll(/constant +(\w+) *= *(\w+);/g)].map(([, name, value]) => [name, value]);
  const values = new Map(constantsOf(ours));
  const ofKey = constantsOf(theirs).filter(([name]) => !/^p[A-Z]|^lastMem$/.test(name));
  assert.ok(ofKey.length > 10);
  assert.deepEqual(
    ofKey.map(([name]) => [name, values.get(name)]),
    ofKey,
  );
}

// Prints the gas. Both contracts must accept the proof.
export async function assertGasAtMostSnarkjs(statement, settings, call) {
  const { protocol, paths } = statement;
  const words = wordsOfCall(statement);
  const ours = await call(words);
  assert.ok(ours.valid);
  const how = `optimizer ${settings.optimizer ? "on" : "off"}${settings.viaIR ? ", via IR" : ""}`;
  const line = `gas of ${statement.title}, ${how}: ${ours.gas}`;
  if (signalWords(protocol, statement.signals.length) === 0) return console.log(`${line}; snarkjs has no such contract`);

  const source = await snarkjs.zKey.exportSolidityVerifier(paths.zkey, theirTemplates(protocol));
  assertConstantsOfSnarkjs(statement.contract, source);
  const theirCall = await deploy(compile(source, settings, { lenient: true }), { anySize: true });
  const theirs = await theirCall(words);
  console.log(`${line}; snarkjs ${theirs.gas}`);
  assert.ok(theirs.valid, "snarkjs' contract rejects the proof");
  assert.ok(ours.gas <= theirs.gas);
}

// A user's contract with common names of its own. It returns the opposite, which shows that verifyProof came back to it.
function inheriting({ protocol, contract, signals: { length } }) {
  const types = parameterTypes(protocol, length);
  return `${contract}
contract User is ${systems[protocol].name} {
    uint256 constant R = 7;
    uint256 constant N = 8;
    struct Proof { uint256 r; uint256 n; }
    function refuses(${types.map((type, i) => `${type} calldata p${i}`)}) external view returns (bool refused) {
        Proof memory earlier = useMemory();
        refused = !verifyProof(${types.map((_, i) => `p${i}`)});
        checkMemory(earlier);
    }
    // Free memory need not be zero.
    function useMemory() private pure returns (Proof memory earlier) {
        earlier = Proof(R, N);
        assembly {
            for { let i := 0 } lt(i, 3000) { i := add(i, 32) } { mstore(add(mload(0x40), i), not(0)) }
        }
    }
    function checkMemory(Proof memory earlier) private pure {
        Proof memory later;
        bytes memory empty;
        require(earlier.r == R && earlier.n == N && later.r == 0 && empty.length == 0);
    }
}`;
}

const withLastChanged = (words) => replaced(words, words.length - 1, words.at(-1) ^ 1n);

async function checkSurroundings(statement, allSettings) {
  const { protocol, title } = statement;
  const words = wordsOfCall(statement);
  await check(`${title}: a contract that inherits the verifier goes on after calling it`, async () => {
    for (const settings of allSettings) {
      const call = await deploy(compile(inheriting(statement), settings));
      assert.equal((await call(words, "refuses")).valid, false);
      assert.equal((await call(withLastChanged(words), "refuses")).valid, true);
    }
  });
  await check(`${title}: the result is false if a precompiled contract fails or is absent`, () =>
    assertNeedsPrecompiles(compile(statement.contract), words, systems[protocol].precompiles),
  );
}

// PLONK has infinity in the key if no gate has a constant. Groth16's proof stays valid if a signal of 0 loses its point.
function checkInfinity({ protocol, title, key, signals: given, calldata }) {
  return check(`${title}: the key may have the point at infinity`, async () => {
    const infinity = ["0", "1", "0"];
    if (protocol === "plonk") assert.deepEqual(key.Qc, infinity);
    const changed = protocol === "groth16" ? { ...key, IC: replaced(key.IC, 1 + given.indexOf("0"), infinity) } : key;
    const call = await deploy(compile(renderedByEjs(changed)));
    assert.ok((await call(wordsOf(calldata))).valid);
  });
}

async function checkSystem(protocol, ptau, extent) {
  const [none, two, many] = [0, 2, 250].map((count) => proven(protocol, signals(count), ptau));
  await check(`${protocol}: zkp writes the same contracts as EJS`, () => {
    for (const { contract, key } of [none, two, many]) assert.equal(contract.replace(/^\/\/ WARNING: .*\n/, ""), renderedByEjs(key));
  });
  await check(`${protocol}: the contract accepts a proof, for at most the gas of snarkjs' contract`, async () => {
    for (const count of extent.counts) {
      const statement = proven(protocol, signals(count), ptau);
      for (const settings of extent.settings) {
        await assertGasAtMostSnarkjs(statement, settings, await deployVerifier(statement, settings));
      }
    }
  });
  await check(`${two.title}: the contract rejects each change of the proof or a signal`, async () => {
    await assertRejectsEachChange(two, await deployVerifier(two, plain));
  });
  await check(`${protocol}: the contract works without public signals, and with 250`, async () => {
    for (const statement of [none, many]) {
      for (const settings of extent.sizes) {
        const call = await deployVerifier(statement, settings);
        assert.ok((await call(wordsOfCall(statement))).valid);
        assert.ok(!(await call(withLastChanged(wordsOfCall(statement)))).valid);
      }
    }
  });
  await checkSurroundings(two, extent.inherited);
  if (protocol !== "fflonk") await checkInfinity(two);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  await runChecks("solidity", async () => {
    for (const protocol of Object.keys(systems)) await checkSystem(protocol, powersOfTau(11), process.argv.includes("--all") ? all : quick);
  });
}
