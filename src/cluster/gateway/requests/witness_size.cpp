#include "cluster/gateway/requests/witness_size.h"

#include <fmt/format.h>

namespace zkp::cluster::gateway {

using store::Circuit;

base::Result<Circuit> built_in_circuit(const statement::Shape& shape,
                                       const proofs::Checker& checker) {
  ZKP_TRY(const proofs::FamilySize size, checker.size_of(shape));
  return Circuit{.id = shape, .wire_count = size.wire_count};
}

proofs::RegisteredKey key_of(const Circuit& circuit) {
  return {circuit.verification_key_json, circuit.inputs, circuit.wire_count, circuit.proof_system};
}

// If the wire count is unknown, the memory of a proof serves as an upper bound for the witness.
base::Status check_witness_size(const Circuit& circuit, std::string_view kind,
                                std::uint64_t size_bytes) {
  constexpr std::uint64_t kBytesPerWire = 32, kMaxHeaderBytes = 4096;
  const std::uint64_t value_bytes =
      circuit.wire_count > 0 ? kBytesPerWire * circuit.wire_count : circuit.memory_bytes;
  if (value_bytes == 0 || size_bytes <= value_bytes + kMaxHeaderBytes) return {};
  return base::Error{base::ErrorCode::invalid_argument,
                     fmt::format("the {0} is too large for {1}: a {0} of this circuit has at most "
                                 "{2} bytes. Is it from another circuit?",
                                 kind, circuit.id.id_in_project(), value_bytes + kMaxHeaderBytes)}
      .with(base::Reason::mismatch, base::Subject::wtns);
}

}  // namespace zkp::cluster::gateway
