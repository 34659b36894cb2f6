#pragma once

#include <cstdint>
#include <filesystem>
#include <string_view>
#include <variant>

#include "base/os/file.h"
#include "base/result.h"
#include "base/secret.h"
#include "files/kind.h"
#include "files/unpack.h"

namespace zkp::files {

// The content of a file as users bring it: unpacked if it is compressed, and in UTF-8 if it is
// text. A file that needs neither is mapped. Inputs and witnesses never reach a disk, and their
// memory is wiped. The bytes stay where they are when the object is moved. Any thread.
class UserFile {
 public:
  // `path` may be a pipe, or "-" for standard input. Errors name the file: those of base/os/file.h
  // and of unpack.h.
  static base::Result<UserFile> open(const std::filesystem::path& path, Kind wanted);
  // Opens a JSON file. Its errors are about `subject`.
  static base::Result<UserFile> open_json(const std::filesystem::path& path, base::Subject subject);

  [[nodiscard]] base::ByteView bytes() const;
  [[nodiscard]] std::string_view text() const { return base::as_text(bytes()); }
  // Frees the memory. The bytes are not used after that.
  void close() { content_ = base::GrowingSecret<std::uint8_t>(); }

 private:
  // A ptau, zkey, r1cs or wasm is always a MappedFile, so MappedFile::forget() applies to it.
  using Content = std::variant<base::MappedFile, base::GrowingSecret<std::uint8_t>>;
  explicit UserFile(Content content) : content_(std::move(content)) {}
  static base::Result<UserFile> collect(Kind kind, const Producer& produce);
  static base::Result<UserFile> read(const std::filesystem::path& path, Kind kind);

  Content content_;
};

// What the regular file at `path` is, or what it contains if it is compressed. Reads only its
// beginning. Errors: those of base::File::open().
base::Result<Kind> kind_of_file(const std::filesystem::path& path);

}  // namespace zkp::files
