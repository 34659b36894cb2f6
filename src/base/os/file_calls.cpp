// Implements file_calls.h with POSIX, for Linux, macOS and WebAssembly.
#include "base/os/file_calls.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>

namespace zkp::base {
namespace {

int flags_of(Opening opening) {
  switch (opening) {
    case Opening::read:
      return O_RDONLY | O_NONBLOCK;
    case Opening::read_stream:
      return O_RDONLY;
    case Opening::write_stream:
      return O_WRONLY | O_NOCTTY;
    case Opening::create:
      return O_RDWR | O_CREAT | O_EXCL;
    case Opening::update:
      return O_RDWR | O_CREAT | O_NOFOLLOW;
    case Opening::append:
      return O_RDWR | O_CREAT | O_APPEND;
  }
  ZKP_ASSERT(false);
}

FileStatus converted(const struct stat& status) {
#if defined(__APPLE__)
  const timespec modified = status.st_mtimespec, changed = status.st_ctimespec;
#else
  const timespec modified = status.st_mtim, changed = status.st_ctim;
#endif
  const auto since_epoch = [](const timespec& time) {
    return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
  };
  return {.is_regular = S_ISREG(status.st_mode),
          .is_stream = S_ISFIFO(status.st_mode) || S_ISCHR(status.st_mode),
          .mode = status.st_mode & 07777U,
          .size_bytes = static_cast<std::uint64_t>(status.st_size),
          .device = static_cast<std::uint64_t>(status.st_dev),
          .inode = status.st_ino,
          .modified = since_epoch(modified),
          .changed = since_epoch(changed)};
}

std::string name_in_proc(const Descriptor& file) {
  return fmt::format("/proc/self/fd/{}", file.get());
}

}  // namespace

Descriptor::~Descriptor() {
  if (number_ >= 0) ::close(number_);
}

Descriptor open_file(const std::filesystem::path& path, Opening opening, unsigned mode) {
  return Descriptor(::open(path.c_str(), flags_of(opening) | O_CLOEXEC, mode));
}

Descriptor create_nameless_file([[maybe_unused]] const std::filesystem::path& folder,
                                [[maybe_unused]] unsigned mode) {
#if defined(O_TMPFILE)
  Descriptor file(::open(folder.c_str(), O_RDWR | O_TMPFILE | O_CLOEXEC, mode));
  if (file.get() >= 0 && status_of(name_in_proc(file))) return file;
#endif
  return Descriptor(-1);
}

bool name_file(const Descriptor& nameless, const std::filesystem::path& path) {
  return ::linkat(AT_FDCWD, name_in_proc(nameless).c_str(), AT_FDCWD, path.c_str(),
                  AT_SYMLINK_FOLLOW) == 0;
}

Descriptor duplicate(int descriptor) { return Descriptor(::fcntl(descriptor, F_DUPFD_CLOEXEC, 0)); }

std::optional<int> descriptor_named(const std::filesystem::path& path) {
  const std::string name = path.filename();
  const char* const end = name.data() + name.size();
  int number = 0;
  const auto parsed = std::from_chars(name.data(), end, number);
  if (parsed.ec != std::errc() || parsed.ptr != end || !status_of(path)) return std::nullopt;
  const auto folder = status_of(path.parent_path());
  for (const char* const of_descriptors : {"/dev/fd", "/proc/self/fd"}) {
    const auto other = status_of(of_descriptors);
    if (folder && other && folder->is_same_file(*other)) return number;
  }
  return std::nullopt;
}

std::optional<FileStatus> status_of(int descriptor) {
  struct stat status{};
  if (::fstat(descriptor, &status) != 0) return std::nullopt;
  return converted(status);
}

std::optional<FileStatus> status_of(const std::filesystem::path& path) {
  struct stat status{};
  if (::stat(path.c_str(), &status) != 0) return std::nullopt;
  return converted(status);
}

ssize_t read_some(const Descriptor& stream, std::span<std::uint8_t> out) {
  return ::read(stream.get(), out.data(), out.size());
}

void await_writable(const Descriptor& stream) {
  pollfd writable{.fd = stream.get(), .events = POLLOUT, .revents = 0};
  ::poll(&writable, 1, -1);
}

bool seek(const Descriptor& file, std::uint64_t offset) {
  return ::lseek(file.get(), static_cast<off_t>(offset), SEEK_SET) >= 0;
}

bool resize(const Descriptor& file, std::uint64_t size_bytes) {
  return ::ftruncate(file.get(), static_cast<off_t>(size_bytes)) == 0;
}

bool try_lock(const Descriptor& file) { return ::flock(file.get(), LOCK_EX | LOCK_NB) == 0; }

bool remove_name(const std::filesystem::path& path) { return ::unlink(path.c_str()) == 0; }

bool create_private_folder(const std::filesystem::path& folder) {
  return ::mkdir(folder.c_str(), S_IRWXU) == 0;
}

Status sync_folder(const std::filesystem::path& folder) {
  const Descriptor descriptor(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (descriptor.get() < 0) return file_error(folder, "open", errno);
  if (file_calls().fsync(descriptor.get()) != 0) return file_error(folder, "sync", errno);
  return {};
}

// EFBIG means that the process has reached its limit on the size of a file.
bool is_out_of_room(int number) { return number == ENOSPC || number == EDQUOT || number == EFBIG; }

// This opens the file, because the process's sandbox can check open(), but not utimensat(path).
void touch(const std::filesystem::path& path, std::chrono::nanoseconds age) {
  const Descriptor file = open_file(path, Opening::read_stream);
  if (file.get() < 0) return;
  const std::chrono::nanoseconds time = std::chrono::system_clock::now().time_since_epoch() - age;
  const timespec both{time.count() / 1'000'000'000,
                      static_cast<long>(time.count() % 1'000'000'000)};
  // Only a file's owner may choose the time, whereas any writer may set it to the present.
  if (age.count() == 0 || ::futimens(file.get(), std::array{both, both}.data()) != 0)
    ::futimens(file.get(), nullptr);
}

TemporaryPlace temporary_place() {
  const char* const folder = std::getenv("TMPDIR");
  return {folder != nullptr && *folder != '\0' ? folder : "/tmp", "TMPDIR"};
}

namespace posix {

// macOS refuses to read or write 2 GiB at once.
constexpr std::size_t kMaxPieceBytes = 1 << 30;

ssize_t pread(int file, void* bytes, std::size_t size, std::int64_t offset) {
  return ::pread(file, bytes, std::min(size, kMaxPieceBytes), offset);
}
ssize_t write(int file, const void* bytes, std::size_t size) {
  return ::write(file, bytes, std::min(size, kMaxPieceBytes));
}
int fsync(int file) { return ::fsync(file); }
int rename(const char* from, const char* to) { return std::rename(from, to); }
int link(const char* from, const char* to) { return ::link(from, to); }

}  // namespace posix
}  // namespace zkp::base
