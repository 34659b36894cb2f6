// Proofs with and without a prepared key, beside other provers.
//
//   node test/perf/prepared.mjs [--rounds N] [--threads N] [--rapidsnark PROVER] [--peer COMMAND] FOLDER...
//
// FOLDER has circuit.zkey and witness.wtns. It may have circuit.r1cs, circuit.wasm, and reference.json with the inputs of
// another user. The key is prepared unless circuit.zkey.prepared is there. --peer: a program that gets the folder, loads its key,
// and prints the milliseconds of a proof. All programs run in turn, first with a loaded key, then as whole processes, of which
// snarkjs verifies a proof. Prints medians, ranges, and ratios of the medians. Needs GNU time.
import { existsSync, statSync, symlinkSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { file, inTurn, median, report, run, snarkjs, timed, timedPeer, useFolder, zkp } from "./in_turn.mjs";

const { values: options, positionals: folders } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: "string", default: "11" },
    threads: { type: "string", default: "2" },
    rapidsnark: { type: "string" },
    peer: { type: "string" },
  },
});
const settings = ["--threads", options.threads, "--timing", "fastest"];

for (const folder of folders) {
  useFolder();
  const [zkey, witness, cache] = ["circuit.zkey", "witness.wtns", "circuit.zkey.prepared"].map((name) => resolve(folder, name));
  const [plain, proof, signals, key] = ["plain.zkey", "proof.json", "public.json", "key.json"].map(file);
  symlinkSync(zkey, plain); // This name has no cache beside it.
  run([...zkp, "zkey", "export", "verificationkey", zkey, key]);
  const given = Object.entries({ "--r1cs": "circuit.r1cs", "--wasm": "circuit.wasm", "--reference": "reference.json" })
    .map(([option, name]) => [option, join(folder, name)])
    .filter(([, path]) => existsSync(path));
  const preparation = !existsSync(cache) && timed([...zkp, "zkey", "prepare", zkey, ...given.flat(), ...settings]);

  const bench = [...zkp, "bench", "groth16", zkey, witness, "--runs", statSync(zkey).size < 100e6 ? "3" : "1", "--json", ...settings];
  const loaded = (more) => () => ({ ms: 1000 * JSON.parse(run([...bench, ...more])).seconds });
  const peer = options.peer && (() => timedPeer(options.peer, folder));
  const times = report(
    `${basename(folder)}, loaded`,
    inTurn(options.rounds, { prepared: loaded(["--cache", cache]), plain: loaded([]), peer }),
  );

  // The run whose proof is verified also brings the files into memory.
  function whole(command) {
    run(command);
    run([...snarkjs, "groth16", "verify", key, signals, proof]);
    return () => timed(command);
  }
  const ours = (itsKey) => whole([...zkp, "groth16", "prove", itsKey, witness, proof, signals, ...settings]);
  const rapidsnark = options.rapidsnark && whole([options.rapidsnark, plain, witness, proof, signals]);
  report(`${basename(folder)}, process`, inTurn(options.rounds, { prepared: ours(zkey), plain: ours(plain), rapidsnark }));

  console.log(`${basename(folder)}, cache: ${(statSync(cache).size / 2 ** 20).toFixed(0)} MiB`);
  if (!preparation) continue;
  const [plainMs, preparedMs] = [median(times.plain.ms), median(times.prepared.ms)];
  console.log(
    `${basename(folder)}, preparation: ${(preparation.ms / 1000).toFixed(1)} s, ${preparation.mib.toFixed(0)} MiB, the time of ` +
      `${Math.round(preparation.ms / plainMs)} plain proofs, pays after ${Math.round(preparation.ms / (plainMs - preparedMs))}`,
  );
}
