// Many contributors, of whom a third misbehave, while the coordinator is killed at random and its disk fills once.
// ZKP_CONTRIBUTORS sets their number, and ZKP_SEED repeats the choices, though not their timing.
import { strict as assert } from "node:assert";
import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { testdata } from "../harness/files.mjs";
import { eventually } from "../harness/network.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import { Ceremony, randomToken, Visitor } from "./fixture.mjs";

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

test(`${COUNT} contributors, kills and a full disk`, async (t) => {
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
  await ceremony.serve(...options);
  const receipts = [];
  const start = (link) => {
    const receipt = ceremony.path(`${receipts.length}.json`);
    receipts.push(receipt);
    const again = () => ceremony.run([zkpProgram, "ceremony", "contribute", link, "--receipt", receipt]);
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
      assert.ok(results.filter(({ status }) => status === 0).length <= 1);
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
  const links = await ceremony.invite(COUNT);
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
    await ceremony.kill();
    await ceremony.serve(...options);
  }
  await people;
  await mustSucceed(latecomer);

  await mustSucceed(start((await ceremony.invite())[0]));
  await ceremony.finish();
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
    `${kills} kills; ${listed.length} contributions, of which ${accepted.length} have a receipt; ${ceremony.log.match(/A turn was lost/g)?.length ?? 0} turns were lost`,
  );
}
