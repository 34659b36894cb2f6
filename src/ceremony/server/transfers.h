#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <optional>

#include "base/os/file.h"
#include "base/os/new_file.h"
#include "ceremony/server/turn_scheduler.h"
#include "ceremony/turns/turns.h"
#include "io/http/blocking_pool.h"

namespace zkp::ceremony::server {

using turns::ByteRange;

// The content of a download: some bytes, and then parts of a file. The file is opened for each piece,
// so that slow readers keep no removed key on the disk. Their downloads end with the key.
struct Content {
  std::shared_ptr<const base::Bytes> head;  // It may be null.
  std::filesystem::path file;
  std::vector<ByteRange> parts;
};

// Returns the range that a header Range asks for, or nothing if it is not one range with a start.
// The result is empty if it begins beyond `size_bytes`, and otherwise ends within them.
std::optional<ByteRange> parse_range(std::string_view header, std::uint64_t size_bytes);

// Sends files of any size in little memory, whole or in part, and limits how many at once. It is
// thread-safe, and must outlive its responses.
class Downloads {
 public:
  static constexpr std::size_t kMaxTotal = 512, kMaxPerOwner = 16;

  explicit Downloads(io::http::BlockingPool& disk) : disk_(disk) {}

  // Counts towards the limit of `owner`, unless that is empty. If `is_public`, it also counts
  // towards the limit of all, so that visitors cannot keep contributors from their challenges.
  struct Limits {
    std::string owner;
    bool is_public;
  };
  // Fails with resource_exhausted.
  base::Result<io::http::Response> respond(const io::http::Request& request, Content content,
                                           Limits limits);
  // Counts another transfer until the result is destroyed, and fails likewise.
  base::Result<std::shared_ptr<void>> reserve(Limits limits);

 private:
  io::http::BlockingPool& disk_;
  std::mutex mutex_;
  std::size_t public_count_ = 0;
  std::map<std::string, std::size_t> counts_;
};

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
