#include "base/assert.h"
#include "prover/tools/trusted_setup/groth16/key_contributions.h"
#include "prover/tools/trusted_setup/powers_contributions.h"

using namespace zkp::prover;  // NOLINT: The entry point is outside the namespace.

// Parses the contributions of any .zkey or .ptau.
namespace {

// Writing parsed contributions and parsing them again gives the same result.
void check_key(const systems::groth16::ZkeyLayout& layout) {
  const auto read = tools::trusted_setup::read_key_contributions(layout);
  if (!read) return;
  for (const tools::trusted_setup::KeyContribution& contribution : read->list) {
    zkp::base::Bytes bytes;
    append_key_contribution(bytes, contribution);
    zkp::base::ByteView rest = bytes;
    rest = rest.subspan(3 * 64 + 128 + 64);
    const auto again = tools::trusted_setup::take_parameters(layout.file, rest, "again");
    ZKP_ASSERT(again.ok() && rest.empty() && again->name == contribution.parameters.name &&
               again->beacon.has_value() == contribution.parameters.beacon.has_value());
    (void)hash_of(contribution);
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const zkp::base::ByteView file(data, size);
  if (const auto layout = systems::groth16::ZkeyLayout::parse(file)) check_key(*layout);
  if (const auto layout = circom::PtauLayout::parse_whole(file)) {
    (void)tools::trusted_setup::read_powers_contributions(*layout);
  }
  return 0;
}
