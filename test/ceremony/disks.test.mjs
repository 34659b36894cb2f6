// A ceremony whose disk flips bits, that is backed up, restored or taken over, and that visitors try to fill.
import { strict as assert } from "node:assert";
import { once } from "node:events";
import { cpSync, existsSync, readdirSync, readFileSync, readlinkSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { test } from "node:test";

import { testdata } from "../harness/files.mjs";
import { eventually } from "../harness/network.mjs";
import { BEACON, Ceremony, flipBit, Visitor } from "./fixture.mjs";

const [POINTS_A, POINTS_H] = [1132, 2652];
const [R1CS, PTAU] = [testdata("product.r1cs"), testdata("product.ptau")];
const spare = (ceremony, name) => `${ceremony.folder}/private/spare/${name}`;

async function assertSafe(ceremony, ...evidence) {
  await ceremony.finish();
  const { errors, findings } = await ceremony.verify(ceremony.folder, ...Ceremony.OWN_FILES, "--receipt", ...evidence);
  assert.deepEqual(errors, [], JSON.stringify(findings));
}

test("a flipped bit in one copy of the latest key or of the record loses nothing", async (t) => {
  const ceremony = await Ceremony.of(t);
  const receipts = [await ceremony.contribute("Alice")];
  for (const [copy, offset, restarts] of [
    [ceremony.published, POINTS_A, true],
    [ceremony.published, POINTS_H, false],
    [(name) => spare(ceremony, name), POINTS_A, false],
  ]) {
    if (restarts) await ceremony.kill();
    const name = `vote_000${receipts.length}.zkey`;
    flipBit(copy(name), offset);
    if (restarts) await ceremony.serve();
    await eventually(() => ceremony.log.includes(`${name} is damaged, and is restored`));
    receipts.push(await ceremony.contribute("Bob"));
  }
  for (const offset of [100, -1]) {
    await ceremony.kill();
    flipBit(ceremony.published("record.jsonl"), offset);
    await ceremony.serve();
    assert.equal(ceremony.entries().length, 6);
  }
  const keys = (folder) => readdirSync(folder).filter((name) => name.endsWith(".zkey"));
  assert.deepEqual(keys(ceremony.published(".")), ["vote_0000.zkey", "vote_0003.zkey", "vote_0004.zkey"]);
  assert.deepEqual(keys(spare(ceremony, ".")), ["vote_0004.zkey"]);
  await ceremony.kill();
  rmSync(ceremony.published("vote_0004.zkey"));
  await assertSafe(ceremony, ...receipts);
});

test("with both copies damaged, nobody gets a receipt until the key is back", async (t) => {
  const ceremony = await Ceremony.of(t);
  const first = await ceremony.contribute("Alice");
  const [path, good] = [ceremony.published("vote_0001.zkey"), readFileSync(ceremony.published("vote_0001.zkey"))];
  const visitor = new Visitor((await ceremony.invite())[0]);
  await visitor.turn();
  await ceremony.ok("zkey", "contribute", path, "new.zkey");
  await ceremony.run(["kill", "-STOP", ceremony.pid]);
  for (const copy of [path, spare(ceremony, "vote_0001.zkey")]) flipBit(copy, POINTS_A);
  await ceremony.run(["kill", "-CONT", ceremony.pid]);
  assert.equal((await visitor.send(readFileSync(ceremony.path("new.zkey")))).status, 503);
  assert.equal((await visitor.request("GET", "vote_0001.zkey")).status, 503);
  assert.match((await visitor.ask()).detail, /is damaged/);
  assert.match(await ceremony.ok("ceremony", "status", ceremony.url), /damaged/);
  await ceremony.kill("SIGTERM");
  for (const command of [["serve"], ["finish", "--beacon", BEACON]])
    await ceremony.fails(/vote_0001.zkey is missing or damaged, and so is its spare/, "ceremony", ...command, ceremony.folder);
  await ceremony.fails(/vote_0001.zkey is damaged/, "ceremony", "backup", ceremony.folder, "backup");
  writeFileSync(path, good);
  await ceremony.serve();
  assert.equal((await visitor.send(readFileSync(ceremony.path("new.zkey")))).state, "done");
  await assertSafe(ceremony, first);
});

test("a backup is a ceremony, is brought up to date, and replaces nothing else", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote", "tally"]);
  const backUp = ["ceremony", "backup", ceremony.folder];
  const receipts = [];
  for (const name of ["Alice", "Bob"]) {
    receipts.push(await ceremony.contribute(name));
    await ceremony.ok(...backUp, "backup");
  }
  assert.ok(!existsSync(ceremony.path("backup/public/vote_0001.zkey")));
  await ceremony.contribute("Carol");
  await ceremony.ok(...backUp, "newer");
  await ceremony.kill();
  ceremony.restore(ceremony.path("backup"));
  await ceremony.fails(/has entries that the ceremony lacks/, ...backUp, "newer");
  await ceremony.fails(/is the ceremony itself/, ...backUp, ceremony.folder);
  await ceremony.fails(/is not empty/, ...backUp, ".");
  await ceremony.serve();
  await assertSafe(ceremony, ...receipts, await ceremony.contribute("Dan"));
  await ceremony.ok(...backUp, "backup");
  assert.deepEqual((await ceremony.verify("backup", ...Ceremony.OWN_FILES, "--receipt", ...receipts)).errors, []);
});

test("damage to a file that can be had again is named, and keeps no contribution from its backup", async (t) => {
  const ceremony = await Ceremony.of(t);
  await ceremony.contribute("Alice");
  await ceremony.kill();
  flipBit(ceremony.published("vote.r1cs"), 100);
  await ceremony.serve();
  await eventually(() => ceremony.log.includes("vote.r1cs is missing or damaged"));
  const backUp = ["ceremony", "backup", ceremony.folder, "backup"];
  await ceremony.fails(/vote.r1cs is missing or damaged.*Copy it/, ...backUp);
  assert.ok(["record.jsonl", "vote_0001.zkey"].every((name) => existsSync(ceremony.path("backup/public", name))));
  cpSync(R1CS, ceremony.published("vote.r1cs"));
  writeFileSync(`${ceremony.folder}/private/invitations`, "damaged\n");
  await ceremony.fails(/invitations: line 1/, ...backUp);
  assert.match(readFileSync(ceremony.path("backup/private/invitations"), "utf8"), /^[0-9a-f]{32}/);
});

test("a plain copy works although a contribution has come between the record and the keys", async (t) => {
  const ceremony = await Ceremony.of(t);
  await ceremony.contribute("Alice");
  const receipt = await ceremony.contribute("Bob");
  const record = readFileSync(ceremony.published("record.jsonl"));
  await ceremony.contribute("Carol");
  await ceremony.kill();
  for (const path of [ceremony.published("record.jsonl"), spare(ceremony, "record.jsonl")]) writeFileSync(path, record);
  await ceremony.serve();
  await assertSafe(ceremony, receipt, await ceremony.contribute("Dan"));
});

test("a record that has lost its end, or is gone, comes back from its spare", async (t) => {
  const ceremony = await Ceremony.of(t);
  const receipt = await ceremony.contribute("Alice");
  await ceremony.kill();
  const path = ceremony.published("record.jsonl");
  const whole = readFileSync(path, "utf8");
  for (const damage of [
    () => writeFileSync(path, whole.slice(0, -10)),
    () => writeFileSync(path, whole.replace(/.*\n$/, "")),
    () => rmSync(path),
  ]) {
    damage();
    await ceremony.invite();
    assert.equal(readFileSync(path, "utf8"), whole);
  }
  await assertSafe(ceremony, receipt);
});

test("in an open ceremony, zkp goes on after a restore that has kept one of its two contributions", async (t) => {
  const ceremony = await Ceremony.of(t, ["vote", "tally"], "--open");
  const [first, second] = [new Visitor(ceremony.url), new Visitor(ceremony.url)];
  for (const visitor of [first, second]) await visitor.turn();
  await first.request("DELETE", "api/turn");
  const command = ["ceremony", "contribute", ceremony.url, "--receipt", "own.json"];
  const running = ceremony.ok(...command);
  await eventually(() => ceremony.entries().length === 3);
  await ceremony.ok("ceremony", "backup", ceremony.folder, "backup");
  await second.request("DELETE", "api/turn");
  await running;
  await ceremony.kill();
  ceremony.restore(ceremony.path("backup"));
  await ceremony.serve("--open");
  await ceremony.ok(...command);
  await assertSafe(ceremony, "own.json");
});

test("a ceremony of snarkjs is taken over, and goes on through bellman's format", async (t) => {
  const ceremony = new Ceremony(t);
  const printed = await ceremony.snarkjs("zkey", "contribute", testdata("product_0000.zkey"), "1.zkey", "--name=Early", "-e=1");
  const init = ["--ptau", PTAU, `vote=${R1CS}`, `tally=${R1CS}`];
  const refuses = (pattern, key) => ceremony.fails(pattern, "ceremony", "init", ceremony.folder, ...init, "--zkey", key);
  await refuses(/contribution 2 is a beacon/, testdata("product.zkey"));
  cpSync(ceremony.path("1.zkey"), ceremony.path("changed.zkey"));
  flipBit(ceremony.path("changed.zkey"), POINTS_H);
  await refuses(/would become vote_0001.zkey/, "changed.zkey");
  await ceremony.init(...init, "--zkey", "1.zkey");
  await ceremony.serve();
  const receipts = [await ceremony.contribute("Alice")];

  const visitor = new Visitor((await ceremony.invite())[0]);
  writeFileSync(ceremony.path("old.zkey"), await visitor.download((await visitor.turn()).file));
  await ceremony.snarkjs("zkey", "export", "bellman", "old.zkey", "challenge");
  await ceremony.snarkjs("zkey", "bellman", "contribute", "bn128", "challenge", "response", "-e=2");
  await ceremony.snarkjs("zkey", "import", "bellman", "old.zkey", "response", "new.zkey");
  assert.equal((await visitor.send(readFileSync(ceremony.path("new.zkey")))).status, 200);
  await visitor.request("DELETE", "api/turn");
  receipts.push(await ceremony.contribute("Bob"));
  writeFileSync(ceremony.path("early.txt"), printed);
  await assertSafe(ceremony, ...receipts, "early.txt", "--zkey", testdata("product_0000.zkey"));
  assert.match(await ceremony.snarkjs("zkey", "verify", R1CS, PTAU, ceremony.published("vote_final.zkey")), /#5 Final.*#1 Early.*ZKey Ok/s);
});

test("a clone with other line ends verifies, and a pointer of Git LFS is no fraud", async (t) => {
  const ceremony = await Ceremony.of(t);
  const receipt = await ceremony.contribute("Alice");
  await ceremony.finish();
  for (const path of ["record.jsonl", "vote_verifier.sol", "vote_verification_key.json"].map(ceremony.published))
    writeFileSync(path, readFileSync(path, "utf8").replaceAll("\n", "\r\n"));
  const verify = ["ceremony", "verify", ceremony.published("."), ...Ceremony.OWN_FILES, "--receipt", receipt];
  await ceremony.ok(...verify);
  writeFileSync(
    ceremony.published("vote_final.zkey"),
    `version https://git-lfs.github.com/spec/v1\noid sha256:${"0".repeat(64)}\nsize 3000\n`,
  );
  const { status, err } = await ceremony.zkp(...verify);
  assert.deepEqual([status, /git lfs pull/.test(err)], [2, true]);
});

test("one address takes neither all connections nor the disk", async (t) => {
  const ceremony = new Ceremony(t);
  await ceremony.init("--power", "15");
  await ceremony.serve("--max-waiting", "1");
  const open = () => {
    const socket = connect({ port: new URL(ceremony.url).port, host: "127.0.0.1", localAddress: "127.0.0.2" }).on("error", () => {});
    t.after(() => socket.destroy());
    return socket;
  };
  await ceremony.contribute("Alice");
  const reader = open();
  reader.write("GET /powers_0001.ptau HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n");
  await once(reader, "readable");
  const silent = Array.from({ length: 1100 }, open);
  await Promise.any(silent.map((socket) => once(socket.resume(), "close")));
  for (const name of ["Bob", "Carol"]) await ceremony.contribute(name);
  const targetOf = (fd) => (existsSync(`/proc/${ceremony.pid}/fd/${fd}`) ? readlinkSync(`/proc/${ceremony.pid}/fd/${fd}`) : "");
  assert.deepEqual(
    readdirSync(`/proc/${ceremony.pid}/fd`)
      .map(targetOf)
      .filter((target) => target.includes(".ptau (deleted)")),
    [],
  );
  assert.ok(!existsSync(ceremony.published("powers_0001.ptau")));
});
