// The commands snarkjs and zkp-network, in projects whose node_modules the test lays out itself.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";

import { assertSnarkjsAccepts, packages, Project, realSnarkjs, testdata, top } from "./project.mjs";

const SPEC = "file:vendor/client.tgz";
const snarkjs = "node node_modules/snarkjs/dist/cjs/cli.cjs";
const zkpNetwork = "node node_modules/zkp-network/dist/cjs/command.cjs";

function unpack(project, pattern, name) {
  const folder = project.path(`node_modules/${name}`);
  mkdirSync(folder, { recursive: true });
  const tarball = readdirSync(packages).find((file) => pattern.test(file));
  execFileSync("tar", ["-xzf", join(packages, tarball), "-C", folder, "--strip-components=1"]);
}

/** With the client under these names. */
function projectWith(t, names, files = {}) {
  const project = new Project(t, "npm-11");
  for (const name of names) unpack(project, /^zkp-network-\d/, name);
  project.write(files);
  return project;
}

const standIn = (name, script) => ({
  [`node_modules/${name}/package.json`]: { name: "snarkjs", version: "0.7.0", bin: { snarkjs: "run.js" } },
  [`node_modules/${name}/run.js`]: script,
});

test("the command snarkjs runs zkp, and the real snarkjs for other curves", async (t) => {
  const project = projectWith(t, ["snarkjs"], { "input.json": { x: 3, y: 5 } });
  unpack(project, RegExp(`^zkp-network-linux-${process.arch}`), `@zkp-network/linux-${process.arch}`);
  project.copyCircuit();
  for (const name of ["product.circom", "product.ptau", "product_0000.zkey"]) cpSync(join(testdata, name), project.path(name));

  for (const path of ["dist/cjs/cli.cjs", "cli.js", "build/cli.cjs"]) {
    await project.run(`rm -f proof.json; node node_modules/snarkjs/${path} g16f input.json product.wasm product.zkey`);
    await assertSnarkjsAccepts(project.readProof());
  }
  await project.run(`${snarkjs} zkey verify product.r1cs product.ptau product_0000.zkey`);
  assert.match((await project.run(`${snarkjs} groth16 prove product.zkey absent.wtns`, 1)).stdout, /absent\.wtns/);

  await project.run(`node ${join(realSnarkjs, "../circom2/cli.js")} product.circom --r1cs --wasm --prime bls12381`);
  const key = JSON.parse(project.read("verification_key.json"));
  project.write({ "bls.json": { ...key, curve: "bls12381" } });
  const lacking = {
    "powersoftau new bls12381 2 new.ptau": /"bls12381"/,
    "r1cs info product.r1cs": /BLS12-381/,
    "wtns calculate product_js/product.wasm input.json": /BLS12-381/,
    "groth16 verify bls.json": /BLS12-381/,
  };
  for (const [words, reason] of Object.entries(lacking)) {
    const { stderr } = await project.run(`${snarkjs} ${words}`, 1);
    assert.match(stderr, reason);
    assert.match(stderr, /install snarkjs-original@npm:snarkjs/, words);
  }

  symlinkSync(realSnarkjs, project.path("node_modules/snarkjs-original"));
  const { stdout, stderr } = await project.run(`${snarkjs} r1cs info product.r1cs`);
  assert.match(stdout, /snarkJS.*bls12-381/);
  assert.equal(stderr, "");
  project.write({ "public.json": ["1"] });
  const refused = await project.run(`${snarkjs} groth16 verify`, 1);
  assert.equal(refused.stdout.match(/Invalid proof/g).length, 1, "a wrong proof is not tried again");
});

test("the command snarkjs passes on arguments, input, the exit status and signals", async (t) => {
  const script = `
    if (process.argv[2] === "wait") setInterval(() => console.log(process.pid), 20);
    else console.log(process.argv.slice(2).join("|"), require("fs").readFileSync(0, "utf8")), (process.exitCode = 99);`;
  const project = projectWith(t, ["snarkjs"], standIn("snarkjs-original", script));
  rmSync(project.path("node_modules/snarkjs/dist/cjs/zkp.cjs")); // without WebAssembly, it gets all commands
  assert.equal((await project.run(`printf text | ${snarkjs} plonk "a b" -e=c`, 99)).stdout, "plonk|a b|-e=c text\n");

  const child = spawn(process.execPath, [snarkjs.split(" ")[1], "wait"], { cwd: project.folder, env: project.env });
  const pid = parseInt((await once(child.stdout, "data"))[0]);
  child.kill("SIGTERM");
  assert.deepEqual(await once(child, "exit"), [null, "SIGTERM"]);
  assert.throws(() => process.kill(pid, 0), { code: "ESRCH" });
});

test("the command snarkjs is the real one in a project that has not replaced it", async (t) => {
  const project = projectWith(t, ["zkp-network"], { ...standIn("snarkjs", 'console.log("real")'), zkp: "#!/bin/sh\necho zkp" });
  const { stdout } = await project.run("ZKP_PROGRAM=./zkp node node_modules/zkp-network/cli.js groth16 prove");
  assert.equal(stdout, "real\n");
});

test("the real snarkjs is found where only the application sees it", async (t) => {
  const project = projectWith(t, ["snarkjs"], {
    "part/node_modules/snarkjs-original/package.json": { name: "snarkjs" },
    "part/node_modules/snarkjs-original/index.js": 'exports.curves = { getCurveFromName: () => "real" };',
    "part/main.js": 'require("snarkjs").curves.getCurveFromName("bls12381").then((result) => console.log(JSON.stringify(result)));',
  });
  assert.equal(await project.node("part/main.js"), "real");
});

test("check finds who is not replaced, and copies", async (t) => {
  const library = (name, more) => ({ [`node_modules/${name}/package.json`]: { name, version: "1.0.0", ...more } });
  const project = projectWith(t, ["snarkjs", "zkp-network"], {
    "package.json": {
      dependencies: { "zkp-network": SPEC, snarkjs: SPEC, nests: "1", inlines: "1" },
      overrides: { snarkjs: "$snarkjs" },
    },
    "package-lock.json": { packages: {} },
    ...library("nests", { dependencies: { snarkjs: "0.7.0" } }),
    ...standIn("nests/node_modules/snarkjs", ""),
    ...library("inlines"),
    "node_modules/inlines/dist/all.mjs": readFileSync(join(realSnarkjs, "build/snarkjs.min.js"), "utf8"),
  });
  project.env.ZKP_URL = "http://localhost";
  const check = async (status) => JSON.parse((await project.run(`${zkpNetwork} check --json`, status)).stdout);
  const report = await check(1);
  assert.deepEqual(report.importers[1], { package: "nests@1.0.0", gets: "snarkjs@0.7.0", replaced: false });
  assert.deepEqual(report.steps, ["npm install"]);
  assert.deepEqual(report.copies, [{ package: "inlines@1.0.0", files: ["dist/all.mjs"] }]);
  assert.match((await project.run(`${zkpNetwork} check`, 1)).stdout, /nests@1.0.0 gets snarkjs@0.7.0, NOT REPLACED/);

  // What a package has in its own tarball, no installation replaces.
  project.write(library("nests", { dependencies: { snarkjs: "0.7.0" }, bundleDependencies: ["snarkjs"] }));
  assert.deepEqual((await check(3)).copies[0], { package: "nests@1.0.0", files: ["node_modules/snarkjs"] });

  for (const name of ["nests/node_modules", "inlines/dist"]) rmSync(project.path(`node_modules/${name}`), { recursive: true });
  cpSync(project.path("node_modules/snarkjs/build"), project.path("public"), { recursive: true }); // ours is no copy
  assert.equal((await check(0)).proofs.place, "server");
  delete project.env.ZKP_URL;
  assert.equal((await check(0)).proofs.place, "wasm");

  project.write({ "package.json": { dependencies: { nests: "1" } } });
  assert.match((await check(1)).steps[0], /^add zkp-network/);
  project.write({ "package.json": { dependencies: { "zkp-network": SPEC } } });
  assert.deepEqual((await check(0)).steps, [], "nothing uses snarkjs");
});

test("switch replaces other rules for snarkjs, and keeps the rest of a file", async (t) => {
  const text = (document) => `${JSON.stringify(document, null, "\t")}\n`.replaceAll("\n", "\r\n");
  const others = { "@fork/snarkjs": "1", "snarkjs-original": "2", "a/@fork/snarkjs": "3" };
  const before = text({ devDependencies: { "zkp-network": "^0.1.0" }, resolutions: { "**/snarkjs": "0.7.0", "@a/b/snarkjs": "0.6.0", ...others } });
  const project = projectWith(t, ["zkp-network"], { "package.json": before, "yarn.lock": "" });
  assert.match((await project.run(`${zkpNetwork} switch --dry-run`)).stdout, /remove resolutions.\*\*\/snarkjs \(was "0.7.0"\)/);
  assert.equal(project.read("package.json"), before);

  await project.run(`${zkpNetwork} switch`);
  const spec = "npm:zkp-network@^0.1.0";
  const after = { devDependencies: { "zkp-network": "^0.1.0", snarkjs: spec }, resolutions: { ...others, snarkjs: spec } };
  assert.equal(project.read("package.json"), text(after));
  assert.equal((await project.run(`${zkpNetwork} switch`)).stdout, "Nothing has to change.\n");
});

test("switch edits pnpm-workspace.yaml", async (t) => {
  const project = projectWith(t, ["zkp-network"], { "package.json": { dependencies: { "zkp-network": SPEC } }, "pnpm-lock.yaml": "" });
  const rule = `snarkjs: "${SPEC}"\n`;
  for (const [before, after] of [
    ["packages: [a]", `packages: [a]\noverrides:\n  ${rule}`],
    ["overrides: {}\nx: 1\n", `overrides:\n  ${rule}x: 1\n`],
    [
      "overrides: # why\n    'a>snarkjs': 0.7.0\n\n    # b\n    b: '1'\n    snarkjs: ^0.7.5 # c\ncatalog:\n    snarkjs: 1\n",
      `overrides: # why\n    ${rule}\n    # b\n    b: '1'\ncatalog:\n    snarkjs: 1\n`,
    ],
  ]) {
    project.write({ "pnpm-workspace.yaml": before });
    await project.run(`${zkpNetwork} switch`);
    assert.equal(project.read("pnpm-workspace.yaml"), after);
  }
  project.write({ "pnpm-workspace.yaml": "overrides: {a: 1}\n" });
  assert.match((await project.run(`${zkpNetwork} switch`, 2)).stderr, /on a line of its own/);
});

test("switch finds workspaces by their patterns, from any folder", async (t) => {
  const folders = ["apps/a", "apps/b", "deep/x/y", "tool-1", "apps/left", "other"];
  const project = projectWith(t, ["zkp-network"], {
    "package.json": { workspaces: ["./apps/*/", "!apps/left", "deep/**", "{tool,kit}-*"], dependencies: { "zkp-network": SPEC } },
    "package-lock.json": { packages: {} },
    ...Object.fromEntries(folders.map((folder) => [`${folder}/package.json`, { dependencies: { snarkjs: "1" } }])),
  });
  await project.run("cd apps/a; node ../../node_modules/zkp-network/dist/cjs/command.cjs switch");
  assert.deepEqual(
    folders.map((folder) => JSON.parse(project.read(`${folder}/package.json`)).dependencies.snarkjs),
    [...["../../", "../../", "../../../", "../"].map((up) => `file:${up}vendor/client.tgz`), "1", "1"],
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
  project.write({ "package.json": { dependencies: { "zkp-network": SPEC } } });
  await refuses(/format of npm 6/);
  await refuses(/npm 9.2 cannot/, "npm_config_user_agent=npm/9.2.0");
  project.write({ "yarn.lock": "" });
  await refuses(/lock files of npm and yarn/);
});

test("the templates are where tools look for those of snarkjs", (t) => {
  const project = projectWith(t, ["snarkjs"]);
  const main = createRequire(project.path("package.json")).resolve("snarkjs");
  for (const name of readdirSync(join(realSnarkjs, "templates"))) {
    for (const folder of [project.path("node_modules/snarkjs"), join(main, "../..")]) {
      assert.deepEqual(readFileSync(join(folder, "templates", name)), readFileSync(join(top, "api/solidity", name)));
    }
  }
});

test("the package of a git URL is the client's", () => {
  const [root, client] = ["package.json", "clients/js/package.json"].map((path) => JSON.parse(readFileSync(join(top, path))));
  for (const key of ["type", "devDependencies"]) delete client[key];
  assert.deepEqual(root, {
    ...client,
    version: /^project\(.* VERSION ([\d.]+)/m.exec(readFileSync(join(top, "CMakeLists.txt"), "utf8"))[1],
    bin: { "zkp-network": client.bin["zkp-network"] }, // in a clone, `npx snarkjs` must not be ours
    files: client.files.filter((name) => name !== "src"),
    scripts: { prepare: "node clients/js/prepare.mjs" },
  });
});
