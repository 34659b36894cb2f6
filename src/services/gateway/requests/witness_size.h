#pragma once

#include <cstdint>
#include <string_view>

#include "network/store/store.h"
#include "prover/checker.h"

// A witness or a share must not be larger than its circuit needs, because a worker holds all of it.
namespace zkp::services::gateway {

// The circuit of a shape, with only its id and its wire count. Errors: see Checker::check_shape().
base::Result<network::store::Circuit> built_in_circuit(const statement::Shape& shape,
                                                       const prover::Checker& proofs);

// What the checker must know of the circuit. REQUIRES: the circuit outlives the result.
prover::RegisteredKey key_of(const network::store::Circuit& circuit);

// invalid_argument if a file of this kind, "witness" or "share", is too large for the circuit.
base::Status check_witness_size(const network::store::Circuit& circuit, std::string_view kind,
                                std::uint64_t size_bytes);

}  // namespace zkp::services::gateway
