#include <algorithm>

#include "base/assert.h"
#include "prover/tools/trusted_setup/powers/exchange.h"
#include "prover/tools/trusted_setup/powers_sections.h"

using namespace zkp::prover;  // NOLINT: The entry point is outside the namespace.
using tools::trusted_setup::powers::Form;

// Parses the input as a challenge and as a response. Its points must encode to the same bytes.
namespace {

// Each point has one encoding.
void check_points(zkp::base::ByteView bytes, std::uint32_t power, Form form, const Job& job) {
  const auto check = [&]<class Params>(const tools::trusted_setup::PowersSection<Params>& section) {
    const auto part =
        bytes.first(section.count * tools::trusted_setup::powers::encoded_bytes<Params>(form));
    bytes = bytes.subspan(part.size());
    const tools::trusted_setup::powers::Origin origin{zkp::base::Subject::response, section.name};
    if (const auto points = tools::trusted_setup::powers::decode<Params>(part, form, origin, job)) {
      ZKP_ASSERT(
          std::ranges::equal(tools::trusted_setup::powers::encode<Params>(*points, form), part));
    }
    return zkp::base::Status();
  };
  ZKP_ASSERT(tools::trusted_setup::for_each_section(power, check).ok() && bytes.empty());
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const zkp::base::ByteView file(data, size);
  zkp::base::SeededRandom random(1);
  const Job job = {math::portable_kernels(), random};
  if (const auto challenge = tools::trusted_setup::powers::Challenge::parse(file)) {
    check_points(challenge->points, challenge->power, Form::uncompressed, job);
  }
  for (const std::uint32_t power : {1U, 2U}) {
    if (const auto response = tools::trusted_setup::powers::ResponseFile::parse(file, power, job)) {
      check_points(response->points, power, Form::compressed, job);
    }
  }
  return 0;
}
