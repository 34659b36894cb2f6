#pragma once

#include <filesystem>
#include <functional>

#include "base/result.h"
#include "base/secret.h"

namespace zkp::base {

// Reads a small file with a secret, such as a private key. failed_precondition if other users have
// access to the file, too_large if it has more than 64 KiB.
Result<SecretBytes> read_secret_file(const std::filesystem::path& path);

// The same, but first creates a missing file with the result of `make` and mode 0600. If several
// processes create it at the same time, all of them read the same content.
Result<SecretBytes> read_or_make_secret_file(const std::filesystem::path& path,
                                             const std::function<SecretBytes()>& make);

}  // namespace zkp::base
