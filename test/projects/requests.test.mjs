// What `switch` and `check` do about packages that need another snarkjs than 0.7.
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { test } from "node:test";

import { check, library, projectWith, SPEC, zkpNetwork } from "./layout.mjs";

const USES_PLONK = 'require("snarkjs").plonk';
const NPM_LOCK = { "package-lock.json": { packages: {} } };

const asksFor = (snarkjs) => ({ dependencies: { snarkjs } });
const snarkjs = (version, above = "") => ({ [`${above}node_modules/snarkjs/package.json`]: { name: "snarkjs", version } });
const manifestWith = (dependencies, more) => ({ dependencies: { "zkp-network": SPEC, ...dependencies }, ...more });
const manifestOf = (project) => JSON.parse(project.read("package.json"));

const change = (project, options = "", status = 0) => project.run(`${zkpNetwork} switch ${options}`, status);

test("switch stops if code needs its old snarkjs and no override can leave it that", async (t) => {
  const brings = library("brings", asksFor("0.5.0"));
  const cases = [
    ["package.json", { snarkjs: "^0.5.0" }, { "prove.js": USES_PLONK }],
    ["package.json", { brings: "1" }, { "prove.js": USES_PLONK, ...brings }],
    ["package.json", { snarkjs: "github:someone/snarkjs" }, {}],
    ["undeclared", { brings: "1", undeclared: "1" }, library("undeclared", {}, USES_PLONK)],
    ["peer", { peer: "1", snarkjs: "0.5.0" }, library("peer", { peerDependencies: { snarkjs: "^0.5.0" } }, USES_PLONK)],
  ];
  const project = projectWith(t, ["zkp-network"], { ...NPM_LOCK, ...snarkjs("0.5.0") });
  for (const [name, dependencies, files] of cases) {
    project.write({ "package.json": manifestWith(dependencies), "prove.js": "", ...files });
    assert.match((await change(project, "", 2)).stderr, RegExp(`cannot keep it[^]*switch --replace ${name}\n`));
    assert.deepEqual(manifestOf(project), manifestWith(dependencies));
    assert.match((await change(project, `--replace ${name}`)).stdout, /and gets zkp-network\n/);
  }
  assert.match((await change(project, "--replace absent", 2)).stderr, /want one of package.json, peer, got 'absent'/);
});

test("a library that imports snarkjs without declaring it is named", async (t) => {
  const project = projectWith(t, ["zkp-network"], {
    "package.json": manifestWith({ brings: "1", undeclared: "1", tested: "1", outer: "1" }),
    ...NPM_LOCK,
    ...snarkjs("0.5.0"),
    ...library("brings", asksFor("0.5.0")),
    ...library("undeclared", {}, 'import { groth16 } from "snarkjs";'),
    ...library("tested"),
    "node_modules/tested/test/prove.js": USES_PLONK,
    // The inner library goes on using the snarkjs that the outer one keeps.
    ...library("outer", { dependencies: { snarkjs: "0.1.20", inner: "1" } }),
    ...snarkjs("0.1.20", "node_modules/outer/"),
    ...library("outer/node_modules/inner", { name: "inner" }, USES_PLONK),
  });
  const outcomes = async () => (await check(project, 1)).requests.map((one) => `${one.package} ${one.wants} ${one.keeps}`);
  const expected = ["brings@1.0.0 0.5.0 false", "undeclared@1.0.0 0.5.0 false", "outer@1.0.0 0.1.20 true"];
  assert.deepEqual(await outcomes(), expected);

  project.write({ ...snarkjs("0.7.0"), ...library("brings", asksFor("github:someone/snarkjs")) });
  assert.equal((await outcomes())[1], "undeclared@1.0.0 github:someone/snarkjs true");
});

test("switch goes by the snarkjs that the project's overrides have given a library", async (t) => {
  const project = projectWith(t, ["zkp-network"], { ...NPM_LOCK, ...snarkjs("0.7.5") });
  const switched = async (declared, overrides) => {
    const manifest = manifestWith({ library: "1", renamed: "npm:snarkjs@0.6" }, { overrides });
    project.write({ "package.json": manifest, ...library("library", asksFor(declared)) });
    assert.match((await change(project)).stdout, /package.json asks for npm:snarkjs@0.6 under the name renamed/);
    assert.match((await change(project)).stdout, /Nothing has to change/);
    return manifestOf(project);
  };
  const [fork, general] = ["github:someone/snarkjs", { snarkjs: "$snarkjs" }];
  const upgraded = await switched(fork, { snarkjs: "0.7.5" });
  assert.deepEqual([upgraded.overrides, upgraded["zkp-network"]], [general, { replace: ["library"] }]);
  assert.deepEqual((await switched("^0.7.0", { snarkjs: fork })).overrides, { library: { snarkjs: fork }, ...general });
  assert.deepEqual((await switched(fork, { library: "1" })).overrides, { library: { ".": "1", snarkjs: "*" }, ...general });
});

test("a fork stays with all the packages that an override has given it", async (t) => {
  const [fork, general] = ["github:someone/snarkjs", { snarkjs: "$snarkjs" }];
  const project = projectWith(t, ["zkp-network"], {
    ...snarkjs("0.7.5"),
    ...library("top", { dependencies: { between: "1" } }),
    ...library("between", { dependencies: { deep: "1", top: "1" } }),
    ...library("deep", asksFor("^0.7.0")),
  });
  const table = { ".": fork, ffjavascript: "0.3.1" };
  for (const [lock, before, after] of [
    ["package-lock.json", { top: { snarkjs: fork } }, { deep: { snarkjs: fork }, ...general }],
    ["package-lock.json", { snarkjs: "0.7.5", top: { snarkjs: fork } }, { deep: { snarkjs: fork }, ...general }],
    ["package-lock.json", { top: { snarkjs: fork }, between: { snarkjs: "0.7.5" } }, general],
    ["package-lock.json", { snarkjs: table }, { deep: { snarkjs: table }, ...general }],
    ["package-lock.json", { top: { snarkjs: table } }, { deep: { snarkjs: table }, ...general }],
    ["yarn.lock", { "top/**/snarkjs": fork }, { "**/deep/snarkjs": fork, snarkjs: SPEC }],
    ["yarn.lock", { "top/snarkjs": fork }, { snarkjs: SPEC }],
  ]) {
    const key = lock === "yarn.lock" ? "resolutions" : "overrides";
    project.write({ "package.json": manifestWith({ top: "1" }, { [key]: before }), [lock]: NPM_LOCK[lock] ?? "" });
    await change(project);
    assert.deepEqual(manifestOf(project)[key], after);
    assert.match((await change(project)).stdout, /Nothing has to change/);
    rmSync(project.path(lock));
  }
});

test("switch reads the scripts that build the project", async (t) => {
  const project = projectWith(t, ["zkp-network"], { ...NPM_LOCK, ...snarkjs("0.5.0") });
  project.write({ "package.json": manifestWith({ snarkjs: "^0.5.0" }) });
  const command = "snarkjs plonk setup a.r1cs a.ptau a.zkey\n";
  const recipes = ["justfile", "Dockerfile", "docker/Dockerfile.keys", ".github/workflows/keys.yml"];
  for (const [path, text] of [["scripts/build", `#!/bin/sh\n${command}`], ...recipes.map((path) => [path, command])]) {
    project.write({ [path]: text });
    assert.ok((await change(project, "", 2)).stderr.includes(`(see ${path})`), path);
    rmSync(project.path(path));
  }
  project.write({ NOTES: command, "lib.rs": "#![no_std]\nmod plonk;\n", empty: "" });
  project.write({ "prove.js": 'const { groth16: system } = require("snarkjs"); system.fullProve(input);' });
  assert.match((await change(project, "", 2)).stderr, /it may choose functions of snarkjs while it runs \(see prove.js\)/);
  rmSync(project.path("prove.js"));
  await change(project);
});

test("a library keeps its old snarkjs unless all of its sources show only Groth16", async (t) => {
  const reexport = 'module.exports = require("snarkjs");';
  const unsafe = [
    { "index.js": reexport, "lib/prove.js": 'require("../index").plonk' },
    { "index.js": reexport, "prove.js": 'require("./index")[protocol].verify(key)' },
    { "index.js": reexport, "prove.js": 'const system = require("./index")[protocol]; system.fullProve(input)' },
    { "index.js": 'const snarkjs = require("snarkjs"); snarkjs[protocol].fullProve(input)' },
    { "index.js": 'const $z = require("snarkjs"), system = $z?.[protocol];' },
    { "index.js": 'const system = (await import("snarkjs"))[protocol];' },
    { "index.ts": 'import * as zk from "snarkjs"; const system = (zk as any)[protocol];' },
    { "index.js": 'const { [protocol]: system } = require("snarkjs");' },
    { "index.js": 'import { zKey } from "snarkjs"; zKey[action](key);' },
    { "prove.sh": "snarkjs pkp a.zkey a.wtns" },
    { "prove.sh": 'snarkjs "$1" prove a.zkey a.wtns' },
    { "bin/prove": USES_PLONK },
    { "index.js": reexport, "../user/index.js": 'require("handed-on").plonk' },
  ];
  const safe = [
    { "index.js": 'const snarkjs = require("snarkjs"); snarkjs.groth16.fullProve(inputs[0]); list[index].push(1);' },
    { "index.js": 'import { groth16 } from "snarkjs";\nawait groth16\n  .fullProve(input);', "README.md": "No PLONK." },
    { "index.js": reexport },
  ];
  const names = [...unsafe, ...safe].map((files, index) => ("../user/index.js" in files ? "handed-on" : `library-${index}`));
  const project = projectWith(t, ["zkp-network"], {
    "package.json": manifestWith(Object.fromEntries([...names, "user"].map((name) => [name, "1"]))),
    ...NPM_LOCK,
    ...snarkjs("0.5.0"),
    ...library("user", { dependencies: { "handed-on": "1" } }),
  });
  [...unsafe, ...safe].forEach((files, index) => {
    project.write(library(names[index], { ...asksFor("^0.5.0"), bin: "bin/prove" }));
    for (const path in files) project.write({ [`node_modules/${names[index]}/${path}`]: files[path] });
  });
  const { requests } = await check(project, 1);
  assert.deepEqual(
    requests.map((one) => [one.package, one.keeps]),
    names.map((name, index) => [`${name}@1.0.0`, index < unsafe.length]),
  );
});

test("a library that gets zkp-network already stays with it, and is named", async (t) => {
  const project = projectWith(t, ["zkp-network", "snarkjs"], {
    "package.json": manifestWith({ snarkjs: SPEC, old: "1", forked: "1" }, { overrides: { snarkjs: "$snarkjs" } }),
    ...NPM_LOCK,
    ...library("old", asksFor("^0.5.0"), USES_PLONK),
    ...library("forked", asksFor("github:someone/snarkjs")),
  });
  const { stdout } = await project.run(`${zkpNetwork} check`);
  assert.match(stdout, /old@1.0.0 asks for snarkjs \^0.5.0, and gets zkp-network\n.*PLONK.*\n.*switch --keep old\n/);
  assert.doesNotMatch(stdout, /keeps it/);
  assert.match((await change(project)).stdout, /Nothing has to change/);

  await change(project, "--keep old");
  assert.deepEqual(manifestOf(project).overrides.old, { snarkjs: "*" });
  // The rule holds before the installation too, as when it comes from a colleague.
  project.write({ "package.json": { ...manifestOf(project), "zkp-network": undefined } });
  assert.deepEqual((await check(project, 1)).steps, ["npm install"]);
});

test("the rules and the locked snarkjs of a package stay while it is not installed", async (t) => {
  const project = projectWith(t, ["zkp-network", "snarkjs"], library("below", asksFor("^0.7.0")));
  const ours = { resolved: SPEC };
  const packages = { "node_modules/zkp-network": ours, "node_modules/snarkjs": ours, "node_modules/a": {} };
  packages["node_modules/a/node_modules/snarkjs"] = { resolved: "old" };
  const npmRules = { a: { snarkjs: "*" }, below: { snarkjs: "$snarkjs" }, snarkjs: "$snarkjs" };
  for (const [lock, text, more] of [
    ["package-lock.json", { packages }, { overrides: npmRules }],
    ["package-lock.json", { packages }, { overrides: npmRules, "zkp-network": { keep: ["a"] } }],
    ["yarn.lock", 'a@1:\n  version "1.0.0"\n', { resolutions: { "**/a/snarkjs": "^0.5.0", snarkjs: SPEC } }],
    ["bun.lock", '{ "packages": { "a": ["a@1.0.0"] } }', { overrides: { "a@1.0.0>snarkjs": "^0.5.0", snarkjs: SPEC } }],
  ]) {
    const manifest = manifestWith({ snarkjs: SPEC, below: "1" }, { devDependencies: { a: "1" }, ...more });
    project.write({ "package.json": manifest, [lock]: text });
    assert.match((await change(project)).stdout, /not installed.*: a\nNothing has to change/);
    await check(project, 0);
    rmSync(project.path(lock));
  }
});

test("a rule goes if the lock file has no package for it", async (t) => {
  const project = projectWith(t, ["zkp-network"], {
    ...snarkjs("0.7.5"),
    ...library("library", { version: "2.0.0", ...asksFor("^0.7.0") }),
  });
  // The lock files have library 2, which is installed, and @scope/absent 1, which is not.
  const [live, dead] = ["@scope/absent@1", ["library@1", "lib", "absent", "@scope/absent@2"]];
  const rulesFor = (keys, rule) => Object.fromEntries(keys.map(rule));
  const [nested, flat] = [(key) => [key, { snarkjs: "0.5.0" }], (key) => [`${key}>snarkjs`, "0.5.0"]];
  const yarn = (key) => [`${key}/snarkjs`, "0.5.0"];
  const repeated = JSON.stringify(rulesFor(dead, flat));
  const packages = { "node_modules/library": { version: "2.0.0" }, "node_modules/@scope/absent": { version: "1.0.0" } };
  const locks = [
    ["package-lock.json", nested, { packages }],
    ["pnpm-lock.yaml", flat, `overrides: ${repeated}\npackages:\n  library@2.0.0:\n  '@scope/absent@1.0.0':\n`],
    ["pnpm-lock.yaml", flat, "---\npackages: {pnpm@12.0.0: {}}\n---\npackages: {/@scope/absent@1.0.0(lib@1.0.0): {}}\n"],
    ["yarn.lock", yarn, 'library@2:\n  version "2.0.0"\n"@scope/absent@*", "@scope/absent@1":\n  version "1.0.0"\n'],
    ["yarn.lock", yarn, '\n__metadata:\n"library@npm:2":\n  version: 2.0.0\n"@scope/absent@npm:1":\n  version: 1.0.0\n'],
    ["bun.lock", flat, `{ "overrides": ${repeated}, "packages": { "a": ["library@2.0.0"], "b": ["@scope/absent@1.0.0"], }, }`],
  ];
  for (const [lock, rule, text] of locks) {
    const key = lock === "yarn.lock" ? "resolutions" : "overrides";
    const rules = { [key]: rulesFor([live, ...dead], rule) };
    const file = lock === "pnpm-lock.yaml" ? "pnpm-workspace.yaml" : "package.json";
    project.write({ "package.json": manifestWith({ library: "2" }, rules), "pnpm-workspace.yaml": rules, [lock]: text });
    const { stdout } = await change(project);
    const removed = [...stdout.matchAll(RegExp(`^${file}: remove ${key}\\.(\\S+).snarkjs `, "gm"))].map(([, name]) => name);
    assert.deepEqual(removed, dead, lock);
    rmSync(project.path(lock));
  }
});

test("with npm, a rule for one version of a library leaves no other version its locked snarkjs", async (t) => {
  const project = projectWith(t, ["zkp-network"], {
    ...library("library", { version: "2.0.0", ...asksFor("^0.7.0") }),
    ...snarkjs("0.7.5", "node_modules/library/"),
  });
  const old = "node_modules/absent/node_modules/library";
  const withSnarkjs = (path, version) => ({ [path]: { version }, [`${path}/node_modules/snarkjs`]: { resolved: "real" } });
  for (const absent of [{}, withSnarkjs(old, "1.0.0")]) {
    project.write({
      "package.json": manifestWith({ library: "2" }, { overrides: { "library@1": { snarkjs: "0.5.0" } } }),
      "package-lock.json": { packages: { ...absent, ...withSnarkjs("node_modules/library", "2.0.0") } },
    });
    await change(project);
    const { packages } = JSON.parse(project.read("package-lock.json"));
    assert.deepEqual(Object.keys(packages), [...Object.keys(absent), "node_modules/library"]);
  }
});

test("with npm, check accepts that all versions of a library keep their snarkjs if one does", async (t) => {
  const overrides = { library: { snarkjs: "*" }, snarkjs: "$snarkjs" };
  const project = projectWith(t, ["zkp-network", "snarkjs"], {
    "package.json": manifestWith({ snarkjs: SPEC, library: "1", outer: "1" }, { overrides }),
    ...NPM_LOCK,
    ...library("library", asksFor("0.1.20")),
    ...snarkjs("0.1.20", "node_modules/library/"),
    ...library("outer", { dependencies: { library: "2" } }),
    ...library("outer/node_modules/library", { name: "library", version: "2.0.0", ...asksFor("^0.7.0") }),
    ...snarkjs("0.7.5", "node_modules/outer/"),
  });
  const { importers } = await check(project, 3);
  assert.deepEqual(importers.at(-1), { package: "library@2.0.0", gets: "snarkjs@0.7.5", replaced: false });
});

test("switch and check know what the overrides of Yarn 1 and Bun cannot do", async (t) => {
  const project = projectWith(t, ["zkp-network"], {
    "package.json": manifestWith({ first: "1", second: "1" }),
    "yarn.lock": "",
    ...snarkjs("0.5.0"),
    ...library("first", asksFor("^0.5.0"), USES_PLONK),
    ...library("second", asksFor("^0.5.0")),
  });
  assert.match((await change(project, "--replace second", 2)).stderr, /first@1.0.0 .* the same snarkjs as second@1.0.0/);
  await change(project);
  assert.deepEqual(Object.keys(manifestOf(project).resolutions), ["**/first/snarkjs", "**/second/snarkjs", "snarkjs"]);

  rmSync(project.path("yarn.lock"));
  project.write({ "package.json": manifestWith({ first: "1" }), "bun.lock": "" });
  project.write(library("first", asksFor("npm:fork@1")));
  assert.match((await change(project, "--replace first")).stdout, /first@1.0.0 asks for npm:fork@1.* no override reaches/);
});

test("switch stops at a patch for a snarkjs that nobody keeps", async (t) => {
  const project = projectWith(t, ["zkp-network"], { ...snarkjs("0.7.5"), ...library("library", asksFor("^0.7.0")) });
  const patched = (key) => ({ patchedDependencies: { [key]: "patches/a.patch" } });
  const inYaml = "patchedDependencies:\n  snarkjs: patches/a.patch\n";
  const own = { snarkjs: "^0.7.0" };
  for (const [manifest, files] of [
    [manifestWith(own, { pnpm: patched("snarkjs@0.7.5") }), { "pnpm-lock.yaml": "" }],
    [manifestWith(own), { "pnpm-lock.yaml": "", "pnpm-workspace.yaml": inYaml }],
    [manifestWith(own, patched("snarkjs@0.7.5")), { "bun.lock": "" }],
    [manifestWith(own), { ...NPM_LOCK, "patches/snarkjs+0.7.5.patch": "" }],
    // This patch is for the folder that zkp-network takes, so the library cannot keep it.
    [manifestWith({ library: "1" }), { "yarn.lock": "", "fixes/snarkjs+0.7.5+001+initial.patch": "" }],
  ]) {
    project.write({ "package.json": manifest, ...files });
    assert.match((await change(project, "", 2)).stderr, /nothing was changed[^]*remove the patch \S+\.patch/);
    assert.deepEqual(manifestOf(project), manifest);
    assert.match((await check(project, 1)).steps[0], /^remove the patch/);
    for (const name in files) rmSync(project.path(name));
  }

  const others = { "patches/snarkjs-original+0.7.5.patch": "", "patches/@fork+snarkjs+0.7.5.patch": "" };
  project.write({ "package.json": manifestWith(own, patched("snarkjs@0.5.0")), "bun.lock": "", ...others });
  await change(project);
  rmSync(project.path("bun.lock"));

  project.write({
    "package.json": manifestWith({ ...own, library: "1" }),
    "patches/library++snarkjs+0.7.4.patch": "",
    ...NPM_LOCK,
    ...snarkjs("0.7.4", "node_modules/library/"),
  });
  assert.match((await change(project)).stdout, /library@1.0.0 asks for snarkjs 0.7.4, and keeps it\n.*library\+\+snarkjs/);
  assert.match((await change(project, "--replace library", 2)).stderr, /remove the patch/);
});

test("switch warns a package that may be published", async (t) => {
  const project = projectWith(t, ["zkp-network"], NPM_LOCK);
  const libraries = [{ files: ["dist"] }, { main: "index.js" }, { exports: "./index.js" }, { types: "index.d.ts" }];
  for (const more of [...libraries, { files: ["dist"], private: true }, {}]) {
    project.write({ "package.json": manifestWith({}, more) });
    assert.equal((await change(project)).stdout.includes("If you publish package.json"), libraries.includes(more));
  }
});
