// What scripts read from snarkjs: zkp under the name snarkjs must print the same entries, with the same colours, on the same
// stream. tutorial.mjs compares the commands of the tutorial, and this file the others and the failures.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { mock } from "node:test";
import { pathToFileURL } from "node:url";
import { format, stripVTControlCharacters } from "node:util";
import { brokenWitness, testdata } from "../harness/files.mjs";
import { realSnarkjs, zkpProgram } from "../harness/programs.mjs";
import { check, linkNamedSnarkjs } from "./tools.mjs";

/** @typedef {{ status: number | null, stdout: string, stderr: string }} Outcome */

const snarkjsScript = join(realSnarkjs, "cli.js");

/** @param {string} line */
const wordsOf = (line) => (line.match(/(?:[^\s"]|"[^"]*")+/g) ?? []).map((word) => word.replaceAll('"', ""));

/** @param {string} program @param {string} line @param {string} cwd @returns {Outcome} */
export const runProgram = (program, line, cwd) =>
  spawnSync(program, wordsOf(line), { cwd, input: "typed words\n", encoding: "utf8", maxBuffer: 2 ** 30 });

let imports = 0;

/** A start of snarkjs takes longer than most of its commands, so its script runs here. @param {string} line @param {string} cwd */
async function runSnarkjs(line, cwd) {
  const asksForEntropy = line.includes(" contribute ") && !line.includes(" -e=");
  if (asksForEntropy) return runProgram(process.execPath, `"${snarkjsScript}" ${line}`, cwd);
  const [argv, before] = [process.argv, process.cwd()];
  const printed = { stdout: "", stderr: "" };
  const ended = new Promise((exit) => mock.method(process, "exit", exit));
  mock.method(console, "log", (...parts) => void (printed.stdout += `${format(...parts)}\n`));
  mock.method(console, "error", (...parts) => void (printed.stderr += `${format(...parts)}\n`));
  process.argv = [argv[0], snarkjsScript, ...wordsOf(line)];
  process.chdir(cwd);
  try {
    await import(`${pathToFileURL(snarkjsScript)}?${++imports}`);
    return { status: Number((await ended) ?? 0), ...printed };
  } finally {
    mock.restoreAll();
    process.argv = argv;
    process.chdir(before);
  }
}

// docs/guides/from-snarkjs.md lists these differences.
const ONLY_OF_SNARKJS =
  /^\[DEBUG\]|^l\w+: Power: |: Loading \w+: |snarkJS: (> (?!Detected|Reading witness file|Checking witness)|··· [^a])/;
const FFLONK_SETTINGS = /^\[INFO\] +snarkJS: (---| {2}|> |$|(buffer )?T0)/;
const ONLY_OF_ZKP = /^\[WARN\] +snarkJS: .*(can forge proofs|as snarkjs reads it)|^\[ERROR\] snarkJS: Error: (?!Powers of Tau)/;

/** The entries of the log that both should have. @param {string} line @param {string} text @param {RegExp} leftOut */
function entriesOf(line, text, leftOut) {
  const hasSettings = /^fflonk (prove|fullprove|verify)/.test(line);
  const isRandom = / contribute /.test(line);
  return text
    .replace(/^Enter a random text. \(Entropy\): /m, "")
    .replace(/\n {4}at .*/g, "")
    .split(/\n(?!\t| {3})/)
    .filter((entry) => {
      const plain = stripVTControlCharacters(entry);
      return !leftOut.test(plain) && !ONLY_OF_SNARKJS.test(plain) && !(hasSettings && FFLONK_SETTINGS.test(plain));
    })
    .map((entry) => entry.replace(/(Please run: )\n.*/, "$1").replace(/([Vv]ersion: +)\w+/, "$1"))
    .map((entry) => entry.replace(/(INVALID: ).*/, "$1"))
    .map((entry) => (isRandom ? entry.replace(/[0-9a-f]{8}/g, "-") : entry));
}

/**
 * Runs snarkjs in the folder, and zkp in a copy, which it returns. `status` is that of zkp. snarkjs has 0 after some failures.
 * @param {string} line @param {string} folder
 */
export async function compareOutput(line, folder, status = 0) {
  const copy = `${folder}-copy`;
  cpSync(folder, copy, { recursive: true });
  const [theirs, ours] = [await runSnarkjs(line, folder), runProgram(linkNamedSnarkjs(), line, copy)];
  if (status === 0) assert.equal(theirs.status, 0, `snarkjs ${line}: ${theirs.stdout}`);
  assert.equal(ours.status, status, `${line}: ${ours.stdout}`);
  assert.equal(ours.stderr, "", line);
  assert.deepEqual(entriesOf(line, ours.stdout, ONLY_OF_ZKP), entriesOf(line, theirs.stdout, /^\[ERROR\].* Error: (?!Powers)/), line);
  return copy;
}

const OTHER_COMMANDS = [
  "powersoftau convert pot_final.ptau converted.ptau",
  "powersoftau truncate small.ptau",
  "powersoftau export json small.ptau small.json",
  "wtns debug circuit_js/circuit.wasm input.json debug.wtns circuit.sym",
  "wtns export json witness.wtns witness.json",
  "zkvi circuit_0000.zkey pot_final.ptau circuit_final.zkey",
  "zkey verify circuit.r1cs pot_final.ptau circuit_0000.zkey",
  "zkey export json circuit_final.zkey key.json",
  "file info circuit_final.zkey",
];

// snarkjs reads numbers with parseInt(). The hashes show that both have read the same.
const NUMBERS = [
  ...["03", "0x3", "+3", "3.9", "3e1", '" 3"'].map((power) => `powersoftau new bn128 ${power} new.ptau`),
  "powersoftau beacon small_1.ptau new.ptau 0102 010",
  "zkey beacon circuit_0001.zkey new.zkey 0102 011",
];

const FAILURES = [
  "groth16 verify verification_key.json other.json proof.json",
  "plonk verify plonk.json other.json plonk_proof.json",
  "fflonk verify fflonk.json other.json fflonk_proof.json",
  ...[
    ["groth16", "verification_key.json", "proof.json"],
    ["plonk", "plonk.json", "plonk_proof.json"],
    ["fflonk", "fflonk.json", "fflonk_proof.json"],
  ].flatMap(([system, key, proof]) => [
    `${system} verify ${key} large.json ${proof}`,
    `${system} verify ${key} public.json off_curve_${proof}`,
    ...(system === "groth16" ? [] : [`${system} verify ${key} none.json ${proof}`]),
  ]),
  "powersoftau verify small_0.ptau",
  "zkvi circuit_0000.zkey pot_final.ptau other.zkey",
  "wtns check circuit.r1cs other.wtns",
  "groth16 setup circuit.r1cs small.ptau new.zkey",
  "groth16 setup circuit.r1cs pot_0003.ptau new.zkey",
  "plonk setup circuit.r1cs small.ptau new.zkey",
  "fflonk setup circuit.r1cs small.ptau new.zkey",
];

/** @param {string} folder has the files of the tutorial */
function addFiles(folder) {
  const lines = ["ptn bn128 1 small_0.ptau", "ptc small_0.ptau small_1.ptau", "pt2 small_1.ptau small.ptau"];
  for (const system of ["plonk", "fflonk"]) {
    lines.push(`${system} setup circuit.r1cs pot_final.ptau ${system}.zkey`, `zkev ${system}.zkey ${system}.json`);
    lines.push(`${system} prove ${system}.zkey witness.wtns ${system}_proof.json public.json`);
  }
  for (const line of lines) assert.equal(runProgram(zkpProgram, line, folder).status, 0, line);
  const signals = JSON.parse(readFileSync(join(folder, "public.json"), "utf8"));
  writeFileSync(join(folder, "other.json"), JSON.stringify(signals.map(() => "1")));
  writeFileSync(join(folder, "large.json"), JSON.stringify(signals.map(() => String(2n ** 254n))));
  writeFileSync(join(folder, "none.json"), "[]");
  for (const name of ["proof.json", "plonk_proof.json", "fflonk_proof.json"]) {
    writeFileSync(join(folder, `off_curve_${name}`), readFileSync(join(folder, name), "utf8").replace(/"\d{60,}"/, '"5"'));
  }
  cpSync(testdata("product.zkey"), join(folder, "other.zkey"));
  writeFileSync(join(folder, "other.wtns"), brokenWitness(join(folder, "witness.wtns")));
}

/** @param {string} folder has the files of the tutorial */
export async function checkOtherOutput(folder) {
  addFiles(folder);
  for (const line of [...OTHER_COMMANDS, ...NUMBERS, ...FAILURES]) {
    await check(`as snarkjs: ${line}`, async () => {
      rmSync(await compareOutput(line, folder, FAILURES.includes(line) ? 1 : 0), { recursive: true });
    });
  }
  await check("as snarkjs: the version, a wrong command line, an error, and data on standard output", async () => {
    const run = (line) => runProgram(linkNamedSnarkjs(), line, folder);
    const firstLine = ({ stdout }) => stdout.split("\n")[0];
    assert.equal(firstLine(run("--version")), firstLine(await runSnarkjs("--version", folder)));
    assert.equal(run("powersoftau new").status, (await runSnarkjs("powersoftau new", folder)).status);
    const missing = run("r1cs info missing.r1cs");
    assert.match(stripVTControlCharacters(missing.stdout), /^\[ERROR\] snarkJS: Error: .*missing\.r1cs/);
    assert.deepEqual([missing.status, missing.stderr], [1, ""]);
    symlinkSync("/dev/stdout", join(folder, "output.json"));
    for (const output of ["-", "output.json"]) {
      const exported = run(`zkey export verificationkey circuit_0000.zkey ${output}`);
      assert.equal(JSON.parse(exported.stdout).protocol, "groth16");
      assert.match(exported.stderr, /anyone can forge/);
    }
    rmSync(join(folder, "output.json"));
  });
  await check("a beacon's value may begin with 0x", () => {
    const [plain, prefixed] = ["5eed", "0x5eed"].map((value) =>
      runProgram(zkpProgram, `zkey beacon circuit_0001.zkey new.zkey ${value} 10`, folder),
    );
    assert.match(plain.stdout, /Contribution Hash/);
    assert.equal(prefixed.stdout, plain.stdout);
  });
}
