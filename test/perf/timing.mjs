// What the time of a proof reveals with each timing, and what that timing costs.
//
//   node test/perf/timing.mjs leaks|instructions|speed [--proofs N] [--rounds N] [--only SETTING,...] [--peer COMMAND] FOLDER...
//
// FOLDER has circuit.zkey, circuit.wasm, circuit.r1cs, inputs/typical.json and more inputs beside that. A missing folder with the
// name message, tree or sha256 is made. `leaks` compares the times of N proofs of all inputs, and `instructions` their counts under
// Valgrind. `speed` proves the typical inputs with each setting in turn. Its peer is that of prepared.mjs. Needs GNU time.
import { execSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { parseArgs } from "node:util";

import { countInstructions, spreadInPercent } from "../harness/instructions.mjs";
import { file, inFolder, median, run, zkp } from "./in_turn.mjs";
import { makeCircuit } from "./timing_circuits.mjs";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    proofs: { type: "string", default: "1000" },
    rounds: { type: "string", default: "7" },
    only: { type: "string", default: "plain,default,fastest,uniform,uniform-no-r1cs" },
    peer: { type: "string" },
  },
});
const settings = options.only.split(",");
const circuit = () => [file("circuit.zkey"), file("circuit.wasm")];
const inputs = () => readdirSync(file("inputs")).map((name) => file(`inputs/${name}`));

/** Returns the options for a setting. Those that are named after a timing have a cache. */
function optionsOf(setting) {
  if (setting === "plain") return [];
  if (setting === "uniform-no-r1cs") return ["--timing", "uniform"];
  const [[zkey, wasm], cache] = [circuit(), file(`${setting}.prepared`)];
  if (!existsSync(cache))
    run([...zkp, "zkey", "prepare", zkey, "--r1cs", file("circuit.r1cs"), "--wasm", wasm, "--timing", setting, "-o", cache]);
  return ["--cache", cache];
}

function bench(...args) {
  const report = JSON.parse(run(["/usr/bin/time", "-f", "%M", "-o", file("memory"), ...zkp, "bench", ...args, "--json"]));
  return {
    ...report,
    ms: [report.seconds].flat().map((seconds) => 1000 * seconds),
    mib: Number(readFileSync(file("memory"), "utf8")) / 1024,
  };
}

const named = (numbers) =>
  inputs()
    .map((path, i) => `${basename(path, ".json")} ${numbers[i].toFixed(1)}`)
    .join(", ");

function leaks(say) {
  const runs = String(Math.ceil(Number(options.proofs) / inputs().length));
  for (const setting of settings) {
    const { ms, t, interquartile_spread: noise } = bench("timing", ...circuit(), ...inputs(), "--runs", runs, ...optionsOf(setting));
    say(
      setting,
      `${spreadInPercent(ms).toFixed(2)} %, t = ${t?.toFixed(1)}; ${named(ms)} ms, quartiles ${(100 * noise).toFixed(1)} % apart`,
    );
  }
}

function instructions(say) {
  for (const setting of settings) {
    const counts = countInstructions(zkp[0], ...circuit(), inputs(), optionsOf(setting));
    say(setting, `${spreadInPercent(counts).toFixed(3)} %; ${named(counts.map((count) => count / 1e6))} million`);
  }
}

function speed(say) {
  const [[zkey, wasm], typical, wtns] = [circuit(), file("inputs/typical.json"), file("witness.wtns")];
  run([...zkp, "wtns", "calculate", wasm, typical, wtns]);
  const programs = settings.map((setting) => [setting, () => bench("timing", zkey, wasm, typical, "--runs", "3", ...optionsOf(setting))]);
  programs.push(["uniform-key-alone", () => bench("groth16", zkey, wtns, "--runs", "3", "--timing", "uniform")]);
  const env = { ...process.env, FOLDER: file(".") };
  if (options.peer) programs.unshift(["peer", () => ({ ms: [Number(execSync(`${options.peer} "$FOLDER"`, { env }))] })]);
  const rounds = Array.from({ length: Number(options.rounds) }, () => programs.map(([, measure]) => measure()));
  const timesOf = (i) => rounds.map((round) => round[i].ms[0]);
  programs.forEach(([name], i) => {
    const times = timesOf(i);
    const [mib, load, first] = ["mib", "load_seconds", "first_proof_seconds"].map((member) =>
      median(rounds.map((round) => round[i][member])),
    );
    const parts = [
      `${median(times).toFixed(1)} ms (${Math.min(...times).toFixed(1)} to ${Math.max(...times).toFixed(1)})`,
      `${programs[0][0]} takes ${(median(timesOf(0)) / median(times)).toFixed(2)} times as long`,
      mib && `${mib.toFixed(0)} MiB`,
      load && `loading ${(1000 * load).toFixed(0)} ms, first proof ${(1000 * first).toFixed(0)} ms`,
    ];
    say(name, parts.filter(Boolean).join(", "));
  });
}

const [mode, ...folders] = positionals;
const measure = { leaks, instructions, speed }[mode];
if (!measure) throw new Error("the first argument must be leaks, instructions or speed");
for (const folder of folders) {
  if (!existsSync(join(folder, "circuit.zkey"))) await makeCircuit(basename(folder), folder);
  inFolder(folder, () => measure((setting, text) => console.log(`${basename(folder)}, ${setting}: ${text}`)));
}
