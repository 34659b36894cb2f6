// The prover in Chromium and Firefox. `scripts/ci clients browsers` builds what this needs.
//
//   node test/browsers/run.mjs [--all] [--browser chromium|firefox|webkit] [--only PATTERN]
import { test } from "node:test";
import { parseArgs } from "node:util";

import { endCurves } from "../harness/programs.mjs";
import { Browser, versionOf } from "./browser.mjs";
import { testBundlers } from "./bundlers.mjs";
import { testDocumentation } from "./documentation.mjs";
import { testExtensions } from "./extensions.mjs";
import { testKernels } from "./kernels.mjs";
import { install } from "./project.mjs";
import { testProofs, testSystems, testWorkers } from "./proofs.mjs";
import { testRefusals } from "./refusals.mjs";
import { testSemaphore } from "./semaphore.mjs";
import { testTiming } from "./timing.mjs";

const { values: options } = parseArgs({ options: { all: { type: "boolean" }, browser: { type: "string" }, only: { type: "string" } } });
const PATIENCE_MS = 300_000;
const ALL = [testKernels, testProofs, testRefusals, testTiming, testSemaphore, testBundlers, testExtensions, testDocumentation];

install();
for (const kind of options.browser ? [options.browser] : ["chromium", "firefox"]) {
  const version = versionOf(kind);
  // The tests share a browser, since starting one takes longer than most of them.
  const browser = await Browser.create(kind);
  async function inBrowser(name, ...rest) {
    if (!new RegExp(options.only ?? "").test(name)) return;
    const [body, { skip } = {}] = rest.reverse();
    await test(`${version ?? kind}: ${name}`, { timeout: PATIENCE_MS, skip: version ? skip : "it is not installed" }, body);
  }
  const groups = kind === "chromium" || options.all ? ALL : [testKernels, testSystems, testWorkers, testSemaphore];
  for (const group of groups) await group(inBrowser, browser);
  await browser.close();
}
await endCurves();
