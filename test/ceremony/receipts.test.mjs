// The public page and `zkp ceremony verify` judge the same changed receipts. ZKP_SEED repeats the changes.
import { strict as assert } from "node:assert";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { test } from "node:test";

import { Site } from "../browsers/site.mjs";
import { BEACON, Ceremony, startProxy } from "./fixture.mjs";
import { openPage, shows, startBrowser } from "./page.mjs";

const SEED = Number(process.env.ZKP_SEED ?? Date.now() % 100_000);
let state = SEED + 1;
const pick = (list) => list[(state = (state * 48271) % 2147483647) % list.length];

function edited(value) {
  if (typeof value === "number") return pick([value + 1, String(value), null]);
  if (typeof value !== "string") return pick([null, {}, []]);
  const at = pick([...Array(value.length + 1).keys()]);
  return pick([null, `${value.slice(0, at)}${value[at] === "0" ? "1" : "0"}${value.slice(at + 1)}`]);
}

/** Yields copies of a receipt with one field edited, dropped or added. An address is no claim, and fewer entries are still true. */
function* changesOf(receipt, path = []) {
  const changed = (change) => {
    const copy = structuredClone(receipt);
    change(path.reduce((inner, key) => inner[key], copy));
    return copy;
  };
  const object = path.reduce((inner, key) => inner[key], receipt);
  const added = Array.isArray(object) ? [object.length, { ...object.at(-1), name: "Mallory" }] : ["note", pick(["text", 1, {}, null])];
  yield [`add to ${path}`, changed((own) => (own[added[0]] = added[1]))];
  for (const [key, value] of Object.entries(object)) {
    if (key !== "url" && key !== "entries") yield [`edit ${path},${key}`, changed((own) => (own[key] = edited(value)))];
    if (!Array.isArray(object)) yield [`drop ${path},${key}`, changed((own) => delete own[key])];
    if (typeof value === "object") yield* changesOf(receipt, [...path, key]);
  }
}

/** Returns the lines of the verdict, each as its class and its text. */
async function judged(page, text) {
  await page.$eval("#receipt", (field, value) => ((field.value = value), field.form.requestSubmit()), text);
  await page.waitForSelector("#verdict p");
  return page.$$eval("#verdict p", (lines) => lines.map(({ className, textContent }) => [className, textContent]));
}

async function openRecord(browser, url) {
  const page = await openPage(browser, url);
  await page.waitForSelector("#receipt", { visible: true });
  return page;
}

test("no changed receipt is good, and the page says what the command says", async (t) => {
  t.diagnostic(`seed ${SEED}`);
  const ceremony = await Ceremony.of(t, ["vote", "tally"]);
  const receipt = JSON.parse(readFileSync(await ceremony.contribute("Alice")));
  await ceremony.finish();
  const site = await Site.start({ "/archive/": ceremony.published(".") });
  t.after(() => site.close());
  const withoutModule = await startProxy(t, ceremony, ({ url }, response) => url.endsWith("judge.wasm") && response.writeHead(404).end());
  const [chromium, firefox] = [await startBrowser(t), await startBrowser(t, "firefox")];
  const pages = [
    await openRecord(chromium, `${site.origin}/archive/`),
    await openRecord(chromium, withoutModule),
    await openRecord(firefox, ceremony.url),
  ];
  for (const page of pages)
    assert.deepEqual(
      (await judged(page, JSON.stringify(receipt))).map(([kind]) => kind),
      ["good", "good"],
    );

  let count = 0;
  for (const [change, copy] of changesOf(receipt)) {
    const text = JSON.stringify(copy, null, 1);
    writeFileSync(ceremony.path("r.json"), text);
    const { status, findings, error } = await ceremony.verify(ceremony.folder, ...Ceremony.OWN_FILES, "--receipt", "r.json");
    assert.notEqual(status, 0, change);
    const causes = findings?.filter(({ file }) => file === "r.json").map((finding) => finding.message) ?? [
      error.message.replace("r.json: ", ""),
    ];
    for (const page of pages) {
      const lines = await judged(page, text);
      assert.ok(
        lines.every(([kind]) => kind !== "good"),
        change,
      );
      const shown = lines.map(([, line]) => line.toLowerCase()).join("\n");
      for (const cause of causes) assert.ok(shown.includes(cause.toLowerCase()), `${change}: ${cause}, but the page says ${shown}`);
    }
    count += 1;
  }
  t.diagnostic(`${count} changes`);
  assert.ok(count > 150);
});

test("the page accuses nobody of what it could not check, and shows a replaced beacon", async (t) => {
  const ceremony = await Ceremony.of(t);
  let isDown = false;
  const browser = await startBrowser(t);
  const page = await openRecord(browser, await startProxy(t, ceremony, (_, response) => isDown && response.destroy()));
  isDown = true;
  const receipt = readFileSync(await ceremony.contribute("Alice"), "utf8");
  assert.match((await judged(page, receipt)).join(), /^busy,The receipt was not checked/);
  isDown = false;
  assert.match((await judged(page, receipt)).join(), /^good,/);
  assert.match(
    (await judged(page, `${"ab".repeat(64)}\n${ceremony.entries()[2].hash}`)).join(),
    /^bad,The record has no contribution abab/,
  );
  const foreign = readFileSync(await (await Ceremony.of(t)).contribute("Bob"), "utf8");
  assert.deepEqual(
    (await judged(page, foreign)).map(([, line]) => /from another ceremony, with the title/.test(line)),
    [true],
  );

  await ceremony.finish();
  await ceremony.ok("ceremony", "finish", ceremony.folder, "--replace", "--beacon", "ff".repeat(32));
  rmSync(ceremony.published("assets/judge.wasm"));
  const site = await Site.start({ "/archive/": ceremony.published(".") });
  t.after(() => site.close());
  const copy = await openRecord(browser, `${site.origin}/archive/`);
  for (const text of ["Finished 2 times", BEACON.slice(0, 8), "ffffffff"]) await shows(copy, "#facts", text);
  assert.match((await judged(copy, receipt)).join(), /^busy,The receipt was not checked/);
});
