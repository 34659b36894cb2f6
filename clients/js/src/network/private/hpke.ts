import { chacha20poly1305 } from "@noble/ciphers/chacha.js";
import { x25519 } from "@noble/curves/ed25519.js";
import { expand, extract } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes, utf8ToBytes } from "@noble/hashes/utils.js";

// Hybrid public key encryption (RFC 9180) of one message: base mode with DHKEM(X25519, HKDF-SHA256), HKDF-SHA256 and
// ChaCha20-Poly1305. The names are those of the RFC.

const NOTHING = new Uint8Array();
// The package must load where there is no TextEncoder.
const bytesOfAscii = (text: string): Uint8Array => Uint8Array.from(text, (character) => character.charCodeAt(0));
const KEM = concatBytes(bytesOfAscii("KEM"), Uint8Array.of(0, 0x20));
const SUITE = concatBytes(bytesOfAscii("HPKE"), Uint8Array.of(0, 0x20, 0, 1, 0, 3));

function labeledExtract(suite: Uint8Array, salt: Uint8Array, label: string, ikm: Uint8Array): Uint8Array {
  return extract(sha256, concatBytes(utf8ToBytes("HPKE-v1"), suite, utf8ToBytes(label), ikm), salt);
}
function labeledExpand(suite: Uint8Array, prk: Uint8Array, label: string, info: Uint8Array, length: number) {
  const labeled = concatBytes(Uint8Array.of(0, length), utf8ToBytes("HPKE-v1"), suite, utf8ToBytes(label), info);
  return expand(sha256, prk, labeled, length);
}

export interface Sealed {
  /** The encapsulated key, which the recipient needs to decrypt. */
  enc: Uint8Array;
  /** With the tag at its end. */
  ciphertext: Uint8Array;
  /** 32 bytes that only the sender and the recipient of this message know. */
  exportSecret(context: string): Uint8Array;
}

/** Encrypts a message with a new key. Throws if no secret can be shared with this public key. */
export function seal(publicKey: Uint8Array, plain: Uint8Array, info: string, aad: Uint8Array): Sealed {
  const ephemeral = x25519.utils.randomSecretKey();
  const enc = x25519.getPublicKey(ephemeral);
  const dh = x25519.getSharedSecret(ephemeral, publicKey);
  const kemContext = concatBytes(enc, publicKey);
  const sharedSecret = labeledExpand(KEM, labeledExtract(KEM, NOTHING, "eae_prk", dh), "shared_secret", kemContext, 32);

  const context = concatBytes(
    Uint8Array.of(0), // base mode
    labeledExtract(SUITE, NOTHING, "psk_id_hash", NOTHING),
    labeledExtract(SUITE, NOTHING, "info_hash", utf8ToBytes(info)),
  );
  const secret = labeledExtract(SUITE, sharedSecret, "secret", NOTHING);
  const key = labeledExpand(SUITE, secret, "key", context, 32);
  const nonce = labeledExpand(SUITE, secret, "base_nonce", context, 12);
  const exporterSecret = labeledExpand(SUITE, secret, "exp", context, 32);
  return {
    enc,
    ciphertext: chacha20poly1305(key, nonce, aad).encrypt(plain),
    exportSecret: (context) => labeledExpand(SUITE, exporterSecret, "sec", utf8ToBytes(context), 32),
  };
}
