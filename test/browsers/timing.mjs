// The timings in a page. No test measures a time: they watch which operations the web workers get.
import assert from "node:assert/strict";

import { assertProves, configure, openPage, PRODUCT, SEMAPHORE, startSite } from "./project.mjs";

// In the page: `operations` lists the witnesses, proofs and preparations, and whether they are uniform.
function listOperations() {
  globalThis.operations = [];
  globalThis.Worker = class extends Worker {
    postMessage(message, ...rest) {
      const { operation, args } = message;
      if (/^(calculate|prove|prepare)/.test(operation)) {
        const isUniform = args.at(-1) === true || args.some((argument) => (argument?.timing ?? argument) === "uniform");
        globalThis.operations.push(`${operation} ${isUniform}`);
      }
      super.postMessage(message, ...rest);
    }
  };
}

const UNIFORM_PROOF = ["calculateWithLibrary true", "prove true"];
const FASTEST_PROOF = ["calculateWitness false", "prove false"];

export async function testTiming(test, browser) {
  const prepare = (options, { wasm, zkey }) => browser.run((...args) => globalThis.zkp.prepareKey(...args), zkey, { wasm, ...options });
  const takeOperations = () => browser.run(() => globalThis.operations.splice(0));

  for (const [name, before] of Object.entries({ with: listOperations, without: () => delete globalThis.Worker })) {
    await test(`timing: proofs are uniform by default, and verify ${name} web workers, and with each kind of cache`, async (t) => {
      await openPage(browser, await startSite(t), before);
      await assertProves(browser, SEMAPHORE);
      if (before === listOperations) assert.deepEqual(await takeOperations(), UNIFORM_PROOF);
      for (const timing of ["fastest", "uniform"]) {
        await prepare({ timing }, SEMAPHORE);
        await assertProves(browser, SEMAPHORE);
      }
    });
  }

  await test('timing: a stored cache for "fastest" changes only the visits that ask for it, and a uniform one replaces it', async (t) => {
    const site = await startSite(t);
    for (const [preparation, expected] of [
      [{ timing: "fastest" }, ["prepare false", ...FASTEST_PROOF]],
      [undefined, UNIFORM_PROOF],
      [{ timing: "fastest" }, FASTEST_PROOF],
      [{}, ["prepare true", ...UNIFORM_PROOF]],
      [{}, UNIFORM_PROOF],
    ]) {
      await openPage(browser, site, listOperations);
      await configure(browser, { cacheKeys: true });
      if (preparation) await prepare(preparation, PRODUCT);
      await assertProves(browser, PRODUCT);
      assert.deepEqual(await takeOperations(), expected);
    }
  });
}
