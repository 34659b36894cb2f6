#pragma once

#include "prover/job/job.h"
#include "prover/systems/groth16/preparation/linear_rows.h"
#include "prover/systems/groth16/preparation/plan.h"

// These functions prepare a key (docs/PREPARED_KEYS.md), on the threads of the calling oneTBB
// arena. The result depends only on the arguments. They return `cancelled` after a stop request,
// and data_loss if the key's file has changed.
// REQUIRES: `c` is the matrix C of the key's circuit, or null if it is unknown.
namespace zkp::prover::groth16::inline ZKP_CURVE {

// Uses the plan that choose_plan() makes for this memory. It reports progress many times a second.
base::Result<NewPreparedKey> prepare(const ProvingKeyView& key, const circuit::SparseMatrix* c,
                                     std::uint64_t memory_bytes, const Job& job);

// Lets tests choose the plan and the guess of which wires hold full-size values.
// REQUIRES: `c` is not null if the plan has Quotient::folded.
base::Result<NewPreparedKey> prepare(const ProvingKeyView& key, const circuit::SparseMatrix* c,
                                     const Structure& structure, const Plan& plan, const Job& job);

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
