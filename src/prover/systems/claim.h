#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "prover/formats/json_values.h"
#include "statement/statement.h"

namespace zkp::prover {

// What a verifier is asked to believe.
template <class Proof>
struct Claim {
  Proof proof;
  std::vector<field::Fr> public_signals;
};

// For a key with `public_count` signals. Errors: the first kind of Verifier::verify().
template <class Proof, class ReadProof>
base::Result<Claim<Proof>> read_claim(const statement::Proof& texts, std::size_t public_count,
                                      const ReadProof& read_proof) {
  constexpr std::size_t kMaxProofBytes = 16 << 10;
  constexpr std::size_t kMaxSignalBytes = 96;  // 77 digits, and what JSON puts around them
  const std::size_t max_signals = std::max<std::size_t>(statement::kMaxPublicSignals, public_count);
  if (texts.proof_json.size() > kMaxProofBytes ||
      texts.public_signals_json.size() > max_signals * kMaxSignalBytes) {
    return base::Error{base::ErrorCode::invalid_argument, "it is larger than any proof"}.with(
        base::Reason::malformed, base::Subject::proof);
  }
  const auto in_member = [](const std::string& pointer, base::Error error) {
    for (base::ErrorDetail& detail : error.details) detail.pointer = pointer + detail.pointer;
    if (error.details.empty()) error.details = {{pointer, error.message}};
    return error;
  };
  auto proof = read_proof(texts.proof_json);
  if (!proof.ok()) return in_member("/proof", std::move(proof).error());
  auto signals = formats::read_public_json(texts.public_signals_json);
  if (!signals.ok()) return in_member("/public_signals", std::move(signals).error());
  return Claim<Proof>{*std::move(proof), *std::move(signals)};
}

}  // namespace zkp::prover
