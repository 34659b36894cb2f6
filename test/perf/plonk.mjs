// Setups and proofs of PLONK and FFLONK beside those of snarkjs, for a Merkle path that nearly fills 2^power rows.
//
//   node test/perf/plonk.mjs [--power N] [--rounds N] [--alone] [--folder DIR] [plonk] [fflonk]
import { writeFileSync } from "node:fs";
import { parseArgs } from "node:util";

import { toJson } from "../harness/files.mjs";
import { merkleInputs, merkleSource } from "./circuits.mjs";
import { compare, compile, file, knownPowers, run, snarkjs, useFolder, usualOptions, zkp } from "./in_turn.mjs";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { ...usualOptions, power: { type: "string", default: "15" } },
});
const power = Number(options.power);
const GATES_PER_LEVEL = 610;

useFolder(options.folder);
const depth = Math.floor(2 ** power / GATES_PER_LEVEL);
const name = `path${depth}`;
const r1cs = compile(name, merkleSource(depth), "--O1");
writeFileSync(file("input.json"), toJson(merkleInputs(depth)));
const [witness, key, proof, signals] = ["witness.wtns", "key.json", "proof.json", "public.json"].map(file);
run([...zkp, "wtns", "calculate", file(`${name}_js/${name}.wasm`), file("input.json"), witness]);
// FFLONK needs 9 powers for each row. Only snarkjs needs them prepared.
const ptau = knownPowers(power + 3, ...(options.alone ? ["--unprepared"] : []));

for (const system of positionals.length > 0 ? positionals : ["plonk", "fflonk"]) {
  const [ourKey, theirKey] = [file(`${system}.zkey`), file(`${system}-of-snarkjs.zkey`)];
  const setup = [system, "setup", r1cs, ptau];
  compare(`${system} setup, 2^${power} rows`, [...setup, ourKey], [...setup, theirKey], { ...options, rounds: "1" });
  if (!options.alone) run(["cmp", ourKey, theirKey]);

  const prove = [system, "prove", ourKey, witness];
  compare(`${system} prove, 2^${power} rows`, [...prove, proof, signals], [...prove, file("theirs.json"), signals], options);
  run([...zkp, "zkey", "export", "verificationkey", ourKey, key]);
  run([...snarkjs, system, "verify", key, signals, proof]);
  run(["rm", key]);
}
