// A project in the scratch folder, which finds circom2 and circomlib in a node_modules above it.
import { strict as assert } from "node:assert";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { jsonIn, top, writeFiles } from "../../harness/files.mjs";
import { assertSnarkjsAccepts, zkpProgram } from "../../harness/programs.mjs";
import { inEach, makePlaces } from "../like_snarkjs/places.mjs";
import { file, here, skip } from "../tools.mjs";

export class Project {
  /** Further variables for zkp. */
  env = {};

  constructor(name, files = {}, command = [zkpProgram]) {
    if (!existsSync(file("node_modules"))) symlinkSync(join(here, "node_modules"), file("node_modules"));
    Object.assign(this, { root: file(name), command });
    mkdirSync(this.root, { recursive: true });
    this.write(files);
  }

  path = (name) => join(this.root, name);
  read = (name) => readFileSync(this.path(name), "utf8");
  json = (name) => jsonIn(this.path(name));
  write = (files) => writeFiles(this.root, files);

  replace(name, before, after) {
    assert.notEqual(this.read(name).replace(before, after), this.read(name), `${name} has no ${before}`);
    this.write({ [name]: this.read(name).replace(before, after) });
  }

  #call(words) {
    const [program, ...first] = this.command;
    return [program, [...first, ...words], { cwd: this.root, encoding: "utf8", env: { ...process.env, ...this.env } }];
  }

  run = (...words) => spawnSync(...this.#call(words));

  /** Returns the process, a function for its standard error so far, and a promise of its end. */
  start(...words) {
    const child = spawn(...this.#call(words));
    let stderr = "";
    child.stderr.on("data", (piece) => (stderr += piece));
    child.stdout.resume();
    return { child, said: () => stderr, ended: once(child, "close").then(([status]) => ({ status, stderr })) };
  }

  /** These two return both streams of the command. */
  ok(...words) {
    const { status, stdout, stderr } = this.run(...words);
    assert.equal(status, 0, `zkp ${words.join(" ")}: ${stdout}${stderr}`);
    return stdout + stderr;
  }

  refuses(cause, ...words) {
    const { status, stdout, stderr } = this.run(...words);
    assert.match(stdout + stderr, cause);
    assert.notEqual(status, 0, `zkp ${words.join(" ")}: ${stdout}${stderr}`);
    return stdout + stderr;
  }

  report = (...words) => JSON.parse(this.run(...words, "--json").stdout);

  /** Returns the public signals of the last proof, after snarkjs has verified it with the circuit's built key. */
  async verified(circuit) {
    const result = { proof: this.json("proof.json"), publicSignals: this.json("public.json") };
    await assertSnarkjsAccepts(result, this.path(`zkp-build/${circuit}/verification_key.json`));
    return result.publicSignals;
  }
}

export const hasWasm = !existsSync(join(top, "clients/js/dist/wasm.missing"));
if (!hasWasm) skip("projects and compact keys with WebAssembly");

let places;
/** Calls `body` with the JavaScript package, once for each of its provers. */
export async function withEachProver(body) {
  places ??= await makePlaces(undefined, { only: hasWasm ? ["native", "wasm"] : ["native"] });
  await inEach(places, body);
}
