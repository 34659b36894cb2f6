// Each way to make an unsafe key, against each command and interface. Prints the table of what they say if such keys are allowed.
//
//   ZKP=build/release/bin/zkp node test/interop/forgeable.mjs
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import * as snarkjs from "snarkjs";
import { top } from "../harness/files.mjs";
import { ourTemplates, zkpProgram } from "../harness/programs.mjs";
import { checkAudit } from "./audit.mjs";
import { checkCoreDumps } from "./core_dumps.mjs";
import { compile, deploy, wordsOf } from "./evm.mjs";
import { withDev } from "../harness/network.mjs";
import { checkKeptFiles } from "./kept_files.mjs";
import { checkRefusals } from "./refusals.mjs";
import { check, file, linkNamedSnarkjs, readJson, runChecks, saved, withInsecureSetup, zkp, zkpOk } from "./tools.mjs";
import { contributeWeakly } from "./verdicts/weak_ceremonies.mjs";
import { forgeGroth16, forgeOpening, makeUnsafeKeys, r1cs, wasm, witness } from "./unsafe_keys.mjs";

// Without WebAssembly, the client needs the program to verify a ceremony. It still proves with the addon.
process.env.PATH = resolve(dirname(zkpProgram)) + delimiter + process.env.PATH;
const client = await import(pathToFileURL(join(top, "clients/js/dist/node.js")));
const INPUTS = { x: 5, y: 7 };
const INVENTED = ["123"];
const DANGER = /anyone can forge/;

// A verification key shows less than the .zkey, unless zkp has exported it, and the .zkey shows less than the powers of tau.
const FILES = ["key", "zkey", "ptau"];

const succeeding = ({ status, stdout, stderr }) => (assert.equal(status, 0, stderr), stdout + stderr);
const run = (program, ...words) => spawnSync(program, words, { encoding: "utf8" });
const [zkey, key, contract, proof, signals] = ["k.zkey", "k.json", "k.sol", "proof.json", "public.json"].map((name) => () => file(name));

/** What a function of the client tells its logger. */
async function logged(call) {
  const warnings = [];
  await call({ info() {}, debug() {}, warn: (line) => warnings.push(line), error: (line) => warnings.push(line) });
  return warnings.join("\n");
}

// Each has its title, the file that it sees, and what it says. They run in this order.
const interfacesOf = ({ system, ptau }) => [
  ["prove", "zkey", () => succeeding(zkp(system, "prove", zkey(), witness, proof(), signals()))],
  ["fullprove", "zkey", () => succeeding(zkp(system, "fullprove", file("input.json"), wasm, zkey(), proof(), signals()))],
  ["export key", "zkey", () => succeeding(zkp("zkey", "export", "verificationkey", zkey(), key()))],
  ["export contract", "zkey", () => succeeding(zkp("zkey", "export", "solidityverifier", zkey(), contract()))],
  ["the contract", "zkey", () => readFileSync(contract(), "utf8").split("pragma")[0]],
  ["verify", "zkey", () => succeeding(zkp(system, "verify", key(), signals(), proof()))],
  ["snarkjs verify", "zkey", () => succeeding(run(linkNamedSnarkjs(), system, "verify", key(), signals(), proof()))],
  ["audit .sol", "zkey", () => zkp("audit", contract()).stdout],
  ["audit all", "ptau", () => zkp("audit", zkey(), r1cs, ptau).stdout],
  ["JS prove", "zkey", () => logged((logger) => client[system].fullProve(INPUTS, wasm, zkey(), logger))],
  [
    "JS verify",
    "zkey",
    () => logged((logger) => client[system].verify(readJson("k.json"), readJson("public.json"), readJson("proof.json"), logger)),
  ],
  ["JS export", "zkey", () => logged((logger) => client.zKey.exportVerificationKey(zkey(), logger))],
  ["JS contract", "zkey", () => client.zKey.exportSolidityVerifier(zkey(), ourTemplates(system), { warn() {} })],
  ...(system === "groth16" ? ofGroth16(ptau) : []),
];

const ofGroth16 = (ptau) => [
  ["prover", "zkey", () => succeeding(run(join(dirname(zkpProgram), "prover"), zkey(), witness, proof(), signals()))],
  ["zkey prepare", "zkey", () => succeeding(zkp("zkey", "prepare", zkey(), "-o", file("cache")))],
  ["zkey verify", "ptau", () => zkp("zkey", "verify", r1cs, ptau, zkey()).stderr],
  ["JS zkey verify", "ptau", () => logged((logger) => client.zKey.verifyFromR1cs(r1cs, ptau, zkey(), logger))],
];

/** Returns what the commands have said that make the key. The first key of Groth16 is always unsafe, so that is left out. */
function makeKey({ system, ptau, steps }) {
  const said = [zkp(system, "setup", r1cs, ptau, zkey())];
  for (const [command, value] of steps) said.push(zkp("zkey", command, zkey(), zkey(), ...(value ? [value, "10"] : [])));
  const text = said.map(succeeding).join("");
  return steps.length === 0 ? text : text.replace(/.*has no contributions yet.*/, "");
}

async function networkSays(url, name) {
  const add = (...more) => zkp("circuit", "add", name, "--url", url, "--wasm", wasm, "--zkey", zkey(), "--json", ...more);
  const [plain, allowed] = [add(), add("--allow-insecure-setup")];
  const said = { "circuit add": plain.stdout + plain.stderr };
  assert.equal(allowed.status, 0, allowed.stdout);
  const { circuit, verifier, setup } = JSON.parse(allowed.stdout);
  const body = JSON.stringify({ circuit_type: circuit, proof: readJson("proof.json"), public_signals: readJson("public.json") });
  const text = async (path, request) => (await fetch(url + path, request)).text();
  said["circuit show"] = zkpOk("circuit", "show", circuit, "--url", url, "--json");
  said["verifier.sol"] = await text(`${verifier}?allow_insecure_setup=true`);
  said["POST verify"] = await text("/api/v1/verify?allow_insecure_setup=true", {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body,
  });
  if (setup === "insecure") {
    said["proof submit"] = succeeding(zkp("proof", "submit", circuit, "--url", url, "--inputs", file("input.json"), "--wait"));
  }
  return said;
}

// Only the client sees the powers of tau.
function checkLabelWithPowers(url) {
  for (const [powers, label] of [
    ["beacon", "insecure"],
    ["honest", "contributed"],
  ]) {
    const ptau = file(`${powers}.ptau`);
    zkpOk("plonk", "setup", r1cs, ptau, zkey(), "--allow-insecure-setup");
    const files = ["--wasm", wasm, "--zkey", zkey(), "--r1cs", r1cs, "--ptau", ptau, "--allow-insecure-setup"];
    assert.equal(JSON.parse(zkpOk("circuit", "add", powers, "--url", url, "--json", ...files)).setup, label);
  }
}

async function checkInterfaces(unsafe, url, name) {
  const sees = (given) => unsafe.flaw !== undefined && FILES.indexOf(given) >= FILES.indexOf(unsafe.shownBy);
  const row = [];
  const expect = (title, given, text) => {
    assert.equal(sees(given) ? DANGER.test(text) : / can forge/.test(text), sees(given), `${title}: ${text}`);
    row.push(`${title}: ${sees(given) ? "warns" : unsafe.flaw ? `needs the .${unsafe.shownBy}` : "quiet"}`);
  };
  await withInsecureSetup(async () => {
    expect("making it", "ptau", makeKey(unsafe));
    for (const [title, given, says] of interfacesOf(unsafe)) expect(title, given, await says());
  });
  for (const [title, text] of Object.entries(await networkSays(url, name))) expect(title, "zkey", text);
  console.log(`${unsafe.system}, ${unsafe.title}\n  ${row.join("; ")}`);

  const { status, stdout } = zkp("audit", "--json", zkey(), key(), contract(), r1cs, unsafe.ptau);
  const errors = JSON.parse(stdout).findings.filter(({ severity }) => severity === "error");
  assert.deepEqual([status, errors[0]?.kind], [unsafe.flaw ? 1 : 0, unsafe.flaw]);
  if (unsafe.system !== "groth16") return;
  const verify = (...words) => zkp(...words, r1cs, unsafe.ptau, zkey()).status;
  assert.equal(verify("zkey", "verify"), unsafe.flaw ? 1 : 0);
  assert.equal(verify("zkv"), unsafe.flaw && unsafe.flaw !== "no_phase_2" ? 1 : 0);
  assert.equal(verify("zkey", "verify", "--allow-insecure-setup"), 0);
}

async function checkForgery({ system, secrets }, isOnChain) {
  const honest = readJson("proof.json");
  const forged =
    system === "groth16"
      ? forgeGroth16(readJson("k.json"), INVENTED, secrets)
      : await forgeOpening(snarkjs, system, readJson("k.json"), INVENTED, honest, secrets.tau);
  assert.ok(await snarkjs[system].verify(readJson("k.json"), INVENTED, forged), "snarkjs refuses the forged proof");
  if (!isOnChain) return;
  // With tau = 1, an honest proof of PLONK has the point at infinity. zkp accepts it, so the contract must too.
  const call = await deploy(compile(readFileSync(contract(), "utf8")));
  assert.ok((await call(wordsOf(zkpOk("zkey", "export", "soliditycalldata", signals(), proof())))).valid);
}

async function checkLeaks(revealingPowers) {
  assert.match(succeeding(zkp("fflonk", "setup", r1cs, revealingPowers, zkey())), /do not hide the witness/);
  assert.match(zkp("fflonk", "prove", zkey(), witness, proof(), signals()).stderr, /^zkp: .*would not hide/);
  assert.match(zkp("audit", zkey()).stdout, /root of unity[^]*do not hide/);
  zkpOk("plonk", "setup", r1cs, revealingPowers, zkey());
  assert.match(await logged((logger) => client.zKey.exportVerificationKey(zkey(), logger)), /root of unity/);
  zkpOk("plonk", "setup", r1cs, file("none.ptau"), zkey());
  assert.match(succeeding(zkp("plonk", "prove", zkey(), witness, proof(), signals())), /anyone can forge proofs/);
}

// It is as unsafe as a ceremony's first key, which some commands accept.
async function checkCancelledContributions() {
  const curve = await snarkjs.curves.getCurveFromName("bn128");
  const [first, ptau, secret] = [file("first.zkey"), file("honest.ptau"), curve.Fr.e(123456789123n)];
  zkpOk("groth16", "setup", r1cs, ptau, first);
  await contributeWeakly(curve, saved("k.zkey", readFileSync(first)), [[secret], [curve.Fr.inv(secret)]]);
  for (const words of [
    ["zkv", r1cs],
    ["zkey", "verify", "init", first],
  ]) {
    const { status, stderr } = zkp(...words, ptau, zkey());
    assert.deepEqual([status, /cancel each other, so anyone can forge/.test(stderr)], [1, true], stderr);
  }
}

function checkBellman() {
  const [parameters, response] = [file("k.mpcparams"), file("k.response")];
  for (const [ptau, isUnsafe] of [
    ["none.ptau", true],
    ["honest.ptau", false],
  ]) {
    zkpOk("groth16", "setup", r1cs, file(ptau), zkey());
    const said = [
      zkp("zkey", "export", "bellman", zkey(), parameters),
      zkp("zkey", "bellman", "contribute", "bn128", parameters, response),
      zkp("zkey", "import", "bellman", zkey(), response, zkey()),
    ];
    assert.deepEqual(
      said.map((one) => DANGER.test(succeeding(one))),
      [isUnsafe, isUnsafe, isUnsafe],
    );
  }
}

await runChecks("forgeable", async () => {
  writeFileSync(file("input.json"), JSON.stringify(INPUTS));
  const { cases, revealingPowers } = makeUnsafeKeys();
  await withDev(file("network"), async (url) => {
    for (const [index, unsafe] of cases.entries()) {
      const title = `${unsafe.system}, ${unsafe.title}`;
      await check(`${title}: what each interface says`, () => checkInterfaces(unsafe, url, `key${index}`));
      if (unsafe.flaw) await check(`${title}: a forged proof is valid`, () => checkForgery(unsafe, unsafe.flaw === "no_phase_1"));
    }
    await check("circuit add --ptau passes on what the powers show", () => checkLabelWithPowers(url));
  });
  await check("a key whose proofs show private values", () => withInsecureSetup(() => checkLeaks(revealingPowers)));
  await check("contributions that cancel each other", checkCancelledContributions);
  await check("a ceremony in the format of bellman", checkBellman);
  await check("programs that hold secrets write no core dumps, unless a variable allows it", checkCoreDumps);
  await checkRefusals();
  await checkKeptFiles();
  await checkAudit();
});
