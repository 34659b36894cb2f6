#include "prover/systems/groth16/prove.h"

#include <fmt/format.h>

#include "base/secret.h"
#include "prover/math/field/secrets.h"
#include "prover/math/msm/runners/thread_runner.h"
#include "prover/math/msm/uniform/uniform_msm.h"
#include "prover/systems/groth16/proof_sums.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

using math::G1Params;
using math::G2Params;
using math::Uint256;

namespace {

base::Result<math::G1> sum_of_b_in_g1(const ProofSums& sums, std::span<const Uint256> wires) {
  const Job& job = sums.job;
  if (sums.key.b1.size() == 0)
    return math::G1::infinity();  // The proof is then refused as invalid.
  if (!sums.is_uniform) return math::msm(sums.key.b1, wires, job.kernels, {.stop = job.stop});
  ZKP_TRY(const auto plan, math::UniformMsm<G1Params>::plan(sums.key.b1, job));
  const auto seed = math::draw_mask_seed(job.random);
  const auto scalar_of = [wires](std::size_t i) -> const Uint256& { return wires[i]; };
  math::G1 sum = math::G1::infinity();
  ZKP_CHECK(math::ThreadMsmRunner(job).add(plan.masked_terms(sum, scalar_of, seed.reveal())));
  ZKP_CHECK(plan.add_rest(sum, scalar_of, seed.reveal(), job));
  return sum;
}

}  // namespace

// The comments use the paper's notation: a_i is the value of wire i, and u_i, v_i and w_i are the
// polynomials of that wire in the matrices A, B and C. The key has them, evaluated at the secret x,
// as points.
base::Status begin_proof(ProofSums& sums, const circom::Witness& values, Values kind) {
  const ProvingKeyView& key = sums.key;
  ZKP_CHECK(check_values(key, values, kind));
  const std::span<const Uint256> wires = values.reveal();
  Unblinded& proof = sums.points.reveal_mutable();

  // A = alpha + sum of a_i u_i(x), in G1.
  const auto add_a = [&] {
    proof.a = math::G1::from_affine(key.verifying.alpha1);
    return sums.add<G1Params>(ProofPhase::a, {proof.a, key.a, wires});
  };
  // B = beta + sum of a_i v_i(x), in G2.
  const auto add_b = [&] {
    proof.b = math::G2::from_affine(key.verifying.beta2);
    return sums.add<G2Params>(ProofPhase::b, {proof.b, key.b2, wires});
  };
  // C = (sum of a_i (beta u_i(x) + alpha v_i(x) + w_i(x)) + h(x) t(x)) / delta, in G1. The sum is
  // over the private wires, t vanishes on the domain, and h is the quotient of the constraints by t.
  const auto add_c = [&]() -> base::Status {
    proof.c = math::G1::infinity();
    ZKP_CHECK(
        sums.add<G1Params>(ProofPhase::c, {proof.c, key.c, wires.subspan(key.public_count + 1)}));
    ZKP_TRY(RowValues rows, sums.rows({wires, wires}));
    ZKP_TRY(const auto h, sums.quotient(std::move(rows), Quotient::coset));
    return sums.add<G1Params>(
        ProofPhase::h,
        {.sum = proof.c, .points = key.h, .scalars = h->quotient(), .scalars_owner = h});
  };
  return sums.run(add_a, add_b, add_c);
}

// The paper's blinding needs B in G1 too, which takes another MSM. Rerandomizing gives the same
// distribution without it. But it would not hide an A that is infinity, and it could conceal that A or B
// is outside its group. Only somebody who knows the key's secrets, or has forged it, can cause either.
base::Result<Proof> finish_proof(ProofSums& sums, const circom::Witness& witness,
                                 const Blinding* fixed) {
  const ProvingKeyView& key = sums.key;
  const Job& job = sums.job;
  const Unblinded& proof = sums.points.reveal();
  if (fixed == nullptr && !proof.a.is_infinity() && math::is_in_subgroup(proof.a.to_affine()) &&
      math::is_in_subgroup(proof.b.to_affine())) {
    return rerandomize(proof, key.verifying.delta2, job.random);
  }
  base::Secret<Blinding> blinding;
  base::call_and_wipe_stack([&] {
    blinding.reveal_mutable() = fixed != nullptr ? *fixed
                                                 : Blinding{math::random_secret(job.random),
                                                            math::random_secret(job.random)};
  });
  ZKP_TRY(const math::G1 b1, sum_of_b_in_g1(sums, witness.reveal()));
  return blind(proof, b1 + key.beta1, key, blinding.reveal());
}

base::Status check_values(const ProvingKeyHeader& key, const circom::Witness& values, Values kind) {
  const auto malformed = [](const std::string& text) {
    return base::Error{base::ErrorCode::invalid_argument, "witness: " + text,
                       base::Reason::malformed, base::Subject::wtns};
  };
  if (values.size() != key.wire_count) {
    return malformed(fmt::format("has {} values, want {}", values.size(), key.wire_count));
  }
  for (std::size_t wire = 0; wire < values.size(); ++wire) {
    if (!math::less_than(values.reveal()[wire], Fr::kModulus)) {
      return malformed(fmt::format("want a value below the field's modulus for wire {}", wire));
    }
  }
  if (kind == Values::witness && values.reveal()[0] != Uint256{1}) {
    return malformed("want the value 1 for wire 0");
  }
  return {};
}

base::Result<std::vector<Fr>> public_signals_of(const ProvingKeyHeader& key,
                                                const circom::Witness& witness) {
  ZKP_CHECK(check_values(key, witness, Values::witness));
  std::vector<Fr> signals;
  signals.reserve(key.public_count);
  for (const Uint256& value : witness.reveal().subspan(1, key.public_count)) {
    signals.push_back(Fr::from_standard(value));
  }
  return signals;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
