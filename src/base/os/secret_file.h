#pragma once

#include <filesystem>
#include <functional>

#include "base/result.h"
#include "base/secret.h"

namespace zkp::base {

// Reads a small file with a secret, such as a private key. Fails with failed_precondition if other
// users have access to the file, and with too_large if it has more than 64 KiB.
Result<SecretBytes> read_secret_file(const std::filesystem::path& path);

// Works like read_secret_file(), but first creates a missing file with the result of `make` and
// mode 0600. If several processes create it at the same time, they all read the same content.
Result<SecretBytes> read_or_make_secret_file(const std::filesystem::path& path,
                                             const std::function<SecretBytes()>& make);

}  // namespace zkp::base
