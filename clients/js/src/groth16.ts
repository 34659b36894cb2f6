import { proversOf } from "./proving.js";
import { orSnarkjs } from "./snarkjs.js";
import { verifierOf } from "./verify.js";

export const { fullProve, prove } = proversOf("groth16");
export const { verify } = orSnarkjs("groth16", { verify: verifierOf("groth16") });
export { groth16CallData as exportSolidityCallData } from "./solidity.js";
