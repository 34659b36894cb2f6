#include "cluster/gateway/results/stream_cursor.h"

#include <algorithm>

#include "base/crypto/base64.h"
#include "base/crypto/sha256.h"

namespace zkp::cluster::gateway {
namespace {

// A cursor is this letter, and then three numbers and their checksum in base64url.
constexpr char kCursorFormat = 'r';
constexpr std::size_t kCursorNumberBytes = 24, kCursorChecksumBytes = 6;

}  // namespace

std::string write_stream_cursor(const store::StreamCursor& cursor,
                                const statement::ProjectId& project) {
  base::Bytes bytes;
  for (const std::uint64_t number : {cursor.position, static_cast<std::uint64_t>(cursor.tag),
                                     static_cast<std::uint64_t>(cursor.epoch)}) {
    for (int shift = 56; shift >= 0; shift -= 8)
      bytes.push_back(static_cast<std::uint8_t>(number >> shift));
  }
  const auto checksum = base::sha256(base::as_bytes(base::to_string(bytes) + project.value));
  bytes.insert(bytes.end(), checksum.begin(), checksum.begin() + kCursorChecksumBytes);
  return kCursorFormat + base::to_base64url(bytes);
}

base::Result<store::StreamCursor> parse_stream_cursor(std::string_view text,
                                                      const statement::ProjectId& project) {
  const auto bytes = base::from_base64url(text.substr(std::min<std::size_t>(1, text.size())));
  if (bytes.ok() && bytes->size() == kCursorNumberBytes + kCursorChecksumBytes) {
    const auto number_at = [&](std::size_t first) {
      std::uint64_t number = 0;
      for (std::size_t i = first; i < first + 8; ++i) number = number << 8 | (*bytes)[i];
      return number;
    };
    const store::StreamCursor cursor{number_at(0), static_cast<std::int64_t>(number_at(8)),
                                     static_cast<std::int64_t>(number_at(16))};
    if (write_stream_cursor(cursor, project) == text) return cursor;
  }
  return base::Error{base::ErrorCode::invalid_argument,
                     "cursor: want a cursor from this project's stream of results"};
}

}  // namespace zkp::cluster::gateway
