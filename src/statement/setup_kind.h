#pragma once

#include <cstdint>
#include <string_view>

#include "base/result.h"

namespace zkp::statement {

// Says what is known about the setup that made a circuit's key. Anyone who knows the secret of a
// setup can forge proofs. A greater value deserves more trust.
enum class SetupKind : std::uint8_t {
  insecure,     // Anybody can forge proofs.
  development,  // One party made the key, and could have kept the secret.
  contributed,  // The key lists contributions, but nobody has checked them.
  verified,     // The key was checked against the constraint system and trusted powers of tau.
};

// These convert to and from the names in the API and in the databases.
const char* name_of(SetupKind kind);
base::Result<SetupKind> parse_setup_kind(std::string_view text);

}  // namespace zkp::statement
