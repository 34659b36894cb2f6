#pragma once

#include <filesystem>
#include <string_view>
#include <variant>

#include "base/os/pages.h"
#include "base/result.h"
#include "base/secret.h"
#include "files/kind.h"

namespace zkp::files {

// What UserFile is for a program, for a library: the content of a file, unpacked and in UTF-8.
// It is in the memory of the process. So it needs no temporary folder, and nothing that happens to
// the file can end the process. The bytes stay where they are when the object is moved. Any thread.
// Errors: those of base/os/file.h and unpack.h; resource_exhausted for memory.
class HeldFile {
 public:
  // A regular file. Errors name it.
  static base::Result<HeldFile> read(const std::filesystem::path& path, Kind wanted);
  static base::Result<HeldFile> copy(base::ByteView file, Kind wanted);
  // Copies only what has to be unpacked. REQUIRES: `file` outlives the result.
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
