#include "cluster/protocol_version/protocol_version.h"

#include <string>

#include <fmt/format.h>

namespace zkp::cluster {
namespace {

// test/deploy replaces this section with `objcopy --update-section`, to get programs of another
// protocol without a build. `volatile` prevents the compiler from copying the number elsewhere.
#if defined(__ELF__)
[[gnu::section(".zkp_protocol"), gnu::used]]
#endif
const volatile std::uint32_t kProtocolVersion = 3;

std::string protocol_of(const Speaker& speaker) {
  return speaker.protocol == 0 ? "an older protocol" : fmt::format("protocol {}", speaker.protocol);
}

}  // namespace

std::uint32_t protocol_version() { return kProtocolVersion; }

base::Status check_protocols(const Speaker& first, const Speaker& second) {
  if (first.protocol == second.protocol) return {};
  return base::Error{base::ErrorCode::failed_precondition,
                     fmt::format("the {} speaks {}, and the {} {}. Upgrade the {}", first.role,
                                 protocol_of(first), second.role, protocol_of(second),
                                 first.protocol < second.protocol ? first.role : second.role)};
}

}  // namespace zkp::cluster
