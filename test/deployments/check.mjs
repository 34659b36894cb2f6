#!/usr/bin/env node
// Holds deployments/ against Kubernetes' schema and against the programs: renders each overlay, checks every object,
// starts the pods' programs with the manifests' own settings, and asks them on the manifests' ports and paths. The same
// for systemd's units and for what deployments/docker names. Each check is a test of node:test.
//
//   test/deployments/check.mjs [DEPLOYMENTS]     default: deployments/ of this tree
//
// The programs are those of ZKP_BIN_DIR, or of build/release/bin. Needs the npm packages of this folder, and root for
// namespaces of its own: without, the programs are not run. No network.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { dockerFindings } from "./docker.mjs";
import { Live } from "./live.mjs";
import { readYaml, render, schemaFindings } from "./manifests.mjs";
import { podsOf } from "./pods.mjs";
import { readPrograms } from "./programs.mjs";
import { liveFindings, manifestFindings } from "./rules.mjs";
import { unitFindings } from "./units.mjs";

export const top = resolve(dirname(fileURLToPath(import.meta.url)), "../..");
export const bin = process.env.ZKP_BIN_DIR ?? join(top, "build/release/bin");
export const overlays = ["staging", "production"];

// With the first start's ConfigMap, as a new cluster gets it.
export function readOverlay(deployments, overlay) {
  const folder = join(deployments, "kubernetes");
  return [...render(join(folder, "overlays", overlay)), readYaml(join(folder, "bootstrap.yaml"))];
}

// True in namespaces of our own: runs this program again to get there. False for a user who may not.
export function isIsolated() {
  if (process.env.ZKP_ISOLATED) return true;
  const options = "--net --mount --pid --fork --mount-proc --kill-child".split(" ");
  if (spawnSync("unshare", [...options, "true"]).status !== 0) return false;
  const words = [...options, process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  const environment = { ...process.env, ZKP_ISOLATED: "1" };
  process.exit(spawnSync("unshare", words, { stdio: "inherit", env: environment }).status ?? 1);
}

// {program: Set of 'PORT' and 'PORT/path'}
export async function servedPaths(objects, live) {
  const served = {};
  for (const { name, program, container } of podsOf(objects)) {
    served[program] = new Set();
    for (const { containerPort } of container.ports) {
      if (await live.listens(name, containerPort)) served[program].add(`${containerPort}`);
      for (const path of ["/health", "/ready", "/metrics"]) {
        if ((await live.get(name, containerPort, path)).status === 200)
          served[program].add(`${containerPort}${path}`);
      }
    }
  }
  return served;
}

const report = (what, findings) => test(what, () => assert.deepEqual(findings, []));

async function checkLive(deployments, overlay, objects, programs) {
  const what = `${overlay}: the programs run with these settings, and answer each probe`;
  const live = new Live(top, bin);
  try {
    await live.start(objects);
    report(what, await liveFindings(objects, live));
    const docker = join(deployments, "docker");
    if (!existsSync(docker)) return;
    const served = await servedPaths(objects, live);
    report("docker: settings, ports and paths", dockerFindings(docker, programs, served));
  } catch (error) {
    report(what, [error.message]);
  } finally {
    await live.stop();
  }
}

async function checkOverlay(deployments, overlay, programs, isolated) {
  const objects = readOverlay(deployments, overlay);
  const findings = objects.flatMap(schemaFindings);
  report(`${overlay}: the schema knows all of ${objects.length} objects`, findings);
  const misfits = manifestFindings(objects, programs);
  report(`${overlay}: settings, ports, policies and budgets fit the programs`, misfits);
  if (!overlays.includes(overlay)) return;
  if (isolated) return checkLive(deployments, overlay, objects, programs);
  console.log(`SKIPPED ${overlay}: running the programs with these settings wants root`);
}

async function main(isolated) {
  const deployments = resolve(process.argv[2] ?? join(top, "deployments"));
  const programs = readPrograms(bin);
  for (const overlay of overlays) await checkOverlay(deployments, overlay, programs, isolated);
  await checkOverlay(deployments, "fleet", programs); // test/kubernetes runs its pools
  const { findings, exposure } = unitFindings(join(deployments, "systemd"), programs, bin);
  const scores = Object.entries(exposure).map(([unit, score]) => `${unit} ${score}`);
  report(`systemd: units verify, and fit the programs (exposure: ${scores.join(", ")})`, findings);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  if (process.argv[2] === "--help" || process.argv[2] === "-h") {
    const lines = readFileSync(process.argv[1], "utf8").split("\n").slice(1, 9);
    console.log(lines.map((line) => line.replace(/^\/\/ ?/, "")).join("\n"));
    process.exit(0);
  }
  await main(isIsolated());
}
