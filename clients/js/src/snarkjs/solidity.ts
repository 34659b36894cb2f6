// Contracts that verify proofs, and the arguments of their `verifyProof`, character for character as snarkjs writes them.
import { ZkpError, needsOtherCurve } from "../base/errors.js";
import type { System } from "../base/systems.js";
import type { FflonkProof, Groth16Proof, InputFile, Logger, PlonkProof, PublicSignals, Untyped } from "../base/types.js";
import { namesBn254 } from "../formats/field.js";
import { exportKey } from "../formats/zkey.js";
import { flawsOfVerificationKey, warnOfKey, warnOfUnjudgedKey } from "../provers/flaws.js";
import { withDecimals } from "../provers/verify.js";
import { Fr } from "./curve/montgomery.js";
import { toAffine } from "./jacobian.js";

const word = (number: string): string => `0x${BigInt(number).toString(16).padStart(64, "0")}`;
const quoted = (number: string): string => `"${word(number)}"`;
const xy = (point: string[]): string[] => toAffine(point).slice(0, 2);
const listOf = ([first, ...rest]: string[]): string => `[${first}, ${rest.join(",")}]`;

export async function groth16CallData(proof: Groth16Proof, pub: PublicSignals): Promise<string> {
  const [x, y] = toAffine(proof.pi_b).map(([real, imaginary]) => [imaginary, real]);
  const [a, bx, by, c] = [xy(proof.pi_a), x, y, xy(proof.pi_c)].map((pair) => listOf(pair.map(quoted)));
  return `${a},[${bx},${by}],${c},[${pub.map(quoted)}]`;
}

export async function plonkCallData(proof: PlonkProof, pub: PublicSignals): Promise<string> {
  const { A, B, C, Z, T1, T2, T3, Wxi, Wxiw, eval_a, eval_b, eval_c, eval_s1, eval_s2, eval_zw } = proof;
  const points = [A, B, C, Z, T1, T2, T3, Wxi, Wxiw].flatMap(xy);
  return `${listOf([...points, eval_a, eval_b, eval_c, eval_s1, eval_s2, eval_zw].map(quoted))}[${pub.map(quoted)}]`;
}

/** Here the public signals come first. */
export async function fflonkCallData(pub: PublicSignals, proof: FflonkProof): Promise<string> {
  const { C1, C2, W1, W2 } = proof.polynomials;
  const { ql, qr, qm, qo, qc, s1, s2, s3, a, b, c, z, zw, t1w, t2w, inv } = proof.evaluations;
  const evaluations = [ql, qr, qm, qo, qc, s1, s2, s3, a, b, c, z, zw, t1w, t2w, inv];
  return `${listOf([...[C1, C2, W1, W2].flatMap(xy), ...evaluations].map(word))},[${pub.map(word)}]`;
}

/** Texts in EJS, which get the fields of the verification key. They run as code. */
export interface Templates {
  groth16?: string;
  plonk?: string;
  fflonk?: string;
}

// Templates for FFLONK also get powers of the roots of unity: w4_3 is w4^3.
function powersOfRoots(key: Untyped): Record<string, string> {
  if (!namesBn254(key.curve ?? "bn128")) throw needsOtherCurve(`a contract for FFLONK on ${key.curve}`, "zkey");
  const powers: Record<string, string> = {};
  for (const order of [3, 4, 8]) {
    for (let i = 1; i < order; ++i) powers[`w${order}_${i}`] = Fr.toString(Fr.exp(Fr.e(key[`w${order}`]), i));
  }
  return powers;
}

async function render(vk: Untyped, flaws: string[], templates: Templates, logger?: Logger | null): Promise<string> {
  const template = templates?.[vk.protocol as System];
  if (typeof template !== "string") {
    const file = `templates/verifier_${vk.protocol}.sol.ejs`;
    throw new ZkpError(
      "invalid_argument",
      `want a text in templates.${vk.protocol}, such as that of this package's ${file}`,
    );
  }
  const fields = vk.protocol === "fflonk" ? { ...vk, ...powersOfRoots(vk) } : vk;
  logger?.debug?.(`zkp-network: rendering the contract for ${vk.protocol}`);
  const { default: ejs } = await import("ejs");
  return flaws.map((flaw) => `// WARNING: ${flaw}.\n`).join("") + ejs.render(template, fields, { async: false });
}

export async function renderVerifier(vk: Untyped, templates: Templates, logger?: Logger | null): Promise<string> {
  const flaws = await flawsOfVerificationKey(withDecimals(vk));
  if (flaws) warnOfKey(flaws, logger);
  else warnOfUnjudgedKey(logger);
  return render(vk, flaws ?? [], templates, logger);
}

export async function exportSolidityVerifier(
  zKeyName: InputFile,
  templates: Templates,
  logger?: Logger | null,
): Promise<string> {
  const { key, flaws } = await exportKey(zKeyName, logger);
  return render(key, flaws, templates, logger);
}
