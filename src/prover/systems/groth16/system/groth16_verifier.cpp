#include "prover/systems/groth16/system/groth16_verifier.h"

#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/solidity.h"

namespace zkp::prover::groth16 {
namespace {

using base::Error;
using base::ErrorCode;
using base::Result;
using field::Fr;

constexpr std::size_t kMostProofBytes = 16 << 10;
constexpr std::size_t kMostSignalBytes = 96;  // 77 digits, and what JSON puts around them

// Lets the error's pointers begin with the member that it was found in.
Error in_member(const std::string& pointer, Error error) {
  for (base::ErrorDetail& detail : error.details) detail.pointer = pointer + detail.pointer;
  if (error.details.empty()) error.details = {{pointer, error.message}};
  return error;
}

}  // namespace

Result<Groth16Verifier::Claim> Groth16Verifier::read(const statement::Proof& proof) const {
  const std::size_t most_signals =
      std::max<std::size_t>(statement::kMostPublicSignals, verifier_.key().public_count());
  if (proof.proof_json.size() > kMostProofBytes ||
      proof.public_signals_json.size() > most_signals * kMostSignalBytes) {
    return Error{ErrorCode::invalid_argument, "it is larger than any proof"};
  }
  auto points = read_proof_json(proof.proof_json);
  if (!points.ok()) return in_member("/proof", std::move(points).error());
  auto signals = read_public_json(proof.public_signals_json);
  if (!signals.ok()) return in_member("/public_signals", std::move(signals).error());
  return Claim{*std::move(points), *std::move(signals)};
}

Result<statement::Proof> Groth16Verifier::verify(const statement::Proof& proof) const {
  ZKP_TRY(const Claim claim, read(proof));
  const Verdict verdict = verifier_.verify(claim.public_signals, claim.proof);
  if (!verdict.valid) return Error{ErrorCode::failed_precondition, verdict.reason};
  return statement::Proof{.proof_json = write_proof_json(claim.proof),
                          .public_signals_json = write_public_json(claim.public_signals)};
}

std::string Groth16Verifier::solidity_contract() const {
  return write_solidity_verifier(verifier_.key());
}

}  // namespace zkp::prover::groth16
