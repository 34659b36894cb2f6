#pragma once

#include <cstdint>
#include <string_view>

#include "cluster/proofs/checker.h"
#include "cluster/store/store.h"

// Limits a witness or a secret share to its circuit's size, because a worker holds it in memory.
namespace zkp::cluster::gateway {

// Returns a built-in circuit with only its id and its wire count. Fails as Checker::check_shape().
base::Result<store::Circuit> built_in_circuit(const statement::Shape& shape,
                                              const proofs::Checker& checker);

// Returns what the checker must know about a circuit. REQUIRES: the circuit outlives the result.
proofs::RegisteredKey key_of(const store::Circuit& circuit);

// Fails with invalid_argument if a `kind` ("witness" or "share") is too large for the circuit.
base::Status check_witness_size(const store::Circuit& circuit, std::string_view kind,
                                std::uint64_t size_bytes);

}  // namespace zkp::cluster::gateway
