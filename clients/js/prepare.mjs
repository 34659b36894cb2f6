// What npm runs when it installs this repository from a git URL. Builds the client and the addon, and makes the top
// folder the package. Without the addon, the installation still succeeds, and dist/zkp.node.missing says why.
import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, existsSync, writeFileSync } from "node:fs";
import { availableParallelism, totalmem } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const client = fileURLToPath(new URL(".", import.meta.url));
const top = join(client, "../..");
const BYTES_PER_COMPILER = 2 ** 31;
const REMEDY = `On Debian and Ubuntu, run this and install the package again:
  apt install cmake make g++ libtbb-dev libfmt-dev nlohmann-json3-dev libboost-dev zlib1g-dev libzstd-dev liblzma-dev libbz2-dev libxxhash-dev`;

/** @param {string} program @param {string[]} args */
const run = (program, ...args) => execFileSync(program, args, { cwd: client, stdio: ["ignore", 2, 2] });

/** @param {string[]} args @returns {string | undefined} what went wrong */
function cmake(...args) {
  const { error, status, stderr } = spawnSync("cmake", args, { cwd: top, stdio: ["ignore", 2, "pipe"], maxBuffer: 2 ** 28 });
  if (error) return `cmake does not run: ${error.message}`;
  return status === 0 ? undefined : `cmake ${args.join(" ")} failed:\n${String(stderr).trim().slice(-2000)}`;
}

/** @returns {string | undefined} why there is no addon */
function buildAddon() {
  if (process.platform !== "linux") return "it needs Linux";
  const jobs = Math.max(1, Math.min(availableParallelism(), Math.floor(totalmem() / BYTES_PER_COMPILER)));
  // Its code is faster than that of GCC.
  const hasClang = !process.env.CXX && spawnSync("clang++-19", ["--version"]).status === 0;
  const compiler = hasClang ? ["-DCMAKE_CXX_COMPILER=clang++-19"] : [];
  const failure =
    cmake("-S", ".", "-B", "build/node", ...compiler) ??
    cmake("--build", "build/node", "--target", "zkp_node", "--parallel", `${jobs}`);
  if (failure) return `${failure}\n${REMEDY}`;
  copyFileSync(join(top, "build/node/lib/zkp.node"), join(top, "dist/zkp.node"));
  return undefined;
}

// npm runs this file twice.
if (!existsSync(join(client, "node_modules/node-api-headers"))) {
  run("npm", "ci", "--prefix", client, "--global=false", "--include=dev", "--include=optional", "--ignore-scripts");
}
run(process.execPath, "build.mjs");
run(process.execPath, "assemble.mjs", top);
const reason = buildAddon();
if (reason) {
  const text = `The addon was not built: ${reason}\n`;
  writeFileSync(join(top, "dist/zkp.node.missing"), text);
  console.warn(`zkp-network: ${text}`);
}
