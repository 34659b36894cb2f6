#include "prover/parallel/threads.h"

// There is one computation at a time, so there are no cores to share.
namespace zkp::prover::parallel {

Threads::Threads(unsigned max) { arena_.initialize(static_cast<int>(max)); }
Threads::~Threads() = default;

}  // namespace zkp::prover::parallel
