import { chacha20poly1305 } from "@noble/ciphers/chacha.js";
import { expand, extract } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from "@noble/hashes/utils.js";

import { seal } from "./hpke.js";

const NONCE_BYTES = 32;

/** A share that one operator can decrypt, once, and what decrypts its answer. */
export interface SealedShare {
  /** 16 random bytes in hexadecimal digits. Only this operator sees them. */
  attempt: string;
  bytes: Uint8Array;
  /** Throws if this operator did not encrypt the answer for this share. */
  open(answer: Uint8Array): Uint8Array;
}

/** `zkey` is the SHA-256 of the proving key. `expires` is in seconds since 1970. */
export function sealShare(share: Uint8Array, inputsKey: Uint8Array, zkey: string, expires: number): SealedShare {
  const attempt = crypto.getRandomValues(new Uint8Array(16));
  const header = new Uint8Array(24);
  header.set(attempt);
  new DataView(header.buffer).setBigUint64(16, BigInt(expires));
  const aad = concatBytes(header, hexToBytes(zkey));
  const { enc, ciphertext, exportSecret } = seal(inputsKey, share, "zkp-network share", aad);
  const keyId = sha256(inputsKey).subarray(0, 8);
  return {
    attempt: bytesToHex(attempt),
    bytes: concatBytes(keyId, header, enc, ciphertext),
    // RFC 9458, section 4.4. The operator chooses a new nonce for each answer.
    open(answer) {
      const salt = concatBytes(enc, answer.subarray(0, NONCE_BYTES));
      const prk = extract(sha256, exportSecret("zkp-network answer"), salt);
      const key = expand(sha256, prk, utf8ToBytes("key"), 32);
      const nonce = expand(sha256, prk, utf8ToBytes("nonce"), 12);
      return chacha20poly1305(key, nonce).decrypt(answer.subarray(NONCE_BYTES));
    },
  };
}
