// Webhooks whose receiver fails, in a new `zkp dev`.
import { strict as assert } from "node:assert";
import { once } from "node:events";
import { createServer } from "node:http";
import { Api } from "../harness/network.mjs";
import { inspect, open, shows, textsOf } from "./browser.mjs";
import { loseNextAnswer, startDevelopmentNetwork } from "./fixture.mjs";

async function manageFailingWebhook({ page, t, allowErrors }) {
  allowErrors(/webhooks/);
  let status = 500;
  const receiver = createServer((request, response) => request.resume().on("end", () => response.writeHead(status).end()));
  await once(receiver.listen(0, "127.0.0.1"), "listening");
  t.after(() => receiver.close().closeAllConnections());
  const hooks = `http://127.0.0.1:${receiver.address().port}/hooks`;
  const url = await startDevelopmentNetwork(t, "--webhook-destinations", hooks);

  await open(page, `${url}/#/webhooks`, "Webhooks");
  await loseNextAnswer(page, "/webhooks");
  await page.type("#url", `${hooks}/${"long-".repeat(20)}`);
  await page.click("#add-webhook .primary");
  await shows(page, "#webhook-problem", "does not answer");
  await page.click("#add-webhook .primary");
  await shows(page, "#secret", "whsec_");
  for (const x of [1, 2, 3]) await new Api(url).submit({ circuit_type: "test", public_inputs: [x] });
  await shows(page, ".webhook", "Backlog3");
  await shows(page, ".webhook", "status 500");
  assert.equal((await textsOf(page, ".webhook")).length, 1);
  await page.waitForSelector('#own-problems a[href$="#webhook_failing"]');
  await inspect(page);

  await open(page, `${url}/#/`, "Overview");
  await shows(page, "#problems", "status 500");
  await open(page, `${url}/#/webhooks`, "Webhooks");
  status = 200;
  await page.click('[data-key="resume"]');
  await shows(page, ".webhook", "Delivered3");
  await shows(page, "#health", "Working");
  await page.click('[data-key="remove"]');
  await page.click("dialog .primary");
  await shows(page, "main", "no webhooks");
}

export async function testWebhooks(inPage) {
  await inPage("a webhook is added once, shows its failures, and is resumed and removed", manageFailingWebhook);
}
