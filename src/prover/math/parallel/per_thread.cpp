#include "prover/math/parallel/per_thread.h"

#if defined(ZKP_THREAD_POOL)
#include "prover/math/parallel/pool.h"
#else
#include <tbb/enumerable_thread_specific.h>
#endif

namespace zkp::prover::math::parallel {

#if defined(ZKP_THREAD_POOL)
struct ThreadSlots::Slots : pool::ThreadValues<std::shared_ptr<void>> {};
#else
// This container works with any threads, so also with those of the pool.
struct ThreadSlots::Slots : tbb::enumerable_thread_specific<std::shared_ptr<void>> {};
#endif

ThreadSlots::ThreadSlots() : slots_(std::make_unique<Slots>()) {}
ThreadSlots::~ThreadSlots() = default;

std::shared_ptr<void>& ThreadSlots::local() { return slots_->local(); }

}  // namespace zkp::prover::math::parallel
