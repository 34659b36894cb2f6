// Contributors who are interrupted at each step, and come back. ZKP_SCREENSHOTS names a folder for what they see then.
import { strict as assert } from "node:assert";
import { readFileSync, writeFileSync } from "node:fs";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";

import { eventually } from "../harness/network.mjs";
import { Ceremony, randomToken, startProxy, Visitor } from "./fixture.mjs";
import { begin, hasContributed, shows, startBrowser } from "./page.mjs";

const CIRCUITS = ["vote", "tally"];

// Each step is a request, which gets no answer.
const STEPS = {
  queue: { path: /api\/turn/, body: /after/ },
  download: { path: /api\/challenge|\.zkey$/ },
  upload: { path: /api\/response/ },
  check: { path: /api\/response/, arrives: true },
  "second download": { path: /api\/challenge\?circuit=tally|tally_\d+\.zkey$/ },
  "last check": { path: /api\/response\?circuit=tally/, arrives: true },
};

async function openTab(profile, url) {
  const page = await profile.newPage();
  page.setDefaultTimeout(60_000);
  page.on("dialog", (dialog) => dialog.accept().catch(() => {}));
  await page.evaluateOnNewDocument(() => {
    const create = URL.createObjectURL;
    window.files = {};
    URL.createObjectURL = (blob) => Object.keys(Object.assign(window.files, { [create(blob)]: blob })).at(-1);
  });
  await page.goto(url);
  return page;
}

const savedFile = (page, selector) => page.$eval(selector, ({ href }) => window.files[href].text());
const screenshot = (page, name) =>
  process.env.ZKP_SCREENSHOTS && page.screenshot({ path: `${process.env.ZKP_SCREENSHOTS}/${name}.png`, fullPage: true });

const viewOf = (page) =>
  page.evaluate(() => {
    const shown = (id) => document.getElementById(id)?.checkVisibility();
    const text = (id) => document.getElementById(id)?.textContent;
    const isOver = /Thank you|all its contributions/.test(text("receipt-title"));
    const [name, link] = [document.getElementById("name")?.value, document.getElementById("download")?.href];
    return { isOver, problem: text("problem"), name: shown("form") ? name : undefined, link: shown("upload") && link };
  });

/** Contributes to the file that the page offers, and returns whether it could be downloaded. */
async function sendByHand(ceremony, page, link) {
  const response = await fetch(link).catch(() => {});
  if (!response?.ok) return false;
  writeFileSync(ceremony.path("old.zkey"), await response.bytes());
  const made = ceremony.path(`${randomToken()}.zkey`);
  await ceremony.ok("zkey", "contribute", "old.zkey", made);
  await (await page.$("#file")).uploadFile(made);
  await page.$eval("#send", (button) => button.click());
  return true;
}

/** Does what the page asks for until it is over or `isStopped()`. The name must be there already. */
async function follow(ceremony, page, { name, button }, isStopped = () => false) {
  let sent;
  await eventually(async () => {
    if (isStopped()) return true;
    const view = await viewOf(page);
    assert.equal(view.problem ?? "", "");
    if (view.name !== undefined) {
      assert.equal(view.name, name);
      await page.$eval(button, (element) => element.click());
    }
    if (view.link && view.link !== sent && (await sendByHand(ceremony, page, view.link))) sent = view.link;
    return view.isOver;
  });
}

const INTERRUPTIONS = {
  reload: async (page) => (await page.reload(), page),
  "closed tab": async (page, link) => (await page.close(), openTab(page.browserContext(), link)),
  "lost network": async (page) => (await shows(page, "#notice", "keeps trying"), page),
  async "new profile"(page, link) {
    await page.browserContext().close();
    return openTab(await page.browser().createBrowserContext(), link);
  },
};

for (const kind of ["chromium", "firefox"]) {
  for (const [way, button] of Object.entries({ page: "#contribute", snarkjs: "#by-hand" })) {
    test(`in ${kind}, a contribution with ${way} outlasts each interruption at each step`, async (t) => {
      const ceremony = await Ceremony.of(t, CIRCUITS, "--silence-s", "3");
      const browser = await startBrowser(t, kind);
      let step, isCut;
      const url = await startProxy(t, ceremony, async ({ url: path, body }, response, forward) => {
        const isStep = step?.path.test(path) && (step.body?.test(body) ?? true);
        if (isStep) {
          const { arrives } = step;
          [step, isCut] = [undefined, "now"];
          if (arrives) await buffer(await forward());
          isCut = true;
        }
        return (isStep || (isCut && /api\/|zkey/.test(path))) && response.destroy();
      });
      for (const [stepName, own] of Object.entries(STEPS)) {
        for (const [interruption, interrupt] of Object.entries(INTERRUPTIONS)) {
          const person = { name: `${stepName}, ${interruption}`, button };
          const [link, ...others] = await ceremony.invite(3);
          const holders = stepName === "queue" ? others.map((other) => new Visitor(other)) : [];
          for (const holder of holders) await holder.turn();
          const address = link.replace(ceremony.url, url);
          let page = await openTab(await browser.createBrowserContext(), address);
          await (await page.waitForSelector("#name", { visible: true })).type(person.name);
          [step, isCut] = [own, false];
          await follow(ceremony, page, person, () => isCut === true);
          page = await interrupt(page, address);
          isCut = false;
          await page.waitForFunction(() => !document.getElementById("loading").textContent);
          await screenshot(page, `${kind} ${way} ${person.name}`);
          for (const holder of holders) await holder.request("DELETE", "api/turn");
          await follow(ceremony, page, person);
          const listed = ceremony.entries().slice(-CIRCUITS.length);
          assert.deepEqual(
            listed.map(({ name }) => name),
            [person.name, person.name],
          );
          const { entries, recalled } = JSON.parse(await savedFile(page, "#save"));
          assert.deepEqual(entries, [...ceremony.entries().slice(0, 2), ...listed], person.name);
          if (interruption !== "new profile") assert.equal(recalled, undefined, person.name);
          await page.browserContext().close();
        }
      }
      await ceremony.finish();
    });
  }
}

test("an open ceremony knows a browser again, which learns of a restore and of the end", async (t) => {
  const ceremony = await Ceremony.of(t, CIRCUITS, "--open");
  const profile = await (await startBrowser(t)).createBrowserContext();
  const open = (link = `${ceremony.url}contribute`) => openTab(profile, link);
  await ceremony.ok("ceremony", "backup", ceremony.folder, "backup");
  let page = await open();
  await page.waitForSelector("#name", { visible: true });
  await page.$eval("#name", (field) => (field.value = "\u2068Olga\u2069"));
  await page.click("#contribute");
  await hasContributed(page);
  const [receipt, anew] = [await savedFile(page, "#save"), await page.$eval("#anew", ({ href }) => href)];
  await page.close();
  await hasContributed((page = await open()));
  assert.equal(await savedFile(page, "#save"), receipt);

  await ceremony.kill();
  ceremony.restore(ceremony.path("backup"));
  await ceremony.serve("--open");
  await shows((page = await open()), "#dropped", "no longer has your contribution 1 to vote, and 1 to tally. Contribute again");
  await screenshot(page, "restored");
  await follow(ceremony, page, { name: "Olga", button: "#contribute" });
  writeFileSync(ceremony.path("new.json"), await savedFile(page, "#save"));
  writeFileSync(ceremony.path("old.json"), await savedFile(page, "#save-dropped"));
  await begin((page = await open(anew)), "Oleg");
  await hasContributed(page);
  await ceremony.finish();
  const verify = (name) => ceremony.verify(ceremony.folder, ...Ceremony.OWN_FILES, "--receipt", name);
  assert.deepEqual([(await verify("new.json")).errors, (await verify("old.json")).faults], [[], ["dropped_contribution", "two_histories"]]);
  await shows((page = await open(`${ceremony.url}contribute#${randomToken()}`)), "#problem", "no more contributions");
  assert.equal((await viewOf(page)).name, undefined);
});

test("a page that was left open goes on from where another program has stopped", async (t) => {
  const ceremony = await Ceremony.of(t, CIRCUITS);
  const [link] = await ceremony.invite();
  const page = await openTab(await startBrowser(t), link);
  await page.waitForSelector("#name", { visible: true });
  await ceremony.contribute("Kim", link);
  await follow(ceremony, page, { name: "", button: "#contribute" });
  assert.equal(JSON.parse(await savedFile(page, "#save")).recalled.length, 2);
});

test("a user of snarkjs keeps the turn while offline, and is given the new key after losing it", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote"], "--silence-s", "1", "--turn-s", "6");
  let isOffline = false;
  const url = await startProxy(t, ceremony, (_, response) => isOffline && response.destroy());
  const page = await openTab(await startBrowser(t), (await ceremony.invite())[0].replace(ceremony.url, url));
  await (await page.waitForSelector("#by-hand", { visible: true })).click();
  await shows(page, "#time", "even if you go offline");
  isOffline = true;
  await ceremony.contribute("Bob");
  isOffline = false;
  await shows(page, "#outdated", "start again with vote_0001.zkey");
  await shows(page, "#notice", "took too long");
  await screenshot(page, "outdated");
  await follow(ceremony, page, {});
  assert.equal(readFileSync(ceremony.published("record.jsonl"), "utf8").match(/"position"/g).length, 2);
});
