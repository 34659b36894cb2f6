// Pages of another website that send private inputs to the network, with tokens from their website. Opened in Chromium.
import { EventEmitter, on } from "node:events";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { Browser, versionOf } from "../browsers/browser.mjs";
import { Site } from "../browsers/site.mjs";
import { top } from "../harness/files.mjs";
import { file } from "./tools.mjs";

export const hasBrowser = () => Boolean(versionOf("chromium"));

// For the pages: `say` sends something to the website, which is this process.
const START = `
  <script>
    const say = (what) => fetch("said", { method: "POST", body: JSON.stringify(what) });
    addEventListener("unhandledrejection", ({ reason }) => say({ error: String(reason) }));
    addEventListener("error", ({ message, target }) => say({ error: message ?? target.outerHTML }), true);
  </script>`;

// Gives `body` a Site with the client's files, and with the scratch folder as files/. Its further function visit(HTML, UNTIL)
// opens a page, waits until the page says something for which UNTIL returns true, kills the browser, and returns what was said.
export async function withWebsite(body) {
  const site = await Site.start({ "/": join(top, "clients/js/dist"), "/files/": file(".") });
  site.visit = async (html, until = () => true) => {
    const [browser, page] = [await Browser.create("chromium"), new EventEmitter()];
    const messages = on(page, "said");
    site.handlers.set("/said", async (request, response) => {
      page.emit("said", await json(request).catch(() => ({}))); // The browser may be killed in the middle of a message.
      response.end();
    });
    try {
      await browser.open(site.put("/page.html", START + browser.tag + html));
      for await (const [said] of messages) if (said.error || until(said)) return said;
    } finally {
      await browser.close();
    }
  };
  await body(site).finally(() => site.close());
}
