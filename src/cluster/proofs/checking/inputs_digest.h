#pragma once

#include "cluster/proofs/checker.h"
#include "prover/circom/witness.h"

// Hashes inputs by their values. The store keeps keyed hashes of the results, so the bytes that are
// hashed must never change.
namespace zkp::cluster::proofs {

InputsDigest digest_of_inputs(const prover::circom::Inputs& inputs);

}  // namespace zkp::cluster::proofs
