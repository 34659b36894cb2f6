// Many contributors, of whom a third misbehave, while the coordinator is killed at random, its clock jumps, and its disk flips bits
// and fills once. In the end, a backup from the middle of that is restored.
// ZKP_CONTRIBUTORS sets their number, and ZKP_SEED repeats the choices, though not their timing.
import { strict as assert } from "node:assert";
import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { testdata } from "../harness/files.mjs";
import { eventually } from "../harness/network.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import { Ceremony, FAKETIME, flipBit, randomToken, Visitor } from "./fixture.mjs";

const COUNT = Number(process.env.ZKP_CONTRIBUTORS ?? 18);
const CIRCUITS = ["vote", "tally", "claim"];
const SEED = Number(process.env.ZKP_SEED ?? Date.now() % 100_000);
let state = SEED + 1;
const random = () => (state = (state * 48271) % 2147483647) / 2147483647;

/** Gives the ceremony a small disk of its own where that is allowed, and otherwise uses a limit on the size of files. */
async function diskOf(t, ceremony) {
  mkdirSync(ceremony.folder);
  if ((await ceremony.run(["mount", "-t", "tmpfs", "-o", "size=16m", "tmpfs", ceremony.folder])).status === 0) {
    const filler = `${ceremony.folder}/filler`;
    return {
      fill: () => ceremony.run(["dd", "if=/dev/zero", `of=${filler}`, "bs=4k", "oflag=append", "conv=notrunc"]),
      free: () => ceremony.run(["rm", filler]),
      remove: () => ceremony.kill().then(() => ceremony.run(["umount", ceremony.folder])),
    };
  }
  t.diagnostic("a file size limit stands in for the full disk, because mounting needs root");
  const limit = (bytes) => () => ceremony.run(["prlimit", "--pid", ceremony.pid, `--fsize=${bytes}:`]);
  return { fill: limit(1000), free: limit("unlimited"), remove() {} };
}

test(`${COUNT} contributors, kills, a wrong clock, a bad disk and a restore`, async (t) => {
  t.diagnostic(`seed ${SEED}`);
  const ceremony = new Ceremony(t);
  const disk = await diskOf(t, ceremony);
  try {
    await run(t, ceremony, disk);
  } finally {
    await disk.remove();
  }
});

async function run(t, ceremony, disk) {
  const options = ["--silence-s", "1", "--turn-s", "2"];
  await ceremony.init("--ptau", testdata("product.ptau"), ...CIRCUITS.map((name) => `${name}=${testdata("product.r1cs")}`));
  await ceremony.ok("ceremony", "announce", ceremony.folder, "--ends", "3h", "--beacon", "the hash of block 9");
  if (!FAKETIME) t.diagnostic("the clock stays right, because libfaketime is not installed");
  const setAhead = FAKETIME ? ceremony.fakeClock() : () => {};
  await ceremony.serve(...options);
  const [receipts, runs] = [[], []];
  const start = (link) => {
    const receipt = ceremony.path(`${receipts.length}.json`);
    receipts.push(receipt);
    const again = () => ceremony.run([zkpProgram, "ceremony", "contribute", link, "--receipt", receipt]);
    runs.push({ link, again, receipt });
    return Object.assign(again(), { again, receipt });
  };
  const mustSucceed = async (running) => {
    const { status, err } = await running;
    assert.equal(status, 0, err);
  };
  const insist = (attempt) => eventually(() => attempt().catch(() => ceremony.signal.throwIfAborted()));
  const takeTurn = async (link) => {
    const visitor = new Visitor(link, { "X-Session": randomToken() });
    await insist(async () => (await sleep(200), (await visitor.ask()).turn));
    return visitor;
  };

  const misbehaviours = {
    dropsOut: takeTurn,
    async stalls(link) {
      const visitor = await takeTurn(link);
      await insist(async () => (await sleep(200), (await visitor.ask()).turn?.left_s ?? 0) === 0);
    },
    async sendsRubbish(link) {
      const visitor = await takeTurn(link);
      const { status } = await insist(() => visitor.send(randomBytes(7 * 64 + 520)));
      assert.notEqual(status, 200);
      await mustSucceed(start(link));
    },
    async repeats(link) {
      const results = await Promise.all([start(link), start(link)]);
      results.push(await start(link), await start(link));
      assert.match(results.at(-1).err, /was used before/);
    },
    async isKilled(link) {
      const first = start(link);
      await eventually(() => existsSync(first.receipt) && /"sent"|"contribution"/.test(readFileSync(first.receipt, "utf8")));
      first.child.kill("SIGKILL");
      await first;
      await mustSucceed(first.again());
    },
  };
  let latecomer;
  // The others may all have finished by now, so one more contributor makes sure that the coordinator has something to write.
  const fillDisk = async () => {
    const [link] = await ceremony.invite();
    await disk.fill();
    latecomer = start(link);
    await eventually(async () => (await disk.fill(), /No space left|too large/.test(ceremony.log)));
    await disk.free();
  };
  const [lastLink, ...links] = await ceremony.invite(COUNT + 1);
  const kinds = Object.values(misbehaviours);
  let isOver = false;
  const people = Promise.all(
    links.map(async (link, index) => {
      await sleep(random() * COUNT * 100);
      return index % 3 === 0 ? kinds[(index / 3) % kinds.length](link) : mustSucceed(start(link));
    }),
  ).finally(() => (isOver = true));
  people.catch(() => {});

  let kills = 0;
  for (; !isOver; kills += 1) {
    await sleep(300 + random() * 3500); // A restart renews the turns, so some pauses must be longer than a turn.
    if (kills === 0) await fillDisk();
    if (ceremony.entries().length < 2 * COUNT || kills === 0) await ceremony.ok("ceremony", "backup", ceremony.folder, "backup");
    setAhead(86_400);
    await sleep(300);
    setAhead(0);
    await ceremony.kill();
    const circuit = CIRCUITS[kills % CIRCUITS.length];
    const count = ceremony.entries().filter((entry) => entry.circuit === circuit).length;
    const place = `${ceremony.folder}/${random() < 0.5 ? "public" : "private/spare"}`;
    for (const name of [`${circuit}_${String(count).padStart(4, "0")}.zkey`, "record.jsonl"])
      flipBit(`${place}/${name}`, Math.floor(random() * 2000));
    await ceremony.serve(...options);
  }
  await people;
  await mustSucceed(latecomer);

  await mustSucceed(start(lastLink));
  await ceremony.kill();
  ceremony.restore(ceremony.path("backup"));
  await ceremony.serve(...options);
  const restored = new Set(ceremony.entries().map(({ signature }) => signature));
  const hasLost = ({ receipt }) =>
    existsSync(receipt) && JSON.parse(readFileSync(receipt)).entries.some(({ signature }) => !restored.has(signature));
  const dropped = Map.groupBy(runs.filter(hasLost), ({ link }) => link);
  assert.ok(dropped.size > 0);
  await Promise.all(
    dropped.values().map(async ([first, ...copies]) => {
      const { status, err } = await first.again();
      assert.match(err, /The record no longer has/);
      assert.equal(status, 0, err);
      for (const copy of copies) assert.match((await copy.again()).err, /The record no longer has/);
    }),
  );

  await mustSucceed(start((await ceremony.invite())[0]));
  await ceremony.finish("--unannounced");
  const kept = receipts.filter((path) => existsSync(path));
  const { faults, findings } = await ceremony.verify(ceremony.url, "--receipt", ...kept);
  assert.deepEqual(faults, [], JSON.stringify(findings));
  const accepted = kept.flatMap((path) => JSON.parse(readFileSync(path)).entries).filter(({ hash }) => hash);
  const listed = ceremony.entries().filter(({ type }) => type === "contribution");
  assert.equal(new Set(listed.map(({ circuit, contributor }) => circuit + contributor)).size, listed.length);
  assert.ok(accepted.length >= (CIRCUITS.length * COUNT * 2) / 3);
  for (const circuit of CIRCUITS) {
    const files = [testdata("product.r1cs"), testdata("product.ptau"), ceremony.published(`${circuit}_final.zkey`)];
    const printed = (await ceremony.ok("zkey", "verify", ...files)).replace(/\s/g, "");
    for (const { hash } of accepted.filter((entry) => entry.circuit === circuit)) assert.ok(printed.includes(hash));
  }
  t.diagnostic(
    `${kills} kills; ${dropped.size} people have contributed again; ${listed.length} contributions, of which ${new Set(accepted.map(({ hash }) => hash)).size} have a receipt; ${ceremony.log.match(/A turn was lost/g)?.length ?? 0} turns were lost`,
  );
}
