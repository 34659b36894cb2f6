import { verify, X509Certificate } from "node:crypto";
import { isDeepStrictEqual } from "node:util";

import { ZkpError } from "../base/errors.js";
import type { Platform } from "../base/platform.js";

const wrong = (why: string, cause?: unknown) => new ZkpError("wrong_receipt", why, { cause });

function decode(part: string): Buffer {
  const bytes = Buffer.from(part, "base64url");
  if (bytes.toString("base64url") !== part) throw new Error("this is not base64url");
  return bytes;
}

const isValidAt = (certificate: X509Certificate, time: number) =>
  Date.parse(certificate.validFrom) <= time && time <= Date.parse(certificate.validTo);

// The certificate of a worker names it as zkp://worker/ID. An ID with * at its end stands for all that begin so.
function isFor(certificate: X509Certificate, worker: string): boolean {
  const id = /^URI:zkp:\/\/worker\/([\w.*-]+)$/.exec(certificate.subjectAltName ?? "")?.[1];
  return id !== undefined && (id.endsWith("*") ? worker.startsWith(id.slice(0, -1)) : worker === id);
}

// A receipt is a JSON Web Signature (RFC 7515) with EdDSA. Its header has the certificate of the worker's key.
function read(receipt: string) {
  try {
    const parts = receipt.split(".");
    const [header, payload, signature] = parts.map(decode);
    const { alg, x5c, format = 2 } = JSON.parse(header.toString());
    if (format > 2) throw wrong(`the receipt has format ${format}, and this package knows formats up to 2`);
    const stated = JSON.parse(payload.toString());
    if (parts.length !== 3 || typeof stated.worker !== "string") throw new Error("parts are missing");
    const certificate = new X509Certificate(Buffer.from(x5c[0], "base64"));
    const isSigned =
      alg === "EdDSA" &&
      certificate.publicKey.asymmetricKeyType === "ed25519" &&
      verify(null, Buffer.from(parts.slice(0, 2).join(".")), certificate.publicKey, signature);
    return { isSigned, certificate, stated };
  } catch (cause) {
    throw cause instanceof ZkpError ? cause : wrong("this is no receipt", cause);
  }
}

export const verifyReceipt: Platform["verifyReceipt"] = (result, ca) => {
  const { proof, publicSignals, receipt, circuit, taskId } = result;
  if (!receipt) throw wrong("there is no receipt: the network signs none, or hides the times of this task from this API key");
  const { isSigned, certificate, stated } = read(receipt);
  if (!isSigned) throw wrong("the signature is wrong");
  const signedAt = Date.parse(stated.finished_at);
  const trusted = (ca.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []).map(
    (pem) => new X509Certificate(pem),
  );
  const isTrusted = trusted.some(
    (issuer) =>
      issuer.ca &&
      isValidAt(issuer, signedAt) &&
      certificate.checkIssued(issuer) &&
      certificate.verify(issuer.publicKey),
  );
  if (!isTrusted) throw wrong("the worker's certificate was not signed by this CA");
  if (!isValidAt(certificate, signedAt)) throw wrong("the worker's certificate was not valid when it signed");
  if (!isFor(certificate, stated.worker)) throw wrong(`this is not the certificate of ${stated.worker}`);
  // Copied, because test runners such as Jest have an Object of their own for the application.
  if (!isDeepStrictEqual([stated.proof, stated.public_signals], JSON.parse(JSON.stringify([proof, publicSignals])))) {
    throw wrong("the receipt is for another proof");
  }
  if (stated.circuit !== circuit) throw wrong("the receipt is for another circuit");
  if (stated.task !== taskId) throw wrong("the receipt is for another task");
  return stated;
};
