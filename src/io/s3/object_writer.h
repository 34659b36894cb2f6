#pragma once

#include <optional>
#include <string>
#include <vector>

#include "io/s3/bucket.h"

namespace zkp::io::s3 {

// Writes an object whose size is not known, with memory for one part. A small object takes one
// request, and a large one a multipart upload. After an error, the caller must call Bucket::abort()
// and Bucket::remove(), at once or later. It is not thread-safe.
class ObjectWriter {
 public:
  // S3 wants at least 5 MiB in each part but the last, and some servers want equal parts.
  static constexpr std::size_t kPartBytes = 8 << 20, kMaxParts = 10'000;

  // REQUIRES: the bucket outlives the writer.
  ObjectWriter(Bucket& bucket, std::string key) : bucket_(bucket), key_(std::move(key)) {}

  base::Status append(base::ByteView piece);  // One possible error is `too_large`.
  // Appends the last piece, completes the object, and returns the digests of its blocks for
  // download(). If `last` is the whole object, it is sent without being copied.
  base::Result<base::Bytes> finish(base::ByteView last = {});

 private:
  base::Status put_part();

  Bucket& bucket_;
  const std::string key_;
  std::optional<Bucket::Multipart> upload_;
  std::vector<std::string> etags_;
  base::Bytes part_;
  std::uint64_t size_bytes_ = 0;
  BlockDigests digests_;
};

}  // namespace zkp::io::s3
