import { spawn } from "node:child_process";
import { access, constants, mkdtemp, open, readFile, rm, type FileHandle } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";

import { dataOf } from "../artifact.js";
import { ZkpError } from "../errors.js";
import type { NativeProver } from "../platform.js";
import type { ZKArtifact } from "../types.js";
import { optionalRequire } from "./packages.js";

async function isProgram(path: string): Promise<boolean> {
  return access(path, constants.X_OK).then(
    () => true,
    () => false,
  );
}

// ZKP_PROGRAM, the package for this platform, then the PATH.
async function findProgram(): Promise<string | undefined> {
  if (process.env.ZKP_PROGRAM) return process.env.ZKP_PROGRAM;
  const candidates = (process.env.PATH ?? "")
    .split(delimiter)
    .filter(Boolean)
    .map((folder) => join(folder, "zkp"));
  try {
    candidates.unshift(optionalRequire().resolve(`@zkp-network/${process.platform}-${process.arch}/bin/zkp`));
  } catch {
    // the package is optional
  }
  for (const path of candidates) {
    if (await isProgram(path)) return path;
  }
  return undefined;
}

// `secret` goes through a pipe, so that it is never on disk. The program has `files` as /dev/fd/3, /dev/fd/4, ...
async function run(program: string, args: string[], secret: string | Uint8Array, files: FileHandle[]): Promise<void> {
  const child = spawn(program, args, { stdio: ["pipe", "ignore", "pipe", ...files.map(({ fd }) => fd)] });
  let said = "";
  child.stderr!.setEncoding("utf8").on("data", (text: string) => (said += text));
  child.stdin!.on("error", () => {}); // it ended early, and says why
  child.stdin!.end(secret);
  const status = await new Promise((resolve, reject) => child.on("error", reject).on("close", resolve));
  if (status !== 0) throw new ZkpError("native", said.trim() || `${program} ended with status ${status}`);
}

// A file without a name. The system deletes it when the last process that uses it ends, even if that is killed.
async function unnamedFile(folder: string, bytes: Uint8Array): Promise<FileHandle> {
  const path = join(folder, "artifact");
  const file = await open(path, "wx+", 0o600);
  try {
    await rm(path);
    await file.writeFile(bytes);
    return file;
  } catch (error) {
    await file.close();
    throw error;
  }
}

class Native implements NativeProver {
  constructor(readonly program: string) {}

  fullProve(inputs: string, wasm: ZKArtifact, zkey: ZKArtifact) {
    return this.prover("fullprove", inputs, [wasm, zkey], (files) => ["-", ...files]);
  }
  prove(witness: Uint8Array, zkey: ZKArtifact) {
    return this.prover("prove", witness, [zkey], (files) => [...files, "-"]);
  }

  private async prover(
    command: string,
    secret: string | Uint8Array,
    artifacts: ZKArtifact[],
    order: (files: string[]) => string[],
  ) {
    const folder = await mkdtemp(join(tmpdir(), "zkp-"));
    const opened: FileHandle[] = [];
    try {
      const files: string[] = [];
      for (const artifact of artifacts) {
        if (typeof artifact === "string") {
          files.push(artifact);
        } else {
          files.push(`/dev/fd/${3 + opened.length}`);
          opened.push(await unnamedFile(folder, dataOf(artifact)));
        }
      }
      const [proof, publicSignals] = ["proof.json", "public.json"].map((name) => join(folder, name));
      await run(this.program, ["groth16", command, ...order(files), proof, publicSignals], secret, opened);
      return { proof: await readFile(proof, "utf8"), publicSignals: await readFile(publicSignals, "utf8") };
    } finally {
      await Promise.all(opened.map((file) => file.close()));
      await rm(folder, { recursive: true, force: true });
    }
  }
}

let found: Promise<NativeProver | undefined> | undefined;
export function findNative(): Promise<NativeProver | undefined> {
  found ??= findProgram().then((program) => (program ? new Native(program) : undefined));
  return found;
}
