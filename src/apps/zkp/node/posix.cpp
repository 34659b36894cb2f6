// Implements the POSIX functions that the commands use, by calling Node. They replace the versions
// in emscripten, whose file system does not handle pipes, terminals and Windows paths well enough.
#include <algorithm>
#include <cerrno>
#include <climits>
#include <cstdarg>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <dirent.h>
#include <fcntl.h>
#include <memory>
#include <string>
#include <unistd.h>

#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <wasi/api.h>

#include "base/os/host.h"

namespace {

using zkp::base::host::Argument;
using zkp::base::host::call;

// Limits the buffer to the size that Node can read or write at once.
Argument piece_at(const void* bytes, std::size_t size) {
  return zkp::base::ByteView(static_cast<const std::uint8_t*>(bytes),
                             std::min<std::size_t>(size, 1 << 30));
}

int fail_with(int number) {
  errno = number;
  return -1;
}

// Flags are passed by name, because their numbers differ between operating systems.
std::string names_of_flags(int flags) {
#define NAMED(flag) {flag, " " #flag}
  constexpr std::pair<int, const char*> kFlags[] = {
      NAMED(O_WRONLY), NAMED(O_RDWR),   NAMED(O_APPEND),   NAMED(O_CREAT),    NAMED(O_EXCL),
      NAMED(O_TRUNC),  NAMED(O_NOCTTY), NAMED(O_NOFOLLOW), NAMED(O_NONBLOCK), NAMED(O_DIRECTORY)};
#undef NAMED
  std::string names = "O_RDONLY";
  for (const auto& [flag, name] : kFlags) names += (flags & flag) != 0 ? name : "";
  return names;
}

int get_status(const char* function, Argument file, struct stat* status) {
  struct {
    std::uint64_t mode, size, device, inode, modified_ns, changed_ns;
  } got{};
  if (call(function, {file, piece_at(&got, sizeof got)}) < 0) return -1;
  const auto time_of = [](std::uint64_t ns) {
    constexpr std::uint64_t kSecond = 1'000'000'000;
    return timespec{static_cast<time_t>(ns / kSecond), static_cast<long>(ns % kSecond)};
  };
  *status = {.st_dev = static_cast<dev_t>(got.device),
             .st_mode = static_cast<mode_t>(got.mode),
             .st_size = static_cast<off_t>(got.size),
             .st_mtim = time_of(got.modified_ns),
             .st_ctim = time_of(got.changed_ns),
             .st_ino = got.inode};
  return 0;
}

// Like realpath(), it allocates the result if there is no buffer.
char* real_path(const char* path, char* buffer, std::size_t size) {
  std::string result(PATH_MAX, '\0');
  const int length = call("realpath", {path, piece_at(result.data(), result.size())});
  if (length < 0) return nullptr;
  result.resize(length);
  if (buffer == nullptr) return strdup(result.c_str());
  if (result.size() >= size) return fail_with(ERANGE), nullptr;
  std::memcpy(buffer, result.c_str(), result.size() + 1);
  return buffer;
}

struct OpenFolder {
  int handle;
  dirent entry;
};

}  // namespace

extern "C" {

int open(const char* path, int flags, ...) {
  if ((flags & O_TMPFILE) == O_TMPFILE) return fail_with(ENOTSUP);
  std::va_list rest;
  va_start(rest, flags);
  const mode_t mode = (flags & O_CREAT) != 0 ? va_arg(rest, mode_t) : 0;
  va_end(rest);
  return call("open", {path, names_of_flags(flags).c_str(), mode});
}

int close(int file) { return call("close", {file}); }
int dup(int file) { return call("duplicate", {file}); }
int fcntl(int file, int command, ...) {
  return command == F_DUPFD_CLOEXEC ? dup(file) : fail_with(EINVAL);
}

ssize_t read(int file, void* bytes, size_t size) {
  return call("read", {file, piece_at(bytes, size)});
}
ssize_t pread(int file, void* bytes, size_t size, off_t offset) {
  return call("read", {file, piece_at(bytes, size), offset});
}
ssize_t write(int file, const void* bytes, size_t size) {
  return call("write", {file, piece_at(bytes, size)});
}
off_t lseek(int file, off_t offset, int origin) {
  if (origin != SEEK_SET) return fail_with(EINVAL);
  return call("seek", {file, offset}) < 0 ? -1 : offset;
}
int ftruncate(int file, off_t size) { return call("truncate", {file, size}); }
int fsync(int file) { return call("sync", {file}); }
int flock(int file, int operation) {
  return operation == (LOCK_EX | LOCK_NB) ? call("lock", {file}) : fail_with(EINVAL);
}

int stat(const char* path, struct stat* status) { return get_status("stat", path, status); }
int lstat(const char* path, struct stat* status) { return get_status("lstat", path, status); }
int fstat(int file, struct stat* status) { return get_status("fstat", file, status); }
int rename(const char* from, const char* to) { return call("rename", {from, to}); }
int unlink(const char* path) { return call("unlink", {path}); }
ssize_t readlink(const char* path, char* target, size_t size) {  // Flawfinder: ignore
  return call("readlink", {path, piece_at(target, size)});
}

int remove(const char* path) { return call("remove", {path}); }
int mkdir(const char* path, mode_t mode) { return call("mkdir", {path, mode}); }
char* getcwd(char* buffer, size_t size) { return real_path(".", buffer, size); }
char* realpath(const char* path, char* buffer) {  // Flawfinder: ignore
  return real_path(path, buffer, PATH_MAX);
}

DIR* opendir(const char* path) {
  const int handle = call("openFolder", {path});
  return handle < 0 ? nullptr : reinterpret_cast<DIR*>(new OpenFolder{handle, {}});
}
dirent* readdir(DIR* stream) {
  auto& [handle, entry] = *reinterpret_cast<OpenFolder*>(stream);
  entry = {};
  return call("nextName", {handle, piece_at(entry.d_name, sizeof entry.d_name - 1)}) > 0 ? &entry
                                                                                         : nullptr;
}
int closedir(DIR* stream) {
  const std::unique_ptr<OpenFolder> folder(reinterpret_cast<OpenFolder*>(stream));
  return call("closeFolder", {folder->handle});
}

int isatty(int file) { return call("columns", {file}) >= 0 ? 1 : 0; }
int ioctl(int file, int request, ...) {
  const int columns = request == TIOCGWINSZ ? call("columns", {file}) : fail_with(EINVAL);
  if (columns < 0) return -1;
  std::va_list rest;
  va_start(rest, request);
  *va_arg(rest, winsize*) = {.ws_col = static_cast<unsigned short>(columns)};
  va_end(rest);
  return 0;
}

// The returned values are never freed, but there are only a few.
char* getenv(const char* name) {
  const int size = call("environment", {name, piece_at(nullptr, 0)});
  if (size < 0) return nullptr;
  char* const value = new char[size + 1]();
  call("environment", {name, piece_at(value, size)});
  return value;
}

// stdout and stderr write through this function. It writes one part, and libc calls again for more.
__wasi_errno_t __wasi_fd_write(__wasi_fd_t file, const __wasi_ciovec_t* parts, size_t count,
                               __wasi_size_t* size) {
  const auto* const part =
      std::find_if(parts, parts + count - 1, [](const auto& one) { return one.buf_len != 0; });
  const ssize_t written = write(static_cast<int>(file), part->buf, part->buf_len);
  *size = std::max<ssize_t>(written, 0);
  return written < 0 ? errno : 0;
}
}
