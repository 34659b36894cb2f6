#include "base/os/secret_file.h"

#include <fmt/format.h>

#include "base/os/file.h"
#include "base/os/new_file.h"
#include "base/size.h"

namespace zkp::base {
namespace {

constexpr std::uint64_t kMaxSecretBytes = 64 << 10;

}  // namespace

Result<SecretBytes> read_secret_file(const std::filesystem::path& path) {
  ZKP_TRY(const File file, File::open(path));
  if ((file.mode() & 077) != 0) {
    return Error{ErrorCode::failed_precondition,
                 fmt::format("{}: only its owner may have access to this file: want mode 0600, got "
                             "{:04o}",
                             path.string(), file.mode())};
  }
  if (file.size_bytes() > kMaxSecretBytes) {
    return Error{ErrorCode::too_large,
                 fmt::format("{}: want at most {} bytes, got {}", path.string(), kMaxSecretBytes,
                             file.size_bytes())};
  }
  SecretBytes secret(to_size(file.size_bytes()));
  ZKP_TRY(const std::size_t size, file.read(0, secret.reveal_mutable()));
  if (size == secret.size()) return secret;
  return SecretBytes::copy_of(secret.reveal().first(size));  // The file has shrunk meanwhile.
}

Result<SecretBytes> read_or_make_secret_file(const std::filesystem::path& path,
                                             const std::function<SecretBytes()>& make) {
  std::error_code unknown;
  if (!std::filesystem::exists(path, unknown)) {
    ZKP_TRY(NewFile created, NewFile::create(path, kPrivateFileMode));
    ZKP_CHECK(created.append(make().reveal()));
    ZKP_CHECK(created.save(NewFile::Existing::keep));
  }
  return read_secret_file(path);
}

}  // namespace zkp::base
