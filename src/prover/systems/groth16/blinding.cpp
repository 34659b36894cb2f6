#include "prover/systems/groth16/blinding.h"

#include "base/secret.h"
#include "prover/parallel/loops.h"

namespace zkp::prover::groth16 {

Proof rerandomize(const Unblinded& proof, const G2Affine& delta, base::Random& random) {
  base::Secret<Fr> u, s(Fr::random(random));
  while (u.reveal().is_zero()) u.reveal_mutable() = Fr::random(random);
  const curve::G2 shifted_b = proof.b + curve::G2::from_affine(delta) * s.reveal();
  return {(proof.a * u.reveal().inverse()).to_affine(), (shifted_b * u.reveal()).to_affine(),
          (proof.c + proof.a * s.reveal()).to_affine()};
}

// A + r delta, B + s delta, and C + s (A + r delta) + r B.
Proof blind(const Unblinded& proof, const curve::G1& b1, const ProvingKeyHeader& key,
            const Blinding& blinding) {
  const auto& [r, s] = blinding;
  const curve::G1 a = proof.a + curve::G1::from_affine(key.delta1) * r;
  const curve::G2 b = proof.b + curve::G2::from_affine(key.verifying.delta2) * s;
  return {a.to_affine(), b.to_affine(), (proof.c + a * s + b1 * r).to_affine()};
}

}  // namespace zkp::prover::groth16
