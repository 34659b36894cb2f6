// A ceremony in a scratch folder, with its coordinator as a process, and the programs that take part in it.
import { strict as assert } from "node:assert";
import { execFile, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once, setMaxListeners } from "node:events";
import { cpSync, existsSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { buffer } from "node:stream/consumers";
import { testdata } from "../harness/files.mjs";
import { eventually, serveHttpFor } from "../harness/network.mjs";
import { snarkjsCommand, zkpProgram } from "../harness/programs.mjs";

export const BEACON = "0102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f20";
const MISSING = ["unfinished", "no_receipt", "not_contributed", "no_input_proof", "unused_key", "unknown_powers", "unknown_circuit"];
export const FAKETIME = ["x86_64", "aarch64"].map((cpu) => `/usr/lib/${cpu}-linux-gnu/faketime/libfaketimeMT.so.1`).find(existsSync);

/** Changes one bit of a file in place. */
export function flipBit(path, offset) {
  const bytes = readFileSync(path);
  bytes[offset < 0 ? bytes.length + offset : offset] ^= 1;
  writeFileSync(path, bytes, { flag: "r+" });
}

export const randomToken = () => randomBytes(16).toString("hex");

export class Ceremony {
  log = "";
  /** Further variables of the coordinator. */
  env = {};
  #server;

  /** `t` is a test, or has its function after(). The path has a space, like those of many users. */
  constructor(t) {
    this.scratch = mkdtempSync(join(tmpdir(), "zkp ceremony-"));
    this.folder = this.path("vote");
    // After a failure, contributors would otherwise wait an hour for their coordinator.
    const end = new AbortController();
    this.signal = end.signal;
    setMaxListeners(0, this.signal);
    t.after(async () => {
      end.abort();
      await this.kill();
      rmSync(this.scratch, { recursive: true, force: true });
    });
  }

  /** A ceremony for small circuits with these names, whose beacon is announced. */
  static async of(t, names = ["vote"], ...serveOptions) {
    const ceremony = new Ceremony(t);
    await ceremony.init("--ptau", testdata("product.ptau"), ...names.map((name) => `${name}=${testdata("product.r1cs")}`));
    return ceremony.serve(...serveOptions);
  }

  path = (...names) => join(this.scratch, ...names);
  published = (name) => join(this.folder, "public", name);
  entries = () => readFileSync(this.published("record.jsonl"), "utf8").trim().split("\n").map(JSON.parse);

  /** The promise has the process as its member `child`. */
  run([program, ...args], env = {}) {
    let child;
    const ended = new Promise((done) => {
      const options = { cwd: this.scratch, env: { ...process.env, ...env }, maxBuffer: 1 << 28, signal: this.signal };
      child = execFile(program, args, options, (error, out, err) => done({ status: error ? (error.code ?? error.signal) : 0, out, err }));
    });
    return Object.assign(ended, { child });
  }

  zkp = (...args) => this.run([zkpProgram, ...args]);

  /** Returns the output of a command that must succeed. */
  async succeeds(command, env) {
    const { status, out, err } = await this.run(command, env);
    assert.equal(status, 0, `${command.join(" ")}\n${out}${err}`);
    return out;
  }

  ok = (...args) => this.succeeds([zkpProgram, ...args]);
  snarkjs = (...args) => this.succeeds([...snarkjsCommand, ...args]);

  /** Expects the exit status 1, and a message that matches. */
  async fails(pattern, ...args) {
    const { status, err } = await this.zkp(...args);
    assert.match(err, pattern);
    assert.equal(status, 1);
  }

  /** Writes key.pem, and fullchain.pem with a self-signed certificate for 127.0.0.1. */
  makeCertificate(algorithm) {
    const subject = ["-subj", "/CN=ceremony", "-addext", "subjectAltName=IP:127.0.0.1"];
    const files = ["-keyout", "key.pem", "-out", "fullchain.pem"];
    return this.succeeds(["openssl", "req", "-x509", "-newkey", algorithm, "-nodes", ...files, ...subject]);
  }

  async init(...args) {
    await this.ok("ceremony", "init", this.folder, ...args);
    await this.ok("ceremony", "announce", this.folder, "--beacon", "the hash of block 1000000");
  }

  /** A second call uses the port of the first. */
  async serve(...options) {
    const listen = this.url ? new URL(this.url).host : "127.0.0.1:0";
    const args = ["ceremony", "serve", this.folder, "--listen", listen, "--log-json", ...options];
    const server = (this.#server = spawn(zkpProgram, args, { env: { ...process.env, ...this.env }, stdio: ["ignore", "pipe", "pipe"] }));
    server.stderr.on("data", (text) => (this.log += text));
    const lines = createInterface(server.stdout).on("line", (line) => (this.log += `${line}\n`));
    const [first] = await Promise.race([once(lines, "line"), once(server, "close").then(() => [""])]);
    assert.match(first, /the record is at/, this.log);
    this.url ??= first.split(" ").at(-1);
    return this;
  }

  get pid() {
    return this.#server.pid;
  }

  async kill(signal = "SIGKILL") {
    if (this.#server?.kill(signal)) return (await once(this.#server, "exit"))[0];
  }

  /** Replaces the folder's content while no coordinator runs. */
  restore(backup) {
    for (const part of ["public", "private"]) {
      rmSync(join(this.folder, part), { recursive: true });
      cpSync(join(backup, part), join(this.folder, part), { recursive: true });
    }
  }

  /** Gives later coordinators a clock, and returns a function that sets how many seconds it is ahead. Needs libfaketime. */
  fakeClock() {
    const file = this.path("clock");
    const setAhead = (seconds) => (writeFileSync(`${file}.new`, `+${seconds}`), renameSync(`${file}.new`, file));
    setAhead(0);
    const settings = { FAKETIME_NO_CACHE: "1", FAKETIME_DONT_FAKE_MONOTONIC: "1", FAKETIME_FORCE_MONOTONIC_FIX: "0", NO_FAKE_STAT: "1" };
    this.env = { LD_PRELOAD: FAKETIME, FAKETIME_TIMESTAMP_FILE: file, ...settings };
    return setAhead;
  }

  /** The times that the coordinator has logged for its checks. */
  checkTimesMs = () => [...this.log.matchAll(/"check_ms":([\d.]+)/g)].map((match) => Number(match[1]));

  invite = async (count = 1) => (await this.ok("ceremony", "invite", this.folder, "--count", count)).trim().split("\n");

  /** Returns the path of the receipt. */
  async contribute(name, link, ...options) {
    const receipt = this.path(`${randomToken()}.json`);
    await this.ok("ceremony", "contribute", link ?? (await this.invite())[0], "--name", name, "--receipt", receipt, ...options);
    return receipt;
  }

  finish = (...options) => this.ok("ceremony", "finish", this.folder, "--beacon", BEACON, ...options);

  /** The options with which a user vouches for the circuit and the powers of Ceremony.of(). */
  static OWN_FILES = ["--r1cs", testdata("product.r1cs"), "--ptau", testdata("product.ptau")];

  /** Returns the report, with the kinds of its errors and warnings. `faults` are the errors that no further evidence removes. */
  async verify(place = this.folder, ...options) {
    const { status, out } = await this.zkp("ceremony", "verify", place, "--json", ...options);
    const report = JSON.parse(out);
    const kinds = (wanted) => [...new Set(report.findings?.filter(({ severity }) => severity === wanted).map(({ kind }) => kind))].sort();
    const errors = kinds("error");
    return { ...report, status, errors, faults: errors.filter((kind) => !MISSING.includes(kind)), warnings: kinds("warning") };
  }
}

/** A proxy below the path /setup. `intercept` may answer itself, and then returns true. It can forward the request first. */
export async function startProxy(t, ceremony, intercept) {
  const url = await serveHttpFor(t, async (incoming, response) => {
    const body = await buffer(incoming);
    const options = { method: incoming.method, headers: incoming.headers };
    const forward = () =>
      new Promise((done) =>
        request(ceremony.url + incoming.url.replace("/setup/", ""), options, done)
          .on("error", () => response.destroy())
          .end(body),
      );
    if (await intercept(Object.assign(incoming, { body }), response, forward)) return;
    const answer = await forward();
    answer.pipe(response.writeHead(answer.statusCode, answer.headers));
  });
  return `${url}/setup/`;
}

/** A contributor who sends the requests of the guide, as with curl. With a session, it is like a program. */
export class Visitor {
  constructor(link, headers = {}) {
    this.url = link.replace(/contribute#.*/, "");
    this.headers = { "X-Invitation": link.split("#")[1] ?? randomToken(), ...headers };
  }

  async request(method, path, body, headers = {}) {
    const signal = AbortSignal.timeout(120_000); // Node's fetch can miss that a server was killed.
    const response = await fetch(this.url + path, { method, body, headers: { ...this.headers, ...headers }, signal });
    const bytes = Buffer.from(await response.arrayBuffer());
    return { status: response.status, bytes, ...(response.headers.get("content-type")?.includes("json") && JSON.parse(bytes)) };
  }

  ask = (body = {}) => this.request("POST", "api/turn", JSON.stringify(body));
  send = (bytes, query = "") => this.request("PUT", `api/response${query}`, bytes);
  turn = (body) => eventually(async () => (await this.ask(body)).turn);
  download = async (file) => (await this.request("GET", file)).bytes;
}
