#include "apps/zkp/proof_verdict.h"

#include "cli/output/voice.h"

namespace zkp::apps {

using prover::ProofVerdict;

void say_verdict(std::string_view system, ProofVerdict verdict) {
  const bool is_groth16 = system == "groth16", is_fflonk = system == "fflonk";
  const auto refuse = [](const char* text) { say_as_snarkjs(stdout, {text}, EntryLevel::error); };
  if (!is_groth16) {
    say_as_snarkjs(stdout, {is_fflonk ? "FFLONK VERIFIER STARTED" : "PLONK VERIFIER STARTED"});
  }
  if (verdict == ProofVerdict::bad_signals) return refuse("Public inputs are not valid.");
  if (verdict == ProofVerdict::bad_proof) {
    return refuse(is_fflonk ? "Proof commitments are not valid"
                            : "Proof commitments are not valid.");
  }
  if (verdict == ProofVerdict::wrong_count && !is_groth16) {
    return refuse(is_fflonk ? "Number of public signals does not match with vk"
                            : "Invalid number of public inputs");
  }
  if (verdict == ProofVerdict::valid) {
    say_as_zkp(stdout, {"OK: the proof is valid"});
    say_as_snarkjs(stdout, {is_fflonk ? "PROOF VERIFIED SUCCESSFULLY" : "OK!"});
  } else if (is_groth16) {
    refuse("Invalid proof");
  } else {
    say_as_snarkjs(stdout, {"Invalid Proof"}, EntryLevel::warn);
  }
  if (is_fflonk) say_as_snarkjs(stdout, {"FFLONK VERIFIER FINISHED"});
}

}  // namespace zkp::apps
