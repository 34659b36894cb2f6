#include "prover/systems/proof_verifier.h"

#include <algorithm>

namespace zkp::prover::systems {

base::Result<statement::JsonProof> ProofVerifier::verify(const statement::JsonProof& texts) const {
  constexpr std::size_t kMaxProofBytes = 16 << 10;
  constexpr std::size_t kMaxSignalBytes = 96;  // A signal has 77 digits, and punctuation.
  const auto max_signals = std::max<std::size_t>(statement::kMaxPublicSignals, public_count());
  if (texts.proof_json.size() > kMaxProofBytes ||
      texts.public_signals_json.size() > max_signals * kMaxSignalBytes) {
    return base::Error{base::ErrorCode::invalid_argument, "it is larger than any proof"}.with(
        base::Reason::malformed, base::Subject::proof);
  }
  Outcome outcome = check(texts);
  if (outcome.result.ok() || outcome.result.error().reason == base::Reason::invalid_proof) {
    return std::move(outcome.result);
  }
  base::Error error = std::move(outcome.result).error();
  const std::string pointer =
      outcome.verdict == ProofVerdict::bad_signals ? "/public_signals" : "/proof";
  for (base::ErrorDetail& detail : error.details) detail.pointer = pointer + detail.pointer;
  if (error.details.empty()) error.details = {{pointer, error.message}};
  return error;
}

ProofVerifier::Outcome ProofVerifier::refusal(const std::string& reason, bool is_on_curve,
                                              std::size_t signal_count) const {
  return {!is_on_curve                     ? ProofVerdict::bad_proof
          : signal_count != public_count() ? ProofVerdict::wrong_count
                                           : ProofVerdict::invalid,
          base::Error{base::ErrorCode::failed_precondition, reason}.with(
              base::Reason::invalid_proof, base::Subject::proof)};
}

}  // namespace zkp::prover::systems
