// What the time of a proof reveals with each timing, and what that timing costs.
//
//   node test/perf/timing.mjs leaks|first|network|instructions|speed [--proofs N] [--rounds N] [--only SETTING,...] [--peer COMMAND] FOLDER...
//
// FOLDER has circuit.zkey, circuit.wasm, circuit.r1cs, inputs/typical.json and more inputs beside that. A missing folder with the
// name message, tree or sha256 is made. `leaks` compares the times of N proofs of all inputs, with a loaded key. `first` does so for
// whole processes without the user's cache, and `network` for the tasks of `zkp dev`, as their client sees them. `instructions` counts
// under Valgrind. `speed` proves the typical inputs with each setting in turn. Its peer is that of prepared.mjs. Needs GNU time.
import { randomInt } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import { basename } from "node:path";
import { parseArgs } from "node:util";

import { jsonIn, scratchFolder } from "../harness/files.mjs";
import { countInstructions, spreadInPercent } from "../harness/instructions.mjs";
import { Api, withDev } from "../harness/network.mjs";
import { circuitIn } from "./circuits.mjs";
import { file, inTurn, median, report, run, timed, timedPeer, useFolder, zkp } from "./in_turn.mjs";
import { largestT } from "./welch.mjs";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    proofs: { type: "string", default: "1000" },
    rounds: { type: "string", default: "7" },
    only: { type: "string", default: "uniform,uniform-prepared,fastest,fastest-prepared" },
    peer: { type: "string" },
  },
});
const settings = options.only.split(",");
const circuit = () => [file("circuit.zkey"), file("circuit.wasm")];
const inputs = () => readdirSync(file("inputs")).map((name) => file(`inputs/${name}`));

/** Returns the options for a setting, which is a timing, and may have a cache for it. */
function optionsOf(setting) {
  const [timing, isPrepared] = setting.split("-");
  const [[zkey, wasm], cache] = [circuit(), file(`${timing}.prepared`)];
  if (!isPrepared) return ["--timing", timing];
  if (!existsSync(cache))
    run([...zkp, "zkey", "prepare", zkey, "--r1cs", file("circuit.r1cs"), "--wasm", wasm, "--timing", timing, "-o", cache]);
  return ["--timing", timing, "--cache", cache];
}

function bench(...args) {
  const { output, mib } = timed([...zkp, "bench", ...args, "--json"]);
  const said = JSON.parse(output);
  const times = [said.seconds].flat().map((seconds) => 1000 * seconds);
  return { ...said, times, ms: times[0], mib, loadMs: 1000 * said.load_seconds, firstMs: 1000 * said.first_proof_seconds };
}

const named = (numbers) =>
  inputs()
    .map((path, i) => `${basename(path, ".json")} ${numbers[i].toFixed(1)}`)
    .join(", ");

function leaks(say) {
  const runs = String(Math.ceil(Number(options.proofs) / inputs().length));
  for (const setting of settings) {
    const { times: ms, t, interquartile_spread: noise } = bench("timing", ...circuit(), ...inputs(), "--runs", runs, ...optionsOf(setting));
    say(
      setting,
      `${spreadInPercent(ms).toFixed(2)} %, t = ${t?.toFixed(1)}; ${named(ms)} ms, quartiles ${(100 * noise).toFixed(1)} % apart`,
    );
  }
}

/** Calls prove(path) for all inputs in a random order, again and again, and describes the times. */
async function compareTimes(prove) {
  const paths = inputs();
  const times = paths.map(() => []);
  for (let count = 0; count < Number(options.proofs); count += 1) {
    const [i, start] = [randomInt(paths.length), performance.now()];
    await prove(paths[i]);
    times[i].push(performance.now() - start);
  }
  const ms = times.map(median);
  return `${spreadInPercent(ms).toFixed(2)} %, t = ${largestT(times).toFixed(1)}; ${named(ms)} ms`;
}

const timings = settings.filter((setting) => !setting.includes("-"));

async function first(say) {
  process.env.ZKP_DISK_CACHE_MIB = "0";
  const [zkey, wasm] = circuit();
  for (const timing of timings) {
    const prove = (path) => run([...zkp, "groth16", "fullprove", path, wasm, zkey, "/dev/null", file("public.json"), "--timing", timing]);
    say(timing, await compareTimes(prove));
  }
}

async function network(say) {
  const [zkey, wasm] = circuit();
  await withDev(scratchFolder(), async (url) => {
    for (const timing of timings) {
      run([...zkp, "circuit", "add", timing, "--zkey", zkey, "--wasm", wasm, "--timing", timing, "--url", url]);
      const api = new Api(url);
      say(timing, await compareTimes((path) => api.prove({ circuit_type: timing, inputs: jsonIn(path) })));
    }
  });
}

function instructions(say) {
  for (const setting of settings) {
    const counts = countInstructions(zkp[0], ...circuit(), inputs(), optionsOf(setting));
    say(setting, `${spreadInPercent(counts).toFixed(3)} %; ${named(counts.map((count) => count / 1e6))} million`);
  }
}

function speed() {
  const [[zkey, wasm], typical, wtns] = [circuit(), file("inputs/typical.json"), file("witness.wtns")];
  run([...zkp, "wtns", "calculate", wasm, typical, wtns]);
  const programs = settings.map((setting) => [setting, () => bench("timing", zkey, wasm, typical, "--runs", "3", ...optionsOf(setting))]);
  programs.push(["uniform-key-alone", () => bench("groth16", zkey, wtns, "--runs", "3")]);
  const peer = options.peer && (() => timedPeer(options.peer, file(".")));
  report(basename(file(".")), inTurn(options.rounds, { peer, ...Object.fromEntries(programs) }));
}

const [mode, ...folders] = positionals;
const measure = { leaks, first, network, instructions, speed }[mode];
if (!measure) throw new Error("the first argument must be leaks, first, network, instructions or speed");
for (const folder of folders) {
  useFolder(folder);
  const { name } = await circuitIn(file("."));
  await measure((setting, text) => console.log(`${name}, ${setting}: ${text}`));
}
