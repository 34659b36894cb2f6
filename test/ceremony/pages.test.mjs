// The pages in real browsers, with the circuits of test/interop.
import { strict as assert } from "node:assert";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { test } from "node:test";

import { Site } from "../browsers/site.mjs";
import { inspect, tabTo } from "../dashboard/browser.mjs";
import { scratchFolder, testdata } from "../harness/files.mjs";
import { eventually, startDevFor, startRelay } from "../harness/network.mjs";
import { compileTextInto, interop } from "../harness/programs.mjs";
import { compile, deploy, wordsOf } from "../interop/evm.mjs";
import { Ceremony, randomToken, Visitor } from "./fixture.mjs";
import { begin, hasContributed, openPage, shows, startBrowser } from "./page.mjs";

const MARKUP = `<img src=x onerror="document.title='run'">`;

async function saveReceipt(ceremony, page) {
  const session = await page.browser().target().createCDPSession();
  await session.send("Browser.setDownloadBehavior", {
    behavior: "allow",
    downloadPath: ceremony.scratch,
    browserContextId: page.browserContext().id,
  });
  await tabTo(page, "#save");
  await page.keyboard.press("Enter");
  await eventually(() => existsSync(ceremony.path("receipt.json")));
  return ceremony.path("receipt.json");
}

/** Takes the page's way for other programs, and runs the command that it shows. */
async function contributeWithSnarkjs(ceremony, page, circuits) {
  await page.waitForSelector("#name", { visible: true });
  await page.type("#name", "snarkjs");
  await page.click("#by-hand");
  for (const [index, circuit] of circuits.entries()) {
    await shows(page, "#status", `your turn with ${circuit}`);
    const [file, href, command] = await page.evaluate(() => [
      document.querySelector("#download").text,
      document.querySelector("#download").href,
      document.querySelector("#own-command").textContent,
    ]);
    writeFileSync(ceremony.path(file), Buffer.from(await (await fetch(href)).arrayBuffer()));
    await ceremony.snarkjs(...command.split(" ").slice(1), "-e=text");
    const send = async (name) => {
      await (await page.waitForSelector("#file", { visible: true })).uploadFile(ceremony.path(name));
      await page.click("#send");
    };
    if (index === 0) {
      await inspect(page);
      await send(file);
      await shows(page, "#notice", "the file that you have downloaded");
    }
    await send(command.split(" ").at(-1));
  }
  await hasContributed(page);
}

test("three circuits get contributions from Chromium, Firefox, zkp and snarkjs, and their contracts accept proofs", async (t) => {
  const ceremony = new Ceremony(t);
  const circuits = { product: "a * b", square: "a * a + b", cube: "(a + b) * (a + 1)" };
  for (const [name, formula] of Object.entries(circuits)) {
    const source = `pragma circom 2.0.0; template T() { signal input a, b; signal output c; c <== ${formula}; } component main = T();`;
    compileTextInto(ceremony.scratch, name, source);
  }
  const names = Object.keys(circuits);
  const [ptau, r1csFiles] = [testdata("product.ptau"), names.map((name) => `${name}.r1cs`)];
  await ceremony.init("--ptau", ptau, ...r1csFiles, "--title", MARKUP, "--description", MARKUP);
  await ceremony.serve();
  const links = await ceremony.invite(3);
  const [chromium, firefox] = [await startBrowser(t), await startBrowser(t, "firefox")];
  const pages = [await openPage(chromium, links[0]), await openPage(firefox, links[1]), await openPage(chromium, links[2])];
  await pages[0].waitForSelector("#name", { visible: true });
  await inspect(pages[0]);
  await Promise.all([begin(pages[0], MARKUP), begin(pages[1], "Firefox 🦊"), ceremony.contribute("zkp")]);
  await Promise.all(pages.slice(0, 2).map(hasContributed));
  await inspect(pages[0]);
  const receipt = await saveReceipt(ceremony, pages[0]);
  await contributeWithSnarkjs(ceremony, pages[2], names);
  await ceremony.finish();
  assert.deepEqual((await ceremony.verify(ceremony.url, "--receipt", receipt, "--ptau", ptau, "--r1cs", ...r1csFiles)).errors, []);

  writeFileSync(ceremony.path("input.json"), '{"a": 3, "b": 5}');
  const network = ["--url", await startDevFor(t, scratchFolder())];
  for (const name of names) {
    const [key, wasm] = [ceremony.published(`${name}_final.zkey`), `${name}_js/${name}.wasm`];
    assert.match(await ceremony.snarkjs("zkey", "verify", `${name}.r1cs`, ptau, key), /#5 Final beacon.*ZKey Ok/s);
    await ceremony.ok("circuit", "add", name, "--r1cs", `${name}.r1cs`, "--wasm", wasm, "--zkey", key, ...network);
    const words = wordsOf(await ceremony.ok("proof", "submit", name, "--inputs", "input.json", "--calldata", ...network));
    const verifyProof = await deploy(compile(readFileSync(ceremony.published(`${name}_verifier.sol`), "utf8")));
    assert.deepEqual([(await verifyProof(words)).valid, (await verifyProof([...words.slice(0, -1), 1n])).valid], [true, false]);
  }

  const site = await Site.start({ "/archive/": ceremony.published(".") });
  t.after(() => site.close());
  for (const url of [ceremony.url, `${site.origin}/archive/`]) {
    const record = await openPage(chromium, url);
    await shows(record, "#facts", "Finished");
    await (await record.$("#receipt-file")).uploadFile(receipt);
    await shows(record, "#verdict", `to cube, by ${MARKUP}`);
    await tabTo(record, "#receipt");
    await record.keyboard.type("ab".repeat(64));
    await tabTo(record, "#check button");
    await record.keyboard.press("Enter");
    await shows(record, "#verdict", "has no contribution abab");
    const saved = readFileSync(receipt, "utf8");
    for (const [text, verdict] of [
      [`My receipt:\n${saved}\nThanks`, "to cube, by"],
      [saved.slice(1), "cannot be read as a receipt"],
    ]) {
      await record.$eval("#receipt", (field, value) => (field.value = value), text);
      await record.keyboard.press("Enter");
      await shows(record, "#verdict", verdict);
    }
    await tabTo(record, "summary");
    await record.keyboard.press("Enter");
    await shows(record, "#circuits ol", "Firefox 🦊");
    await inspect(record);
    assert.deepEqual([await record.title(), await record.$$eval("img", (all) => all.length), record.errors], [MARKUP, 0, []]);
  }
  assert.deepEqual(
    pages.flatMap(({ errors }) => errors),
    [],
  );
});

test("the page shows the queue, outlasts a restart, and says that a link was used", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote"]);
  const [first, second] = await ceremony.invite(2);
  const holder = new Visitor(first, { "X-Session": randomToken() });
  await holder.turn();
  const browser = await startBrowser(t);
  const page = await openPage(browser, `${second}.`);
  await begin(page, "Alice");
  await shows(page, "#status", "number 2 in the queue");
  await shows(page, "#time", "Your turn comes in about");
  await inspect(page);
  await ceremony.kill();
  await shows(page, "#notice", "keeps trying");
  await ceremony.serve();
  await eventually(() => holder.ask().catch(() => {}));
  await holder.request("DELETE", "api/turn");
  await hasContributed(page);
  await page.reload();
  await hasContributed(page);
  for (const link of [second, second.replace("#", "%23"), second.replace("#", "/#")])
    await shows(await openPage(browser, link), "#earlier", 'was used before by "Alice"');
  const cut = await openPage(browser, first.slice(0, -1));
  await shows(cut, "#problem", "copied to its end?");
  assert.deepEqual(await cut.evaluate(() => [document.forms[0].checkVisibility(), document.body.textContent.includes("?.")]), [
    false,
    false,
  ]);
  const named = await openPage(browser, (await ceremony.ok("ceremony", "invite", ceremony.folder, "--name", "Carol")).split("\t")[0]);
  const name = await named.waitForSelector("#name", { visible: true });
  assert.deepEqual(await name.evaluate(({ value, readOnly }) => [value, readOnly]), ["Carol", true]);
  await shows(await openPage(browser, `${ceremony.url}contribute`), "#problem", "need an invitation");
  assert.equal(ceremony.entries().length, 3);
});

for (const curve of ["bn128", "bls12381"]) {
  test(`both browsers contribute to both phases on ${curve}, over connections that break`, async (t) => {
    const browsers = [await startBrowser(t), await startBrowser(t, "firefox")];
    let start = ["--power", "8", "--curve", curve];
    for (const phase of [1, 2]) {
      const ceremony = new Ceremony(t);
      await ceremony.init(...start);
      await ceremony.serve("--open");
      // The first two downloads and uploads of points are cut off.
      const cuts = { challenge: 2, response: 2 };
      const relay = createServer((client) => {
        const server = connect(new URL(ceremony.url).port, "127.0.0.1");
        let isCut = false;
        client.on("data", (bytes) =>
          (isCut ||= cuts[bytes.toString().match(/^\w+ \/api\/(\w+)/)?.[1]]-- > 0) && bytes.length > 30_000
            ? server.end(bytes.subarray(0, 20_000))
            : server.write(bytes),
        );
        server.on("data", (bytes) =>
          isCut && bytes.length > 600 ? client.end(bytes.subarray(0, 600), () => server.destroy()) : client.write(bytes),
        );
        for (const [one, other] of [
          [client, server],
          [server, client],
        ])
          one.on("error", () => {}).on("close", () => other.destroy());
      });
      await once(relay.listen(0, "127.0.0.1").unref(), "listening");
      for (const browser of browsers) {
        const page = await openPage(browser, `http://127.0.0.1:${relay.address().port}/contribute`);
        await begin(page, "");
        await hasContributed(page);
      }
      await ceremony.finish();
      const own = phase === 1 ? [] : ["--ptau", start[1], "--r1cs", start[2]];
      const { status } = await ceremony.verify(ceremony.url, "--strict", "--receipt", ceremony.entries()[2].hash, ...own);
      assert.deepEqual([status, cuts.challenge < 0], [0, true], `phase ${phase}`);
      start = ["--ptau", ceremony.published("powers_final.ptau"), testdata(curve === "bn128" ? "product.r1cs" : "bls12381/product.r1cs")];
    }
  });
}

test("a planted secret is the one that is used, and is in no request, file, log or storage", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote"], "--log-level", "debug");
  const sent = [];
  const port = await startRelay(ceremony.url, (bytes, direction) => direction === "up" && sent.push(bytes));
  const [random, typed] = [createHash("sha512").update("planted").digest(), "planted typing"];
  const plant = (bytes) => {
    const real = crypto.getRandomValues.bind(crypto);
    crypto.getRandomValues = (array) => (array.length === bytes.length ? Object.assign(array, bytes) : real(array));
  };
  const hosts = new Set();
  const browser = await startBrowser(t, "chromium", { userDataDir: ceremony.path("profile") });
  const page = await browser.newPage();
  await page.evaluateOnNewDocument(plant, [...random]);
  page
    .on("request", (request) => hosts.add(new URL(request.url()).host))
    .on("console", (message) => sent.push(Buffer.from(message.text())));
  const links = (await ceremony.invite(2)).map((link) => link.replace(/:\d+\//, `:${port}/`));
  await page.goto(links[0]);
  await begin(page, "Alice", typed);
  await hasContributed(page);
  await browser.close();

  const { buildBn128, ChaCha } = interop("ffjavascript");
  const { Fr, G1 } = await buildBn128(true);
  const seed = createHash("blake2b512").update(random).update(typed).digest();
  const secret = Fr.fromRng(new ChaCha(Array.from({ length: 8 }, (_, i) => seed.readUInt32BE(4 * i))));
  assert.ok(readFileSync(ceremony.published("vote_0001.zkey")).includes(G1.toAffine(G1.timesFr(G1.g, secret))));
  await ceremony.contribute("Bob", links[1], "--entropy", typed);
  await ceremony.finish();

  const numbers = [secret, Fr.inv(secret)].flatMap((value) => [Buffer.from(value), Buffer.from(Fr.fromMontgomery(value))]);
  const binary = [random, seed, ...numbers, ...numbers.map((bytes) => Buffer.from(bytes).reverse())].map((bytes) => bytes.subarray(0, 12));
  const texts = [typed, Fr.toString(secret), ...binary.flatMap((bytes) => [bytes.toString("hex"), bytes.toString("base64")])];
  const needles = [...binary, ...texts.flatMap((text) => [Buffer.from(text), Buffer.from(text, "utf16le")])];
  const files = (await ceremony.run(["find", ".", "-type", "f"])).out.trim().split("\n");
  const places = [
    ["the requests", Buffer.concat(sent)],
    ["the log", Buffer.from(ceremony.log)],
    ...files.map((name) => [name, readFileSync(ceremony.path(name))]),
  ];
  assert.ok(places[0][1].includes("Alice"));
  assert.deepEqual(
    places.filter(([, bytes]) => needles.some((needle) => bytes.includes(needle))).map(([name]) => name),
    [],
  );
  assert.deepEqual([...hosts], [new URL(links[0]).host]);
});
