#include "prover/parallel/threads.h"

// There is one computation at a time, so there are no cores to share.
namespace zkp::prover::parallel {

Threads::Threads(unsigned most) { arena_.initialize(static_cast<int>(most)); }
Threads::~Threads() = default;

}  // namespace zkp::prover::parallel
