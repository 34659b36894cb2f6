#pragma once

#include <atomic>
#include <mutex>
#include <optional>

#include "base/os/new_file.h"
#include "ceremony/server/turn_scheduler.h"

namespace zkp::ceremony::server {

// Collects what a contributor sends in one turn, in a file without a name. Several requests can
// bring the parts. It is thread-safe.
class TurnUpload {
 public:
  TurnUpload(base::NewFile file, TurnScheduler::UploadId id, std::uint64_t size_bytes)
      : file_(std::move(file)), id_(id), size_bytes_(size_bytes) {}

  [[nodiscard]] TurnScheduler::UploadId id() const { return id_; }
  [[nodiscard]] std::uint64_t size_bytes() const { return size_bytes_; }
  [[nodiscard]] std::uint64_t received_bytes() const { return received_bytes_; }

  // Fails with conflict unless the bytes continue the upload, and otherwise like NewFile. So of two
  // requests with the same part, only one goes on. REQUIRES: they end within size_bytes().
  base::Status append(std::uint64_t offset, base::ByteView bytes) {
    const std::lock_guard lock(mutex_);
    if (!file_) return discarded();
    if (offset != received_bytes_) {
      return base::Error{base::ErrorCode::conflict,
                         "the upload continues at the offset " + std::to_string(received_bytes_)};
    }
    ZKP_CHECK(file_->append(bytes));
    received_bytes_ += bytes.size();
    return {};
  }
  // REQUIRES: all bytes have been received.
  [[nodiscard]] base::Result<base::MappedFile> map() const {
    const std::lock_guard lock(mutex_);
    if (!file_) return discarded();
    return file_->map();
  }
  // Frees the disk, even if a request that has stalled still has this object.
  void discard() {
    const std::lock_guard lock(mutex_);
    file_.reset();
  }

 private:
  static base::Error discarded() {
    return {base::ErrorCode::conflict, "the upload was begun again, or its turn has ended"};
  }

  mutable std::mutex mutex_;
  std::optional<base::NewFile> file_;
  const TurnScheduler::UploadId id_;
  const std::uint64_t size_bytes_;
  std::atomic<std::uint64_t> received_bytes_ = 0;
};

}  // namespace zkp::ceremony::server
