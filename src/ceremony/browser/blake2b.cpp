// Replaces base/crypto/blake2b_wasm.cpp, which asks Node for the hash. Browsers have no BLAKE2b.
#include "base/crypto/blake2b.h"

#include "prover/tools/trusted_setup/resumed_hash.h"

namespace zkp::base {

struct Blake2bStream::State {
  prover::tools::trusted_setup::SavedHash hash = prover::tools::trusted_setup::begin_hash();
};

Blake2bStream::Blake2bStream() : state_(std::make_unique<State>()) {}
Blake2bStream::Blake2bStream(const Blake2bStream& other)
    : state_(std::make_unique<State>(*other.state_)) {}
Blake2bStream::~Blake2bStream() = default;

void Blake2bStream::update(ByteView bytes) {
  state_->hash = prover::tools::trusted_setup::continue_hash(state_->hash, bytes);
}

Blake2bDigest Blake2bStream::finish() {
  return prover::tools::trusted_setup::resume_hash(state_->hash, {});
}

}  // namespace zkp::base
