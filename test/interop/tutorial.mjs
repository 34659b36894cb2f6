// The 38 command lines of snarkjs' tutorial: with zkp in its place, and with both programs taking turns.
//
//   ZKP=build/release/bin/zkp node test/interop/tutorial.mjs [--full] [--bls12381]
//
// --full has the tutorial's sizes, 2^14 powers and 1,000 constraints. snarkjs then needs many minutes.
// --bls12381 takes the other curve, which has no FFLONK, and for which snarkjs has no usable call data.
import { strict as assert } from "node:assert";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { compileTextInto, realSnarkjs, zkpProgram } from "../harness/programs.mjs";
import { checkOtherOutput, compareOutput, runProgram } from "./output.mjs";
import { check, circuitPath, file, runChecks } from "./tools.mjs";

const SMALL = { power: 6, constraints: 2 };
const FULL = { power: 14, constraints: 1000 };
const CURVE = process.argv.includes("--bls12381") ? "bls12381" : "bn128";
const BEACON = "0102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f 10";

/** @typedef {[line: string, sameInBoth?: string]} Step the second is the output that involves no randomness */

/** @param {number} power @returns {Step[]} */
const phase1 = (power) => [
  [`powersoftau new ${CURVE} ${power} pot_0000.ptau -v`, "pot_0000.ptau"],
  ['powersoftau contribute pot_0000.ptau pot_0001.ptau --name="The first" -v'],
  ['powersoftau contribute pot_0001.ptau pot_0002.ptau --name="The second" -v -e="a few words"'],
  ["powersoftau export challenge pot_0002.ptau challenge_0003", "challenge_0003"],
  [`powersoftau challenge contribute ${CURVE} challenge_0003 response_0003 -e="a few words"`],
  ['powersoftau import response pot_0002.ptau response_0003 pot_0003.ptau -n="The third"', "pot_0003.ptau"],
  ["powersoftau verify pot_0003.ptau"],
  [`powersoftau beacon pot_0003.ptau pot_beacon.ptau ${BEACON} -n="The beacon"`, "pot_beacon.ptau"],
  ["powersoftau prepare phase2 pot_beacon.ptau pot_final.ptau -v", "pot_final.ptau"],
  ["powersoftau verify pot_final.ptau"],
];

/** @type {Step[]} */
const CIRCUIT = [
  ["r1cs info circuit.r1cs"],
  ["r1cs print circuit.r1cs circuit.sym"],
  ["r1cs export json circuit.r1cs circuit.r1cs.json", "circuit.r1cs.json"],
  ["wtns calculate circuit_js/circuit.wasm input.json witness.wtns", "witness.wtns"],
  ["wtns check circuit.r1cs witness.wtns"],
];

/** @type {Step[]} */
const PHASE2 = [
  ["groth16 setup circuit.r1cs pot_final.ptau circuit_0000.zkey", "circuit_0000.zkey"],
  ['zkey contribute circuit_0000.zkey circuit_0001.zkey --name="The first" -v'],
  ['zkey contribute circuit_0001.zkey circuit_0002.zkey --name="The second" -v -e="other words"'],
  ["zkey export bellman circuit_0002.zkey challenge_phase2_0003", "challenge_phase2_0003"],
  [`zkey bellman contribute ${CURVE} challenge_phase2_0003 response_phase2_0003 -e="a few words"`],
  ['zkey import bellman circuit_0002.zkey response_phase2_0003 circuit_0003.zkey -n="The third"', "circuit_0003.zkey"],
  ["zkey verify circuit.r1cs pot_final.ptau circuit_0003.zkey"],
  [`zkey beacon circuit_0003.zkey circuit_final.zkey ${BEACON} -n="The beacon"`, "circuit_final.zkey"],
  ["zkey verify circuit.r1cs pot_final.ptau circuit_final.zkey"],
];

/** The tutorial has one line for each export. Here each system runs it. @param {string} system @returns {Step[]} */
const proving = (system) => [
  ["zkey export verificationkey circuit_final.zkey verification_key.json", "verification_key.json"],
  [`${system} prove circuit_final.zkey witness.wtns proof.json public.json`, "public.json"],
  [`${system} verify verification_key.json public.json proof.json`],
  [`${system} fullprove input.json circuit_js/circuit.wasm circuit_final.zkey proof.json public.json`, "public.json"],
  [`${system} verify verification_key.json public.json proof.json`],
  ["zkey export solidityverifier circuit_final.zkey verifier.sol"], // each has its own contracts: see solidity.mjs
  ["zkey export soliditycalldata public.json proof.json"],
];

/** @param {number} power @returns {Step[]} */
const tutorial = (power) => [
  ...phase1(power),
  ...CIRCUIT,
  ...(CURVE === "bn128" ? ["plonk", "fflonk"] : ["plonk"]).flatMap((system) => [
    /** @type {Step} */ ([`${system} setup circuit.r1cs pot_final.ptau circuit_final.zkey`, "circuit_final.zkey"]),
    ...proving(system),
  ]),
  ...PHASE2,
  ...proving("groth16"),
];

/** Runs a step of snarkjs, and zkp under that name on a copy of the same files. @param {Step} step @param {string} folder */
async function compare([line, output], folder) {
  const copy = await compareOutput(line, folder);
  if (output && !readFileSync(join(copy, output)).equals(readFileSync(join(folder, output)))) {
    assert.fail(`${line}: ${output} differs`);
  }
  rmSync(copy, { recursive: true });
}

/** @param {string} line @param {string} folder @returns {string} the standard output */
function runZkp(line, folder) {
  const { status, stdout, stderr } = runProgram(zkpProgram, line, folder);
  assert.equal(status, 0, `${line}: ${stdout}${stderr}`);
  return stdout;
}

/** @param {number} constraints @returns {(name: string) => string} makes a folder with the circuit and its input */
function withCircuit(constraints) {
  const source = readFileSync(circuitPath("squares"), "utf8").replace("Squares(1000)", `Squares(${constraints})`);
  mkdirSync(file("tutorial"));
  compileTextInto(file("tutorial"), "circuit", source, "--prime", CURVE);
  writeFileSync(file("tutorial/input.json"), '{"a": "3", "b": "11"}');
  return (name) => {
    const folder = file(`tutorial-${name}`);
    cpSync(file("tutorial"), folder, { recursive: true });
    return folder;
  };
}

async function checkTutorial({ power, constraints }) {
  const steps = tutorial(power);
  const newFolder = withCircuit(constraints);

  await check("tutorial: these are the commands of snarkjs' README", () => {
    const commandOf = (/** @type {string} */ line) => line.replace(/ (bn128|bls12381|\S*[._]).*/, "");
    const readme = readFileSync(join(realSnarkjs, "README.md"), "utf8");
    const theirs = Array.from(readme.matchAll(/^snarkjs (?!is )(\w+ \w+ .*)/gm), ([, line]) => line).filter(
      (line) => !line.includes("--help"),
    );
    assert.equal(theirs.length, 38);
    const usable = theirs.filter((line) => CURVE === "bn128" || !line.startsWith("fflonk"));
    assert.deepEqual([...new Set(steps.map(([line]) => line))].map(commandOf).sort(), usable.map(commandOf).sort());
  });
  await check("tutorial: with zkp alone", () => {
    const folder = newFolder("alone");
    for (const line of ["--help", "groth16 prove --help", "g16p --help"]) assert.match(runZkp(line, folder), /groth16/i);
    for (const [line] of steps) runZkp(line, folder);
  });
  // Between them, snarkjs runs each step once.
  for (const [parity, first] of ["snarkjs", "zkp"].entries()) {
    await check(`tutorial: in turns, ${first} first, with the same bytes and lines`, async () => {
      const folder = newFolder(first);
      for (const [index, step] of steps.entries()) {
        if (index % 2 !== parity || (CURVE !== "bn128" && step[0].includes("calldata"))) runZkp(step[0], folder);
        else await compare(step, folder);
      }
    });
  }
  if (CURVE === "bn128") await checkOtherOutput(file("tutorial-alone"));
}

await runChecks("tutorial", () => checkTutorial(process.argv.includes("--full") ? FULL : SMALL));
