// The JavaScript client and private proving, in Node and in Chromium, with real networks. snarkjs verifies the proofs.
//
//   ZKP=build/release/bin/zkp node test/interop/clients.mjs
import { checkClient } from "./client.mjs";
import { checkPrivateProving } from "./private.mjs";
import { checkReceipts } from "./receipts.mjs";
import { runChecks } from "./tools.mjs";

await runChecks("clients", async () => {
  await checkClient();
  await checkPrivateProving();
  await checkReceipts();
});
