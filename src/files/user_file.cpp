#include "files/user_file.h"

#include <cerrno>

#include <fmt/format.h>

#include "base/os/file_calls.h"
#include "base/os/new_file.h"
#include "files/about_file.h"

namespace zkp::files {
namespace {

namespace fs = std::filesystem;

bool may_be_secret(Kind kind) { return kind == Kind::json || kind == Kind::wtns; }

std::string name_of_file(const fs::path& path) {
  return path == "-" ? "standard input" : path.string();
}

base::Status read_stream(const fs::path& path, std::uint64_t max_bytes, const Sink& sink) {
  // Node gives its children a socket as standard input, which cannot be opened by its name.
  const bool is_stdin = path == "-" || path == "/dev/stdin";
  const base::Descriptor stream = is_stdin ? base::duplicate(base::kStandardInput)
                                           : base::open_file(path, base::Opening::read_stream);
  if (stream.get() < 0) return base::file_error(name_of_file(path), "open", errno);
  base::SecretBytes piece(kPieceBytes);
  for (std::uint64_t size_bytes = 0; size_bytes <= max_bytes;) {
    const ssize_t got = base::read_some(stream, piece.reveal_mutable());
    if (got == 0) return {};
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return base::file_error(name_of_file(path), "read", errno);
    ZKP_CHECK(sink(piece.reveal().first(static_cast<std::size_t>(got))));
    size_bytes += static_cast<std::size_t>(got);
  }
  return base::Error{base::ErrorCode::too_large,
                     fmt::format("{}: want at most {} bytes from a pipe: save them to a file",
                                 name_of_file(path), max_bytes)};
}

base::Error about_temporary_file(base::Error error) {
  error.message += fmt::format(" (set {} to a folder with room for the unpacked file)",
                               base::temporary_place().variable);
  return error;
}

}  // namespace

base::Result<UserFile> UserFile::collect(Kind kind, const Producer& produce) {
  if (may_be_secret(kind)) {
    ZKP_TRY(auto content, collect_in_memory(produce));
    return UserFile(std::move(content));
  }
  auto file = base::NewFile::create_unnamed(base::temporary_place().folder);
  if (!file.ok()) return about_temporary_file(file.error());
  ZKP_CHECK(produce([&](base::ByteView piece) {
    const base::Status written = file->append(piece);
    return written.ok() ? written : about_temporary_file(written.error());
  }));
  ZKP_TRY(base::MappedFile content, file->map());
  return UserFile(std::move(content));
}

base::Result<UserFile> UserFile::open_packed(const fs::path& path, Kind kind) {
  std::error_code ignored;  // Opening the file reports the error.
  const fs::file_status status = fs::status(path, ignored);
  if (path == "-" || path == "/dev/stdin" || fs::is_fifo(status)) {
    return collect(kind,
                   [&](const Sink& sink) { return read_stream(path, max_bytes_of(kind), sink); });
  }
  if (fs::is_directory(status)) {
    return about_file(path.string(), {base::ErrorCode::invalid_argument,
                                      fmt::format("want {}, got a folder", describe(kind)),
                                      base::Reason::wrong_file});
  }
  ZKP_TRY(base::MappedFile content, base::MappedFile::open(path));
  return UserFile(std::move(content));
}

base::Result<UserFile> UserFile::open(const fs::path& path, Kind wanted) {
  ZKP_TRY(UserFile file, about(subject_of(wanted), open_packed(path, wanted)));
  ZKP_CHECK(file.unpack_as(path, wanted));
  return file;
}

base::Status UserFile::unpack_as(const fs::path& path, Kind wanted) {
  const auto keep = [&](const Producer& produce) -> base::Result<base::ByteView> {
    ZKP_TRY(*this, collect(wanted, produce));
    return bytes();
  };
  const base::Status unpacked = unpack(bytes(), {wanted, max_bytes_of(wanted)}, keep);
  if (unpacked.ok()) return {};
  base::Error error = about(subject_of(wanted), unpacked.error());
  error.names_file = false;  // The message may name a temporary file.
  return about_file(name_of_file(path), std::move(error));
}

base::Result<UserFile> UserFile::open_json(const fs::path& path, base::Subject subject) {
  return about(subject, open(path, Kind::json));
}

base::ByteView UserFile::bytes() const {
  if (const auto* file = std::get_if<base::MappedFile>(&content_)) return file->bytes();
  return std::get<base::GrowingSecret<std::uint8_t>>(content_).reveal();
}

base::Result<Kind> kind_of_file(const fs::path& path) {
  ZKP_TRY(const auto file, base::MappedFile::open(path));
  return kind_of_content(file.bytes());
}

}  // namespace zkp::files
