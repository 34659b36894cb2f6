// Verdicts and messages claim only what was checked. With --all, it also changes each part of each file of an audit, and gives
// each kind of file to each argument. ZKP_SEED chooses other changes.
import { runChecks } from "./tools.mjs";
import { checkChangedParts } from "./verdicts/changed_parts.mjs";
import { checkMessages } from "./verdicts/messages.mjs";
import { checkPrivateInputs } from "./verdicts/private_inputs.mjs";
import { checkWeakCeremonies } from "./verdicts/weak_ceremonies.mjs";
import { checkWrongFiles } from "./verdicts/wrong_files.mjs";

await runChecks("verdicts", async () => {
  const isAll = process.argv.includes("--all");
  await checkMessages();
  await checkPrivateInputs();
  for (const curve of isAll ? ["bn128", "bls12381"] : ["bn128"]) {
    await checkWeakCeremonies(curve);
    if (isAll) await checkWrongFiles(curve);
    if (isAll) await checkChangedParts(curve);
  }
});
