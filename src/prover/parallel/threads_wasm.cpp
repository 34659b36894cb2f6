#include "prover/parallel/runtime.h"
#include "prover/parallel/threads.h"

// WebAssembly runs one computation at a time, so its Threads need not divide the cores.
namespace zkp::prover::parallel {

struct Threads::Arena : runtime::Arena {};

Threads::Threads(unsigned max) : arena_(std::make_unique<Arena>()) {
  arena_->initialize(static_cast<int>(max));
}
Threads::~Threads() = default;

void Threads::run(base::FunctionRef<void()> work) { arena_->execute(work); }

}  // namespace zkp::prover::parallel
