#pragma once

#include <array>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <unistd.h>

#include <gtest/gtest.h>
#include <sys/stat.h>

#include "base/hex.h"
#include "base/os/file.h"
#include "base/os/file_calls.h"
#include "base/os/new_file.h"
#include "base/os/system_random.h"
#include "base/os/test_system.h"

// Gives tests temporary folders, and simulates disks that fail.
namespace zkp::base {

// Creates an empty folder, which the destructor removes.
class TemporaryFolder {
 public:
  TemporaryFolder() {
#if defined(_WIN32)  // There, other alphabets need care.
    constexpr const char* kPrefix = "zkp ключ 証明 ";
#else
    constexpr const char* kPrefix = "zkp-test-";
#endif
    std::array<std::uint8_t, 4> random{};
    do {
      SystemRandom().fill(random);
      path_ = std::filesystem::temp_directory_path() / (kPrefix + to_hex(random));
    } while (!create_private_folder(path_) && errno == EEXIST);
  }
  ~TemporaryFolder() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }
  TemporaryFolder(const TemporaryFolder&) = delete;
  TemporaryFolder& operator=(const TemporaryFolder&) = delete;

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }

 private:
  std::filesystem::path path_;
};

// Returns the output of a shell command, such as "gzip" or "iconv -t UTF-16", for this input.
inline std::string piped_through(const std::string& command, std::string_view content) {
  const TemporaryFolder folder;
  ZKP_ASSERT(write_file(folder.path() / "in", as_bytes(content)).ok());
  ZKP_ASSERT(run_in_shell(folder.path(), "(" + command + ") <in >out"));
  return read_file(folder.path() / "out").value();
}

// Returns whether other users may read a file or a folder.
inline bool others_may_read(const std::filesystem::path& path) {
  // Wine turns an access list into a mode, and gives the owner's rights to its group too.
  const std::string bits = kIsWindows ? "004" : "044";
  const std::string name = path.filename().string();
  return run_in_shell(path.parent_path(),
                      "find '" + name + "' -prune -perm /" + bits + " | grep -q .");
}

inline MappedFile mapped_file(ByteView content) {
  NewFile file = NewFile::create_unnamed(std::filesystem::temp_directory_path()).value();
  ZKP_ASSERT(file.append(content).ok());
  return file.map().value();
}

// Returns the content of each file in a folder, by its name. A file is omitted if another thread
// renames or removes it before it is read.
inline std::map<std::string, std::string> files_in(const std::filesystem::path& folder) {
  std::map<std::string, std::string> files;
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    if (!entry.is_regular_file()) continue;
    auto content = read_file(entry.path());
    if (!content.ok() && content.error().code == ErrorCode::not_found) continue;
    files[entry.path().filename().string()] = std::move(content).value();
  }
  return files;
}

// Describes one way in which writing a file can fail.
struct FileFault {
  const char* name;
  const char* reason;  // The error message contains this text.
  FileCalls calls;
};

inline const std::vector<FileFault>& file_faults() {
  static const std::vector<FileFault> faults = {
      {"the disk is full",
       "No space left on device",
       {.write = [](int, const void*, std::size_t) -> ssize_t {
         errno = ENOSPC;
         return -1;
       }}},
      // Only the last byte does not fit.
      {"the disk fills up in the middle of a write",
       "No space left on device",
       {.write = [](int file, const void* bytes, std::size_t size) -> ssize_t {
         if (size > 1) return posix::write(file, bytes, size - 1);
         errno = ENOSPC;
         return -1;
       }}},
      {"fsync fails",
       "Input/output error",
       {.fsync =
            [](int) {
              errno = EIO;
              return -1;
            }}},
      {"the rename fails",
       "Input/output error",
       {.rename =
            [](const char*, const char*) {
              errno = EIO;
              return -1;
            },
        .link =
            [](const char*, const char*) {
              errno = EIO;
              return -1;
            }}},
  };
  return faults;
}

// While this object exists, the fault affects every file that is used through file.h or new_file.h.
class InjectedFault {
 public:
  // REQUIRES: `fault` outlives this object.
  explicit InjectedFault(const FileFault& fault) { injected_file_calls = &fault.calls; }
  explicit InjectedFault(const FileFault&&) = delete;
  ~InjectedFault() { injected_file_calls = nullptr; }
  InjectedFault(const InjectedFault&) = delete;
  InjectedFault& operator=(const InjectedFault&) = delete;
};

// Calls `write` once with each fault. The call must fail with an error that names the folder or a
// file in it, and the reason. The files in the folder must be as before. Without a fault, the call
// must succeed.
inline void expect_harmless_faults(const std::filesystem::path& folder,
                                   const std::function<Status()>& write) {
  const auto before = files_in(folder);
  for (const FileFault& fault : file_faults()) {
    SCOPED_TRACE(fault.name);
    Status status;
    {
      const InjectedFault injected(fault);
      status = write();
    }
    EXPECT_EQ(files_in(folder), before);
    ASSERT_FALSE(status.ok());
    EXPECT_NE(status.error().message.find(folder.string()), std::string::npos)
        << status.error().message;
    EXPECT_NE(status.error().message.find(fault.reason), std::string::npos)
        << status.error().message;
  }
  const Status status = write();
  EXPECT_TRUE(status.ok()) << status.error().message;
}

}  // namespace zkp::base
