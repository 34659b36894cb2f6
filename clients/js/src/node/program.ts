import { spawn } from "node:child_process";
import { access, constants, mkdtemp, open, readFile, rm, type FileHandle } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";

import { ZkpError } from "../errors.js";
import type { NativeFile, NativeProof, NativeProver } from "../platform.js";
import { anchored } from "./files.js";
import type { Limits } from "./limits.js";
import { logging, warnOnce, type Log } from "./log.js";
import { optionalRequire } from "./packages.js";
import { Queue } from "./queue.js";

const MOST_ERROR_LINES = 100;
const UNUSED_CACHE = /^zkp: (.*\.prepared is not used: .*)/;

async function isProgram(path: string): Promise<boolean> {
  return access(path, constants.X_OK).then(
    () => true,
    () => false,
  );
}

/** In the package for this platform, then on the PATH. */
export async function findProgram(): Promise<string | undefined> {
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

interface Command {
  args: string[];
  /** Goes through a pipe, so that it is never on disk. */
  secret: string | Uint8Array;
  /** The program has them as /dev/fd/3, /dev/fd/4, ... */
  files: FileHandle[];
  log: Log;
}

// On standard error, zkp writes the lines of log(), warnings, and in the end an error that begins with "zkp: ".
async function run(program: string, { args, secret, files, log }: Command): Promise<void> {
  const child = spawn(program, args, { stdio: ["pipe", "ignore", "pipe", ...files.map(({ fd }) => fd)] });
  const ended = new Promise<number | string>((resolve, reject) =>
    child.on("error", reject).on("close", (status, signal) => resolve(status ?? signal!)),
  );
  if (child.pid === undefined) await ended; // throws the reason
  const last: string[] = [];
  createInterface({ input: child.stderr! }).on("line", (line) => {
    const unusedCache = UNUSED_CACHE.exec(line);
    if (unusedCache) warnOnce(unusedCache[1]);
    else if (!line.startsWith("warning: ")) last.push(line);
    if (last.length > MOST_ERROR_LINES) log(last.shift()!);
  });
  child.stdin!.on("error", () => {}); // it ended early, and says why
  child.stdin!.end(secret);
  const status = await ended;

  // What fails without that beginning is another program, such as the shell of a wrapper. All its lines are the error.
  const hasError = typeof status === "number" && status !== 0;
  const begin = last.map((line) => line.startsWith("zkp: ")).lastIndexOf(true);
  const error = hasError ? last.splice(Math.max(0, begin)).join("\n").trim() : "";
  for (const line of last) log(line);
  const end = typeof status === "number" ? `status ${status}` : `signal ${status}`;
  if (status !== 0) throw new ZkpError("native", error || `${program} ended with ${end}`);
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

/** Starts the program zkp for each proof. */
export class Program implements NativeProver {
  readonly inProcess = false;
  private readonly proofs: Queue;

  constructor(
    readonly program: string,
    limits: Limits,
  ) {
    this.proofs = new Queue("proofs", limits.proofsAtOnce);
  }

  async fullProve(inputs: string, wasm: NativeFile, zkey: NativeFile, log: Log): Promise<NativeProof> {
    const files = [wasm, zkey].map(anchored);
    return this.proofs.run(() =>
      logging(log, (safeLog) => this.prover(files, (paths) => ["fullprove", "-", ...paths], inputs, safeLog)),
    );
  }

  async prove(witness: Uint8Array, zkey: NativeFile): Promise<NativeProof> {
    const files = [anchored(zkey)];
    return this.proofs.run(() => this.prover(files, (paths) => ["prove", ...paths, "-"], witness));
  }

  async release(): Promise<void> {} // nothing is cached

  private async prover(
    files: NativeFile[],
    command: (paths: string[]) => string[],
    secret: string | Uint8Array,
    log: Log = () => {},
  ): Promise<NativeProof> {
    const folder = await mkdtemp(join(tmpdir(), "zkp-"));
    const opened: FileHandle[] = [];
    try {
      const paths: string[] = [];
      for (const file of files) {
        if (typeof file === "string") {
          paths.push(file);
        } else {
          paths.push(`/dev/fd/${3 + opened.length}`);
          opened.push(await unnamedFile(folder, file));
        }
      }
      const [proof, publicSignals] = ["proof.json", "public.json"].map((name) => join(folder, name));
      const args = ["groth16", ...command(paths), proof, publicSignals];
      await run(this.program, { args, secret, files: opened, log });
      return { proof: await readFile(proof, "utf8"), publicSignals: await readFile(publicSignals, "utf8") };
    } finally {
      await Promise.all(opened.map((file) => file.close()));
      await rm(folder, { recursive: true, force: true });
    }
  }
}
