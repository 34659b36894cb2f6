// Uses the dashboard of a new cluster as people do: logs in, submits proofs, looks at tasks, manages API keys, and sees
// failures. Inspects each page on the way.
//
//   scripts/ci e2e dashboard
import { inScratchFolder } from "../interop/tools.mjs";
import { testAccess } from "./access.mjs";
import { testAccounts } from "./accounts.mjs";
import { openBrowser } from "./browser.mjs";
import { testCircuits } from "./circuits.mjs";
import { createSession, prepareCluster } from "./cluster.mjs";
import { testDevelopmentNetwork } from "./development.mjs";
import { testDocumentation } from "./documentation.mjs";
import { testFailures } from "./failures.mjs";
import { testFilters } from "./filters.mjs";
import { testsIn } from "./fixture.mjs";
import { testForms } from "./forms.mjs";
import { testKeyboard } from "./keyboard.mjs";
import { testProofs } from "./proofs.mjs";
import { testSessions } from "./sessions.mjs";
import { testSickWorkers } from "./sick_workers.mjs";
import { testSpellings } from "./spellings.mjs";
import { testStages } from "./stages.mjs";
import { testTasks } from "./tasks.mjs";
import { testWebhooks } from "./webhooks.mjs";
import { testWorkers } from "./workers.mjs";

const groups = [
  testKeyboard,
  testCircuits,
  testSpellings,
  testTasks,
  testFilters,
  testStages,
  testWorkers,
  testAccess,
  testForms,
  testProofs,
  testSessions,
  testDocumentation,
  testFailures,
  testSickWorkers,
  testDevelopmentNetwork,
  testWebhooks,
  testAccounts,
];

await inScratchFolder(async () => {
  prepareCluster();
  const browser = await openBrowser();
  try {
    const inPage = testsIn(browser, await createSession());
    for (const group of groups) await group(inPage);
  } finally {
    await browser.close();
  }
});
