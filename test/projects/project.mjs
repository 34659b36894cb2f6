// A user's project in a scratch folder, with one version of one package manager.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { after } from "node:test";

import { testdata, top, writeFiles } from "../harness/files.mjs";
import { endCurves } from "../harness/programs.mjs";

/** The folder that packaging/build has written. */
export const packages = resolve(process.env.ZKP_PACKAGES ?? join(top, "build/packages"));

after(endCurves);

const installed = (path) => join(top, "test/projects/node_modules", path);
const npm = (folder) => ({
  name: "npm",
  programs: { npm: installed(`${folder}/bin/npm-cli.js`), npx: installed(`${folder}/bin/npx-cli.js`) },
  lock: "package-lock.json",
  add: "npm install",
  exec: "npx",
  frozen: "npm ci",
  production: "npm ci --omit=dev",
});
const pnpm = (program) => ({
  name: "pnpm",
  programs: { pnpm: installed(program) },
  lock: "pnpm-lock.yaml",
  add: "pnpm add",
  atRoot: "-w",
  exec: "pnpm exec",
  frozen: "pnpm install --frozen-lockfile",
  production: "pnpm install --prod",
});
const yarn = (folder, more) => ({
  name: "yarn",
  programs: { yarn: installed(`${folder}/bin/yarn.js`) },
  lock: "yarn.lock",
  add: "yarn add",
  exec: "yarn run",
  frozen: "yarn install --immutable",
  production: "yarn workspaces focus --production",
  ...more,
});
const bun = (lock, files) => ({
  name: "bun",
  programs: { bun: installed("bun/bin/bun.exe") },
  lock,
  files,
  add: "bun add",
  exec: "bun run --silent",
  frozen: "bun install --frozen-lockfile",
  production: "bun install --production",
});
export const MANAGERS = {
  "npm-11": npm("npm-11"),
  "npm-10": npm("npm-10"),
  "pnpm-12": pnpm("pnpm-12/pnpm"),
  "pnpm-10": pnpm("pnpm-10/bin/pnpm.cjs"),
  "pnpm-9": pnpm("pnpm-9/bin/pnpm.cjs"),
  "yarn-1": yarn("yarn-1", {
    atRoot: "-W",
    exec: "yarn --silent run",
    frozen: "yarn install --frozen-lockfile",
    production: "yarn install --production",
  }),
  "yarn-4": yarn("yarn-4", { env: { YARN_NODE_LINKER: "node-modules" } }),
  "yarn-4-pnp": yarn("yarn-4", { env: { YARN_NODE_LINKER: "pnp" }, node: "yarn node" }),
  bun: bun("bun.lock"),
  "bun-lockb": bun("bun.lockb", { "bunfig.toml": "[install]\nsaveTextLockfile = false\n" }),
};

/** The block of the guide that starts with these words. */
function documented(start) {
  const guide = readFileSync(join(top, "docs/guides/from-snarkjs.md"), "utf8");
  const blocks = guide.match(/(?<=^```sh\n).*?(?=^```)/gms).filter((text) => text.startsWith(start));
  assert.equal(blocks.length, 1, `blocks that start with ${start}`);
  return blocks[0];
}

export class Project {
  /** `registry` is a URL. By default, it is the one that npm has on this machine. */
  constructor(test, manager, registry) {
    this.manager = MANAGERS[manager];
    this.scratch = mkdtempSync(join(tmpdir(), "zkp-project-"));
    this.folder = join(this.scratch, "project");
    test.after(() => rmSync(this.scratch, { recursive: true }));
    writeFiles(this.folder, { ".gitignore": "", ...this.manager.files });
    for (const [name, path] of Object.entries(this.manager.programs)) {
      writeFiles(this.scratch, { [`bin/${name}`]: `#!/bin/sh\nexec ${path.endsWith("js") ? "node " : ""}"${path}" "$@"\n` });
    }
    // As at a user's terminal, there is no prover from elsewhere, and lock files may change.
    const inherited = Object.entries(process.env).filter(([name]) => !/^(ZKP|CI$|GITHUB_|NODE_TEST)/.test(name));
    this.env = {
      ...Object.fromEntries(inherited),
      ...this.manager.env,
      PATH: [join(this.scratch, "bin"), dirname(process.execPath), "/usr/bin", "/bin"].join(":"),
      XDG_CACHE_HOME: join(this.scratch, "cache"),
      XDG_DATA_HOME: join(this.scratch, "cache"),
      XDG_STATE_HOME: join(this.scratch, "cache"),
      BUN_INSTALL_CACHE_DIR: join(this.scratch, "cache/bun"),
      DO_NOT_TRACK: "1",
      npm_config_audit: "false",
      npm_config_update_notifier: "false",
      pnpm_config_update_notifier: "false",
    };
    if (this.manager.name === "yarn") {
      Object.assign(this.env, { YARN_ENABLE_TELEMETRY: "0", YARN_CACHE_FOLDER: join(this.scratch, "cache/yarn") });
      if (manager === "yarn-1") this.env.YARN_DISABLE_SELF_UPDATE_CHECK = "true";
    }
    if (registry) {
      this.env.npm_config_cache = join(this.scratch, "cache/npm");
      writeFiles(this.folder, {
        ".npmrc": `registry=${registry}\n`,
        ".yarnrc": `registry "${registry}"\n`,
        ".yarnrc.yml": `npmRegistryServer: "${registry}"\nunsafeHttpWhitelist: ["127.0.0.1"]\n`,
      });
    }
  }

  path = (name) => join(this.folder, name);
  read = (name) => readFileSync(this.path(name), "utf8");
  write = (files) => writeFiles(this.folder, files);
  readProof = () => ({ proof: JSON.parse(this.read("proof.json")), publicSignals: JSON.parse(this.read("public.json")) });
  copyCircuit() {
    for (const name of ["product.wasm", "product.zkey", "product.wtns", "product.r1cs", "verification_key.json"]) {
      cpSync(testdata(name), this.path(name));
    }
  }

  /** Runs commands of the shell, and expects an exit status. */
  async run(commands, status = 0) {
    const child = spawn("bash", ["-ec", commands], { cwd: this.folder, env: this.env, stdio: ["ignore", "pipe", "pipe"] });
    const said = { stdout: "", stderr: "" };
    for (const stream in said) child[stream].setEncoding("utf8").on("data", (text) => (said[stream] += text));
    const [actual] = await once(child, "close");
    assert.equal(actual, status, `status ${actual} of:\n${commands}\n${said.stdout}${said.stderr}`);
    return said;
  }

  /** What a script prints as JSON in its last line. */
  async node(script) {
    const { stdout } = await this.run(`${this.manager.node ?? "node"} ${script}`);
    return JSON.parse(stdout.trim().split("\n").at(-1));
  }

  async check(status) {
    return JSON.parse((await this.run(`${this.manager.exec} zkp-network check --json`, status)).stdout);
  }

  #atRoot(commands) {
    const { add, atRoot } = this.manager;
    const hasWorkspaces = existsSync(this.path("pnpm-workspace.yaml")) || this.read("package.json").includes('"workspaces"');
    return atRoot && hasWorkspaces ? commands.replaceAll(add, `${add} ${atRoot}`) : commands;
  }

  /** The lines of the guide: copy the packages, install them, switch, install, check. */
  steps(from = packages) {
    const copy = documented("mkdir -p vendor").replace("/path/to/clone/build/packages", from);
    return (copy + this.#atRoot(documented(`${this.manager.add} ./vendor`))).trim().split("\n");
  }

  /** Installs the project in this folder, which is relative to test/projects, from its lock file. */
  async install(name) {
    cpSync(join(top, "test/projects", name), this.folder, { recursive: true });
    this.env.npm_config_ignore_scripts = this.env.npm_config_prefer_offline = "true";
    await this.run("npm ci");
  }

  installOriginal() {
    return this.run(this.#atRoot(documented("npm install snarkjs-original").replace("npm install", this.manager.add)));
  }

  /** Installs as on another machine: in another folder, with nothing installed or cached. */
  async reinstallElsewhere() {
    const lock = this.read(this.manager.lock);
    await this.run("find . -name node_modules -prune -exec rm -r {} +; rm -rf .yarn .pnp.*");
    rmSync(join(this.scratch, "cache"), { recursive: true, force: true });
    const moved = join(this.scratch, `checkout-${readdirSync(this.scratch).length}`);
    renameSync(this.folder, moved);
    this.folder = moved;
    await this.run(this.manager.frozen);
    assert.equal(this.read(this.manager.lock), lock);
  }
}
