#pragma once

#include <vector>

#include "prover/job/job.h"
#include "prover/systems/plonkish/key.h"

namespace zkp::prover::plonkish {

// A witness in the table of gates.
struct Assignment {
  Columns<Polynomial> columns;  // a value for each row
  std::vector<Fr> public_signals;
};

// REQUIRES: the witness has key.wire_count values.
//   invalid_argument     this is no witness
//   failed_precondition  it does not satisfy the gates
//   data_loss            the bytes of the key have changed
base::Result<Assignment> assign(const Key& key, const circuit::Witness& witness, const Job& job);

}  // namespace zkp::prover::plonkish
