#include "io/s3/object_writer.h"

#include <algorithm>

#include <fmt/format.h>

namespace zkp::io::s3 {

base::Status ObjectWriter::append(base::ByteView piece) {
  size_bytes_ += piece.size();
  if (size_bytes_ > kMaxParts * kPartBytes) {
    return base::Error{
        base::ErrorCode::too_large,
        fmt::format("a file in object storage may have at most {} bytes", kMaxParts * kPartBytes)};
  }
  digests_.update(piece);
  while (!piece.empty()) {
    if (part_.size() == kPartBytes) ZKP_CHECK(put_part());
    const base::ByteView taken = piece.first(std::min(piece.size(), kPartBytes - part_.size()));
    part_.reserve(kPartBytes);
    part_.insert(part_.end(), taken.begin(), taken.end());
    piece = piece.subspan(taken.size());
  }
  return {};
}

base::Result<base::Bytes> ObjectWriter::finish(base::ByteView last) {
  if (size_bytes_ == 0) {
    digests_.update(last);
    ZKP_CHECK(bucket_.put(key_, last));
    return digests_.finish();
  }
  ZKP_CHECK(append(last));
  if (!upload_) {
    ZKP_CHECK(bucket_.put(key_, part_));
    return digests_.finish();
  }
  ZKP_CHECK(put_part());
  ZKP_CHECK(bucket_.complete(*upload_, etags_));
  ZKP_TRY(const auto stored_bytes, bucket_.size_bytes(key_));
  if (stored_bytes != size_bytes_) {
    return storage_error(fmt::format("the new object {} has {} bytes, want {}", key_,
                                     stored_bytes.value_or(0), size_bytes_));
  }
  ZKP_CHECK(bucket_.abort(key_));  // A lost answer to begin() leaves a second upload.
  return digests_.finish();
}

base::Status ObjectWriter::put_part() {
  if (!upload_) {
    ZKP_TRY(upload_, bucket_.begin(key_));
  }
  ZKP_TRY(std::string etag, bucket_.put_part(*upload_, etags_.size() + 1, part_));
  etags_.push_back(std::move(etag));
  part_.clear();
  return {};
}

}  // namespace zkp::io::s3
