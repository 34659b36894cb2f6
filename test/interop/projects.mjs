// Projects, from `zkp init` to a ceremony's key, a contract, a page's files and a network.
//
//   ZKP=build/release/bin/zkp node test/interop/projects.mjs
import { checkChanges } from "./projects/changes.mjs";
import { checkShipping } from "./projects/shipping.mjs";
import { checkStaleKeys } from "./projects/stale_keys.mjs";
import { checkWriting } from "./projects/writing.mjs";
import { runChecks } from "./tools.mjs";

await runChecks("projects", async () => {
  await checkWriting();
  await checkChanges();
  await checkStaleKeys();
  await checkShipping();
});
