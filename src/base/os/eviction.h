#pragma once

#include <algorithm>

#include "base/bytes.h"

namespace zkp::base {

// Returns what a reader of `whole` passes to MappedFile::evict() after it has read `piece`. That
// includes some earlier bytes, because a page fault also maps the neighbouring pages, even evicted
// ones: Linux maps 64 KiB around the address, and rounds that to blocks of up to 2 MiB (folios).
// REQUIRES: `piece` is a part of `whole`.
inline ByteView bytes_to_evict(ByteView whole, ByteView piece) {
  constexpr std::size_t kMappedAgainBytes = (2 << 20) + (64 << 10);
  const auto offset = static_cast<std::size_t>(piece.data() - whole.data());
  const std::size_t earlier = std::min(offset, kMappedAgainBytes);
  return whole.subspan(offset - earlier, earlier + piece.size());
}

}  // namespace zkp::base
