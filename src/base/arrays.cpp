#include "base/arrays.h"

#include <algorithm>

#include "base/assert.h"

namespace zkp::base {
namespace {

std::size_t stored_bytes(std::size_t size_bytes) {
  return kArrayAlignment + (size_bytes + kArrayAlignment - 1) / kArrayAlignment * kArrayAlignment;
}

}  // namespace

std::size_t ArrayWriter::size_bytes() const {
  std::size_t sum = 0;
  for (const SharedBytes& array : arrays_) sum += stored_bytes(array.bytes.size());
  return sum;
}

void ArrayWriter::move_to(std::span<std::uint8_t> out) && {
  ZKP_ASSERT(out.size() == size_bytes());
  for (SharedBytes& array : arrays_) {
    store_le(out.data(), std::uint64_t{array.bytes.size()});
    std::ranges::copy(array.bytes, out.subspan(kArrayAlignment).begin());
    out = out.subspan(stored_bytes(array.bytes.size()));
    array = {};
  }
}

Bytes ArrayWriter::to_bytes() && {
  Bytes bytes(size_bytes());
  std::move(*this).move_to(bytes);
  return bytes;
}

ByteView ArrayReader::next(std::size_t element_bytes, std::size_t alignment) {
  failed_ = failed_ || rest_.size() < kArrayAlignment;
  if (failed_) return {};
  const auto stored_size = load_le<std::uint64_t>(rest_.data());
  const auto size = static_cast<std::size_t>(stored_size);
  failed_ = stored_size > rest_.size() || stored_bytes(size) > rest_.size() ||
            size % element_bytes != 0 ||
            reinterpret_cast<std::uintptr_t>(rest_.data()) % alignment != 0;
  if (failed_) return {};
  const ByteView array = rest_.subspan(kArrayAlignment, size);
  rest_ = rest_.subspan(stored_bytes(size));
  return array;
}

}  // namespace zkp::base
