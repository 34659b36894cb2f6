#pragma once

#include <map>
#include <memory>
#include <mutex>

#include "base/os/file.h"
#include "ceremony/turns/turns.h"
#include "io/http/blocking_pool.h"

namespace zkp::ceremony::server {

using turns::ByteRange;

// The content of a download: some bytes, and then parts of a file.
struct Content {
  std::shared_ptr<const base::Bytes> head;  // It may be null.
  std::shared_ptr<const base::File> file;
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

 private:
  base::Result<std::shared_ptr<void>> reserve(Limits limits);

  io::http::BlockingPool& disk_;
  std::mutex mutex_;
  std::size_t public_count_ = 0;
  std::map<std::string, std::size_t> counts_;
};

}  // namespace zkp::ceremony::server
