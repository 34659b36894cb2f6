// Projects with a lock file replace snarkjs by the steps of docs/guides/from-snarkjs.md. Their libraries and their snarkjs
// are small stand-ins in a registry of the test. ZKP_MANAGERS has names from project.mjs, or "all", which adds cases.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";

import { testdata } from "../harness/files.mjs";
import { assertSnarkjsAccepts, compileInto } from "../harness/programs.mjs";
import { MANAGERS, packages, Project } from "./project.mjs";
import { startRegistry } from "./registry.mjs";

const isThorough = process.env.ZKP_MANAGERS === "all";
const chosen = process.env.ZKP_MANAGERS ?? "npm-10 pnpm-12 yarn-4-pnp bun";
const managers = isThorough ? Object.keys(MANAGERS) : chosen.split(" ");

async function withLibraries(t) {
  const registry = await startRegistry(t);
  for (const version of ["0.5.0", "0.6.11", "0.7.5", "0.7.6"]) {
    registry.publish(
      { name: "snarkjs", version, bin: { snarkjs: "cli.js" }, dependencies: { plain: "^1.0.0" } },
      {
        "index.js": `exports.curves = { getCurveFromName: async () => "snarkjs ${version}" };`,
        "cli.js": `#!/usr/bin/env node\nconsole.log("snarkjs ${version}");`,
      },
    );
  }
  const library = (name, manifest, inner = "snarkjs") =>
    registry.publish({ name, version: "1.0.0", ...manifest }, { "index.js": `module.exports = require("${inner}");` });
  library("pinned", { dependencies: { snarkjs: "0.7.5" } });
  library("old", { dependencies: { snarkjs: "0.5.0" } });
  library("outer", { dependencies: { old: "^1.0.0" } }, "old");
  library("peer", { peerDependencies: { snarkjs: "^0.7.0" } });
  library("of-workspace", { dependencies: { snarkjs: "^0.6.0" } });
  library("later", { dependencies: { snarkjs: "0.6.11" } });
  registry.publish({ name: "plain", version: "1.0.0" }, { "index.js": 'module.exports = "1.0.0";' });
  return registry;
}

// Proves with the snarkjs of each library in its arguments.
const APPLICATION = `
  async function use(name) {
    const snarkjs = require(name);
    const other = await snarkjs.curves.getCurveFromName("bls12381").then((curve) => curve.G1 ?? curve).catch((error) => error.message);
    if (!snarkjs.zkpNetwork) return { other };
    const result = await snarkjs.groth16.fullProve({ x: 3, y: 5 }, "product.wasm", "product.zkey");
    return { ...result, where: await snarkjs.where(), other };
  }
  Promise.all(process.argv.slice(2).map(use)).then((uses) => console.log(JSON.stringify({ uses, plain: require("plain") })));
`;

async function assertReplaced(project, command, otherCurve) {
  const { uses, plain } = await project.node(command);
  assert.equal(plain, "1.0.0", "the lock file still holds");
  for (const use of uses) {
    assert.equal(use.where?.place, "native");
    assert.match(use.other, otherCurve);
    await assertSnarkjsAccepts(use);
  }
}

async function lockedProject(t, manager, files) {
  const registry = await withLibraries(t);
  const project = new Project(t, manager, registry.url);
  project.write({ "application.js": APPLICATION, ...files });
  project.copyCircuit();
  await project.run(`${project.manager.name} install`);
  registry.publish({ name: "plain", version: "1.1.0" }, { "index.js": 'module.exports = "1.1.0";' });
  return { project, registry };
}

async function withWorkspaces(t, manager) {
  const isPnpm = manager.startsWith("pnpm");
  const { project, registry } = await lockedProject(t, manager, {
    "package.json": {
      private: true,
      ...(isPnpm ? {} : { workspaces: ["parts/*"] }),
      dependencies: { outer: "^1.0.0", peer: "^1.0.0", pinned: "^1.0.0", plain: "^1.0.0", snarkjs: "^0.7.0" },
    },
    ...(isPnpm && { "pnpm-workspace.yaml": "packages:\n  - 'parts/*'\n" }),
    "parts/one/package.json": {
      name: "one",
      version: "1.0.0",
      dependencies: { "of-workspace": "^1.0.0", plain: "^1.0.0" },
      devDependencies: { snarkjs: "0.5.0" },
    },
    "parts/one/application.js": APPLICATION,
  });
  const commands = ["application.js snarkjs pinned outer peer", "parts/one/application.js snarkjs of-workspace"];
  const { exec, name } = project.manager;
  const [copy, add, addOptional, change, install, check] = project.steps();

  await project.run(`${copy}\n${add}\n${addOptional}`);
  const before = await project.check(1);
  assert.deepEqual(before.steps, [change, install]);
  assert.deepEqual(Object.fromEntries(before.importers.map((one) => [one.package, one.gets])), {
    "package.json": "snarkjs@0.7.6",
    "parts/one/package.json": "snarkjs@0.5.0",
    "pinned@1.0.0": "snarkjs@0.7.5",
    "old@1.0.0": "snarkjs@0.5.0",
    "peer@1.0.0": "snarkjs@0.7.6",
    "of-workspace@1.0.0": "snarkjs@0.6.11",
  });

  await project.run([change, install, check].join("\n"));
  for (const command of commands) await assertReplaced(project, command, /needs snarkjs/);
  await project.run(`${exec} snarkjs groth16 prove product.zkey product.wtns`);
  await assertSnarkjsAccepts(project.readProof());
  project.write({ "input.json": { x: 3, y: 5 } });
  compileInto(project.folder, testdata("product.circom"), "--prime", "goldilocks");
  const ofOtherPrime = `${exec} snarkjs wtns calculate product_js/product.wasm input.json other.wtns`;
  assert.match((await project.run(ofOtherPrime, 1)).stderr, /snarkjs-original@npm:snarkjs/);

  await project.installOriginal();
  assert.match((await project.run(ofOtherPrime)).stdout, /snarkjs 0\.7\.6/);
  await project.reinstallElsewhere();
  for (const command of commands) await assertReplaced(project, command, /^snarkjs 0\.7\.6$/);
  const after = await project.check(0);
  assert.deepEqual([after.manager, after.fallback, after.importers.length], [name, "snarkjs@0.7.6", 6]);
  // Both have a command snarkjs, and the manager chooses.
  if (!manager.endsWith("pnp")) {
    const { stdout } = await project.run("node_modules/.bin/snarkjs groth16 prove product.zkey product.wtns");
    assert.equal(after.command, stdout.includes("snarkjs 0.7.6") ? "snarkjs" : "zkp-network");
  }
  assert.deepEqual(
    [...registry.unknown].filter((path) => path.includes("zkp-network")),
    [],
  );
}

// Makes the same version with other contents, as two commits do.
function anotherBuild(folder) {
  mkdirSync(folder);
  const tarballs = readdirSync(packages).filter((name) => name.endsWith(".tgz"));
  for (const name of tarballs) cpSync(join(packages, name), join(folder, name));
  const client = tarballs.find((name) => /^zkp-network-\d/.test(name));
  execFileSync("tar", ["-xzf", client], { cwd: folder });
  appendFileSync(join(folder, "package/dist/cjs/node.js"), "module.exports = { ...module.exports, isNew: true };");
  execFileSync("tar", ["-czf", client, "package"], { cwd: folder });
  return folder;
}

async function onlyThroughLibraries(t, manager) {
  const { project } = await lockedProject(t, manager, {
    "package.json": { dependencies: { outer: "^1.0.0", pinned: "^1.0.0", plain: "^1.0.0" } },
    "is_new.js": 'console.log(require("pinned").isNew ?? false);',
  });
  await project.run(project.steps().join("\n"));
  await project.run(`${project.manager.add} later`);
  await assertReplaced(project, "application.js pinned outer later", /needs snarkjs/);

  const steps = project.steps(anotherBuild(join(project.scratch, "new"))).join("\n");
  await project.run(manager === "yarn-1" ? steps.replaceAll("vendor", "vendor/2") : steps);
  assert.equal(await project.node("is_new.js"), true);
  await project.reinstallElsewhere();
  assert.equal(await project.node("is_new.js"), true);
}

// Each library has one line of code that uses snarkjs, and exports the version that it gets.
const NEEDS = {
  ancient: ["^0.1.20", "snarkjs.bn128"],
  "old-plonk": ["^0.5.0", "snarkjs.plonk", { below: "1.0.0" }],
  "old-groth16": ["^0.5.0", "snarkjs.groth16"],
  contracts: ["0.6.11", "snarkjs.zKey?.exportSolidityVerifier"],
  below: ["^0.7.0", "snarkjs.plonk"],
  forked: ["npm:fork@1.0.0", "snarkjs.groth16"],
  wide: [">=0.4.0 <0.7.6", "snarkjs.plonk"],
};

const notOurs = (versions) =>
  Object.keys(versions)
    .filter((name) => versions[name] !== "ours")
    .sort();

async function withOldVersions(t, manager) {
  const registry = await startRegistry(t);
  const publish = (name, version) => registry.publish({ name, version }, { "index.js": `exports.version = "${name} ${version}";` });
  for (const version of ["0.1.20", "0.5.0", "0.6.11", "0.7.6"]) publish("snarkjs", version);
  publish("fork", "1.0.0");
  for (const [name, [snarkjs, use, more]] of Object.entries(NEEDS)) {
    const below = more ? ', ...require("below")' : "";
    const code = `const snarkjs = require("snarkjs"); ${use};
      module.exports = { "${name}": snarkjs.zkpNetwork ? "ours" : snarkjs.version${below} };`;
    registry.publish({ name, version: "1.0.0", dependencies: { snarkjs, ...more } }, { "index.js": code });
  }
  const project = new Project(t, manager, registry.url);
  const direct = Object.keys(NEEDS).filter((name) => name !== "below");
  const ranges = (names) => Object.fromEntries(names.map((name) => [name, "^1.0.0"]));
  const devDependencies = ranges(["ancient", "old-plonk"]);
  const dependencies = ranges(Object.keys(NEEDS).filter((name) => !(name in devDependencies)));
  project.write({
    "package.json": { dependencies, devDependencies },
    "versions.js": `console.log(JSON.stringify(Object.assign(...${JSON.stringify(direct)}.map(require))));`,
  });
  await project.run(`${project.manager.name} install`);
  const before = await project.node("versions.js");
  for (const version of ["0.1.21", "0.5.1"]) publish("snarkjs", version); // The lock file must keep these out.

  const steps = project.steps();
  const [change, install] = steps.slice(-3);
  const { stdout } = await project.run(steps.join("\n"), 3);
  assert.match(stdout, /^old-plonk@1.0.0 asks for snarkjs \^0.5.0, and keeps it\n.*PLONK.*index\.js.*\n.*--replace old-/m);
  // Yarn 1 gives old-groth16 what old-plonk has, because they ask for the same range.
  const expected = { ...before, ...(manager !== "yarn-1" && { "old-groth16": "ours" }), below: "ours" };
  assert.deepEqual(await project.node("versions.js"), expected);
  await project.run(`rm -rf node_modules; ${project.manager.production}`);
  const partly = await project.run(`${project.manager.exec} zkp-network switch`);
  assert.match(partly.stdout, /not installed.*: ancient, old-plonk\nNothing has to change/);
  await project.check(3);
  await project.reinstallElsewhere();
  assert.deepEqual(await project.node("versions.js"), expected);
  const report = await project.check(3);
  const kept = report.requests.filter(({ keeps }) => keeps).map((one) => one.package);
  assert.deepEqual(
    kept.sort(),
    notOurs(expected).map((name) => `${name}@1.0.0`),
  );
  assert.equal(report.fallback, null);

  const replaceAll = kept.map((label) => `--replace ${label}`).join(" ");
  await project.run(`${change} ${replaceAll}\n${install}`);
  // Bun overrides no dependency that starts with "npm:".
  const isBun = manager.startsWith("bun");
  assert.deepEqual(notOurs(await project.node("versions.js")), isBun ? ["forked"] : []);
  await project.check(isBun ? 3 : 0);
  await project.run(`${change} --keep contracts\n${install}`);
  assert.equal((await project.node("versions.js")).contracts, "snarkjs 0.6.11");
  await project.check(3);
}

// Only pnpm and Bun have patchedDependencies.
async function withPatch(t, manager) {
  const patchedDependencies = { "snarkjs@0.7.5": "patches/snarkjs@0.7.5.patch" };
  const manifest = { dependencies: { pinned: "^1.0.0", plain: "^1.0.0" } };
  const line = 'exports.curves = { getCurveFromName: async () => "snarkjs 0.7.5" };';
  const end = "\\ No newline at end of file";
  const patch = ["diff --git a/index.js b/index.js", "--- a/index.js", "+++ b/index.js", "@@ -1 +1 @@"];
  const [isInYaml, isBun] = [manager === "pnpm-12", manager.startsWith("bun")];
  const { project } = await lockedProject(t, manager, {
    "package.json": { ...manifest, ...(isBun ? { patchedDependencies } : !isInYaml && { pnpm: { patchedDependencies } }) },
    ...(isInYaml && { "pnpm-workspace.yaml": { patchedDependencies } }),
    "patches/snarkjs@0.7.5.patch": [...patch, `-${line}`, end, "+exports.isPatched = true;", end, ""].join("\n"),
    "is_patched.js": 'console.log(require("pinned").isPatched ?? false);',
  });
  assert.equal(await project.node("is_patched.js"), true);
  const steps = project.steps();
  const { stdout } = await project.run(steps.slice(0, -1).join("\n"));
  assert.equal(await project.node("is_patched.js"), true);
  assert.match(stdout, /^pinned@1.0.0 asks for snarkjs 0.7.5, and keeps it\n.*the patch patches/m);
  await project.check(3);
  assert.match((await project.run(`${steps.at(-3)} --replace pinned`, 2)).stderr, /remove the patch patches/);
}

describe("package managers", { concurrency: 2 }, () => {
  for (const manager of managers) {
    test(`${manager}: a project with workspaces and a direct dependency`, (t) => withWorkspaces(t, manager));
    if (isThorough || manager === managers[0]) {
      test(`${manager}: libraries that need an old snarkjs or a fork keep it`, (t) => withOldVersions(t, manager));
    }
    if (!isThorough) continue;
    test(`${manager}: a project with libraries, and a new build`, (t) => onlyThroughLibraries(t, manager));
    if (/^(pnpm|bun)/.test(manager)) test(`${manager}: a library keeps a patched snarkjs`, (t) => withPatch(t, manager));
  }
});
