import { bn254 } from "@noble/curves/bn254.js";

import { g1, g2, type G1Point, type G2Point } from "../bn254.js";
import { fromWords } from "../field.js";
import type { Groth16Proof, VerificationKey } from "../types.js";
import { randomNumbers } from "./shares.js";

/** What the ordinary prover makes of a share, without blinding. */
interface Answer {
  A: G1Point;
  B: G2Point;
  C: G1Point;
}

/** Reads 8 coordinates of 32 bytes. Throws unless all points are in their groups, and none is at infinity. */
function readAnswer(bytes: Uint8Array): Answer {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const coordinates = Array.from({ length: 8 }, (_, i) =>
    String(fromWords(8, (word) => view.getUint32(32 * i + 4 * word, true))),
  );
  const [ax, ay, bx0, bx1, by0, by1, cx, cy] = coordinates;
  const answer = {
    A: g1([ax, ay]),
    B: g2([
      [bx0, bx1],
      [by0, by1],
    ]),
    C: g1([cx, cy]),
  };
  if (Object.values(answer).some((point) => point.is0())) throw new RangeError("a point is at infinity");
  return answer;
}

interface Point<Self> {
  add(other: Self): Self;
  subtract(other: Self): Self;
  double(): Self;
  equals(other: Self): boolean;
}

// The value at 0 of the polynomial of degree 2 that has these values at 1, 2 and 3: 3 P_1 - 3 P_2 + P_3.
function atZero<P extends Point<P>>([P1, P2, P3]: P[]): P {
  const difference = P1.subtract(P2);
  return difference.double().add(difference).add(P3);
}

function areOnLine<P extends Point<P>>([P1, P2, P3]: P[]): boolean {
  return P1.add(P3).equals(P2.double());
}

const decimals = ({ c0, c1 }: { c0: bigint; c1: bigint }) => [String(c0), String(c1)];

/**
 * Makes a proof of the decrypted answers of operators 1, 2 and 3. Throws if they are wrong in a way that can be seen here.
 * The proof must be verified, too.
 */
export function combine(decrypted: Uint8Array[], key: VerificationKey): Groth16Proof {
  const answers = decrypted.map(readAnswer);
  const [As, Bs, Cs] = [answers.map(({ A }) => A), answers.map(({ B }) => B), answers.map(({ C }) => C)];
  // Without this check, an operator could test a guess of the witness: whether the client accepts would depend on it.
  if (!areOnLine(As) || !areOnLine(Bs)) throw new Error("not on a line");
  const [A, B, C] = [atZero(As), atZero(Bs), atZero(Cs)];
  if (A.is0() || B.is0()) throw new Error("at infinity");

  // New random numbers, so that no operator can recognise the proof. multiply() throws if one is 0.
  const random = randomNumbers(2);
  const [u, s] = [0, 8].map((at) => fromWords(8, (word) => random[at + word]));
  const a = A.multiply(bn254.fields.Fr.inv(u)).toAffine();
  const b = B.add(g2(key.vk_delta_2).multiply(s)).multiply(u).toAffine();
  const c = C.add(A.multiply(s)).toAffine();
  return {
    pi_a: [String(a.x), String(a.y), "1"],
    pi_b: [decimals(b.x), decimals(b.y), ["1", "0"]],
    pi_c: [String(c.x), String(c.y), "1"],
    protocol: "groth16",
    curve: "bn128",
  };
}
