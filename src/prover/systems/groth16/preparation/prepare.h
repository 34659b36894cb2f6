#pragma once

#include "prover/job/job.h"
#include "prover/systems/groth16/preparation/linear_rows.h"
#include "prover/systems/groth16/preparation/plan.h"

// Prepares a key (docs/PREPARED_KEYS.md). Runs on the threads of the calling tbb arena. The result
// depends on nothing but the arguments. Errors: cancelled; data_loss if the file of the key was changed.
// REQUIRES: `c` is the matrix C of the key's circuit, or null if it is unknown.
namespace zkp::prover::groth16 {

// With the plan that choose_plan() makes for this memory. Reports progress many times a second.
base::Result<NewPreparedKey> prepare(const ProvingKeyView& key, const circuit::SparseMatrix* c,
                                     std::uint64_t memory_bytes, const Job& job);

// With any plan and any guess of the long wires. For tests.
// REQUIRES: `c` is not null if the plan is Quotient::folded.
base::Result<NewPreparedKey> prepare(const ProvingKeyView& key, const circuit::SparseMatrix* c,
                                     const Structure& structure, const Plan& plan, const Job& job);

}  // namespace zkp::prover::groth16
