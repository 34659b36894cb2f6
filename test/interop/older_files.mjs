// Keys, proofs, ceremonies and contracts that older versions of snarkjs make are accepted, or refused by their version.
//
//   ZKP=build/release/bin/zkp node test/interop/older_files.mjs
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { testdata } from "../harness/files.mjs";
import { check, file, here, readJson, runChecks, saved, zkp, zkpOk } from "./tools.mjs";

const [r1cs, witness] = [testdata("product.r1cs"), testdata("product.wtns")];

// What `zkp audit` says of each version's contracts, besides the warning about a single contributor.
const VERSIONS = {
  "snarkjs-0.4": { groth16: [], plonk: ["outdated_contract"] },
  "snarkjs-0.5": { groth16: [], plonk: ["outdated_contract"] },
  "snarkjs-0.6": { groth16: [], plonk: ["outdated_contract"], fflonk: ["outdated_contract"] },
  "snarkjs-0.7.0": { groth16: ["aliased_signals"], plonk: ["aliased_signals"], fflonk: ["aliased_signals"] },
};

// Runs in a process of its own, because the versions share one global curve.
async function makeFiles(version) {
  const snarkjs = await import(join(here, "older/node_modules", version, "main.js"));
  const { powersOfTau, zKey } = snarkjs;
  const systems = Object.keys(VERSIONS[version]);
  const curve = await (await import(join(here, "older/node_modules", version, "src/curves.js"))).getCurveFromName("bn128");
  await powersOfTau.newAccumulator(curve, systems.includes("fflonk") ? 6 : 3, "0.ptau");
  await powersOfTau.contribute("0.ptau", "1.ptau", "one", "text");
  await powersOfTau.beacon("1.ptau", "2.ptau", "last", "0102", 10);
  await powersOfTau.preparePhase2("2.ptau", "final.ptau");
  await zKey.newZKey(r1cs, "final.ptau", "0.zkey");
  await zKey.contribute("0.zkey", "1.zkey", "one", "text");
  await zKey.exportBellman("1.zkey", "challenge");
  await zKey.bellmanContribute(curve, "challenge", "response", "text");
  await zKey.beacon("1.zkey", "groth16.zkey", "last", "0102", 10);
  for (const system of systems) {
    if (system !== "groth16") await snarkjs[system].setup(r1cs, "final.ptau", `${system}.zkey`);
    const template = readFileSync(join(here, "older/node_modules", version, `templates/verifier_${system}.sol.ejs`), "utf8");
    const { proof, publicSignals } = await snarkjs[system].prove(`${system}.zkey`, witness);
    writeFileSync(`${system}.json`, JSON.stringify(await zKey.exportVerificationKey(`${system}.zkey`)));
    writeFileSync(`${system}.sol`, await zKey.exportSolidityVerifier(`${system}.zkey`, { [system]: template }));
    writeFileSync(`${system}_proof.json`, JSON.stringify(proof));
    writeFileSync("public.json", JSON.stringify(publicSignals));
  }
}

function checkCeremony(isBefore07) {
  zkpOk("powersoftau", "verify", file("final.ptau"));
  const verified = zkp("zkey", "verify", r1cs, file("final.ptau"), file("groth16.zkey"));
  assert.equal(verified.status, 0, verified.stderr);
  assert.equal(/snarkjs 0\.6 or older/.test(verified.stderr), isBefore07);
  // A ceremony can go on with zkp, and be verified from a first key of either program.
  zkpOk("zkey", "import", "bellman", file("1.zkey"), file("response"), file("2.zkey"));
  zkpOk("zkey", "contribute", file("2.zkey"), file("3.zkey"));
  zkpOk("groth16", "setup", r1cs, file("final.ptau"), file("ours.zkey"));
  for (const first of ["0.zkey", "ours.zkey"]) zkpOk("zkey", "verify", "init", file(first), file("final.ptau"), file("3.zkey"));
  const otherHash = readFileSync(file("0.zkey"));
  otherHash[otherHash.length - 5] ^= 1;
  assert.match(zkp("zkv", r1cs, file("final.ptau"), saved("other.zkey", otherHash)).stderr, /circuit hash does not match/);
}

function checkSystem(system, isBefore07, faultsOfContract) {
  const verify = (proof) => zkp(system, "verify", file(`${system}.json`), file("public.json"), file(proof));
  zkpOk(system, "prove", file(`${system}.zkey`), witness, file("ours.json"), file("public.json"));
  assert.equal(verify("ours.json").status, 0);
  const { status, stderr } = verify(`${system}_proof.json`);
  if (system === "groth16" || !isBefore07) assert.equal(status, 0, stderr);
  else assert.deepEqual([status, /snarkjs 0\.6.*Prove again/.test(stderr)], [1, true], stderr);
  if (system === "fflonk" && isBefore07) {
    const proof = readJson("fflonk_proof.json");
    [, proof.evaluations.inv] = /set inv to (\d+)/.exec(stderr);
    writeFileSync(file("repaired.json"), JSON.stringify(proof));
    assert.equal(verify("repaired.json").status, 0);
  }
  const files = [`${system}.zkey`, `${system}.json`, `${system}.sol`, "final.ptau"].map(file);
  const { findings } = JSON.parse(zkp("audit", "--json", r1cs, ...files).stdout);
  assert.deepEqual(
    findings.map(({ kind }) => kind).filter((kind) => kind !== "single_contributor"),
    faultsOfContract,
  );
}

// The files of product.circom, changed as other compilers write them. Its last section has the labels of five wires.
function checkOtherCompilers() {
  const whole = readFileSync(r1cs);
  writeFileSync(file("noname.r1cs"), whole.subarray(0, -(12 + 5 * 8)));
  assert.match(zkp("wtns", "check", file("noname.r1cs"), witness).stderr, /^warning: .*no labels/);
  zkpOk("file", "info", file("noname.r1cs"));
  zkpOk("groth16", "setup", file("noname.r1cs"), testdata("product.ptau"), file("noname.zkey"));
  assert.deepEqual(readFileSync(file("noname.zkey")), readFileSync(testdata("product_0000.zkey")));

  const oneShort = Buffer.from(whole);
  oneShort[28] = 5; // the wire of the first term
  writeFileSync(file("short.r1cs"), oneShort);
  copyFileSync(testdata("product.sym"), file("short.sym"));
  for (const command of ["ri", "rp", "rej"]) {
    const { status, stderr } = zkp(command, file("short.r1cs"));
    assert.deepEqual([status, /^warning: .*circom 2\.0\.0 to 2\.0\.4/.test(stderr)], [0, true], stderr);
  }

  const unreduced = readFileSync(witness);
  const prime = unreduced.subarray(28, 60);
  const last = unreduced.subarray(-32);
  last.set([last[0] + prime[0], ...prime.subarray(1)]); // the value is 35
  const proved = zkp("g16p", testdata("product.zkey"), saved("pysnark.wtns", unreduced), file("proof.json"), file("public.json"));
  assert.equal(proved.status, 0, proved.stderr);
  last.copy(unreduced, unreduced.length - 32 * (unreduced.readUInt32LE(60) - 1)); // the first public signal
  assert.match(zkp("g16p", testdata("product.zkey"), saved("pysnark.wtns", unreduced), file("proof.json")).stderr, /wire 1 is not below/);

  const key = readFileSync(testdata("verification_key.json"), "utf8");
  writeFileSync(file("0.1.json"), key.replace("vk_alpha_1", "vk_alfa_1").replace('"groth16"', '"groth"'));
  const verified = zkp("groth16", "verify", file("0.1.json"), file("public.json"), file("proof.json"));
  assert.deepEqual([verified.status, /^warning: .*snarkjs 0\.1/.test(verified.stderr)], [0, true], verified.stderr);

  const longer = Buffer.concat([readFileSync(witness), Buffer.alloc(32)]);
  longer.writeUInt32LE(longer.readUInt32LE(60) + 1, 60); // the number of values
  longer.writeUInt32LE(longer.readUInt32LE(68) + 32, 68); // the size of their section
  const labelled = Buffer.from(whole);
  labelled.writeUInt32LE(5, whole.length - (12 + 5 * 8) - 12); // ZoKrates has as many labels as wires
  const checked = zkp("wtns", "check", saved("zokrates.r1cs", labelled), saved("zokrates.wtns", longer));
  assert.deepEqual([checked.status, /ZoKrates, remove the private inputs/.test(checked.stderr)], [1, true], checked.stderr);
}

if (process.argv[2] in VERSIONS) {
  await makeFiles(process.argv[2]);
  process.exit(0);
}

await runChecks("older-files", async () => {
  for (const [version, systems] of Object.entries(VERSIONS)) {
    const made = spawnSync(process.execPath, [fileURLToPath(import.meta.url), version], { cwd: file("."), encoding: "utf8" });
    assert.equal(made.status, 0, made.stderr);
    const isBefore07 = version < "snarkjs-0.7";
    await check(`${version}: its ceremony is valid`, () => checkCeremony(isBefore07));
    for (const [system, faults] of Object.entries(systems)) {
      await check(`${version}: its key, proof and contract for ${system}`, () => checkSystem(system, isBefore07, faults));
    }
  }
  await check("files of other compilers are read, with a note", checkOtherCompilers);
});
