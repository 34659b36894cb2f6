// Files and standard streams, for src/apps/zkp/node/posix.cpp. Calls that may wait for another process are asynchronous.
import fs from "node:fs";
import { promisify } from "node:util";

import { failure, Handles, createReader } from "./calls.js";
import { lock } from "./locks.js";
import { fromDrive } from "./paths.js";

const isWindows = process.platform === "win32";
export const local = (path: string): string => (isWindows ? fromDrive(path) : path);
const withSlashes = (path: string): string => (isWindows ? path.replaceAll("\\", "/") : path);
const [open, read, write] = [promisify(fs.open), promisify(fs.read), promisify(fs.write)];

interface OpenFile {
  fd: number;
  path?: string;
  users: number;
  /** Node has no seek(), so the position is tracked here. */
  position?: number;
}

// Lower numbers are the file descriptors that the process has inherited.
const handles = new Handles<OpenFile>(2 ** 20);
const folders = new Handles<fs.Dir>();
const getFile = (handle: number): OpenFile => handles.get(handle) ?? { fd: handle, users: Infinity };

const standardStream = (fd: number) => (fd === 1 ? process.stdout : fd === 2 ? process.stderr : undefined);
let readInput: ReturnType<typeof createReader> | undefined;

const leaveToCallback = (): void => {};

function writeOutput(stream: NodeJS.WriteStream, bytes: Buffer): Promise<number> {
  return new Promise((resolve, reject) => {
    if (!stream.listeners("error").includes(leaveToCallback)) stream.on("error", leaveToCallback);
    stream.write(bytes, (error) => (error ? reject(error) : resolve(bytes.length)));
  });
}

function store({ mode, size, dev, ino, mtimeNs, ctimeNs }: fs.BigIntStats, status: Buffer): void {
  [mode, size, dev, ino, mtimeNs, ctimeNs].forEach((value, index) => status.writeBigUInt64LE(BigInt.asUintN(64, value), 8 * index));
}

// These files are removed if a signal ends the command. On Linux, the native zkp writes to unnamed files instead.
const unfinished = new Set<string>();

export function removeUnfinishedFiles(): void {
  for (const path of unfinished) fs.rmSync(local(path), { force: true });
}

export const files = {
  async open(path: string, flagNames: string, mode: number): Promise<number> {
    const names = flagNames.split(" ") as (keyof typeof fs.constants)[];
    const flags = names.reduce((all, name) => all | (fs.constants[name] ?? 0), 0);
    const isNew = names.includes("O_EXCL");
    const fd = isNew ? fs.openSync(local(path), flags, mode) : await open(local(path), flags, mode);
    if (isNew) unfinished.add(path);
    return handles.add({ fd, path: local(path), users: 1 });
  },

  duplicate(handle: number): number {
    const file = getFile(handle);
    ++file.users;
    return handles.add(file);
  },

  close(handle: number): void {
    const file = handles.take(handle);
    if (file && --file.users === 0) fs.closeSync(file.fd);
  },

  async read(handle: number, buffer: Buffer, position?: number): Promise<number> {
    const { fd } = getFile(handle);
    if (position !== undefined) return fs.readSync(fd, buffer, 0, buffer.length, position);
    if (fd === 0) return (readInput ??= createReader(process.stdin))(buffer);
    return (await read(fd, buffer, 0, buffer.length, null)).bytesRead;
  },

  async write(handle: number, bytes: Buffer): Promise<number> {
    const file = getFile(handle);
    const output = standardStream(file.fd);
    if (output) return writeOutput(output, bytes);
    if (file.position === undefined) return (await write(file.fd, bytes)).bytesWritten;
    const size = fs.writeSync(file.fd, bytes, 0, bytes.length, file.position);
    file.position += size;
    return size;
  },

  seek: (handle: number, position: number) => void (getFile(handle).position = position),
  lock: (handle: number) => lock(getFile(handle).fd, getFile(handle).path!),
  truncate: (handle: number, size: number) => fs.ftruncateSync(getFile(handle).fd, size),

  sync(handle: number): void {
    const { fd } = getFile(handle);
    if (!isWindows || !fs.fstatSync(fd).isDirectory()) fs.fsyncSync(fd);
  },

  stat: (path: string, status: Buffer) => store(fs.statSync(local(path), { bigint: true }), status),
  lstat: (path: string, status: Buffer) => store(fs.lstatSync(local(path), { bigint: true }), status),
  fstat: (handle: number, status: Buffer) => store(fs.fstatSync(getFile(handle).fd, { bigint: true }), status),

  rename(from: string, to: string): void {
    fs.renameSync(local(from), local(to));
    unfinished.delete(from);
  },

  unlink(path: string): void {
    fs.unlinkSync(local(path));
    unfinished.delete(path);
  },

  readlink: (path: string, buffer: Buffer) => buffer.write(withSlashes(fs.readlinkSync(local(path)))),
  realpath: (path: string, buffer: Buffer) => buffer.write(withSlashes(fs.realpathSync.native(local(path)))),

  remove: (path: string) => (fs.lstatSync(local(path)).isDirectory() ? fs.rmdirSync : fs.unlinkSync)(local(path)),
  mkdir: (path: string, mode: number) => void fs.mkdirSync(local(path), mode),
  openFolder: (path: string) => folders.add(fs.opendirSync(local(path))),
  nextName: (folder: number, buffer: Buffer) => buffer.write(folders.get(folder)!.readSync()?.name ?? ""),
  closeFolder: (folder: number) => folders.take(folder)!.closeSync(),

  columns(handle: number): number {
    const output = standardStream(getFile(handle).fd);
    if (!output?.isTTY) throw failure("ENOTTY");
    return output.columns;
  },
};
