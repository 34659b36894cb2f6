// Files and proofs, in both directions.
import { strict as assert } from "node:assert";
import * as snarkjs from "snarkjs";
import { check, file, readJson, saved, withKey, zkp, zkpWithKernels } from "./tools.mjs";

const verifies = (key, signals, proof) => snarkjs.groth16.verify(key, signals, proof);

function zkpVerifies(key, signals, proof) {
  const args = [saved("vk.json", key), saved("s.json", signals), saved("p.json", proof)];
  const result = zkp("groth16", "verify", ...args);
  assert.ok(result.status === 0 || result.status === 1, `status ${result.status}: ${result.stderr}`);
  return result.status === 0;
}

// Every text of a decimal number in `value`, with a function that replaces it in a copy.
function* numbersIn(value, replace = (changed) => changed) {
  if (typeof value === "string") {
    if (/^\d+$/.test(value)) yield { text: value, replace };
    return;
  }
  for (const [index, part] of Object.entries(value)) {
    const put = (changed) => {
      const copy = structuredClone(value);
      copy[index] = changed;
      return replace(copy);
    };
    yield* numbersIn(part, put);
  }
}

// The number with another digit at `position`.
function changeDigit(text, position) {
  const digit = (Number(text[position]) + 1) % 10;
  return text.slice(0, position) + digit + text.slice(position + 1);
}

// `statementWith` returns the key, the signals and the proof, of which one is the changed value.
async function checkChangedDigits(name, value, statementWith) {
  let count = 0;
  for (const { text, replace } of numbersIn(value)) {
    // The last digit, and every tenth before it. A limb has 19 digits, so each limb changes.
    for (let position = text.length - 1; position >= 0; position -= 10) {
      const changed = changeDigit(text, position);
      if (BigInt(changed) === BigInt(text)) continue;
      const statement = statementWith(replace(changed));
      assert.ok(!zkpVerifies(...statement), `zkp accepts ${name} with ${text} as ${changed}`);
      assert.ok(!(await verifies(...statement).catch(() => false)), `snarkjs accepts ${name} with ${text} as ${changed}`);
      count += 1;
    }
  }
  assert.ok(count > 0);
}

export async function checkFiles({ verificationKey, proof, publicSignals }) {
  await check("zkp verifies snarkjs' proof", () => {
    assert.ok(zkpVerifies(verificationKey, publicSignals, proof));
  });
  for (const kernels of ["portable", "adx", "avx2fma", "avx512f", "avx512ifma"]) {
    const files = ["circuit.zkey", "circuit.wtns", `${kernels}.json`, `${kernels}-public.json`].map(file);
    if (!zkpWithKernels(kernels, "groth16", "prove", ...files)) {
      console.log(`skipped: this CPU lacks what ${kernels} needs`);
      continue;
    }
    await check(`snarkjs verifies zkp's proof by ${kernels}, with circom's witness and a ceremony's key`, async () => {
      assert.deepEqual(readJson(`${kernels}-public.json`), publicSignals);
      assert.ok(await verifies(verificationKey, readJson(`${kernels}-public.json`), readJson(`${kernels}.json`)));
    });
  }
  await check("a changed digit in any number of the proof is refused by both", () =>
    checkChangedDigits("the proof", proof, (changed) => [verificationKey, publicSignals, changed]));
  await check("a changed digit in any number of the public signals is refused by both", () =>
    checkChangedDigits("the signals", publicSignals, (changed) => [verificationKey, changed, proof]));

  await check("a development key of zkp's works in snarkjs groth16 prove, and both verify", async () => {
    const { zkey } = withKey({ r1cs: file("circuit.r1cs"), zkey: file("development.zkey") });
    const made = await snarkjs.groth16.prove(zkey, file("circuit.wtns"));
    const vk = await snarkjs.zKey.exportVerificationKey(zkey);
    assert.ok(await verifies(vk, made.publicSignals, made.proof));
    assert.ok(zkpVerifies(vk, made.publicSignals, made.proof));
  });
}
