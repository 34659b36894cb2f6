#include "base/os/folder.h"

#include <cerrno>
#include <fcntl.h>
#include <string>

#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>

#include "base/os/file_calls.h"
#include "base/os/new_file.h"

namespace zkp::base {
namespace {

// The lock file holds the process id only as a hint for people.
void write_process_id(int file) {
  const std::string text = std::to_string(::getpid()) + "\n";
  if (::ftruncate(file, 0) == 0) (void)!::pwrite(file, text.data(), text.size(), 0);
}

std::string read_process_id(int file) {
  std::string text(20, ' ');
  const ssize_t size = ::pread(file, text.data(), text.size(), 0);
  text.resize(size > 0 ? static_cast<std::size_t>(size) : 0);
  return text.substr(0, text.find('\n'));
}

}  // namespace

Status make_folder(const std::filesystem::path& folder) {
  // parent_path() removes a trailing slash.
  const auto place = std::filesystem::absolute(folder / "").parent_path();
  std::error_code error, ignored;
  std::filesystem::create_directories(place.parent_path(), error);
  // mkdir() sets the mode at once, so that other users can never open the folder.
  if (!error && ::mkdir(place.c_str(), S_IRWXU) != 0) error.assign(errno, std::generic_category());
  if (!error || std::filesystem::is_directory(place, ignored)) return {};
  return file_error(folder, "make the folder", error.value());
}

Status remove_unfinished_files(const std::filesystem::path& folder) {
  std::error_code error;
  std::filesystem::directory_iterator file(folder, error), end;
  for (; !error && file != end; file.increment(error)) {
    if (file->path().extension() == kUnfinishedSuffix) ZKP_CHECK(remove_file(file->path()));
  }
  if (error) return file_error(folder, "list", error.value());
  return {};
}

Result<FolderLock> FolderLock::take(const std::filesystem::path& folder) {
  ZKP_CHECK(make_folder(folder));
  const std::filesystem::path path = folder / "lock";
  Descriptor file(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (file.get() < 0) return file_error(path, "open", errno);
  if (::flock(file.get(), LOCK_EX | LOCK_NB) != 0) {
    if (errno != EWOULDBLOCK) return file_error(path, "lock", errno);
    return Error{ErrorCode::unavailable,
                 fmt::format("{}: process {} uses this folder; stop it, or choose another folder",
                             folder.native(), read_process_id(file.get()))};
  }
  write_process_id(file.get());
  return FolderLock(std::move(file));
}

}  // namespace zkp::base
