// The work on a circuit: a new project, its tests, and signals by their names.
import { strict as assert } from "node:assert";
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import * as snarkjs from "snarkjs";
import { top } from "../../harness/files.mjs";
import { check } from "../tools.mjs";
import { hasWasm, Project } from "./folder.mjs";

async function assertStarts(project) {
  project.ok("init");
  assert.match(project.ok("test"), /4 of 4 tests passed/);
  assert.ok(!existsSync(project.path("zkp.lock")), "only `zkp build` may write it");
  project.ok("build");
  assert.ok(!existsSync(project.path("zkp-build/.scratch")));
  assert.match(project.ok("prove", "factors", "inputs/factors.json"), /^product = 33$/m);
  assert.deepEqual(await project.verified("factors"), ["33"]);
}

const failuresOf = ({ tests }) => Object.fromEntries(tests.filter(({ passed }) => !passed).map(({ name, problem }) => [name, problem]));

const WRONG_TESTS = `inputs = { a = 3, b = 11 }
[[test]]
name = "value"
expect = { product = 34 }
[[test]]
name = "accepted"
fails = true
[[test]]
name = "place"
change = { b = 1 }
fails = "aInRange"
[[test]]
name = "refused"
change = { a = 1 }
[[test]]
name = "misspelt"
inputs = { a = 1, c = 2 }
fails = true
[[test]]
name = "unknown"
forge = { produkt = 1 }
[[test]]
name = "honest"
forge = { product = 33 }
`;

// One of four bits lacks its check, and so does the swap in the first step of a Merkle path.
const FORGEABLE = `pragma circom 2.1.0;
include "circomlib/circuits/poseidon.circom";
template All() {
  signal input n, a, claimed, root, leaf, sibling;
  signal bits[4] <-- [n & 1, n >> 1 & 1, n >> 2 & 1, n >> 3];
  for (var i = 0; i < 4; i++) { if (i != 2) { bits[i] * (bits[i] - 1) === 0; } }
  n === bits[0] + 2 * bits[1] + 4 * bits[2] + 8 * bits[3];
  signal output low <== bits[0];
  signal output product <== a * n;
  claimed === product;
  signal swap <-- 0;
  signal hash <== Poseidon(2)([leaf + swap, sibling - swap]);
  root === hash;
}
component main {public [root]} = All();`;
const FORGERIES = `[inputs]
n = 6
a = 2
claimed = 12
leaf = 1
sibling = 2
root = "7853200120776062878684798364095072458815029376092732009249414926327459813530"
${Object.entries({
  bit: "forge = { low = 1 }",
  leaf: 'forge = { leaf = 5 }\nchoose = ["sibling"]',
  "leaf alone": "forge = { leaf = 5 }",
  "removed input": "forge = { a = 5 }",
  "removed signal": "expect = { claimed = 12, bits = [0, 1, 1, 0] }",
})
  .map(([name, keys]) => `[[test]]\nname = "${name}"\n${keys}`)
  .join("\n")}`;

export async function checkWriting() {
  const project = new Project("it's $(touch shell) `id` -новый");
  await check("three commands lead to a proof that snarkjs accepts, and a further build does nothing", async () => {
    await assertStarts(project);
    assert.equal(project.run("build").stderr, "");
    assert.match(project.ok("verify", "factors"), /OK/);
    project.refuses(/For files, use `zkp groth16 prove`/, "prove", "key.zkey", "witness.wtns");
    assert.ok(!existsSync(project.path("shell")));
  });

  if (hasWasm) {
    await check("the commands in WebAssembly write the same lock file", async () => {
      const other = new Project("in node", {}, [process.execPath, join(top, "clients/js/dist/cjs/zkp.cjs")]);
      await assertStarts(other);
      assert.equal(other.read("zkp.lock"), project.read("zkp.lock"));
    });
  }

  await check("zkp.toml and a file of tests can be saved as Windows does it", () => {
    const lock = project.read("zkp.lock");
    const files = Object.fromEntries(["zkp.toml", "tests/factors.toml", "zkp.lock"].map((name) => [name, project.read(name)]));
    for (const encoding of ["utf8", "utf16le"]) {
      for (const [name, text] of Object.entries(files))
        project.write({ [name]: Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, encoding) });
      assert.match(project.ok("test"), /4 of 4/);
      project.ok("build", "--locked");
    }
    project.write({ ...files, "zkp.lock": lock });
  });

  await check("signals of a witness are read and changed by their names", async () => {
    project.ok("wtns", "calculate", "factors", "inputs/factors.json", "honest.wtns");
    assert.deepEqual(project.report("wtns", "get", "honest.wtns", "main.b", "*.bits[3]").signals, {
      "main.b": "11",
      "main.aInRange.bits[3]": "0",
      "main.bInRange.bits[3]": "1",
    });
    project.ok("wtns", "set", "honest.wtns", "product=0x25", "--output", "forged.wtns");
    const [honest, forged] = await Promise.all(["honest", "forged"].map((name) => snarkjs.wtns.exportJson(project.path(`${name}.wtns`))));
    assert.deepEqual(forged, honest.with(1, 37n));
    project.refuses(/main\.product/, "wtns", "check", "factors", "forged.wtns", "--sym", "factors");
    project.refuses(/Did you mean product/, "wtns", "get", "honest.wtns", "produkt");
  });

  await check("constraints are counted by component", () => {
    const { components, public_signals: names } = project.report("r1cs", "info", "factors", "--by-component");
    assert.deepEqual(names, ["product"]);
    assert.deepEqual(components, [
      { name: "main", constraints: 133, linear: 4 },
      { name: "main.aInRange", constraints: 66, linear: 2 },
      { name: "main.bInRange", constraints: 66, linear: 2 },
    ]);
  });

  await check("a test fails unless the circuit does what it says", () => {
    const tests = project.read("tests/factors.toml");
    project.write({ "tests/factors.toml": WRONG_TESTS });
    const failures = failuresOf(project.report("test"));
    for (const [name, problem] of Object.entries({
      value: /main.product is 33, want 34/,
      accepted: /accepts these inputs/,
      place: /fail, but not in aInRange/,
      refused: /main.aInRange.in = -1 does not fit 64 bits/,
      misspelt: /cannot run.*no input c/,
      unknown: /cannot run.*Did you mean product/,
      honest: /honest witness has the forged values/,
    })) {
      assert.match(failures[name], problem);
    }
    project.refuses(/no test has the text/, "test", "--match", "nothing");
    rmSync(project.path("tests/factors.toml"));
    project.refuses(/tests.factors\.toml: cannot open/, "test");
    project.write({ "tests/factors.toml": tests });
  });

  await check("a forger solves for a signal without its constraint, and keeps an input that circom has removed", () => {
    const other = new Project("forgeries", {
      "zkp.toml": "[circuits.all]\n",
      "circuits/all.circom": FORGEABLE,
      "tests/all.toml": FORGERIES,
    });
    const report = other.report("test");
    assert.equal(report.tests?.length, 5, JSON.stringify(report));
    assert.deepEqual(Object.keys(failuresOf(report)), ["bit", "leaf"]);
  });

  await check("a dishonest witness shows a missing constraint, and such a circuit gets no key", () => {
    project.replace("circuits/factors.circom", "bits[i] * (bits[i] - 1) === 0;", "");
    assert.deepEqual(Object.keys(failuresOf(project.report("test"))), ["a dishonest prover cannot use the factor 1 either"]);
    project.ok("build");
    project.refuses(/free_signal[^]*has warnings, which --locked does not allow/, "build", "--locked");
    project.replace("circuits/factors.circom", "product <== a * b", "product <-- a * b");
    project.refuses(/main\.product[^]*factors\.circom:28[^]*gets no key/, "prove", "factors", "inputs/factors.json");
    assert.deepEqual(readdirSync(project.path("zkp-build/factors")), ["factors.r1cs", "factors.sym", "factors.wasm"]);
  });

  await check("circom's errors and a missing include name the line", () => {
    project.replace("circuits/factors.circom", "product <--", "produkt <--");
    project.refuses(/factors\.circom":28:5[^]*could not compile factors/, "build");
    project.replace("circuits/factors.circom", "\n", '\ninclude "circomlib/circuits/none.circom";');
    project.refuses(/circuits.factors\.circom:2: there is no file circomlib.circuits.none/, "build");
  });
}
