#include "ceremony/drand/drand.h"

#include <fmt/format.h>

namespace zkp::ceremony::drand {
namespace {

constexpr base::Time kFirstRound(std::chrono::seconds(1692803367));
constexpr std::chrono::seconds kPeriod(3);

}  // namespace

std::uint64_t first_round_after(base::Time time) {
  return time < kFirstRound ? 1 : static_cast<std::uint64_t>((time - kFirstRound) / kPeriod) + 2;
}

base::Time time_of(std::uint64_t round) {
  return kFirstRound + static_cast<std::int64_t>(round - 1) * kPeriod;
}

std::string url_of(std::uint64_t round) {
  return fmt::format(
      "https://api.drand.sh/52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971/"
      "public/{}",
      round);
}

#if !defined(ZKP_HAS_DRAND)
bool is_signature_of(std::uint64_t /*round*/, base::ByteView /*signature*/) { return false; }
#endif

}  // namespace zkp::ceremony::drand
