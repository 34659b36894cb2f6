#include "prover/systems/groth16/system/groth16_verifier.h"

#include "prover/systems/claim.h"
#include "prover/systems/groth16/formats/json.h"

namespace zkp::prover::groth16 {

using base::Error;
using base::ErrorCode;
using base::Result;

Result<statement::Proof> Groth16Verifier::verify(const statement::Proof& proof) const {
  ZKP_TRY(const auto claim,
          read_claim<Proof>(proof, verifier_.key().public_count(), read_proof_json));
  const Verdict verdict = verifier_.verify(claim.public_signals, claim.proof);
  if (!verdict.valid)
    return Error{ErrorCode::failed_precondition, verdict.reason}.with(base::Reason::invalid_proof,
                                                                      base::Subject::proof);
  return statement::Proof{.proof_json = write_proof_json(claim.proof),
                          .public_signals_json = write_public_json(claim.public_signals)};
}

}  // namespace zkp::prover::groth16
