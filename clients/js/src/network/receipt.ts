import type { Receipt, SignedProof } from "../base/connection.js";
import { platform } from "../base/platform.js";

/**
 * Checks that a worker of a network has made and signed this proof, and returns what it states. `ca` is the content of the
 * network's `ca.crt`, which must not come from where the receipt comes from. Only in Node.
 *
 * Rejects with the ZkpError `wrong_receipt`. A receipt does not replace groth16.verify().
 */
export async function verifyReceipt(proof: SignedProof, ca: string): Promise<Receipt> {
  return platform().verifyReceipt(proof, ca);
}
