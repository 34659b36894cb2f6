// The ceremony for a key beside that of snarkjs, for a Merkle path that nearly fills a domain of 2^power points.
//
//   node test/perf/zkey.mjs [--power N] [--rounds N] [--alone] [--folder DIR]
import { parseArgs } from "node:util";

import { merkleFilling } from "./circuits.mjs";
import { compare, compile, file, knownPowers, run, useFolder, usualOptions, zkp } from "./in_turn.mjs";

const { values: options } = parseArgs({ options: { ...usualOptions, power: { type: "string", default: "15" } } });
const power = Number(options.power);

useFolder(options.folder);
const r1cs = compile(`merkle-${power}`, merkleFilling(power), "--O1");
const ptau = knownPowers(power);
const [first, ourKey, theirKey] = ["first.zkey", "ours.zkey", "theirs.zkey"].map(file);
run([...zkp, "groth16", "setup", r1cs, ptau, first]);

/** @param {string} output */
const contribute = (output) => ["zkey", "contribute", first, output, "-e=benchmark"];
compare("zkey contribute", contribute(ourKey), contribute(theirKey), options);
// Both programs repeat the setup, and neither verifies the powers of tau. Those of this benchmark have a known secret.
const verify = ["zkey", "verify", r1cs, ptau, ourKey];
compare("zkey verify", [...verify, "--allow-insecure-setup"], verify, options);
