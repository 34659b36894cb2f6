// Powers of tau: zkp writes the files of snarkjs, and both take turns in one ceremony. zkp stays within
// its memory limit, and continues after an interruption.
import { strict as assert } from "node:assert";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, copyFileSync, existsSync, mkdirSync, openSync, readdirSync, readFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import * as snarkjs from "snarkjs";
import { sectionsOf } from "../harness/files.mjs";
import { zkpProgram } from "../harness/programs.mjs";
import { check, file, here, saved, skip, zkpOk, zkpRefuses, zkpWithKernels } from "./tools.mjs";

const theirs = snarkjs.powersOfTau;
const beaconValue = "0102030405060708090a0b0c0d0e0f";
/** @param {string} name */
const at = (name) => file(join("powers", name));
/** @param {string[]} args */
const ours = (...args) => zkpOk("powersoftau", ...args);
/** @type {(a: string, b: string) => void} */
const assertSame = (a, b) => assert.ok(readFileSync(at(a)).equals(readFileSync(at(b))), `${a} differs from ${b}`);
/** @type {(output: string, title: string, hash: Uint8Array) => void} */
const assertPrints = (output, title, hash) =>
  assert.ok(output.replace(/\s/g, "").includes(title.replace(/\s/g, "") + Buffer.from(hash).toString("hex")), `${title} ${output}`);

/** @type {(pattern: RegExp, ...args: string[]) => void} */
function assertRefuses(pattern, ...args) {
  const before = readdirSync(at("."));
  zkpRefuses(pattern, "powersoftau", ...args);
  assert.deepEqual(readdirSync(at(".")), before);
}

/** @param {string} name */
async function assertBothAccept(name) {
  assert.ok(await theirs.verify(at(name)), name);
  ours("verify", at(name));
}

/** @type {(curve: object, power: number) => Promise<void>} */
async function checkSameFiles(curve, power) {
  await check(`2^${power} powers: new, beacon and export challenge write the files and hashes of snarkjs`, async () => {
    const first = await theirs.newAccumulator(curve, power, at("new.ptau"));
    assertPrints(ours("new", "bn128", String(power), at("our.ptau")), "First Contribution Hash:", first);
    assertSame("our.ptau", "new.ptau");
    const response = await theirs.beacon(at("new.ptau"), at("beacon.ptau"), 'Zoë "Z"', beaconValue, 10);
    const printed = ours("beacon", at("new.ptau"), at("our.ptau"), beaconValue, "10", '-n=Zoë "Z"');
    assertPrints(printed, "Contribution Response Hash:", response);
    assertSame("our.ptau", "beacon.ptau");
    for (const name of ["new.ptau", "beacon.ptau"]) {
      const challenge = await theirs.exportChallenge(at(name), at("challenge"));
      assertPrints(ours("export", "challenge", at(name), at("our_challenge")), "New Challenge Hash:", challenge);
      assertSame("our_challenge", "challenge");
    }
  });
  await check(`2^${power} powers: so does import response, also without points`, async () => {
    await theirs.challengeContribute(curve, at("challenge"), at("response"), "entropy");
    const next = await theirs.importResponse(at("beacon.ptau"), at("response"), at("imported.ptau"), "far away", true);
    const printed = ours("import", "response", at("beacon.ptau"), at("response"), at("our.ptau"), "-n=far away");
    assertPrints(printed, "Next Challenge Hash:", next);
    assertSame("our.ptau", "imported.ptau");
    await theirs.importResponse(at("beacon.ptau"), at("response"), at("bare.ptau"), undefined, false);
    ours("import", "response", at("beacon.ptau"), at("response"), at("our.ptau"), "-nopoints", "-nocheck");
    assertSame("our.ptau", "bare.ptau");
    ours("export", "challenge", at("imported.ptau"), at("second"));
    ours("challenge", "contribute", "BN254", at("second"));
    await theirs.importResponse(at("bare.ptau"), at("second.response"), at("full.ptau"), undefined, true);
    ours("import", "response", at("bare.ptau"), at("second.response"), at("our.ptau"));
    assertSame("our.ptau", "full.ptau");
    ours("verify", at("full.ptau"));
  });
  await check(`2^${power} powers: so do prepare phase2, convert and truncate`, async () => {
    for (const name of ["new.ptau", "full.ptau"]) {
      await theirs.preparePhase2(at(name), at("final.ptau"));
      ours("prepare", "phase2", at(name), at("our.ptau"));
      assertSame("our.ptau", "final.ptau");
    }
    await theirs.truncate(at("final.ptau"), at("final_"));
    ours("truncate", at("our.ptau"));
    for (let smaller = 1; smaller < power; smaller += 1) {
      assertSame(`our_0${smaller}.ptau`, `final_0${smaller}.ptau`);
      ours("verify", at(`our_0${smaller}.ptau`));
    }
    await theirs.convert(at("final.ptau"), at("converted.ptau"));
    ours("convert", at("final.ptau"), at("our.ptau"));
    assertSame("our.ptau", "converted.ptau");
    ours("verify", at("our.ptau"));
  });
}

async function checkOtherOutputs() {
  await check("powersoftau export json writes the text of snarkjs", () => {
    const program = join(here, "node_modules/.bin/snarkjs");
    assert.equal(spawnSync(program, ["powersoftau", "export", "json", at("final.ptau"), at("their.json")]).status, 0);
    ours("export", "json", at("final.ptau"), at("our.json"));
    assertSame("our.json", "their.json");
  });
  await check("all kernels write the same powers", () => {
    for (const name of ["portable", "adx", "avx2fma", "avx512f", "avx512ifma"]) {
      if (!zkpWithKernels(name, "powersoftau", "prepare", "phase2", at("full.ptau"), at("our.ptau"))) continue;
      assertSame("our.ptau", "final.ptau");
    }
  });
  await check("powers of tau go to standard output, and replace their input", () => {
    const piped = (/** @type {string[]} */ ...args) => spawnSync(zkpProgram, ["powersoftau", ...args]).stdout;
    assert.ok(piped("prepare", "phase2", at("full.ptau"), "-").equals(readFileSync(at("final.ptau"))));
    assert.ok(piped("beacon", at("new.ptau"), "-", beaconValue, "10", '-n=Zoë "Z"').equals(readFileSync(at("beacon.ptau"))));
    copyFileSync(at("full.ptau"), at("our.ptau"));
    ours("prepare", "phase2", at("our.ptau"), at("our.ptau"));
    assertSame("our.ptau", "final.ptau");
  });
  await check("powersoftau has the default names of snarkjs", () => {
    for (const args of [
      ["ptn", "alt_bn128", "01"],
      ["ptec", "powersOfTau1_0000.ptau"],
      ["ptcc", "BN-128", "challenge"],
    ]) {
      assert.equal(spawnSync(zkpProgram, args, { cwd: at(".") }).status, 0, args.join(" "));
    }
    assert.ok(existsSync(at("challenge.response")));
  });
}

async function checkTurns() {
  await check("zkp and snarkjs take turns in one ceremony", async () => {
    ours("contribute", at("full.ptau"), at("turn1.ptau"), "--name=ours", "-e=some text");
    await theirs.contribute(at("turn1.ptau"), at("turn2.ptau"), "theirs", "other text");
    ours("contribute", at("turn2.ptau"), at("turn3.ptau"));
    ours("prepare", "phase2", at("turn3.ptau"), at("turn4.ptau"));
    await assertBothAccept("turn4.ptau");
  });
  await check("a beacon after a contribution equals that of snarkjs", async () => {
    await theirs.beacon(at("turn1.ptau"), at("their.ptau"), undefined, beaconValue.repeat(3), 11);
    ours("beacon", at("turn1.ptau"), at("our.ptau"), beaconValue.repeat(3), "11");
    assertSame("our.ptau", "their.ptau");
  });
  await check("the same entropy gives another secret", () => {
    ours("contribute", at("full.ptau"), at("our.ptau"), "--name=ours", "-e=some text");
    assert.ok(!readFileSync(at("our.ptau")).equals(readFileSync(at("turn1.ptau"))));
  });
}

async function checkRefusals() {
  await check("powersoftau names what is wrong, and writes nothing", () => {
    const out = at("refused.ptau");
    assertRefuses(/only the curves BN254/, "new", "bls12-377", "4", out);
    assertRefuses(/BLS12-381/, "challenge", "contribute", "bls12381", at("second"), out);
    assertRefuses(/1 to 28|1 - 28/, "new", "bn128", "29", out);
    assertRefuses(/no contribution/, "verify", at("new.ptau"));
    assertRefuses(/was truncated/, "contribute", at("final_01.ptau"), out);
    assertRefuses(/has no points/, "prepare", "phase2", at("bare.ptau"), out);
    assertRefuses(/not prepared/, "truncate", at("full.ptau"));
    assertRefuses(/answers the challenge/, "import", "response", at("full.ptau"), at("response"), out);
    assertRefuses(/that is a challenge of power/, "import", "response", at("full.ptau"), at("second"), out);
    assertRefuses(/got a powers of tau file/, "challenge", "contribute", "bn128", at("full.ptau"), at("refused"));
    assertRefuses(/also an input/, "import", "response", at("beacon.ptau"), at("response"), at("beacon.ptau"), "--nopoints");
  });
  await check("a swapped pair of points in any section is refused by both", async () => {
    for (const section of [2, 3, 4, 5, 12, 13, 14, 15]) {
      const [bytes, size] = [readFileSync(at("final.ptau")), section % 10 === 3 ? 128 : 64];
      const pair = sectionsOf(bytes)
        .get(section)
        .subarray(-2 * size);
      pair.set(Buffer.concat([pair.subarray(size), pair.subarray(0, size)]));
      assert.equal(zkpRefuses(new RegExp(`section ${section} is not`), "powersoftau", "verify", saved("swapped.ptau", bytes)), 1);
      assert.ok(!(await theirs.verify(file("swapped.ptau"))), `snarkjs accepts section ${section}`);
    }
  });
}

// Starts the preparation, and sends the signal as soon as a piece is finished. False if that was too late.
/** @type {(input: string, signal: NodeJS.Signals) => Promise<boolean>} */
async function interruptPreparation(input, signal) {
  const child = spawn(zkpProgram, ["powersoftau", "prepare", "phase2", at(input), at("out.ptau"), "--threads=1"], { stdio: "ignore" });
  const ended = once(child, "exit");
  const notes = at("out.ptau.unfinished.notes");
  const hasSeals = () =>
    existsSync(notes) &&
    readFileSync(notes)
      .subarray(1024, 1040)
      .some((byte) => byte !== 0);
  while (!hasSeals() && child.exitCode === null) await sleep(2);
  child.kill(signal);
  const [status] = await ended;
  assert.ok(status === 0 || existsSync(notes), "it has failed, or deleted its pieces");
  return existsSync(at("out.ptau.unfinished"));
}

async function checkInterruptions() {
  ours("new", "bn128", "10", at("large0.ptau"));
  ours("contribute", at("large0.ptau"), at("large1.ptau"));
  ours("prepare", "phase2", at("large1.ptau"), at("large2.ptau"));
  for (const signal of /** @type {NodeJS.Signals[]} */ (["SIGINT", "SIGKILL"])) {
    await check(`prepare phase2 continues after ${signal}, and an earlier output stays until then`, async () => {
      for (let attempts = 1, isInterrupted = false; !isInterrupted; attempts += 1) {
        assert.ok(attempts <= 10, "it always finishes in spite of the signal");
        copyFileSync(at("final.ptau"), at("out.ptau"));
        isInterrupted = await interruptPreparation("large1.ptau", signal);
      }
      assertSame("out.ptau", "final.ptau");
      assertRefuses(/ptau/, "verify", at("out.ptau.unfinished"));
      const part = openSync(at("out.ptau.unfinished"), "r+");
      writeSync(part, "a torn write", readFileSync(at("large1.ptau")).length + 200);
      closeSync(part);
      assert.match(ours("prepare", "phase2", at("large1.ptau"), at("out.ptau"), "--memory-mb=32"), /Continued an earlier run/);
      assertSame("out.ptau", "large2.ptau");
      assert.deepEqual(
        readdirSync(at(".")).filter((name) => name.includes(".unfinished")),
        [],
      );
    });
  }
}

// With ZKP_LONG, also the commands that take minutes for such a file.
async function checkMemory() {
  if (!existsSync("/usr/bin/time")) return skip("memory of powersoftau: there is no GNU time");
  await check("powersoftau works on a file that is larger than its memory", () => {
    const limitMb = 32;
    const within = (/** @type {string[]} */ ...args) => {
      const command = ["-f", "%M", "-o", at("peak"), zkpProgram, "powersoftau", ...args, `--memory-mb=${limitMb}`];
      const result = spawnSync("/usr/bin/time", command, { encoding: "utf8" });
      assert.equal(result.status, 0, result.stderr);
      const peakMb = Number(readFileSync(at("peak"), "utf8")) / 1024;
      assert.ok(peakMb <= limitMb, `${args[0]} took ${peakMb} MiB`);
    };
    within("new", "bn128", "17", at("huge.ptau"));
    within("export", "challenge", at("huge.ptau"), at("huge_challenge"));
    if (process.env.ZKP_LONG) {
      within("challenge", "contribute", "bn128", at("huge_challenge"), at("huge_response"));
      within("import", "response", at("huge.ptau"), at("huge_response"), at("huge.ptau"));
      within("prepare", "phase2", at("huge.ptau"), at("huge.ptau"));
      within("export", "json", at("huge.ptau"), at("huge.json"));
      within("truncate", at("huge.ptau"));
      within("verify", at("huge.ptau"));
    }
    within("contribute", at("huge.ptau"), at("huge.ptau"));
    within("verify", at("huge.ptau"));
  });
}

export async function checkPowers() {
  mkdirSync(at("."));
  const curve = await snarkjs.curves.getCurveFromName("bn128");
  for (const power of [1, 3]) await checkSameFiles(curve, power);
  await checkOtherOutputs();
  await checkTurns();
  await checkRefusals();
  await checkInterruptions();
  await checkMemory();
}
