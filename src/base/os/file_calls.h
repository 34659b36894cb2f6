#pragma once

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <span>

#include <sys/types.h>

#include "base/os/descriptor.h"
#include "base/result.h"

// Declares the system calls for files, which file_calls.cpp and file_calls_windows.cpp implement.
// On every system, a call that fails sets errno, and names are UTF-8 or raw bytes.
namespace zkp::base {

enum class Opening {
  read,          // Does not wait for the writer of a pipe.
  read_stream,   // Waits for the writer of a pipe.
  write_stream,  // Opens an existing pipe or device.
  create,        // Fails if the file exists.
  update,        // Creates the file if it is missing, and does not follow a symbolic link.
  append,        // Creates the file if it is missing.
};
// Child processes do not inherit the descriptor. `mode` has the permissions of a new file. Windows
// knows two cases: a file for its owner alone, and one that has the permissions of its folder.
Descriptor open_file(const std::filesystem::path& path, Opening opening, unsigned mode = 0);

// Creates a file in `folder` that has no name until name_file() gives it one. Only Linux can.
Descriptor create_nameless_file(const std::filesystem::path& folder, unsigned mode);
bool name_file(const Descriptor& nameless, const std::filesystem::path& path);

// Returns another descriptor of an open stream, such as kStandardInput.
Descriptor duplicate(int descriptor);
// Returns N if `path` is one of the system's names for this process's descriptor N.
std::optional<int> descriptor_named(const std::filesystem::path& path);

struct FileStatus {
  bool is_regular = false;
  bool is_stream = false;  // It is a pipe or a device such as a terminal.
  unsigned mode = 0;       // The permission bits. Windows has none, and reports 0.
  std::uint64_t size_bytes = 0, device = 0, inode = 0;
  std::chrono::nanoseconds modified{};
  // The time of the last change of the content or the attributes. Unlike `modified`, no copy keeps it.
  std::chrono::nanoseconds changed{};

  [[nodiscard]] bool is_same_file(const FileStatus& other) const {
    return device == other.device && inode == other.inode;
  }
};
std::optional<FileStatus> status_of(int descriptor);
std::optional<FileStatus> status_of(const std::filesystem::path& path);

// Returns whether two names in a folder may be one file. macOS and Windows usually ignore the case
// of letters, which this does for ASCII.
inline bool are_same_name(std::string_view a, std::string_view b) {
#if defined(__APPLE__) || defined(_WIN32)
  const auto lower = [](char letter) {
    return letter >= 'A' && letter <= 'Z' ? letter | ' ' : letter;
  };
  return std::ranges::equal(a, b, {}, lower, lower);
#else
  return a == b;
#endif
}

// Reads what a pipe has, or waits for it. Returns the number of bytes, 0 at the end, or -1.
ssize_t read_some(const Descriptor& stream, std::span<std::uint8_t> out);
// Waits until a pipe takes more bytes, after a write has failed with EAGAIN.
void await_writable(const Descriptor& stream);
bool seek(const Descriptor& file, std::uint64_t offset);
bool resize(const Descriptor& file, std::uint64_t size_bytes);
// Takes the file's lock until it is closed. Fails with EWOULDBLOCK if another has the lock.
bool try_lock(const Descriptor& file);
// Removes the name of a file, which may be open.
bool remove_name(const std::filesystem::path& path);
// Creates a folder that other users can never open.
bool create_private_folder(const std::filesystem::path& folder);

// Sets the file's modification time to `age` ago, so that caches know which files are in use. Does
// nothing if there is no such file.
void touch(const std::filesystem::path& path, std::chrono::nanoseconds age = {});

// The folder for temporary files, and the environment variable that chooses it.
struct TemporaryPlace {
  std::filesystem::path folder;
  const char* variable;
};
TemporaryPlace temporary_place();

// Flushes the entries of a folder to disk. Without this, a crash can undo a rename.
Status sync_folder(const std::filesystem::path& folder);

// These work like the functions of POSIX that have the same names. But on Windows, pread() also moves
// the position of write(), so a caller that uses both calls seek() before it writes.
namespace posix {
ssize_t pread(int file, void* bytes, std::size_t size, std::int64_t offset);
ssize_t write(int file, const void* bytes, std::size_t size);
int fsync(int file);
int rename(const char* from, const char* to);
int link(const char* from, const char* to);
}  // namespace posix

// Holds the system calls that can report a disk failure, so that tests can replace them.
struct FileCalls {
  decltype(&posix::pread) pread = posix::pread;
  decltype(&posix::write) write = posix::write;
  decltype(&posix::fsync) fsync = posix::fsync;
  decltype(&posix::rename) rename = posix::rename;
  decltype(&posix::link) link = posix::link;
};
// Tests set this to simulate a failing disk (test_files.h). If it is null, the real calls are used.
extern std::atomic<const FileCalls*> injected_file_calls;
inline const FileCalls& file_calls() {
  static constexpr FileCalls kSystemCalls;
  const FileCalls* injected = injected_file_calls;
  return injected == nullptr ? kSystemCalls : *injected;
}

// Returns whether this value of errno means that a file may not grow.
bool is_out_of_room(int number);

// Returns the error for a failed `step`, such as "write". `number` is the value of errno.
Error file_error(const std::filesystem::path& path, const char* step, int number);

}  // namespace zkp::base
