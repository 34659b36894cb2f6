#include "prover/systems/groth16/blinding.h"

#include "base/secret.h"
#include "prover/math/field/secrets.h"
#include "prover/math/points/complete_point.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using CompleteG1 = math::CompletePoint<math::G1Params>;
using CompleteG2 = math::CompletePoint<math::G2Params>;

struct Blinded {
  CompleteG1 a;
  CompleteG2 b;
  CompleteG1 c;
};

// The blinded points are the proof, which is public. No copy of a factor stays on the stack.
Proof publish(base::FunctionRef<Blinded()> blind) {
  Proof proof;
  base::call_and_wipe_stack([&] {
    const auto [a, b, c] = blind();
    proof = {a.to_affine(), b.to_affine(), c.to_affine()};
  });
  return math::declassified(proof);
}

}  // namespace

Proof rerandomize(const Unblinded& proof, const G2Affine& delta, base::Random& random) {
  return publish([&]() -> Blinded {
    base::Secret<Fr> secret_u, secret_s(math::random_secret(random));
    const Fr& u = secret_u.reveal();
    const Fr& s = secret_s.reveal();
    // Everybody knows that the u of a proof is not 0.
    while (math::declassified(u.is_zero())) secret_u.reveal_mutable() = math::random_secret(random);
    const CompleteG1 a(proof.a);
    return {CompleteG1::sum_of({{a, math::constant_time_inverse(u)}}),
            CompleteG2::sum_of({{CompleteG2(proof.b), u}, {CompleteG2(delta), u * s}}),
            CompleteG1(proof.c) + CompleteG1::sum_of({{a, s}})};
  });
}

// The result is (A + r delta, B + s delta, C + s (A + r delta) + r B).
Proof blind(const Unblinded& proof, const math::G1& b1, const ProvingKeyHeader& key,
            const Blinding& blinding) {
  return publish([&]() -> Blinded {
    const auto& [r, s] = blinding;
    const CompleteG1 a = CompleteG1(proof.a) + CompleteG1(key.delta1) * r;
    const CompleteG2 b = CompleteG2(proof.b) + CompleteG2(key.verifying.delta2) * s;
    return {a, b, CompleteG1(proof.c) + a * s + CompleteG1(b1) * r};
  });
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
