#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "base/result.h"

namespace zkp::io::http {

// An incremental parser for multipart/form-data (RFC 7578, RFC 2046). It does no I/O, stores only
// one part's header, and does not copy data. How the body is split into pieces affects only how
// Data is split. It is not thread-safe.
//
//   parser.feed(piece);
//   while (true) { event = parser.next(); if (it is NeedMore) break; ... }
//
// Text before the first boundary and after the last one is ignored. Errors are invalid_argument, or
// too_large above a limit. After an error, the parser cannot be used any more.
class MultipartParser {
 public:
  static constexpr std::size_t kMaxHeaderBytes = 8 << 10;  // The limit for each part's header.
  static constexpr std::size_t kMaxParts = 64;

  struct NeedMore {};  // The piece has been consumed.
  struct PartBegin {
    std::string name;
    std::optional<std::string> filename;  // The client chooses the name. Do not use it as a path.
  };
  // The bytes are never empty. They lie in the piece or the parser, and last until the next call.
  struct Data {
    std::string_view bytes;
  };
  struct PartEnd {};
  using Event = std::variant<NeedMore, PartBegin, Data, PartEnd>;

  // Takes the boundary from a Content-Type header, which must be multipart/form-data.
  static base::Result<MultipartParser> from_content_type(std::string_view content_type);

  // REQUIRES: next() has consumed the last piece. `piece` must stay valid until the next NeedMore.
  void feed(std::string_view piece);
  base::Result<Event> next();
  // Call this at the end of the body. Returns an error if the last boundary is missing.
  [[nodiscard]] base::Status finish() const;

 private:
  enum class State { preamble, data, delimiter_line, header_line, epilogue };

  explicit MultipartParser(const std::string& boundary);

  [[nodiscard]] std::size_t candidate() const;
  std::optional<Event> scan();
  base::Result<std::optional<Event>> read_line();
  base::Result<std::optional<Event>> end_line();
  base::Result<std::optional<Event>> end_header_line();

  std::string delimiter_;  // The delimiter is CRLF, "--" and the boundary.
  State state_ = State::preamble;
  std::string_view rest_;  // The unread rest of the piece.
  // The length of the delimiter's prefix that was just read. At first CRLF counts as read, because
  // the first boundary has no line before it.
  std::size_t matched_ = 2;
  std::string line_;              // The current line of a header, or the rest of a boundary's line.
  std::size_t header_bytes_ = 0;  // The size of the current part's header so far.
  std::size_t parts_ = 0;
  std::optional<PartBegin> part_;  // The values that the part's header has given so far.
};

}  // namespace zkp::io::http
