// The commands, as an organiser and contributors use them.
import { strict as assert } from "node:assert";
import { copyFileSync, cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { test } from "node:test";

import { testdata } from "../harness/files.mjs";
import { eventually, serveHttpFor } from "../harness/network.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import { BEACON, Ceremony, Visitor } from "./fixture.mjs";

const INIT = ["--ptau", testdata("product.ptau"), testdata("product.r1cs")];

for (const [curve, folder] of [
  ["bn128", "."],
  ["bls12381", "bls12381"],
]) {
  test(`both phases on ${curve} give a key that snarkjs accepts, with a contribution of snarkjs to each`, async (t) => {
    const withSnarkjs = async (ceremony, command) => {
      const visitor = new Visitor((await ceremony.invite())[0]);
      const { file } = await visitor.turn({ name: "Dora" });
      writeFileSync(ceremony.path(file), await visitor.download(file));
      writeFileSync(ceremony.path("said.txt"), await ceremony.snarkjs(command, "contribute", file, "new", "-e=text", "-n=other"));
      assert.equal((await visitor.send(readFileSync(ceremony.path("new")))).state, "done");
      return ceremony.path(file);
    };
    const powers = new Ceremony(t);
    await powers.init("--power", "3", "--curve", curve);
    await powers.serve();
    const first = await powers.contribute("Alice");
    await withSnarkjs(powers, "powersoftau");
    await powers.finish();
    assert.equal((await powers.verify(powers.url, "--strict", "--receipt", first, "said.txt")).status, 0);
    const ptau = powers.published("powers_final.ptau");
    assert.match(await powers.snarkjs("powersoftau", "verify", ptau), /Powers of Tau Ok/);

    const keys = new Ceremony(t);
    const r1cs = testdata(`${folder}/product.r1cs`);
    await keys.init("--ptau", ptau, r1cs);
    await keys.serve();
    const receipt = await keys.contribute("Zoë 🦊");
    const received = await withSnarkjs(keys, "zkey");
    await keys.finish();
    const report = await keys.verify(
      keys.url,
      "--strict",
      "--receipt",
      receipt,
      "said.txt",
      "--r1cs",
      r1cs,
      "--ptau",
      ptau,
      "--zkey",
      received,
      "--beacon",
      BEACON,
    );
    assert.equal(report.status, 0, JSON.stringify(report));
    assert.equal(report.checked.filter((line) => /The record agrees with .* has contribution/.test(line)).length, 2);
    const verified = await keys.snarkjs("zkey", "verify", r1cs, ptau, keys.published("product_final.zkey"));
    assert.match(verified, /#3 Final beacon.*#2 Dora.*#1 Zoë 🦊.*ZKey Ok/s);
    await keys.ok(
      "audit",
      "--strict",
      r1cs,
      ptau,
      ...["final.zkey", "verifier.sol", "verification_key.json"].map((end) => keys.published(`product_${end}`)),
    );
  });
}

test("init refuses wrong arguments at once, and leaves no folder", async (t) => {
  const ceremony = new Ceremony(t);
  const refuses = async (pattern, ...args) => {
    await ceremony.fails(pattern, "ceremony", "init", ceremony.folder, ...args);
    assert.ok(!existsSync(ceremony.folder));
  };
  copyFileSync(testdata("product.r1cs"), ceremony.path("my circuit.r1cs"));
  await ceremony.ok("powersoftau", "new", "bn128", "3", "new.ptau");
  await ceremony.ok("powersoftau", "prepare", "phase2", "new.ptau", "unsafe.ptau");
  await ceremony.ok("powersoftau", "truncate", testdata("product.ptau"), "--prefix", "small");
  await refuses(/--ptau and at least one/, testdata("product.r1cs"));
  await refuses(/has the name product too.*NAME=FILE/, ...INIT, testdata("product.r1cs"));
  await refuses(/my circuit.r1cs: .*NAME=FILE/, ...INIT, "my circuit.r1cs");
  await refuses(/want the name of a circuit/, ...INIT, `../up=${testdata("product.r1cs")}`);
  await refuses(/BLS12-381/, ...INIT, `other=${testdata("bls12381/product.r1cs")}`);
  await refuses(/custom gates/, ...INIT, testdata("gates.r1cs"));
  await refuses(/needs the power 2, but small01.ptau has the power 1/, "--ptau", "small01.ptau", testdata("product.r1cs"));
  await refuses(/prepare/, "--ptau", "new.ptau", testdata("product.r1cs"));
  await refuses(/no contribution/, "--ptau", "unsafe.ptau", testdata("product.r1cs"));
  await ceremony.ok("powersoftau", "new", "bn128", "4", "new.ptau");
  await refuses(/Run `zkp powersoftau prepare phase2`/, "--ptau", "new.ptau", testdata("product.r1cs"));
  await refuses(/the title has the control character U\+202E/, ...INIT, "--title", "a\u202eb");
  await ceremony.fails(/is a file/, "ceremony", "init", "my circuit.r1cs", ...INIT);
  await ceremony.init(...INIT);
  await ceremony.fails(/has a ceremony already/, "ceremony", "init", ceremony.folder, ...INIT);
});

test("finish leaves the ceremony open until all is right, can be repeated, and corrects a mistyped beacon", async (t) => {
  const ceremony = new Ceremony(t);
  await ceremony.ok("ceremony", "init", ceremony.folder, ...INIT);
  await ceremony.serve();
  const finish = ["ceremony", "finish", ceremony.folder, "--beacon"];
  await ceremony.fails(/product has no contribution yet/, ...finish, BEACON);
  await ceremony.contribute("Alice");
  await ceremony.fails(/no beacon was announced/, ...finish, BEACON);
  await ceremony.fails(/not a value/, "ceremony", "announce", ceremony.folder, "--beacon", BEACON);
  await ceremony.fails(/with its zone/, "ceremony", "announce", ceremony.folder, "--ends", "2031-01-01T12:00");
  assert.match(await ceremony.ok("ceremony", "announce", ceremony.folder, "--ends", "3h"), /round \d+ of drand's quicknet/);
  await ceremony.fails(/only after the last contribution to product. Let somebody new/, ...finish, BEACON);
  await ceremony.contribute("Bob");
  await ceremony.fails(/signature of round \d+.*api\.drand\.sh/, ...finish, BEACON);
  await ceremony.ok("ceremony", "announce", ceremony.folder, "--beacon", "the hash of block 7", "--ends", "never");
  const [late] = await ceremony.invite();
  const receipt = await ceremony.contribute("<b>Carol</b> | `[x](y)`");
  await ceremony.contribute("{% x %}");
  await ceremony.fails(/no usual hash has 62 digits/, ...finish, BEACON.slice(2));
  await ceremony.fails(/not its name/, ...finish, "the hash of block 7");
  await ceremony.ok(...finish, "0xabcdef", "--any-length");
  await ceremony.fails(/no more contributions/, "ceremony", "contribute", late);
  await ceremony.fails(/finished with the beacon abcdef.*--replace/, ...finish, BEACON);
  await ceremony.finish("--replace");
  const record = readFileSync(ceremony.published("record.jsonl"), "utf8");
  await ceremony.finish();
  assert.equal(readFileSync(ceremony.published("record.jsonl"), "utf8"), record);
  const report = await ceremony.verify(ceremony.folder, "--receipt", receipt, "--beacon", BEACON, ...Ceremony.OWN_FILES);
  assert.deepEqual([report.errors, report.warnings.filter((kind) => kind !== "single_contributor")], [[], ["finished_again"]]);
  assert.doesNotMatch(readFileSync(ceremony.published("README.md"), "utf8"), /<b>|\{%|\[x\]| \| `\[/);
});

test("no contribution is accepted after the announced end, until that is moved", async (t) => {
  const ceremony = await Ceremony.of(t);
  const [link] = await ceremony.invite();
  await ceremony.ok("ceremony", "announce", ceremony.folder, "--ends", "1s");
  await eventually(async () => (await new Visitor(link).request("GET", "api/status")).state === "closed");
  await ceremony.fails(/no more contributions/, "ceremony", "contribute", link);
  await ceremony.ok("ceremony", "announce", ceremony.folder, "--ends", "1h");
  await ceremony.contribute("Alice", link);
});

test("an announcement keeps the end, and names and links are read as Windows saves them", async (t) => {
  const ceremony = await Ceremony.of(t);
  await ceremony.ok("ceremony", "announce", ceremony.folder, "--ends", "3h");
  await ceremony.ok("ceremony", "announce", ceremony.folder, "--beacon", "the hash of block 9000");
  const [first, second] = ceremony.entries().slice(-2);
  assert.ok(first.ends);
  assert.equal(second.ends, first.ends);

  const path = `${ceremony.folder}.txt`;
  const encodings = [(text) => `\ufeff${text}\r\n`, (text) => Buffer.from(`\ufeff${text}\r\n`, "utf16le")];
  for (const [i, encoded] of encodings.entries()) {
    writeFileSync(path, encoded(`Name\r\n"Zoë, ${i}"`));
    const [link] = (await ceremony.ok("ceremony", "invite", ceremony.folder, "--names", path)).match(/http\S+/g);
    writeFileSync(path, encoded(link));
    const { err } = await ceremony.run(["sh", "-c", '"$0" ceremony contribute - --receipt "$2" <"$1"', zkpProgram, path, `${path}.${i}`]);
    assert.equal(ceremony.entries().at(-1).name, `Zoë, ${i}`, err);
  }
});

test("after a restore, a dropped contributor learns of it and contributes again", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote", "tally"]);
  const [link] = await ceremony.invite();
  cpSync(ceremony.folder, ceremony.path("backup"), { recursive: true });
  const receipt = await ceremony.contribute("Carol", link);
  await ceremony.kill();
  rmSync(ceremony.folder, { recursive: true });
  cpSync(ceremony.path("backup"), ceremony.folder, { recursive: true });
  await ceremony.serve();
  const { status, out, err } = await ceremony.zkp("ceremony", "contribute", link, "--name", "Carol", "--receipt", receipt);
  assert.equal(status, 0, err);
  assert.equal((out + err).match(/The record no longer has contribution 1 to \w+ by "Carol"/g).length, 2);
  assert.deepEqual((await ceremony.verify(ceremony.folder, "--receipt", receipt)).faults, []);
  const [kept] = readdirSync(ceremony.scratch).filter((name) => name.includes(".dropped-"));
  assert.deepEqual((await ceremony.verify(ceremony.folder, "--receipt", kept)).faults, ["dropped_contribution", "two_histories"]);
});

test("an invitation works once, can fix a name, and can be revoked with an editor of Windows", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote", "tally"]);
  const links = (await ceremony.ok("ceremony", "invite", ceremony.folder, "--name", "Ada Lovelace", "--name", "Eve")).match(/http\S+/g);
  const status = async () => JSON.parse(await ceremony.ok("ceremony", "status", ceremony.folder, "--json"));
  const receipt = await ceremony.contribute("Mallory", ` <${links[0].replace("#", "?utm_source=mail#")}>.`);
  assert.deepEqual(
    ceremony
      .entries()
      .slice(2)
      .map(({ name }) => name),
    ["Ada Lovelace", "Ada Lovelace"],
  );
  assert.deepEqual((await status()).invitations, { count: 2, used: 1, unused_names: ["Eve"] });
  await ceremony.fails(/was used before, for contribution 1 to \w+ by "Ada Lovelace"/, "ceremony", "contribute", links[0]);
  const again = ["ceremony", "contribute", links[0], "--receipt", receipt];
  assert.match(await ceremony.ok(...again), /zkp ceremony verify/);
  await ceremony.fails(/you have contributed to each circuit/, "ceremony", "contribute", links[1], "--receipt", receipt);
  assert.match((await ceremony.run(["flock", `${receipt}.replacing`, zkpProgram, ...again])).err, /another command writes this receipt/);
  await ceremony.fails(/copied to its end/, "ceremony", "contribute", links[1].slice(0, -1));
  await ceremony.fails(/needs an invitation/, "ceremony", "contribute", ceremony.url);
  await ceremony.fails(/no receipt of this ceremony/, "ceremony", "contribute", links[1], "--receipt", ceremony.published("record.jsonl"));
  await ceremony.fails(/for other circuits/, "ceremony", "contribute", links[1], "--r1cs", testdata("gates.r1cs"));

  const file = `${ceremony.folder}/private/invitations`;
  const kept = readFileSync(file, "utf8").split("\n")[0];
  writeFileSync(file, `\ufeff${kept} \r\n`, "utf16le");
  await ceremony.fails(/revoked/, "ceremony", "contribute", links[1]);
  await ceremony.contribute("Bob", undefined, "--verify", "--r1cs", testdata("product.r1cs"));
  assert.equal((await status()).contributors, 2);
  assert.deepEqual(
    readdirSync(ceremony.scratch).filter((name) => name.startsWith("receipt")),
    [],
  );
});

test("neither a token nor the typed entropy is in a file or a log", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote"], "--log-level", "debug");
  const [link] = await ceremony.invite();
  const contribution = ceremony.run([zkpProgram, "ceremony", "contribute", "-"], { ZKP_ENTROPY: "planted entropy" });
  contribution.child.stdin.end(`${link}\r\n`);
  const { status, out, err } = await contribution;
  assert.equal(status, 0, err);
  await ceremony.finish();
  for (const path of ["..%2Fprivate%2Fsigning-key", "private/signing-key", "assets"]) {
    assert.equal((await new Visitor(link).request("GET", path)).status, 404);
  }
  await ceremony.kill("SIGTERM");
  const found = await ceremony.run(["grep", "-rF", "-e", "planted entropy", "-e", link.split("#")[1], "."]);
  assert.equal(found.status, 1, found.out);
  assert.doesNotMatch(out + err + ceremony.log, new RegExp(`planted|${link.split("#")[1]}`));
  assert.equal(statSync(`${ceremony.folder}/private`).mode & 0o77, 0);
});

test("a static server can publish the folder, even one that redirects, breaks off and knows no ranges", async (t) => {
  const ceremony = await Ceremony.of(t);
  const receipt = await ceremony.contribute("Alice");
  await ceremony.finish();
  assert.equal(await ceremony.kill("SIGTERM"), 0);
  cpSync(ceremony.published(""), ceremony.path("site"), { recursive: true });
  // Git on Windows changes the ends of lines, and people reformat their receipts.
  writeFileSync(
    ceremony.path("site/record.jsonl"),
    readFileSync(ceremony.path("site/record.jsonl"), "utf8").trim().replaceAll("\n", "\r\n"),
  );
  writeFileSync(receipt, `\ufeff${JSON.stringify(JSON.parse(readFileSync(receipt)), null, "\t")}`, "utf16le");
  const brokenOff = new Set();
  const url = await serveHttpFor(t, ({ url: path }, response) => {
    if (path.startsWith("/old/")) return response.writeHead(301, { Location: path.replace("old", "site") }).end();
    if (!existsSync(ceremony.path(path))) return response.writeHead(404).end();
    const bytes = readFileSync(ceremony.path(path));
    response.writeHead(200, { "Content-Length": bytes.length });
    if (brokenOff.has(path)) return response.end(bytes);
    brokenOff.add(path);
    response.write(bytes.subarray(0, 100), () => response.destroy());
  });
  for (const place of [`${url}/old/index.html`, "site"])
    assert.equal((await ceremony.verify(place, "--receipt", receipt, ...Ceremony.OWN_FILES)).status, 0);
  assert.match(await ceremony.ok("ceremony", "status", `${url}/site`), /state +finished/);
  assert.equal((await ceremony.verify(`${url}/none`)).status, 2);
});

test("serve wants TLS for other machines, has it itself, and refuses a folder that is served", async (t) => {
  const ceremony = new Ceremony(t);
  await ceremony.init(...INIT);
  await ceremony.fails(/without TLS/, "ceremony", "serve", ceremony.folder, "--listen", "0.0.0.0:0");
  await ceremony.makeCertificate("ed25519");
  await ceremony.serve("--tls-certificate", ceremony.path("fullchain.pem"), "--tls-key", ceremony.path("key.pem"), "--open");
  await ceremony.fails(/uses this folder/, "ceremony", "serve", ceremony.folder, "--listen", "127.0.0.1:0");
  await ceremony.fails(/certificate/, "ceremony", "contribute", ceremony.url);
  await ceremony.succeeds([zkpProgram, "ceremony", "contribute", ceremony.url], { SSL_CERT_FILE: "fullchain.pem" });
});
