#include "prover/parallel/threads.h"

// WebAssembly runs one computation at a time, so its Threads need not divide the cores.
namespace zkp::prover::parallel {

Threads::Threads(unsigned max) { arena_.initialize(static_cast<int>(max)); }
Threads::~Threads() = default;

}  // namespace zkp::prover::parallel
