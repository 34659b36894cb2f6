#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "base/crypto/sha256.h"
#include "base/os/new_file.h"

namespace zkp::cluster::gateway {

// Holds a file while it is received, and hashes it. The file has no name, so the system removes it
// when this object or the process ends. This class is not thread-safe.
class TemporaryFile {
 public:
  // Creates an empty file in `folder`. base/os/file.h describes the errors.
  static base::Result<TemporaryFile> make(const std::filesystem::path& folder) {
    ZKP_TRY(base::NewFile file, base::NewFile::create_unnamed(folder));
    return TemporaryFile(std::move(file));
  }

  base::Status append(std::string_view piece) {
    stream_.update(base::as_bytes(piece));
    return file_.append(base::as_bytes(piece));
  }
  // Nothing may be appended after this call.
  [[nodiscard]] const std::string& digest() const {
    if (digest_.empty()) digest_ = base::digest_name(stream_.finish());
    return digest_;
  }
  [[nodiscard]] std::uint64_t size_bytes() const { return file_.size_bytes(); }
  [[nodiscard]] base::Result<base::MappedFile> map() const { return file_.map(); }

 private:
  explicit TemporaryFile(base::NewFile file) : file_(std::move(file)) {}

  base::NewFile file_;
  mutable base::Sha256Stream stream_;
  mutable std::string digest_;
};

}  // namespace zkp::cluster::gateway
