#include "io/s3/download.h"

#include <algorithm>

#include <fmt/format.h>

namespace zkp::io::s3 {
namespace {

constexpr std::size_t kDigestBytes = std::tuple_size_v<base::Sha256Digest>;

// Collects the body of a response into blocks, and checks them.
class CheckedBlocks {
 public:
  CheckedBlocks(const Download& wanted, const Sink& sink)
      : wanted_(wanted),
        sink_(sink),
        digests_(wanted.block_digests),
        offset_(wanted.begin - wanted.begin % kBlockBytes),
        end_(std::min(wanted.size_bytes, offset_ + digests_.size() / kDigestBytes * kBlockBytes)) {}

  [[nodiscard]] bool is_complete() const { return offset_ >= end_; }
  [[nodiscard]] std::string range() const { return fmt::format("bytes={}-{}", offset_, end_ - 1); }

  base::Status take(base::ByteView piece) {
    while (!piece.empty()) {
      if (is_complete()) return wrong_bytes();
      const std::size_t size = std::min<std::uint64_t>(kBlockBytes, end_ - offset_);
      const base::ByteView taken = piece.first(std::min(piece.size(), size - block_.size()));
      block_.reserve(size);
      block_.insert(block_.end(), taken.begin(), taken.end());
      piece = piece.subspan(taken.size());
      if (block_.size() == size) ZKP_CHECK(emit_block());
    }
    return {};
  }

  [[nodiscard]] base::Error wrong_bytes() const {
    return storage_error(fmt::format("it returns wrong bytes for the object {}, from byte {} on",
                                     wanted_.key, offset_));
  }

 private:
  base::Status emit_block() {
    if (!std::ranges::equal(base::sha256(block_), digests_.first(kDigestBytes))) {
      return wrong_bytes();
    }
    ZKP_CHECK(sink_(base::ByteView(block_).subspan(std::max(wanted_.begin, offset_) - offset_)));
    digests_ = digests_.subspan(kDigestBytes);
    offset_ += block_.size();
    block_.clear();
    return {};
  }

  const Download& wanted_;
  const Sink& sink_;
  base::ByteView digests_;  // The digests start at block_.
  std::uint64_t offset_;    // The position of block_ in the object.
  const std::uint64_t end_;
  base::Bytes block_;
};

}  // namespace

void BlockDigests::update(base::ByteView piece) {
  while (!piece.empty()) {
    const base::ByteView taken = piece.first(std::min(piece.size(), kBlockBytes - block_bytes_));
    block_.update(taken);
    block_bytes_ += taken.size();
    piece = piece.subspan(taken.size());
    if (block_bytes_ == kBlockBytes) end_block();
  }
}

base::Bytes BlockDigests::finish() {
  if (block_bytes_ > 0) end_block();
  return std::move(digests_);
}

void BlockDigests::end_block() {
  const base::Sha256Digest digest = block_.finish();
  digests_.insert(digests_.end(), digest.begin(), digest.end());
  block_ = {};
  block_bytes_ = 0;
}

base::ByteView digests_from(std::uint64_t begin, base::ByteView block_digests) {
  return block_digests.subspan(
      std::min<std::uint64_t>(begin / kBlockBytes * kDigestBytes, block_digests.size()));
}

base::Status download(Endpoint& endpoint, const Download& wanted, const Sink& sink,
                      Refusal* refused) {
  if (wanted.begin >= wanted.size_bytes) return {};
  CheckedBlocks blocks(wanted, sink);
  if (blocks.is_complete() || !is_plain_name(wanted.key)) {
    return storage_error("the database has a damaged record of an object");
  }
  ZKP_TRY(const S3Response response,
          endpoint.send({.method = "GET",
                         .target = fmt::format("{}/{}?{}", endpoint.address().path, wanted.key,
                                               wanted.signed_query),
                         .headers = {{"range", blocks.range()}},
                         .sink = [&](base::ByteView piece) { return blocks.take(piece); },
                         .stop = wanted.stop}));
  if (const auto refusal = find_refusal(response, base::SystemClock().now())) {
    if (refused != nullptr) *refused = *refusal;
    return storage_error(fmt::format("{}, for the object {}", refusal->cause, wanted.key));
  }
  return blocks.is_complete() ? base::Status() : blocks.wrong_bytes();
}

}  // namespace zkp::io::s3
