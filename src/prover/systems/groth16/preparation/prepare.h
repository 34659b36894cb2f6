#pragma once

#include "prover/job.h"
#include "prover/systems/groth16/preparation/plan.h"

// These functions prepare a key (docs/PREPARED_KEYS.md), on the threads of the calling oneTBB
// arena. The result depends only on the arguments. They return `cancelled` after a stop request,
// and data_loss if the key's file has changed.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

struct PrepareOptions {
  const circom::SparseMatrix* c = nullptr;  // The matrix C of the key's circuit, if it is known.
  // The public vectors from which the baseline is made. They need not satisfy the circuit.
  // REQUIRES: each has a value less than r for each wire.
  std::span<const circom::Witness> references = {};
  std::uint64_t memory_bytes = ~std::uint64_t{0};
  // Timing::uniform prepares for uniform_proof.h, with a range for each wire or with none.
  // REQUIRES: only Timing::fastest has references.
  Timing timing = Timing::fastest;
  WireRanges ranges = {};
};

struct Prepared {
  NewPreparedKey key;
  // The predicted share of a proof's time that the references save, if its witness is like them.
  double saved_by_references = 0;
};

// Uses the plan that choose_plan() makes for this memory. It reports progress many times a second.
// Returns resource_exhausted if there are references, and the memory is too small to analyze them.
base::Result<Prepared> prepare(const ProvingKeyView& key, const PrepareOptions& options,
                               const Job& job);

// Lets tests choose the plan, and the guesses about the wires.
// REQUIRES: `c` is the matrix C of the key's circuit, or null. Quotient::folded needs it.
base::Result<NewPreparedKey> prepare(const ProvingKeyView& key, const circom::SparseMatrix* c,
                                     const Structure& structure, const Plan& plan, const Job& job);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
