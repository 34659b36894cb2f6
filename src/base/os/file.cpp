#include "base/os/file.h"

#include <cerrno>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "base/os/file_calls.h"
#include "base/os/inline_json.h"
#include "base/size.h"

namespace zkp::base {

std::atomic<const FileCalls*> injected_file_calls = nullptr;

Error file_error(const std::filesystem::path& path, const char* step, int number) {
  const bool full = is_out_of_room(number);
  Error error{full ? ErrorCode::resource_exhausted : ErrorCode::unavailable,
              fmt::format("{}: cannot {}: {}", path.string(), step,
                          std::generic_category().message(number)),
              Reason::io_error};
  error.names_file = true;
  return error;
}

Result<File> File::open(const std::filesystem::path& path) {
  Descriptor descriptor = open_file(path, Opening::read);
  if (descriptor.get() < 0) {
    const int number = errno;
    const bool is_missing = number == ENOENT || number == ENOTDIR;
    if (looks_like_json(path.string())) {
      Error error{ErrorCode::not_found, kInlineJson, Reason::missing_file};
      error.names_file = true;
      return error;
    }
    Error error = file_error(path, "open", number);
    if (!is_missing) return error;
    error.code = ErrorCode::not_found;
    return error.with(Reason::missing_file);
  }
  const std::optional<FileStatus> status = status_of(descriptor.get());
  if (!status) return file_error(path, "read", errno);
  if (!status->is_regular) {
    Error error{ErrorCode::invalid_argument, fmt::format("{}: want a regular file", path.string()),
                Reason::wrong_file};
    error.names_file = true;
    return error;
  }
  return File(path, std::move(descriptor), status->size_bytes, status->mode);
}

Result<std::size_t> File::read(std::uint64_t offset, std::span<std::uint8_t> out) const {
  std::size_t done = 0;
  while (done < out.size()) {
    const ssize_t got = file_calls().pread(descriptor_.get(), out.data() + done, out.size() - done,
                                           static_cast<std::int64_t>(offset + done));
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return file_error(path_, "read", errno);
    if (got == 0) break;
    done += static_cast<std::size_t>(got);
  }
  return done;
}

Result<std::string> read_file(const std::filesystem::path& path, std::uint64_t max_bytes) {
  ZKP_TRY(const File file, File::open(path));
  if (file.size_bytes() > max_bytes) {
    return Error{ErrorCode::too_large, fmt::format("{}: want at most {} bytes, got {}",
                                                   path.string(), max_bytes, file.size_bytes())};
  }
  std::string content(to_size(file.size_bytes()), '\0');
  ZKP_TRY(const std::size_t size,
          file.read(0, {reinterpret_cast<std::uint8_t*>(content.data()), content.size()}));
  content.resize(size);
  return content;
}

Result<MappedFile> MappedFile::open(const std::filesystem::path& path) {
  ZKP_TRY(const File file, File::open(path));
  return map(file.descriptor_, file.size_bytes(), path);
}

MappedFile::MappedFile(MappedFile&& other) noexcept : bytes_(std::exchange(other.bytes_, {})) {}

MappedFile& MappedFile::operator=(MappedFile&& other) noexcept {
  std::swap(bytes_, other.bytes_);
  return *this;
}

std::string stamp_of(const std::vector<std::filesystem::path>& files) {
  std::string stamp;
  for (const std::filesystem::path& file : files) {
    const FileStatus status = status_of(file).value_or(FileStatus{});
    stamp += fmt::format("{}.{}.{}.{}.{} ", status.device, status.inode, status.size_bytes,
                         status.modified.count(), status.changed.count());
  }
  return stamp;
}

}  // namespace zkp::base
