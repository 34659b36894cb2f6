#include "prover/systems/groth16/prove.h"

#include <fmt/format.h>

#include "prover/curve/msm.h"
#include "prover/systems/groth16/stopwatch.h"
#include "prover/systems/groth16/unblinded.h"

namespace zkp::prover::groth16 {
namespace {

using base::Error;
using base::ErrorCode;
using base::Secret;
using field::Uint256;

// Of a witness or a share.
base::Status check_values(const ProvingKeyHeader& key, const circuit::Witness& witness) {
  if (witness.size() != key.wire_count) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("witness: has {} values, want {}", witness.size(), key.wire_count)};
  }
  for (std::size_t wire = 0; wire < witness.size(); ++wire) {
    if (!field::less_than(witness.reveal()[wire], Fr::kModulus)) {
      return Error{
          ErrorCode::invalid_argument,
          fmt::format("witness: want a value below the field's modulus for wire {}", wire)};
    }
  }
  return {};
}

void assert_sizes(const ProvingKeyView& key) {
  ZKP_ASSERT(key.wire_count > key.public_count);
  ZKP_ASSERT(key.a.size() == key.wire_count && key.b1.size() == key.wire_count);
  ZKP_ASSERT(key.b2.size() == key.wire_count && key.h.size() == key.domain_size());
  ZKP_ASSERT(key.c.size() == key.wire_count - key.public_count - 1);
}

}  // namespace

base::Status check_witness(const ProvingKeyHeader& key, const circuit::Witness& witness) {
  ZKP_CHECK(check_values(key, witness));
  if (witness.reveal()[0] != Uint256{1, 0, 0, 0}) {
    return Error{ErrorCode::invalid_argument, "witness: want the value 1 for wire 0"};
  }
  return {};
}

// rerandomize() would not hide an A that is infinity, and could hide that B is outside of G2. Only
// somebody who knows the secrets of the key, or has forged it, can cause either.
base::Result<Proof> blinded(const Unblinded& proof, const ProvingKeyView& key,
                            const circuit::Witness& witness, const ProveOptions& options,
                            ProveTimings& timings) {
  if (options.fixed_blinding == nullptr && !proof.a.is_infinity() &&
      curve::is_in_subgroup(proof.b.to_affine())) {
    return rerandomize(proof, key.verifying.delta2, options.random);
  }
  const Secret<Blinding> blinding(
      options.fixed_blinding != nullptr
          ? *options.fixed_blinding
          : Blinding{Fr::random(options.random), Fr::random(options.random)});
  const Stopwatch stopwatch(timings.msm_b1);
  ZKP_TRY(const curve::G1 b1,
          curve::msm(key.b1, witness.reveal(), options.kernels, {.stop = options.stop}));
  return blind(proof, b1 + key.beta1, key, blinding.reveal());
}

base::Result<Proof> prove(const ProvingKeyView& key, const circuit::Witness& witness,
                          const ProveOptions& options, ProveTimings* timings) {
  assert_sizes(key);
  ZKP_CHECK(check_witness(key, witness));
  ProveTimings unwanted;
  ProveTimings& measured = timings != nullptr ? (*timings = {}) : unwanted;
  const Stopwatch stopwatch(measured.total);
  ZKP_TRY(const auto proof, unblinded_proof(key, witness, Values::witness, options, measured));
  return blinded(proof.reveal(), key, witness, options, measured);
}

base::Result<Secret<Proof>> prove_share(const ProvingKeyView& key, const circuit::Witness& share,
                                        const ProveOptions& options) {
  assert_sizes(key);
  ZKP_CHECK(check_values(key, share));
  ProveTimings unwanted;
  ZKP_TRY(const auto answer, unblinded_proof(key, share, Values::share, options, unwanted));
  const auto& [a, b, c] = answer.reveal();
  return Secret<Proof>({a.to_affine(), b.to_affine(), c.to_affine()});
}

base::Result<std::vector<Fr>> public_signals_of(const ProvingKeyHeader& key,
                                                const circuit::Witness& witness) {
  ZKP_CHECK(check_witness(key, witness));
  std::vector<Fr> signals;
  signals.reserve(key.public_count);
  for (const Uint256& value : witness.reveal().subspan(1, key.public_count)) {
    signals.push_back(Fr::from_standard(value));
  }
  return signals;
}

}  // namespace zkp::prover::groth16
