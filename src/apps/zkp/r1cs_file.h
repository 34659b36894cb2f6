#pragma once

#include <string>

#include "apps/zkp/files.h"

namespace zkp::apps {

// Opens a constraint system, and warns about what its compiler has written differently from circom.
base::Result<UserFile> open_r1cs(const std::string& path);

}  // namespace zkp::apps
