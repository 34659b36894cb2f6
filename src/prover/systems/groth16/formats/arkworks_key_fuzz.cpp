#include "base/assert.h"
#include "prover/systems/groth16/formats/arkworks_key.h"

using namespace zkp::prover;  // NOLINT: The entry point is outside the namespace.

// Parses any proving key of arkworks. What it accepts must have the sizes that the prover relies on.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const zkp::base::ByteView file(data, size);
  (void)systems::groth16::read_head_of_arkworks_key(file);
  if (!systems::groth16::is_arkworks_key(file)) return 0;
  const auto stored = systems::groth16::open_arkworks_key(file);
  if (!stored) return 0;
  const auto view = (*stored)->view(circom::PointChecks::curve);
  if (!view) return 0;
  const systems::groth16::ProvingKey& key = *view->copies;
  ZKP_ASSERT(key.a.size() == key.wire_count && key.b1.size() == key.wire_count &&
             key.b2.size() == key.wire_count && key.h.size() == key.domain_size() &&
             key.c.size() + key.verifying.ic.size() == key.wire_count);
  for (const auto& term : key.terms) ZKP_ASSERT(term.row < key.domain_size());
  return 0;
}
