#include "prover/systems/groth16/system/groth16_key.h"

#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/private_proving/encoding.h"
#include "prover/systems/groth16/prove.h"

namespace zkp::prover::groth16 {
namespace {

ProveOptions options_of(const Job& job) {
  return {.kernels = job.kernels, .random = job.random, .stop = job.stop, .progress = job.progress};
}

}  // namespace

std::uint64_t Groth16Key::memory_bytes() const {
  const std::size_t copied = key_.sorted_terms ? key_.terms.bytes().size() : 0;
  return file_bytes_ + copied + sizeof(*this);
}

std::string Groth16Key::verification_key_json() const {
  return write_verification_key_json(key_.verifying);
}

bool Groth16Key::is_valid(std::span<const Fr> public_signals, const Proof& proof) const {
  if (!is_used_.exchange(true)) return verify(key_.verifying, public_signals, proof).valid;
  std::unique_lock lock(preparing_);
  const PreparedVerifyingKey& prepared = prepared_ ? *prepared_ : prepared_.emplace(key_.verifying);
  lock.unlock();
  return verify(prepared, public_signals, proof).valid;
}

base::Result<statement::Proof> Groth16Key::prove(const circuit::Witness& witness,
                                                 const Job& job) const {
  ZKP_TRY(const Proof proof, groth16::prove(key_, witness, options_of(job)));
  ZKP_TRY(const auto signals, public_signals_of(key_, witness));
  if (!is_valid(signals, proof)) {
    return base::Error{base::ErrorCode::failed_precondition,
                       "the witness does not satisfy the circuit"};
  }
  return statement::Proof{.proof_json = write_proof_json(proof),
                          .public_signals_json = write_public_json(signals)};
}

base::Result<base::SecretBytes> Groth16Key::prove_share(base::ByteView share,
                                                        const Job& job) const {
  ZKP_TRY(const private_proving::Share values, private_proving::read_share(share));
  ZKP_TRY(const private_proving::Answer answer,
          groth16::prove_share(key_, values, options_of(job)));
  return private_proving::write_answer(answer);
}

}  // namespace zkp::prover::groth16
