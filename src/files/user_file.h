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

// Holds the content of a file that a user has named: unpacked if it is compressed, and in UTF-8 if
// it is text. A plain file is mapped. Unpacked JSON and witnesses, which may be secret, stay in
// memory that is wiped. Other content is unpacked into a temporary file. Moving the object does not
// move the bytes. This class is thread-safe.
class UserFile {
 public:
  // Opens a file, a pipe, or standard input for "-". Errors come from base/os/file.h and unpack.h,
  // and name the file.
  static base::Result<UserFile> open(const std::filesystem::path& path, Kind wanted);
  // Opens a JSON file. Its errors have `subject` as their Error::subject.
  static base::Result<UserFile> open_json(const std::filesystem::path& path, base::Subject subject);
  // These are the two steps of open(), for a caller that looks at the bytes in between. If the
  // content is small and not the JSON that was wanted, bytes() has it after the error.
  static base::Result<UserFile> open_packed(const std::filesystem::path& path, Kind kind);
  base::Status unpack_as(const std::filesystem::path& path, Kind wanted);

  [[nodiscard]] base::ByteView bytes() const;
  [[nodiscard]] std::string_view text() const { return base::as_text(bytes()); }
  // Frees the memory. The bytes must not be used afterwards.
  void close() { content_ = base::GrowingSecret<std::uint8_t>(); }

 private:
  // A ptau, zkey, r1cs or wasm is always a MappedFile, so MappedFile::evict() applies to it.
  using Content = std::variant<base::MappedFile, base::GrowingSecret<std::uint8_t>>;
  explicit UserFile(Content content) : content_(std::move(content)) {}
  static base::Result<UserFile> collect(Kind kind, const Producer& produce);

  Content content_;
};

// Returns the kind of the regular file at `path`, or of its content if it is compressed. Reads only
// the start of the file. Fails like base::File::open().
base::Result<Kind> kind_of_file(const std::filesystem::path& path);

}  // namespace zkp::files
