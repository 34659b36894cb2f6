#pragma once

#include <cerrno>
#include <string_view>
#include <unistd.h>

#include <sys/uio.h>

#include "base/result.h"

namespace zkp::apps {

// Copies bytes that may be in a mapped file, and returns false if the file was truncated. The
// kernel does the copying, because memcpy() would then kill the process with SIGBUS.
[[nodiscard]] inline bool guarded_copy(std::string_view bytes, void* out) {
  const iovec to{out, bytes.size()}, from{const_cast<char*>(bytes.data()), bytes.size()};
  const ssize_t copied = process_vm_readv(getpid(), &to, 1, &from, 1, 0);
  if (copied >= 0 || errno == EFAULT) return copied == std::ssize(bytes);
  return bytes.copy(static_cast<char*>(out), bytes.size()) == bytes.size();
}

inline base::Error file_became_shorter() {
  return {base::ErrorCode::conflict, "a file became shorter while it was sent"};
}

}  // namespace zkp::apps
