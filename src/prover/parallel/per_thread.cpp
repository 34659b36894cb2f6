#include "prover/parallel/per_thread.h"

#include "prover/parallel/runtime.h"

namespace zkp::prover::parallel {

struct ThreadSlots::Slots : runtime::PerThread<std::shared_ptr<void>> {};

ThreadSlots::ThreadSlots() : slots_(std::make_unique<Slots>()) {}
ThreadSlots::~ThreadSlots() = default;

std::shared_ptr<void>& ThreadSlots::local() { return slots_->local(); }

}  // namespace zkp::prover::parallel
