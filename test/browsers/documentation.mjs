// The example of the documentation, as `zkp dev` serves it after docs/site/add-prover.
import assert from "node:assert/strict";
import { join } from "node:path";

import { top } from "../harness/files.mjs";
import { startDevFor } from "../harness/network.mjs";
import { assertSnarkjsAccepts } from "../harness/programs.mjs";
import { project, startSite } from "./project.mjs";

// In the page.
async function submit(factors) {
  const [button, verdict] = ["#example button", "#verdict"].map((selector) => document.querySelector(selector));
  document.querySelectorAll("#example input").forEach((input, i) => (input.value = factors[i]));
  button.click();
  await new Promise((resolve) => new MutationObserver(resolve).observe(button, { attributeFilter: ["disabled"] }));
  const shown = (selector) => (document.querySelector(selector).closest("[hidden]") ? null : document.querySelector(selector));
  const [times, proof] = ["#times", "#example pre"].map((selector) => shown(selector)?.textContent);
  return { verdict: verdict.textContent, times, proof, progress: shown("progress")?.value };
}

export async function testDocumentation(test, browser) {
  await test("the example of the documentation proves, under the gateway's policy", async (t) => {
    const gateway = await startDevFor(t, join(project, "network"));
    const site = await startSite(t);
    // Passes everything on, and adds the driver to the page.
    site.otherwise = async (request, response) => {
      const answer = await fetch(gateway + request.url);
      const policy = answer.headers.get("Content-Security-Policy")?.replace(/(script|connect)-src/g, `$& ${browser.origin}`);
      response.writeHead(answer.status, { "Content-Type": answer.headers.get("Content-Type"), "Content-Security-Policy": policy ?? "" });
      response.write(new Uint8Array(await answer.arrayBuffer()));
      response.end(request.url.endsWith(".html") ? browser.tag : "");
    };
    await browser.open(`${site.origin}/docs/javascript.html`);

    const refused = await browser.run(submit, ["1", "15"]);
    assert.deepEqual(refused, { verdict: "There is no proof.", times: "The circuit wants factors of at least 2." });
    const { verdict, times, proof, progress } = await browser.run(submit, ["4294967291", "4294967279"]);
    assert.match(verdict, /^Valid: you know two factors of 18446743979220271189\./, times);
    assert.match(times, /Proved in \d+ ms and verified in \d+ ms/);
    assert.equal(progress, 1);
    await assertSnarkjsAccepts(JSON.parse(proof), join(top, "docs/site/example/factors.json"));
  });
}
