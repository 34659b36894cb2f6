// What the commands refuse by default: verdicts and verifiers for unsafe keys, and with --strict, other spellings of signals.
import { strict as assert } from "node:assert";
import { existsSync, readFileSync, rmSync } from "node:fs";
import * as snarkjs from "snarkjs";
import { testdata } from "../harness/files.mjs";
import { check, compileText, file, kindsOf, readJson, reportOf, saved, withInsecureSetup, zkp, zkpOk } from "./tools.mjs";
import { contributeWeakly } from "./verdicts/weak_ceremonies.mjs";

const [r1cs, wtns, powers, safe, first] = [".r1cs", ".wtns", ".ptau", ".zkey", "_0000.zkey"].map((end) => testdata(`product${end}`));

/** Returns whether the command is refused for its key. In that case, the option and the variable must each let it go on. */
function isRefused(...words) {
  rmSync(file("output"), { recursive: true, force: true });
  const { status, error } = reportOf(...words);
  if (status === 0) return false;
  assert.deepEqual([status, error.reason, existsSync(file("output"))], [1, "unsafe_key", false], error.message);
  assert.match(error.message, /--allow-insecure-setup or ZKP_ALLOW_INSECURE_SETUP=true/);
  assert.match(JSON.stringify(reportOf(...words, "--allow-insecure-setup").warnings), / can forge proofs/);
  withInsecureSetup(() => zkpOk(...words));
  return true;
}

/** Proves with the key, exports its verification key, and says which uses are refused. */
function refusedUsesOf(zkey, system = "groth16") {
  const [key, signals, proof] = ["key.json", "public.json", "proof.json"].map(file);
  zkpOk(system, "prove", zkey, wtns, proof, signals);
  zkpOk("zkey", "export", "verificationkey", zkey, key);
  const toChain = (...files) => system === "groth16" && isRefused("export", "--for", "solana", ...files, "--output", file("output"));
  const uses = {
    verdict: isRefused(system, "verify", key, signals, proof),
    contract: isRefused("zkey", "export", "solidityverifier", zkey, file("output")),
    export: toChain(zkey),
    "export of JSON": toChain(key, signals, proof),
    audit: zkp("audit", key).status === 1,
  };
  return Object.keys(uses).filter((use) => uses[use]);
}

export async function checkRefusals() {
  const ALL = ["verdict", "contract", "export", "export of JSON", "audit"];
  const zkey = file("unsafe.zkey");

  await check("a key with which everybody can forge gets no verdict and no verifier, also as JSON", () => {
    assert.deepEqual(refusedUsesOf(safe), []);
    assert.deepEqual(refusedUsesOf(first), ALL);
    assert.match(zkp("zkey", "verify", r1cs, powers, first).stderr, /--allow-first-key/);
    assert.ok(!("anyone_can_forge_proofs" in readJson("key.json")));
    zkpOk("zkey", "beacon", first, zkey, "5eed", "10");
    assert.deepEqual(refusedUsesOf(zkey), ALL);
    assert.equal(readJson("key.json").anyone_can_forge_proofs, true);
    zkpOk("zkey", "export", "json", zkey, file("whole.json"));
    assert.ok(isRefused("groth16", "verify", ...["whole.json", "public.json", "proof.json"].map(file)));
    assert.equal(reportOf("zkey", "export", "bellman", zkey, file("output")).error.reason, "unsafe_key");
    zkpOk("powersoftau", "new", "bn128", "6", file("none.ptau"));
    for (const system of ["plonk", "fflonk"]) {
      zkpOk(system, "setup", r1cs, file("none.ptau"), zkey);
      assert.deepEqual(refusedUsesOf(zkey, system), ["verdict", "contract", "audit"]);
    }
  });

  await check("a development key gets verdicts, but no verifier, also as JSON", () => {
    zkpOk("groth16", "setup", r1cs, zkey);
    assert.deepEqual(refusedUsesOf(zkey), ALL.slice(1));
    for (const name of ["arkworks/own.vk", "arkworks/own.arkzkey"]) {
      assert.ok(isRefused("zkey", "export", "solidityverifier", testdata(name), file("output")));
      assert.ok(kindsOf(reportOf("audit", testdata(name))).includes("development"));
    }
  });

  await check("powers with only a beacon get no verdict, and no key that would hide this", () => {
    const weak = file("weak.ptau");
    zkpOk("powersoftau", "beacon", file("none.ptau"), weak, "5eed", "10");
    zkpOk("powersoftau", "prepare", "phase2", weak, weak);
    assert.deepEqual([isRefused("powersoftau", "verify", weak), isRefused("powersoftau", "verify", powers)], [true, false]);
    for (const system of ["groth16", "plonk", "fflonk"]) assert.ok(isRefused(system, "setup", r1cs, weak, file("output")));
  });

  await check("a setup searches the powers as far as their verification does", async () => {
    const [curve, weak] = [await snarkjs.curves.getCurveFromName("bn128"), saved("guessed.ptau", readFileSync(file("none.ptau")))];
    await contributeWeakly(curve, weak, [[1000, 1001, 1003].map((secret) => curve.Fr.e(secret))]);
    zkpOk("powersoftau", "beacon", weak, weak, "5eed", "10");
    zkpOk("powersoftau", "prepare", "phase2", weak, weak);
    for (const system of ["groth16", "plonk", "fflonk"]) {
      assert.equal(reportOf(system, "setup", r1cs, weak, file("output")).error?.reason, "unsafe_key", system);
    }
  });

  await check("verify takes any spelling of a signal, and with --strict only one", () => {
    zkpOk("groth16", "prove", safe, wtns, file("proof.json"), file("public.json"));
    const [signal] = readJson("public.json");
    const status = (signals, ...options) =>
      zkp("groth16", "verify", ...options, testdata("verification_key.json"), saved("spelled.json", signals), file("proof.json")).status;
    assert.equal(status([signal], "--strict"), 0);
    for (const other of [`0${signal}`, `0x${BigInt(signal).toString(16)}`, ` ${signal}`, `+${signal}`, Number(signal)]) {
      assert.deepEqual([status([other]), status([other], "--strict")], [0, 1], other);
    }
  });

  await check("each setup names a free output, and a failed assertion names the debugger", () => {
    const source = "pragma circom 2.0.0; template T() { signal input a; signal output b; a * a === a; b <-- a; } component main = T();";
    compileText("loose", source);
    for (const [system, ...ptau] of [["groth16"], ["groth16", powers], ["plonk", file("none.ptau")]]) {
      assert.match(zkp(system, "setup", file("loose.r1cs"), ...ptau, zkey).stderr, /no constraint uses these outputs.*: 1\./);
      assert.doesNotMatch(zkp(system, "setup", r1cs, ...ptau, file("sound.zkey")).stderr, /no constraint/);
    }
    const [inputs, wasm] = [saved("two.json", { a: 2 }), file("loose_js/loose.wasm")];
    assert.match(zkp("plonk", "fullprove", inputs, wasm, zkey, file("p.json"), file("s.json")).stderr, /Assert Failed.*zkp wtns debug/s);
    assert.match(zkp("wtns", "calculate", wasm, inputs, file("w.wtns")).stderr, /Assert Failed.*zkp wtns debug/s);
  });
}
