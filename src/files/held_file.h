#pragma once

#include <filesystem>
#include <string_view>
#include <variant>

#include "base/os/pages.h"
#include "base/result.h"
#include "base/secret.h"
#include "files/kind.h"

namespace zkp::files {

// Holds the content of a file, unpacked and in UTF-8, for the library. Unlike UserFile, it keeps
// the content in memory, so it needs no temporary folder, and truncating the file cannot kill the
// process. Moving the object does not move the bytes. This class is thread-safe. It fails like
// base/os/file.h and unpack.h, and with resource_exhausted if memory runs out.
class HeldFile {
 public:
  // Reads a regular file, and fails if it is known not to be a `wanted` one. Errors name the file.
  static base::Result<HeldFile> read(const std::filesystem::path& path, Kind wanted);
  static base::Result<HeldFile> copy(base::ByteView file, Kind wanted);
  // Copies the bytes only if they have to be unpacked. REQUIRES: `file` outlives the result.
  static base::Result<HeldFile> borrow(base::ByteView file, Kind wanted);

  [[nodiscard]] base::ByteView bytes() const { return bytes_; }
  [[nodiscard]] std::string_view text() const { return base::as_text(bytes_); }

 private:
  HeldFile() = default;
  base::Result<std::span<std::uint8_t>> allocate(std::uint64_t size_bytes);
  base::Status unpack_as(Kind wanted);

  std::variant<std::monostate, base::Pages, base::GrowingSecret<std::uint8_t>> memory_;
  base::ByteView bytes_;
};

}  // namespace zkp::files
