// Whatever changes in a project, the next build remakes it and --locked reports it. SEED chooses the order and the values.
import { strict as assert } from "node:assert";
import { existsSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sha256 } from "../../harness/files.mjs";
import { eventually } from "../../harness/network.mjs";
import { check, here } from "../tools.mjs";
import { Project } from "./folder.mjs";

const seed = process.env.SEED ?? "1";
let drawn = 0;
const random = (limit) => parseInt(sha256(`${seed} ${drawn++}`).slice(0, 8), 16) % limit;
const shuffled = (list) =>
  list
    .map((item) => [random(2 ** 32), item])
    .sort(([a], [b]) => a - b)
    .map(([, item]) => item);

const BUILT = ["sum.r1cs", "sum.sym", "sum.wasm", "development.zkey", "verification_key.json", "verifier.sol", "signals.ts"];
const constant = (name, value, head = "") => `pragma circom 2.0.0;\n${head}function ${name}() { return ${value}; }\n`;

// It runs circom2, but has the version in the file `version`. With a file `pause`, it first waits until that is gone.
const compiler = (root) => `#!/bin/sh
[ "$1" = --version ] && exec echo "circom compiler $(cat '${root}/version')"
[ -e '${root}/pause' ] && touch '${root}/paused'
while [ -e '${root}/pause' ]; do sleep 0.01; done
exec '${process.execPath}' --no-wasm-tier-up --no-wasm-dynamic-tiering '${join(here, "node_modules/circom2/cli.js")}' "$@"
`;

// The output is the sum of a number from each source and of the parameter, so a proof shows what was compiled.
class SumProject extends Project {
  numbers = { own: 100, beside: 200, deep: 300, library: 400, parameter: 500 };
  library = "second/library.circom";

  constructor(name) {
    super(name, { "input.json": { x: 1, y: 1 }, version: "2.2.3", "first/.keep": "" });
    this.write({
      circom: compiler(this.root),
      "zkp.toml": 'include = ["first", "second"]\n[circuits.sum]\ntemplate = "Sum"\nparameters = [500]\noptimization = 1\n',
    });
    for (const source of ["own", "beside", "deep", "library"]) this.writeSource(source);
    this.env.ZKP_CIRCOM = this.path("circom");
  }

  writeSource(name) {
    const value = this.numbers[name];
    const template = `template Sum(n) { signal input x, y; signal copy <== x;
      signal output out <== copy * y + own() + beside() + deep() + library() + n - 1; }`;
    const [path, content] = {
      own: ["circuits/sum.circom", constant(name, value, 'include "beside.circom"; /* a */ include "library.circom";\n') + template],
      beside: ["circuits/beside.circom", constant(name, value, 'include "../shared/deep.circom";\n')],
      deep: ["shared/deep.circom", constant(name, value)],
      library: [this.library, constant(name, value)],
    }[name];
    // Neither the file's size nor its time shows the change.
    const before = statSync(this.path(path), { throwIfNoEntry: false });
    this.write({ [path]: content });
    if (before) utimesSync(this.path(path), before.atime, before.mtime);
  }

  change(name) {
    this.numbers[name] = 100 + ((this.numbers[name] - 99 + random(899)) % 900);
    if (name === "parameter") return this.replace("zkp.toml", /\[\d+\]/, `[${this.numbers[name]}]`);
    return this.writeSource(name);
  }

  async assertIsCurrent() {
    assert.doesNotMatch(this.ok("prove", "sum", "input.json"), /compiling|made a development key/);
    assert.deepEqual(await this.verified("sum"), [String(Object.values(this.numbers).reduce((a, b) => a + b))]);
    assert.match(this.read("zkp.lock"), new RegExp(sha256(readFileSync(this.path("zkp-build/sum/sum.r1cs")))));
    assert.ok(this.read("zkp-build/sum/verifier.sol").includes(this.json("zkp-build/sum/verification_key.json").IC[0][0]));
  }

  /** Starts a build, and returns when it has called circom. */
  async startPausedBuild() {
    this.write({ pause: "" });
    rmSync(this.path("paused"), { force: true });
    const build = this.start("build");
    await eventually(() => existsSync(this.path("paused")));
    return build;
  }

  resume = () => rmSync(this.path("pause"));
}

const recipeChanges = (project) => [
  ...["own", "beside", "deep", "library"].map((name) => [
    new RegExp(`${name === "own" ? "sum" : name}.circom has changed`),
    () => project.change(name),
  ]),
  [/the main component is/, () => project.change("parameter")],
  [/first.library.circom is new/, () => ((project.library = "first/library.circom"), project.change("library"))],
  [/options is '--O2/, () => project.replace("zkp.toml", "optimization = 1", "optimization = 2")],
  [/circom is '2.2.4'/, () => project.write({ version: "2.2.4" })],
];

export async function checkChanges() {
  const project = new SumProject("changes");
  project.ok("build");

  await check(`each change of a source, an include, an option or the compiler is rebuilt and reported (seed ${seed})`, async () => {
    for (const [report, change] of shuffled(recipeChanges(project))) {
      change();
      const lock = project.read("zkp.lock");
      project.refuses(report, "build", "--locked");
      assert.equal(project.read("zkp.lock"), lock);
      assert.match(project.ok("build"), /compiling/);
      project.ok("build", "--locked");
      await project.assertIsCurrent();
    }
  });

  await check("each result that is changed or missing is made again, and nothing else", async () => {
    for (const name of shuffled([...BUILT, "../.record.json"])) {
      const path = project.path(`zkp-build/sum/${name}`);
      const [bytes, lock] = [readFileSync(path), project.read("zkp.lock")];
      // The last bytes of a key would count its contributions.
      const damaged = Buffer.from(bytes).fill(0xff, ...((at) => [at, at + 40])(random(Math.min(bytes.length, 400))));
      if (random(3) === 0) rmSync(path);
      else writeFileSync(path, damaged);
      const said = project.ok("build", "--locked");
      assert.equal(/compiling/.test(said), /^sum|record/.test(name.replace("../.", "")), `${name}: ${said}`);
      if (/^(sum|signals)/.test(name)) assert.deepEqual(readFileSync(path), bytes, name);
      assert.equal(project.read("zkp.lock"), lock);
      await project.assertIsCurrent();
    }
  });

  await check("a compiler that gives other results under the same version is reported", () => {
    project.replace("zkp.lock", /(?<="wasm" = "sha256:)..../, "0000");
    project.refuses(/the wasm has changed/, "build", "--locked");
    project.ok("build");
  });

  await check("a build that is interrupted or killed leaves nothing that the next one trusts", async () => {
    for (const signal of ["SIGINT", "SIGKILL"]) {
      project.change("deep");
      const { child, ended } = await project.startPausedBuild();
      child.kill(signal);
      assert.notEqual((await ended).status, 0);
      project.change("beside");
      project.resume(); // The compiler of a killed build still runs.
      project.ok("build");
      await project.assertIsCurrent();
    }
  });

  await check("a source that changes while circom runs is not taken for built", async () => {
    project.change("own");
    const [{ ended }, before] = [await project.startPausedBuild(), project.numbers.deep];
    project.change("deep");
    project.resume();
    assert.match((await ended).stderr, /has changed during the build/);
    project.numbers.deep = before;
    project.writeSource("deep");
    assert.match(project.ok("build"), /compiling/);
    await project.assertIsCurrent();
  });

  await check("of two builds at once, the second waits and finds everything done", async () => {
    project.change("library");
    const [first, second] = [await project.startPausedBuild(), project.start("build")];
    await eventually(() => second.said().includes("Waiting for another build"));
    project.resume();
    const results = await Promise.all([first.ended, second.ended]);
    assert.deepEqual(
      results.map(({ status, stderr }) => [status, /compiling/.test(stderr)]),
      [
        [0, true],
        [0, false],
      ],
    );
    await project.assertIsCurrent();
  });
}
