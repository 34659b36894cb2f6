// Exchanges files and proofs with snarkjs and circom, in both directions. The job interop also runs solidity.mjs, plonk.mjs,
// bls12_381.mjs, tutorial.mjs, forgeable.mjs, explain.mjs, circuit_check.mjs, projects.mjs, timing.mjs and circomlib.mjs.
//
//   ZKP=build/release/bin/zkp node test/interop/run.mjs
import { runChecks } from "./tools.mjs";
import { checkCeremony, makeCeremony } from "./ceremony.mjs";
import { checkCommands } from "./commands.mjs";
import { checkErrors } from "./errors.mjs";
import { checkFiles } from "./files.mjs";
import { checkPreparedKeys } from "./prepared.mjs";
import { checkWitnesses } from "./witness.mjs";
import { checkVersions } from "./versions.mjs";
import { checkCounterparts } from "./counterparts.mjs";
import { checkExports } from "./exports.mjs";
import { checkLimits } from "./limits.mjs";
import { checkPowers } from "./powers.mjs";
import { checkNetwork } from "./network.mjs";
import { checkOtherProvers } from "./other_provers.mjs";
import { checkSpellings } from "./spellings.mjs";

await runChecks("interop", async () => {
  const ceremony = await makeCeremony();
  await checkCeremony();
  await checkFiles(ceremony);
  await checkCommands();
  await checkWitnesses();
  await checkPreparedKeys();
  await checkVersions();
  await checkExports();
  await checkPowers();
  await checkCounterparts();
  await checkNetwork(ceremony);
  await checkOtherProvers();
  await checkErrors();
  await checkLimits();
  await checkSpellings();
});
