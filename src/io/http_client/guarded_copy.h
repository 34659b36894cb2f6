#pragma once

#include <fcntl.h>
#include <string_view>
#include <unistd.h>

#include "base/os/descriptor.h"
#include "base/result.h"

namespace zkp::io {

// Copies bytes that may be in a mapped file, and returns false if the file was truncated. They pass
// through a pipe, because the kernel then reports an error where memcpy() would get SIGBUS.
// process_vm_readv() would do that too, but many containers forbid it.
[[nodiscard]] inline bool guarded_copy(std::string_view bytes, void* out) {
  char* to = static_cast<char*>(out);
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC | O_NONBLOCK) != 0)
    return bytes.copy(to, bytes.size()) == bytes.size();
  const base::Descriptor reader(ends[0]), writer(ends[1]);
  while (!bytes.empty()) {
    const ssize_t written = ::write(writer.get(), bytes.data(), bytes.size());
    if (written <= 0) return false;
    const auto count = static_cast<std::size_t>(written);
    if (::read(reader.get(), to, count) != written) return false;
    bytes.remove_prefix(count);
    to += count;
  }
  return true;
}

inline base::Error file_became_shorter() {
  return {base::ErrorCode::conflict, "a file became shorter while it was sent"};
}

}  // namespace zkp::io
