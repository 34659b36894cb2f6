// Runs circom, for src/project/child_process_wasm.cpp.
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";

import { local } from "./files.js";

const ENDED_BY_SIGNAL = 128;
let running: ChildProcess | undefined;

export const killChild = (): void => void running?.kill("SIGKILL");

/** Zero bytes separate the words. Returns the exit status. */
export async function runChild(words: Buffer, folder: string, output: string, errors: string): Promise<number> {
  const [program, ...args] = words.toString().split("\0").map(local);
  const streams = [output, errors].map((path) => openSync(local(path), "wx"));
  try {
    running = spawn(program, args, { cwd: local(folder), stdio: ["ignore", ...streams] });
    const [status] = await once(running, "exit");
    return status ?? ENDED_BY_SIGNAL;
  } finally {
    streams.forEach((stream) => closeSync(stream));
  }
}
