#pragma once

#include "base/bytes.h"
#include "base/result.h"
#include "prover/circom/witness.h"

namespace zkp::cluster::catalogue {

struct SolvedRequest {
  base::Bytes r1cs;
  prover::circom::Witness witness;
};

// Builds and solves the circuit that the body of a POST /api/v1/proof asks for.
base::Result<SolvedRequest> solve_request(std::string_view json);

}  // namespace zkp::cluster::catalogue
