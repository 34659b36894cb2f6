#include "base/assert.h"
#include "prover/circom/formats/generic/digest.h"
#include "prover/systems/groth16/formats/compact_key.h"

using namespace zkp::prover;  // NOLINT(google-build-using-namespace): the entry point is outside it

// Parses any compact key, whose checksum it appends. What it accepts must have the sizes that the
// prover relies on.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  zkp::base::Bytes file(data, data + size);
  std::ranges::copy(circom::digest_of({data, size}), std::back_inserter(file));
  systems::groth16::PointsAhead ahead;
  for (const std::size_t part : {size / 2, size - size / 16})
    ahead.extend(zkp::base::ByteView(file).first(part));
  const auto stored = systems::groth16::open_compact_key(file, std::move(ahead));
  if (!stored) return 0;
  const auto view = (*stored)->view(circom::PointChecks::curve);
  if (!view) return 0;
  const systems::groth16::ProvingKey& key = *view->copies;
  ZKP_ASSERT(key.a.size() == key.wire_count && key.b2.size() == key.wire_count &&
             key.h.size() == key.domain_size() &&
             key.c.size() + key.verifying.ic.size() == key.wire_count);
  for (const auto& term : key.terms)
    ZKP_ASSERT(term.row < key.domain_size() && term.wire < key.wire_count);
  return 0;
}
