#include "base/os/folder.h"

#include <cerrno>
#include <string>

#include <fmt/format.h>

#include "base/os/file_calls.h"
#include "base/os/process.h"

namespace zkp::base {
namespace {

// The lock file holds the process id only as a hint for people.
void write_process_id(const Descriptor& file) {
  const std::string text = std::to_string(process_id()) + "\n";
  if (resize(file, 0)) posix::write(file.get(), text.data(), text.size());
}

std::string read_process_id(const Descriptor& file) {
  std::string text(20, ' ');
  const ssize_t size = posix::pread(file.get(), text.data(), text.size(), 0);
  text.resize(size > 0 ? static_cast<std::size_t>(size) : 0);
  return text.substr(0, text.find('\n'));
}

}  // namespace

Status make_folder(const std::filesystem::path& folder) {
  // parent_path() removes a trailing slash.
  const auto place = std::filesystem::absolute(folder / "").parent_path();
  std::error_code error, ignored;
  std::filesystem::create_directories(place.parent_path(), error);
  if (!error && !create_private_folder(place)) error.assign(errno, std::generic_category());
  if (!error || std::filesystem::is_directory(place, ignored)) return {};
  return file_error(folder, "make the folder", error.default_error_condition().value());
}

bool FolderLock::is_taken(const std::filesystem::path& folder) {
  const Descriptor file = open_file(folder / "lock", Opening::read);
  return file.get() >= 0 && !try_lock(file) && errno == EWOULDBLOCK;
}

Result<FolderLock> FolderLock::take(const std::filesystem::path& folder) {
  ZKP_CHECK(make_folder(folder));
  const std::filesystem::path path = folder / "lock";
  Descriptor file = open_file(path, Opening::append, kPrivateFileMode);
  if (file.get() < 0) return file_error(path, "open", errno);
  if (!try_lock(file)) {
    if (errno != EWOULDBLOCK) return file_error(path, "lock", errno);
    return Error{ErrorCode::unavailable,
                 fmt::format("{}: process {} uses this folder; stop it, or choose another folder",
                             folder.string(), read_process_id(file))};
  }
  write_process_id(file);
  return FolderLock(std::move(file));
}

}  // namespace zkp::base
