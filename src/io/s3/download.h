#pragma once

#include <cstdint>
#include <stop_token>
#include <string>

#include "base/crypto/sha256.h"
#include "io/s3/endpoint.h"

// Reads objects without trusting the server. The writer of an object keeps the SHA-256 digest of
// each block elsewhere, and a reader passes on a block only if it matches that digest.
namespace zkp::io::s3 {

inline constexpr std::size_t kBlockBytes = 1 << 20;  // The last block can be shorter.

class BlockDigests {
 public:
  void update(base::ByteView piece);
  base::Bytes finish();  // Call this function only once.

 private:
  void end_block();

  base::Sha256Stream block_;
  std::size_t block_bytes_ = 0;
  base::Bytes digests_;
};

struct Download {
  std::string key, signed_query;  // The object's name, and the query of its presigned URL.
  // The download runs from `begin` to the end of the last block that has a digest here.
  std::uint64_t begin = 0;
  std::uint64_t size_bytes = 0;  // The size of the whole object.
  base::ByteView block_digests;  // The digests start with the block that contains `begin`.
  std::stop_token stop = {};
};
// Returns the part of an object's digests that a download from `begin` to its end needs.
base::ByteView digests_from(std::uint64_t begin, base::ByteView block_digests);

// Downloads with a single request. Returns the errors of Endpoint::send(), and a storage_error()
// for a refusal or wrong bytes. The bytes that the sink got before an error are correct. A refusal
// is also stored in `refused`, if given.
base::Status download(Endpoint& endpoint, const Download& wanted, const Sink& sink,
                      Refusal* refused = nullptr);

}  // namespace zkp::io::s3
