// The timing "uniform" in a page. No test measures a time: they watch which operations the web workers get.
import assert from "node:assert/strict";

import { assertProves, attempt, changeWorkers, configure, openPage, PRODUCT, SEMAPHORE, startSite } from "./project.mjs";

// In the page: `operations` lists the witnesses, proofs and preparations.
function listOperations() {
  globalThis.operations = [];
  globalThis.Worker = class extends Worker {
    postMessage(message, ...rest) {
      if (/^(calculate|prove|prepare)/.test(message.operation)) globalThis.operations.push(message.operation);
      super.postMessage(message, ...rest);
    }
  };
}

export async function testTiming(test, browser) {
  const prepare = (timing, { wasm, zkey }) => browser.run((...args) => globalThis.zkp.prepareKey(...args), zkey, { wasm, timing });
  const assertUniform = async () =>
    assert.deepEqual(await browser.run(() => globalThis.operations), ["calculateUniformly", "proveUniformly"]);

  for (const [name, before] of Object.entries({ with: listOperations, without: () => delete globalThis.Worker })) {
    await test(`timing: uniform proofs verify ${name} web workers, and with each kind of cache`, async (t) => {
      await openPage(browser, await startSite(t), before);
      await configure(browser, { timing: "uniform" });
      await assertProves(browser, SEMAPHORE);
      if (before === listOperations) await assertUniform();
      for (const timing of ["fastest", "default", "uniform"]) {
        await prepare(timing, SEMAPHORE);
        await assertProves(browser, SEMAPHORE);
      }
    });
  }

  await test("timing: a uniform cache replaces a stored one, and makes the first witness of the next visit uniform", async (t) => {
    const site = await startSite(t);
    for (const visit of [() => prepare("fastest", PRODUCT), () => prepare("uniform", PRODUCT), () => assertProves(browser, PRODUCT)]) {
      await openPage(browser, site, listOperations);
      await configure(browser, { cacheKeys: true });
      await visit();
    }
    await assertUniform();
  });

  await test("timing: a web worker that knows no timings proves, but is refused for uniform proofs", async (t) => {
    const site = await startSite(t);
    await openPage(browser, site);
    await changeWorkers(browser, site, () => {
      const post = globalThis.postMessage.bind(globalThis);
      globalThis.postMessage = (message, ...rest) => {
        delete message.result?.timing;
        post(message, ...rest);
      };
    });
    await assertProves(browser, PRODUCT);
    await configure(browser, { timing: "uniform" });
    assert.equal((await attempt(browser, PRODUCT)).code, "no_prover");
  });
}
