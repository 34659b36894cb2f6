#pragma once

namespace zkp::base {

// Makes malloc keep about 32 MiB of the memory that proofs have freed, and use it again. Page faults
// would otherwise take a tenth of the time of a proof with a prepared key. Blocks of 4 MiB or more
// still go back to the operating system at once. Call this before the process starts its threads.
void keep_memory_for_proofs();

// Does the same for a process that makes one proof and ends, and also gives the heap large pages.
// Page faults would otherwise take a tenth of its time. Its heap has the blocks below 8 MiB.
void keep_memory_for_one_proof();

}  // namespace zkp::base
