// Circuits for the tests of all proof systems, and what zkp makes of them: keys, proofs, contracts and calldata.
import { existsSync, readFileSync } from "node:fs";
import { R } from "../harness/files.mjs";
import { circuitPath, compileText, file, readJson, saved, zkpOk } from "./tools.mjs";

// Different numbers, from 0 to the largest.
const numbers = (count) => Array.from({ length: count }, (_, i) => String((R - BigInt(i) ** 31n) % R));

// A circuit is { name, source, inputs }, and may have the `prime` of another curve.
export const fromFile = (name, inputs) => ({ name, source: readFileSync(circuitPath(name), "utf8"), inputs });
const shape = (name, main, inputs) => ({ name, source: `${fromFile("shapes").source}component main ${main};\n`, inputs });

export const signals = (count) =>
  shape(`signals_${count}`, `{public [given]} = Signals(${count})`, { x: 3, given: ["9", ...numbers(count)].slice(0, count) });
export const sums = (length) => shape(`sums_${length}`, `= Sums(${length})`, { unused: 1, x: numbers(length) });
export const rounds = (count) => shape(`rounds_${count}`, `= Rounds(${count})`, { x: [1, 2] });

// The path of prepared powers of tau. They are made once.
export function powersOfTau(power, curve = "bn128") {
  const [fresh, contributed, prepared] = ["fresh", "contributed", "prepared"].map((step) => file(`${step}_${curve}_${power}.ptau`));
  if (!existsSync(prepared)) {
    zkpOk("powersoftau", "new", curve, String(power), fresh);
    zkpOk("powersoftau", "contribute", fresh, contributed, "-e=some text");
    zkpOk("powersoftau", "prepare", "phase2", contributed, prepared);
  }
  return prepared;
}

// The paths of the circuit's constraints and witness. They are made once.
function compiled({ name, source, inputs, prime = "bn128" }) {
  const path = (suffix) => file(`shape_${name}${suffix}`);
  if (!existsSync(path(".wtns"))) {
    const { wasm } = compileText(`shape_${name}`, source, "--prime", prime);
    zkpOk("wtns", "calculate", wasm, saved(`shape_${name}.json`, inputs), path(".wtns"));
  }
  return { r1cs: path(".r1cs"), wtns: path(".wtns"), wasm: path(`_js/shape_${name}.wasm`), inputs: path(".json") };
}

// Lets zkp make a key and a proof. `paths` has the files, and the other members their contents.
export function proven(protocol, circuit, ptau) {
  const name = (suffix) => `${protocol}_${circuit.name}${suffix}`;
  const paths = {
    ...compiled(circuit),
    ptau,
    zkey: file(name(".zkey")),
    key: file(name("_key.json")),
    proof: file(name("_proof.json")),
    signals: file(name("_public.json")),
    contract: file(name(".sol")),
  };
  zkpOk(protocol, "setup", paths.r1cs, ptau, paths.zkey);
  zkpOk("zkey", "export", "verificationkey", paths.zkey, paths.key);
  zkpOk("zkey", "export", "solidityverifier", paths.zkey, paths.contract, "--allow-insecure-setup");
  zkpOk(protocol, "prove", paths.zkey, paths.wtns, paths.proof, paths.signals);
  return {
    protocol,
    title: `${protocol}, ${circuit.name}`,
    paths,
    key: readJson(name("_key.json")),
    proof: readJson(name("_proof.json")),
    signals: readJson(name("_public.json")),
    contract: readFileSync(paths.contract, "utf8"),
    calldata: zkpOk("zkey", "export", "soliditycalldata", paths.signals, paths.proof),
  };
}
