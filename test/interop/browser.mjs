// Pages of another website that send private inputs to the network, with tokens from their website. Opened in Chromium.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import { extname } from "node:path";
import { startDev } from "../harness/network.mjs";
import { file } from "./tools.mjs";

const types = { ".html": "text/html", ".js": "text/javascript" };
// Ubuntu's Chromium is a snap, which cannot use the scratch folder.
export const hasBrowser = () => /^Chromium (?!.*snap)/.test(spawnSync("chromium", ["--version"]).stdout);

function open(url) {
  const options = ["--headless", "--no-sandbox", "--disable-gpu", `--user-data-dir=${file("browser")}`];
  const offline = ["--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync"];
  return spawn("chromium", [...options, ...offline, url], { stdio: "ignore", detached: true });
}
// All of its processes at once, as the kernel does when memory is short.
async function kill(browser) {
  process.kill(-browser.pid, "SIGKILL");
  await once(browser, "exit");
}

// For the pages: `network` are settings of the client, and `say` sends something to the website, which is this process.
const start = (url) => `
  <script>
    const say = (what) => fetch("said", { method: "POST", body: JSON.stringify(what) });
    addEventListener("unhandledrejection", ({ reason }) => say({ error: String(reason) }));
    addEventListener("error", ({ message, target }) => say({ error: message ?? target.outerHTML }), true);
    const network = { url: "${url}", key: async () => (await fetch("token")).text() };
  </script>`;

// Starts a network and a website with these files. Gives `body` the network's URL and visit(PAGE, UNTIL), which opens a
// page, waits until the page says something for which UNTIL returns true, kills the browser, and returns what was said.
// Also gives it the website's origin. Files can be added later.
export async function withWebsite(files, circuits, body) {
  let hear, network, origin;
  async function token() {
    const body = JSON.stringify({ circuits, origin, visitor: "ann" });
    const headers = { "Content-Type": "application/json" };
    const answer = await fetch(`${network.url}/api/v1/tokens`, { method: "POST", headers, body });
    return (await answer.json()).token;
  }
  const site = createServer(async (request, response) => {
    const chunks = [];
    for await (const chunk of request) chunks.push(chunk);
    const name = request.url.slice(1);
    if (name === "said") {
      hear?.(JSON.parse(Buffer.concat(chunks)));
      response.end();
    } else if (name === "token") {
      response.end(await token());
    } else if (name in files) {
      response.setHeader("Content-Type", types[extname(name)] ?? "application/octet-stream");
      response.end(name.endsWith(".html") ? start(network.url) + files[name] : files[name]);
    } else {
      response.writeHead(404).end();
    }
  });
  await once(site.listen(0, "127.0.0.1"), "listening");
  origin = `http://127.0.0.1:${site.address().port}`;
  network = await startDev(file("client-data"), { options: ["--cors-origin", origin] });
  async function visit(page, until = () => true) {
    const browser = open(`${origin}/${page}`);
    try {
      let said;
      do said = await new Promise((resolve) => (hear = resolve));
      while (!said.error && !until(said));
      return said;
    } finally {
      await kill(browser);
    }
  }
  try {
    await body(network.url, visit, origin);
  } finally {
    network.child.kill();
    await once(network.child, "exit");
    site.closeAllConnections();
    site.close();
  }
}
