#include "base/assert.h"
#include "base/os/test_append.h"
#include "prover/tools/trusted_setup/powers/copies.h"
#include "prover/tools/trusted_setup/powers/lagrange_writer.h"
#include "prover/tools/trusted_setup/powers_contributions.h"

using namespace zkp::prover;  // NOLINT: The entry point is outside the namespace.
using zkp::base::Bytes;
using zkp::base::ByteView;

// Truncates and exports any .ptau, even an old or partial one. A truncated file must parse again.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace powers = tools::trusted_setup::powers;
  const ByteView file(data, size);
  zkp::base::SeededRandom random(1);
  const Job job = {math::portable_kernels(), random};
  Bytes written;
  const zkp::base::Append append = zkp::base::append_to(written);
  if (const auto layout = circom::PtauLayout::parse_with_bases(file); layout && layout->power > 1) {
    ZKP_ASSERT(powers::truncate(file, *layout, layout->power - 1, append, job).ok());
    ZKP_ASSERT(circom::PtauLayout::parse_whole(written).ok());
  }
  if (const auto layout = circom::PtauLayout::parse_history(file)) {
    if (const auto contributions = tools::trusted_setup::read_powers_contributions(*layout)) {
      ZKP_ASSERT(tools::trusted_setup::write_powers_contributions(*contributions).size() <=
                 layout->contributions.size());
    }
  }
  (void)powers::export_json(file, append, job);
  (void)powers::export_challenge(file, append, job);
  (void)powers::LagrangeWriter::plan(file, powers::LagrangeWriter::Bases::largest, job);
  return 0;
}
