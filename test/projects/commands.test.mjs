// The commands snarkjs and zkp-network, in projects whose node_modules the test lays out itself.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, chownSync, cpSync, lstatSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";

import { jsonIn, testdata, top } from "../harness/files.mjs";
import { assertSnarkjsAccepts, compileInto, realSnarkjs } from "../harness/programs.mjs";
import ejs from "../interop/node_modules/ejs/lib/ejs.js";
import { check, library, projectWith, SPEC, unpack, zkpNetwork } from "./layout.mjs";

const snarkjs = "node node_modules/snarkjs/dist/cjs/cli.cjs";

const USES_CLIENT = { dependencies: { "zkp-network": SPEC } };
const USES_SNARKJS = { dependencies: { snarkjs: "^0.7.0" } };
const standIn = (name, script) => ({
  [`node_modules/${name}/package.json`]: { name: "snarkjs", version: "0.7.0", bin: { snarkjs: "run.js" } },
  [`node_modules/${name}/run.js`]: script,
});

test("the command snarkjs runs zkp, and the real snarkjs for other curves", async (t) => {
  const project = projectWith(t, ["snarkjs"], { "input.json": { x: 3, y: 5 } });
  unpack(project, RegExp(`^zkp-network-linux-${process.arch}`), `@zkp-network/linux-${process.arch}`);
  project.copyCircuit();
  for (const name of ["product.ptau", "product_0000.zkey"]) {
    cpSync(testdata(name), project.path(name));
  }

  for (const path of ["dist/cjs/cli.cjs", "cli.js", "build/cli.cjs"]) {
    await project.run(`rm -f proof.json; node node_modules/snarkjs/${path} g16f input.json product.wasm product.zkey`);
    await assertSnarkjsAccepts(project.readProof());
  }
  await project.run(`${snarkjs} zkey verify product.r1cs product.ptau product_0000.zkey`);
  assert.match((await project.run(`${snarkjs} groth16 prove product.zkey absent.wtns`, 1)).stdout, /absent\.wtns/);

  compileInto(project.folder, testdata("product.circom"), "--prime", "goldilocks");
  const lacking = await project.run(`${snarkjs} wtns calculate product_js/product.wasm input.json`, 1);
  assert.match(lacking.stdout, /Goldilocks/);
  assert.match(lacking.stderr, /install snarkjs-original@npm:snarkjs/);

  symlinkSync(realSnarkjs, project.path("node_modules/snarkjs-original"));
  const { stdout, stderr } = await project.run(`${snarkjs} wtns calculate product_js/product.wasm input.json other.wtns`);
  assert.deepEqual([stdout, stderr, project.read("other.wtns").slice(0, 4)], ["", "", "wtns"]);
  assert.equal(statSync(project.path("other.wtns")).mode & 0o777, 0o600);
  const mixed = await project.run(`${snarkjs} groth16 prove product.zkey ${testdata("bls12381/product.wtns")}`, 1);
  assert.match(mixed.stdout, /BLS12-381, want BN254/, "snarkjs cannot help with a mixture of curves");
  project.write({ "public.json": ["1"] });
  const refused = await project.run(`${snarkjs} groth16 verify`, 1);
  assert.equal(refused.stdout.match(/Invalid proof/g).length, 1, "a wrong proof is not tried again");
});

test("the command snarkjs passes on arguments, input, the exit status and signals", async (t) => {
  const script = `
    if (process.argv[2] === "wait") setInterval(() => console.log(process.pid), 20);
    else console.log(process.argv.slice(2).join("|"), require("fs").readFileSync(0, "utf8")), (process.exitCode = 99);`;
  const project = projectWith(t, ["snarkjs"], { ...standIn("snarkjs-original", script), zkp: "#!/bin/sh\nexit 98" });
  rmSync(project.path("node_modules/snarkjs/dist/cjs/zkp.cjs"));
  assert.match((await project.run(`${snarkjs} groth16 verify`, 1)).stderr, /zkp is not installed/, "snarkjs is no substitute for it");
  chmodSync(project.path("zkp"), 0o755);
  project.env.ZKP_PROGRAM = project.path("zkp"); // It leaves all commands to the real snarkjs.
  assert.equal((await project.run(`printf text | ${snarkjs} plonk "a b" -e=c`, 99)).stdout, "plonk|a b|-e=c text\n");

  const child = spawn(process.execPath, [snarkjs.split(" ")[1], "wait"], { cwd: project.folder, env: project.env });
  const pid = parseInt((await once(child.stdout, "data"))[0]);
  child.kill("SIGTERM");
  assert.deepEqual(await once(child, "exit"), [null, "SIGTERM"]);
  assert.throws(() => process.kill(pid, 0), { code: "ESRCH" });
});

test("the command snarkjs is the real one in a project that has not replaced it", async (t) => {
  const files = { ...standIn("snarkjs", 'console.log("real")'), zkp: "#!/bin/sh\necho zkp" };
  const project = projectWith(t, ["zkp-network"], files);
  const { stdout } = await project.run("ZKP_PROGRAM=./zkp node node_modules/zkp-network/cli.js groth16 prove");
  assert.equal(stdout, "real\n");
});

test("the real snarkjs is found where only the application sees it", async (t) => {
  const project = projectWith(t, ["snarkjs"], {
    "part/node_modules/snarkjs-original/package.json": { name: "snarkjs" },
    "part/node_modules/snarkjs-original/index.js": 'exports.curves = { getCurveFromName: () => "real" };',
    "part/main.js": 'require("snarkjs").curves.getCurveFromName("bls12381").then(JSON.stringify).then(console.log);',
  });
  assert.equal(await project.node("part/main.js"), "real");
});

test("check finds who is not replaced, and copies", async (t) => {
  const minified = readFileSync(join(realSnarkjs, "build/snarkjs.min.js"), "utf8");
  const project = projectWith(t, ["snarkjs", "zkp-network"], {
    "package.json": { dependencies: { "zkp-network": SPEC, snarkjs: SPEC, nests: "1", inlines: "1" }, overrides: { snarkjs: "$snarkjs" } },
    "package-lock.json": { packages: {} },
    ...library("nests", { dependencies: { snarkjs: "0.7.0" } }),
    ...standIn("nests/node_modules/snarkjs", ""),
    ...library("inlines"),
    "node_modules/inlines/dist/all.mjs": minified,
  });
  project.env.ZKP_URL = "http://localhost"; // It moves no proof to a server.
  const report = await check(project, 1);
  assert.deepEqual(report.importers[1], { package: "nests@1.0.0", gets: "snarkjs@0.7.0", replaced: false });
  assert.deepEqual(report.steps, ["npm install"]);
  assert.deepEqual(report.copies, [{ package: "inlines@1.0.0", files: ["dist/all.mjs"] }]);
  assert.match((await project.run(`${zkpNetwork} check`, 1)).stdout, /nests@1.0.0 gets snarkjs@0.7.0, NOT REPLACED/);

  // What a package has in its own tarball, no installation replaces.
  project.write(library("nests", { dependencies: { snarkjs: "0.7.0" }, bundleDependencies: ["snarkjs"] }));
  assert.deepEqual((await check(project, 3)).copies[0], { package: "nests@1.0.0", files: ["node_modules/snarkjs"] });

  await project.run("rm -r node_modules/{nests/node_modules,inlines/dist}");
  cpSync(project.path("node_modules/snarkjs/build"), project.path("public"), { recursive: true }); // Ours is no copy.
  const { proofs } = await check(project, 0);
  assert.equal(proofs.place, "wasm");
  assert.match(proofs.why, /^in WebAssembly.* Not by the addon: .*@zkp-network\/linux/);

  // A bundler may drop the prover's log messages. Code that only knows its errors is no copy.
  const prover = minified.replaceAll(/QAP AB|Reading Coeffs/g, "");
  const errors = '["Invalid witness length. Circuit: ", "Curve of the witness does not match the curve of the proving key"]';
  project.write({ "node_modules/inlines/quiet.js": prover, "node_modules/inlines/errors.js": errors });
  assert.deepEqual((await check(project, 3)).copies, [{ package: "inlines@1.0.0", files: ["quiet.js"] }]);

  project.write({ "package.json": { dependencies: { nests: "1" } } });
  assert.match((await check(project, 1)).steps[0], /^add zkp-network/);
  project.write({ "package.json": USES_CLIENT });
  assert.deepEqual((await check(project, 0)).steps, [], "nothing uses snarkjs");
});

test("switch and check name the packages that probably need a variable", async (t) => {
  const project = projectWith(t, ["snarkjs", "zkp-network"], {
    "package.json": { dependencies: { "zkp-network": SPEC, lazy: "1", careful: "1", hashes: "1", shifts: "1" } },
    "package-lock.json": { packages: {} },
    ...library("lazy", USES_SNARKJS, "zKey.newZKey(a, b, c); zKey.beacon(c, d);"),
    ...library("careful", USES_SNARKJS, "zKey.newZKey(a, b, c); zKey.contribute(c, d);"),
    ...library("hashes", USES_SNARKJS, "groth16.fullProve({ x: keccak256(m) });"),
    ...library("shifts", USES_SNARKJS, "groth16.fullProve({ x: BigInt(keccak256(m)) >> 8n });"),
  });
  for (const command of ["switch", "check"]) {
    const { stdout } = await project.run(`${zkpNetwork} ${command}`);
    const named = stdout.match(/^\S+ probably needs \w+/gm).sort();
    assert.deepEqual(named, ["hashes@1.0.0 probably needs ZKP_REDUCE_INPUTS", "lazy@1.0.0 probably needs ZKP_ALLOW_INSECURE_SETUP"]);
  }
});

test("switch replaces other rules for snarkjs, and keeps the rest of a file", async (t) => {
  const text = (document) => `${JSON.stringify(document, null, "\t")}\n`.replaceAll("\n", "\r\n");
  const others = { "@fork/snarkjs": "1", "snarkjs-original": "2", "a/@fork/snarkjs": "3" };
  const resolutions = { "**/snarkjs": "0.7.0", "@a/b/snarkjs": "0.6.0", ...others };
  const before = text({ devDependencies: { "zkp-network": "^0.1.0" }, resolutions });
  const project = projectWith(t, ["zkp-network"], { "package.json": before, "yarn.lock": "" });
  const { stdout } = await project.run(`${zkpNetwork} switch --dry-run`);
  assert.match(stdout, /remove resolutions.\*\*\/snarkjs \(was "0.7.0"\)/);
  assert.equal(project.read("package.json"), before);

  await project.run(`${zkpNetwork} switch`);
  const spec = "npm:zkp-network@^0.1.0";
  const after = { devDependencies: { "zkp-network": "^0.1.0", snarkjs: spec }, resolutions: { ...others, snarkjs: spec } };
  assert.equal(project.read("package.json"), text(after));
  assert.equal((await project.run(`${zkpNetwork} switch`)).stdout, "Nothing has to change.\n");
});

test("switch edits pnpm-workspace.yaml, and changes no other text in it", async (t) => {
  const project = projectWith(t, ["zkp-network"], { "package.json": USES_CLIENT, "pnpm-lock.yaml": "" });
  const rule = `snarkjs: "${SPEC}"`;
  const crlf = (text) => `\uFEFF${text.replaceAll("\n", "\r\n")}`;
  const commented = [
    "overrides: # why\n    'a>snarkjs': 0.7.0\n\n    # b\n    b:   &b '1'\n    snarkjs: '^0.7.5' # c\n",
    `overrides: # why\n\n    # b\n    b:   &b '1'\n    snarkjs: '${SPEC}' # c\n`,
  ].map((text) => `${text}catalog:\n    snarkjs: *b\n`);
  for (const [before, after] of [
    ["packages: [a]", `packages: [a]\noverrides:\n  ${rule}\n`],
    commented,
    commented.map(crlf),
    ['"overrides":\n# none\nx: 1\n', `"overrides":\n  ${rule}\n# none\nx: 1\n`],
    ["overrides:\n  snarkjs: # c\n  b: 1\n", `overrides:\n  ${rule} # c\n  b: 1\n`],
    ["overrides: {a>snarkjs: 1, b: 2} # c\n", `overrides: {${rule}, b: 2} # c\n`],
    ['{\n  "packages": []\n}', `{\n  overrides: { ${rule} },\n  "packages": []\n}`],
    ["---\nx: &x {a: 1}\noverrides:\n  <<: *x\n...\n", `---\nx: &x {a: 1}\noverrides:\n  ${rule}\n  <<: *x\n...\n`],
  ]) {
    project.write({ "pnpm-workspace.yaml": before });
    await project.run(`${zkpNetwork} switch`);
    assert.equal(project.read("pnpm-workspace.yaml"), after);
  }

  for (const [text, reason] of [
    ["catalog: &all\n  a: 1\noverrides: *all\n", /anchors and aliases.*\n +set overrides.snarkjs to file:/],
    ["overrides: &all\n  a: 1\ncatalog: *all\n", /anchors and aliases/],
    ["overrides:\n\ta: 1\n", /pnpm-workspace.yaml: Tabs .* line 2/],
    ["overrides: [a]\n", /want a map in overrides/],
  ]) {
    project.write({ "package.json": USES_CLIENT, "pnpm-workspace.yaml": text });
    assert.match((await project.run(`${zkpNetwork} switch`, 2)).stderr, reason);
    assert.deepEqual([JSON.parse(project.read("package.json")), project.read("pnpm-workspace.yaml")], [USES_CLIENT, text]);
  }
});

test("switch puts pnpm's overrides where the installed version reads them", async (t) => {
  const project = projectWith(t, ["zkp-network"], { "pnpm-lock.yaml": "" });
  for (const [modules, workspace, file] of [
    ["packageManager: 'pnpm@9.15.9'\n", "overrides: {}\n", "package.json"],
    ['{"packageManager":"pnpm@10.34.10"}', "packages: []\n", "package.json"],
    ["packageManager: pnpm@10.0.0\n", "'overrides': {}\n", "pnpm-workspace.yaml"],
  ]) {
    project.write({ "package.json": USES_CLIENT, "node_modules/.modules.yaml": modules, "pnpm-workspace.yaml": workspace });
    assert.equal(/^(\S+): set \S*overrides/m.exec((await project.run(`${zkpNetwork} switch`)).stdout)[1], file);
  }
});

test("switch finds workspaces by their patterns, from any folder", async (t) => {
  const folders = ["apps/a", "apps/b", "deep/x/y", "tool-1", "kit-2", "apps/left", "other", "deep/x/test/y", "kit-a"];
  const patterns = ["./apps/*/", "!apps/left", "deep/**", "!**/test/**", "{tool,kit}-[0-9]"];
  const project = projectWith(t, ["zkp-network"], {
    "package.json": { workspaces: patterns, dependencies: { "zkp-network": SPEC } },
    "package-lock.json": { packages: {} },
    ...Object.fromEntries(folders.map((folder) => [`${folder}/package.json`, { dependencies: { snarkjs: "1" } }])),
  });
  await project.run("cd apps/a; node ../../node_modules/zkp-network/dist/cjs/command.cjs switch");
  assert.deepEqual(
    folders.map((folder) => JSON.parse(project.read(`${folder}/package.json`)).dependencies.snarkjs),
    [...["../../", "../../", "../../../", "../", "../"].map((up) => `file:${up}vendor/client.tgz`), "1", "1", "1", "1"],
  );
});

test("switch says why it cannot work, and changes nothing", async (t) => {
  const project = projectWith(t, ["zkp-network"], { "package.json": {} });
  const refuses = async (reason, before = "") => {
    const manifest = project.read("package.json");
    assert.match((await project.run(`${before} ${zkpNetwork} switch`, 2)).stderr, reason);
    assert.equal(project.read("package.json"), manifest);
  };
  delete project.env.npm_config_user_agent;
  await refuses(/no lock file/);
  project.write({ "package-lock.json": { lockfileVersion: 1 } });
  await refuses(/install zkp-network with npm/);
  project.write({ "package.json": USES_CLIENT });
  await refuses(/format of npm 6/);
  await refuses(/npm 9.2 cannot/, "npm_config_user_agent=npm/9.2.0");
  project.write({ "yarn.lock": "" });
  await refuses(/lock files of npm and yarn/);
  project.write({ "bun.lockb": "" });
  await refuses(/Bun 1.3 cannot override/, "npm_config_user_agent=bun/1.3.14");
});

test("switch changes no file if it cannot write all, and keeps modes and links", async (t) => {
  const files = {
    "shared/package.json": USES_CLIENT,
    "package-lock.json": { packages: { "node_modules/snarkjs": { resolved: "old" } }, large: "x".repeat(2000) },
  };
  const project = projectWith(t, ["zkp-network"], files);
  symlinkSync("shared/package.json", project.path("package.json"));
  chmodSync(project.path("package.json"), 0o660);
  const namesIn = (folder) => readdirSync(project.path(folder));
  const state = () => [Object.keys(files).map(project.read), ...[".", "shared"].map(namesIn)];
  const before = state();
  // A limit for the size of files has the effect of a full disk. The second lets package.json through.
  for (const kibibytes of [0, 1]) {
    const { stdout, stderr } = await project.run(`ulimit -f ${kibibytes}; ${zkpNetwork} switch`, 2);
    assert.deepEqual([stdout, state()], ["", before]);
    assert.match(stderr, /nothing was changed.*package(-lock)?\.json.*EFBIG/);
  }

  await project.run(`${zkpNetwork} switch`);
  assert.deepEqual(state().slice(1), before.slice(1));
  assert.match(project.read("shared/package.json"), /overrides/);
  assert.ok(lstatSync(project.path("package.json")).isSymbolicLink());
  assert.equal(statSync(project.path("package.json")).mode & 0o777, 0o660);
});

test("switch writes in place a file that cannot be replaced", async (t) => {
  const project = projectWith(t, ["zkp-network"], {
    "package.json": USES_CLIENT,
    "package-lock.json": { packages: { "node_modules/snarkjs": { resolved: "old" } } },
    // Linux answers like this for a file that is mounted into a container.
    "mounted.cjs": 'require("fs").renameSync = () => { throw Object.assign(new Error("busy"), { code: "EBUSY" }); };',
  });
  const before = readdirSync(project.folder);
  await project.run(`NODE_OPTIONS="--require ./mounted.cjs" ${zkpNetwork} switch`);
  assert.deepEqual(JSON.parse(project.read("package.json")).overrides, { snarkjs: "$snarkjs" });
  assert.deepEqual(JSON.parse(project.read("package-lock.json")).packages, {});
  assert.deepEqual(readdirSync(project.folder), before);
});

const otherGroup = process.getuid() === 0 ? 1 : process.getgroups().find((group) => group !== process.getgid());

test("switch keeps the group of a file", { skip: otherGroup === undefined && "the user has only one group" }, async (t) => {
  const project = projectWith(t, ["zkp-network"], { "package.json": USES_CLIENT, "yarn.lock": "" });
  chownSync(project.path("package.json"), process.getuid(), otherGroup);
  await project.run(`${zkpNetwork} switch`);
  assert.match(project.read("package.json"), /resolutions/);
  assert.equal(statSync(project.path("package.json")).gid, otherGroup);
});

test("the templates are where tools look for those of snarkjs", (t) => {
  const project = projectWith(t, ["snarkjs"]);
  const main = createRequire(project.path("package.json")).resolve("snarkjs");
  for (const name of readdirSync(join(realSnarkjs, "templates"))) {
    for (const folder of [project.path("node_modules/snarkjs"), join(main, "../..")]) {
      const system = /verifier_(\w+)/.exec(name)[1];
      const keyName = `${system === "groth16" ? "" : `${system}_`}verification_key.json`;
      for (const curve of system === "fflonk" ? [""] : ["", "bls12381"]) {
        const key = jsonIn(testdata(keyName, curve));
        const source = join(top, "api/solidity", `verifier_${system}${curve && `_${curve}`}.sol.ejs`);
        const [shipped, own] = [join(folder, "templates", name), source].map((path) => ejs.render(readFileSync(path, "utf8"), key));
        assert.equal(shipped, own);
      }
    }
  }
});
