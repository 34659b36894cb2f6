#pragma once

#include <atomic>
#include <cstdio>
#include <filesystem>
#include <unistd.h>

#include "base/result.h"

// Declares the low-level functions for code that reads or writes files with system calls.
namespace zkp::base {

// Holds the system calls that can report a disk failure, so that tests can replace them.
struct FileCalls {
  ssize_t (*pread)(int file, void* bytes, std::size_t size, off_t offset) = ::pread;
  ssize_t (*write)(int file, const void* bytes, std::size_t size) = ::write;
  int (*fsync)(int file) = ::fsync;
  int (*rename)(const char* from, const char* to) = std::rename;
  int (*link)(const char* from, const char* to) = ::link;
};
// Tests set this to simulate a failing disk (test_files.h). If it is null, the real calls are used.
extern std::atomic<const FileCalls*> injected_file_calls;
inline const FileCalls& file_calls() {
  static constexpr FileCalls kSystemCalls;
  const FileCalls* injected = injected_file_calls;
  return injected == nullptr ? kSystemCalls : *injected;
}

// Returns the error for a failed `step`, such as "write". `number` is the value of errno.
Error file_error(const std::filesystem::path& path, const char* step, int number);

// Flushes the entries of a folder to disk. Without this, a crash can undo a rename.
Status sync_folder(const std::filesystem::path& folder);

}  // namespace zkp::base
