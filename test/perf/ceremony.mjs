// A contribution to a hosted ceremony beside `snarkjs zkey contribute`, for a Merkle path that nearly fills 2^power rows. Ours is
// timed from the command or the click to the receipt, with both transfers and the coordinator's check, all on this machine.
//
//   node test/perf/ceremony.mjs [--power N] [--rounds N] [--alone] [--folder DIR] [--count N] [--browser firefox]
//     --count   goes on until so many have contributed, and compares the first checks with the last
//
// It needs docs/site/add-prover, `scripts/setup test browsers dashboard` and the target prover_systems_groth16_powers_bench.
import { readFileSync, statSync } from "node:fs";
import { parseArgs } from "node:util";

import { Ceremony } from "../ceremony/fixture.mjs";
import { begin, hasContributed, openPage, startBrowser } from "../ceremony/page.mjs";
import { startRelay } from "../harness/network.mjs";
import { merkleFilling } from "./circuits.mjs";
import { compile, knownPowers, median, useFolder, usualOptions } from "./in_turn.mjs";

const text = (value) => ({ type: "string", default: value });
const { values: options } = parseArgs({ options: { ...usualOptions, power: text("16"), count: text("0"), browser: text("chromium") } });
const START_MS = 3000; // A new browser uses both cores for its own start, while a person would read the page.
const cleanups = [];
const run = { after: (cleanup) => cleanups.unshift(cleanup) };
const ceremony = new Ceremony(run);

async function seconds(work) {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1000;
}

/** Returns the bytes that travel down and up for one contribution, with headers and pages. */
async function countBytes(contribute) {
  const counts = { down: 0, up: 0 };
  const port = await startRelay(ceremony.url, ({ length }, direction) => (counts[direction] += length));
  await contribute((await ceremony.invite())[0].replace(/:\d+\//, `:${port}/`));
  return [counts.down, counts.up];
}

/** Asks for the page and the status all the time. The result stops that, and returns the longest wait. */
function watchPages() {
  let [longest, isDone] = [0, false];
  const watching = (async () => {
    for (; !isDone; await new Promise((done) => setTimeout(done, 200))) {
      for (const path of ["", "api/status"])
        longest = Math.max(longest, await seconds(async () => (await fetch(ceremony.url + path)).text()));
    }
  })();
  return () => ((isDone = true), watching.then(() => longest));
}

try {
  useFolder(options.folder);
  const files = [
    "--ptau",
    knownPowers(Number(options.power)),
    `merkle=${compile(`merkle-${options.power}`, merkleFilling(options.power), "--O1")}`,
  ];
  await ceremony.init(...files, "--allow-insecure-setup"); // These powers have a known secret.
  await ceremony.serve();
  const first = ceremony.published("merkle_0000.zkey");
  const withCommand = (link) => seconds(() => ceremony.contribute("command", link));
  // Each round has a new browser, which has compiled nothing yet.
  async function withPage(link) {
    const browser = await startBrowser({ after() {} }, options.browser);
    const page = await openPage(browser, link);
    page.setDefaultTimeout(0);
    await new Promise((done) => setTimeout(done, START_MS));
    await begin(page, "page");
    return seconds(() => hasContributed(page)).finally(() => browser.close());
  }

  const stopWatching = watchPages();
  const times = { zkp: [], [options.browser]: [], snarkjs: [] };
  for (let round = 0; round < Number(options.rounds); round += 1) {
    const links = await ceremony.invite(2);
    times.zkp.push(await withCommand(links[0]));
    times[options.browser].push(await withPage(links[1]));
    if (!options.alone)
      times.snarkjs.push(await seconds(() => ceremony.snarkjs("zkey", "contribute", first, "theirs.zkey", "-e=benchmark")));
  }
  const longest = await stopWatching();
  if (!options.alone) console.log(`snarkjs: ${median(times.snarkjs).toFixed(2)} s`);
  for (const [name, contribute] of [
    ["zkp", withCommand],
    [options.browser, withPage],
  ]) {
    const [down, up] = (await countBytes(contribute)).map((bytes) => ((100 * bytes) / statSync(first).size).toFixed(0));
    const ratio = options.alone ? "" : `, ${(median(times.snarkjs) / median(times[name])).toFixed(1)} times as fast`;
    console.log(`${name}: ${median(times[name]).toFixed(2)} s${ratio}; ${down} % of the key's bytes down, ${up} % up`);
  }
  while (ceremony.checkTimesMs().length < Number(options.count)) await withCommand();
  const checks = ceremony.checkTimesMs();
  const [early, late] = [checks.slice(0, 5), checks.slice(-5)].map((some) => (median(some) / 1000).toFixed(3));
  console.log(`the coordinator's check: ${early} s for the first five of ${checks.length} contributions, ${late} s for the last five`);
  const peakKib = readFileSync(`/proc/${ceremony.pid}/status`, "utf8").match(/VmHWM:\s+(\d+)/)[1];
  console.log(`the coordinator: ${(peakKib / 1024).toFixed(0)} MiB at most; its slowest page took ${longest.toFixed(2)} s`);
} finally {
  for (const cleanup of cleanups) await cleanup();
}
