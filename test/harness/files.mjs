// The files that the tests in JavaScript share, and how they read and write them.
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const top = fileURLToPath(new URL("../..", import.meta.url));
/** A file of test/data. That folder has the circuit `product`, z = x * y * x + 3, for each curve. */
export const testdata = (name, curve) => join(top, "test/data", curve === "bls12381" ? curve : "", name);

/** The orders of BN254's scalar field and base field. */
export const R = 21888242871839275222246405745257275088548364400416034343698204186575808495617n;
export const Q = 21888242871839275222246405745257275088696311157297823662689037894645226208583n;

export const jsonIn = (path) => JSON.parse(readFileSync(path, "utf8"));
export const toJson = (value) => JSON.stringify(value, (_, each) => (typeof each === "bigint" ? String(each) : each));
export const sha256 = (bytes) => createHash("sha256").update(bytes).digest("hex");
export const digestOf = (bytes) => `sha256:${sha256(bytes)}`;

/** Makes a folder that is deleted when the process exits. */
export function scratchFolder(prefix = "zkp-test-") {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), prefix)));
  process.setMaxListeners(0).on("exit", () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Writes { path: text, bytes, or what becomes JSON } below the folder. Scripts become executable. */
export function writeFiles(folder, files) {
  for (const [name, content] of Object.entries(files)) {
    const data = typeof content === "string" || ArrayBuffer.isView(content) ? content : `${JSON.stringify(content, null, 2)}\n`;
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), data, { mode: data.startsWith?.("#!") ? 0o755 : 0o644 });
  }
}

/** The files of circom and snarkjs have numbers with the lowest byte first. */
export function toBytes(number, size = 32) {
  const digits = BigInt(number).toString(16);
  return Buffer.from(digits.padStart(2 * size, "0"), "hex").reverse();
}
export const toNumber = (bytes) => BigInt(`0x${Buffer.from(bytes).reverse().toString("hex")}`);
export const bytesOf = (numbers) => new Uint8Array(Buffer.concat(numbers.map((number) => toBytes(number))));

/** Returns a map from the id of each section of such a file to a view of its bytes. */
export function sectionsOf(bytes) {
  const sections = new Map();
  for (let at = 12; at < bytes.length;) {
    const end = at + 12 + Number(bytes.readBigUInt64LE(at + 4));
    sections.set(bytes.readUInt32LE(at), bytes.subarray(at + 12, end));
    at = end;
  }
  return sections;
}

/** Returns a file with these pairs of an id and its bytes. */
export function withSections(magic, version, sections) {
  const body = sections.flatMap(([id, bytes]) => [toBytes(id, 4), toBytes(bytes.length, 8), bytes]);
  return Buffer.concat([Buffer.from(magic), toBytes(version, 4), toBytes(sections.length, 4), ...body]);
}

/** Returns the .wtns file for BN254 with these bytes as its values. */
export function toWtns(values) {
  const header = Buffer.concat([toBytes(32, 4), toBytes(R), toBytes(values.length / 32, 4)]);
  return new Uint8Array(withSections("wtns", 2, Object.entries({ 1: header, 2: values })));
}

/** Returns the bytes of a .wtns file with another last value, so that it satisfies its circuit no longer. */
export function brokenWitness(path) {
  const bytes = readFileSync(path);
  bytes[bytes.length - 32] ^= 1;
  return bytes;
}
