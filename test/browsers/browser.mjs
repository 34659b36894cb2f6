// A browser of the system, with one page and an empty profile. No debugger is attached, since that changes how WebAssembly
// is compiled: the page includes driver.js, which asks this process what to do. Background networking is off.
import { spawn, spawnSync } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { machine, tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";

import { Site } from "./site.mjs";

export const FIREFOX_SETTINGS = {
  "network.dns.disabled": true,
  "network.proxy.type": 0,
  "network.trr.mode": 5,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "app.normandy.enabled": false,
  "browser.newtabpage.enabled": false,
  "browser.preonboarding.enabled": false,
  "browser.region.update.enabled": false,
  "browser.safebrowsing.malware.enabled": false,
  "browser.safebrowsing.phishing.enabled": false,
  "browser.startup.homepage_override.mstone": "ignore",
  "datareporting.policy.dataSubmissionEnabled": false,
  "dom.push.connection.enabled": false,
  "extensions.update.enabled": false,
  "media.gmp-manager.updateEnabled": false,
};

const KINDS = {
  chromium: {
    program: "chromium",
    command: (program, profile) => [
      ...[program, "--headless", "--no-sandbox", "--disable-gpu", "--no-first-run", `--user-data-dir=${profile}`],
      ...["--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-extensions"],
      ...["--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
    ],
  },
  firefox: {
    program: "firefox-esr",
    command(program, profile) {
      const lines = Object.entries(FIREFOX_SETTINGS).map((pair) => `user_pref(${JSON.stringify(pair).slice(1, -1)});\n`);
      writeFileSync(join(profile, "user.js"), lines.join(""));
      return [program, "--headless", "--no-remote", "--profile", profile];
    },
  },
  // Safari's engine, from the packages webkit2gtk-driver, xvfb and xauth. It makes no requests of its own.
  webkit: {
    program: `/usr/lib/${machine()}-linux-gnu/webkit2gtk-4.1/MiniBrowser`,
    command: (program) => ["xvfb-run", "--auto-servernum", program],
  },
};

/** The name and version, or nothing if it is not installed. Ubuntu's are snaps, which cannot use the scratch folder. */
export function versionOf(kind) {
  const { program, command } = KINDS[kind];
  const [first, ...rest] = kind === "webkit" ? command(program) : [program]; // it wants a display even for this
  const said = spawnSync(first, [...rest, "--version"], { encoding: "utf8" }).stdout ?? "";
  return said.includes("snap") ? undefined : said.match(/\w+ \d[\w.]+/)?.[0];
}

// Signals from the terminal do not reach a browser, which has a process group of its own.
const exit = () => process.exit(1);

export class Browser {
  #events = new EventEmitter();
  #profile = mkdtempSync(join(tmpdir(), "zkp-browser-"));
  #driver;
  #child;
  #waiting; // the page's request for its next step
  #steps = 0;

  /** `kind` is "chromium", "firefox" or "webkit". The first open() starts it, with these further arguments. */
  static async create(kind, flags = []) {
    const browser = Object.assign(new Browser(), { kind, flags });
    browser.#driver = await Site.start({}, { "Access-Control-Allow-Origin": "*" });
    browser.#driver.put("/driver.js", readFileSync(new URL("driver.js", import.meta.url)));
    browser.#driver.handlers.set("/next", async (request, response) => {
      const message = JSON.parse(await text(request));
      browser.#waiting = response;
      browser.#events.emit("message", message);
    });
    return browser;
  }

  /** What each page must include. */
  get tag() {
    return `<script type="module" src="${this.origin}/driver.js"></script>`;
  }

  /** What the Content-Security-Policy of a page must allow for that, in script-src and connect-src. */
  get origin() {
    return this.#driver.origin;
  }

  /** Of all its processes. */
  get processGroup() {
    return this.#child.pid;
  }

  /** Loads a page in the place of the current one. If that hangs or has crashed, the browser starts again. */
  async open(url) {
    if (this.#waiting) return void (await this.#step(`export const destination = ${JSON.stringify(url)};`));
    await this.#stop();
    const [program, ...options] = KINDS[this.kind].command(KINDS[this.kind].program, this.#profile);
    const env = { ...process.env, HOME: this.#profile, TMPDIR: this.#profile };
    const hasExtension = this.flags.some((flag) => flag.startsWith("--load-extension"));
    const allowed = options.filter((option) => !hasExtension || option !== "--disable-extensions");
    this.#child = spawn(program, [...allowed, ...this.flags, url], { env, stdio: "ignore", detached: true });
    this.#child.on("error", (error) => this.#events.emit("error", error));
    this.#child.on("exit", (status) => {
      this.#child = this.#waiting = undefined;
      this.#events.emit("message", { error: `it has ended with status ${status}` });
    });
    process.once("exit", this.#kill);
    for (const signal of ["SIGINT", "SIGTERM"]) process.off(signal, exit).on(signal, exit);
    await this.#answer();
  }

  /** Calls a function in the page, where it sees none of its surroundings. Arguments and result are sent as JSON. */
  run(action, ...args) {
    return this.#step(`export default () => (${action})(...${JSON.stringify(args)});`);
  }

  async close() {
    await this.#stop();
    this.#driver.close();
    rmSync(this.#profile, { recursive: true, force: true, maxRetries: 5 });
  }

  #kill = () => this.#child?.pid && process.kill(-this.#child.pid, "SIGKILL");

  async #stop() {
    process.off("exit", this.#kill);
    if (this.#kill()) await once(this.#child, "exit");
  }

  #step(source) {
    this.#waiting.end(this.#driver.put(`/step-${this.#steps++}.js`, source));
    this.#waiting = undefined;
    return this.#answer();
  }

  async #answer() {
    const [{ value, error }] = await once(this.#events, "message");
    if (error) throw new Error(`in ${this.kind}: ${error}`);
    return value;
  }
}
