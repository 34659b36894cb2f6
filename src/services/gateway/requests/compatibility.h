#pragma once

#include <cstdint>

namespace zkp::services::gateway {

// The release whose behaviour the API follows where releases conflict (docs/guides/upgrade.md).
enum class Compatibility : std::uint8_t { release_1, release_2 };

}  // namespace zkp::services::gateway
