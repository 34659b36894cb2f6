#!/usr/bin/env node
// Stands in for the program zkp: runs its commands for files in WebAssembly. They have threads of their own, and this one
// is their operating system.
import { randomFillSync } from "node:crypto";
import os from "node:os";

import { optionalRequire } from "../provers/node/packages.js";
import { endAs } from "./child.js";
import { failure, serve, type Call } from "./host/calls.js";
import { killChild, runChild } from "./host/children.js";
import { files, removeUnfinishedFiles } from "./host/files.js";
import { hashes } from "./host/hashes.js";
import { withSlashes } from "./host/paths.js";
import { unpacking } from "./host/unpacking.js";

/** Emscripten adds `wasmMemory` and `_zkp_request_stop` to this object. */
interface Module {
  arguments: string[];
  serve(...call: Call): void;
  wasmMemory?: WebAssembly.Memory;
  _zkp_request_stop?(): void;
}

const forCommands = process.platform === "win32" ? withSlashes : (words: string[]) => words;

function endBy(signal: NodeJS.Signals): void {
  killChild();
  removeUnfinishedFiles();
  process.removeAllListeners(signal);
  endAs(signal);
  process.exit();
}

// The first signal asks the command to stop, and the second one ends it.
function catchSignals(): void {
  let isStopping = false;
  const stop = (signal: NodeJS.Signals) => {
    if (isStopping) endBy(signal);
    isStopping = true;
    commands._zkp_request_stop!();
    killChild();
  };
  process.on("SIGINT", stop).on("SIGTERM", stop).on("SIGHUP", endBy);
  // To end by this signal would dump the memory, which has secrets.
  process.on("SIGQUIT", () => endBy("SIGTERM"));
}

/** Returns the size of the value, also if it does not fit. */
function environment(name: string, buffer: Buffer): number {
  const given = name === "TMPDIR" ? os.tmpdir() : process.env[name];
  if (given === undefined) throw failure("ENOENT");
  const value = ["TMPDIR", "PATH", "ZKP_CIRCOM"].includes(name) ? forCommands(given.split(";")).join(";") : given;
  buffer.write(value);
  return Buffer.byteLength(value);
}

const functions = {
  ...files,
  ...hashes,
  ...unpacking,
  write: (handle: number, bytes: Buffer) =>
    files.write(handle, bytes).catch((error: NodeJS.ErrnoException) => {
      if (error.code === "EPIPE") endBy("SIGPIPE");
      throw error;
    }),
  catchSignals,
  runChild,
  environment,
  random: (buffer: Buffer) => void randomFillSync(buffer),
  cores: () => os.availableParallelism(),
  exit: (status: number) => process.exit(status),
};

const commands: Module = {
  arguments: forCommands(process.argv.slice(2)),
  serve: (...call) => void serve(functions, commands.wasmMemory!, call),
};

process.on("uncaughtException", (error) => {
  console.error(`zkp: WebAssembly has failed: ${error.message}`);
  removeUnfinishedFiles();
  process.exit(1);
});
optionalRequire()("./zkp-commands.cjs")(commands);
