#include "files/text_encoding.h"

#include <algorithm>
#include <array>
#include <bit>
#include <ranges>

#include <boost/locale/utf.hpp>
#include <fmt/format.h>

#include "base/secret.h"

namespace zkp::files {
namespace {

namespace utf = boost::locale::utf;

struct CodeUnits {
  std::size_t unit_bytes;
  std::endian order;
  std::string_view mark;

  [[nodiscard]] char32_t unit(base::ByteView text, std::size_t index) const {
    char32_t value = 0;
    for (std::size_t i = 0; i < unit_bytes; ++i) {
      const std::size_t byte = order == std::endian::big ? i : unit_bytes - 1 - i;
      value = value << 8 | text[index * unit_bytes + byte];
    }
    return value;
  }
};

// UTF-32 comes first, because one of its byte order marks begins with a mark of UTF-16.
constexpr std::array<CodeUnits, 5> kEncodings = {{{4, std::endian::little, {"\xff\xfe\0\0", 4}},
                                                  {4, std::endian::big, {"\0\0\xfe\xff", 4}},
                                                  {2, std::endian::little, "\xff\xfe"},
                                                  {2, std::endian::big, "\xfe\xff"},
                                                  {1, std::endian::big, "\xef\xbb\xbf"}}};

const CodeUnits* encoding_of(base::ByteView text) {
  const auto found = std::ranges::find_if(kEncodings, [&](const CodeUnits& encoding) {
    return base::as_text(text).starts_with(encoding.mark);
  });
  return found == kEncodings.end() ? nullptr : &*found;
}

template <class Unit>
base::Status convert(base::ByteView text, const CodeUnits& encoding, const Sink& sink) {
  const base::Error invalid{
      base::ErrorCode::invalid_argument,
      fmt::format("it begins as UTF-{0}, but is not valid UTF-{0}: save it again, as UTF-8",
                  8 * sizeof(Unit))};
  if (text.size() % sizeof(Unit) != 0) return invalid;
  const auto units = std::views::iota(std::size_t{0}, text.size() / sizeof(Unit)) |
                     std::views::transform(
                         [&](std::size_t i) { return static_cast<Unit>(encoding.unit(text, i)); });
  base::SecretVector<char> piece(kPieceBytes + utf::utf_traits<char>::max_width);
  char* const begin = piece.reveal_mutable().data();
  for (auto next = units.begin(); next != units.end();) {
    char* end = begin;
    while (next != units.end() && end < begin + kPieceBytes) {
      const utf::code_point character = utf::utf_traits<Unit>::decode(next, units.end());
      if (!utf::is_valid_codepoint(character)) return invalid;
      end = utf::utf_traits<char>::encode(character, end);
    }
    ZKP_CHECK(sink(base::as_bytes({begin, end})));
  }
  return {};
}

}  // namespace

bool is_encoded_text(base::ByteView file) { return encoding_of(file) != nullptr; }

base::Status convert_to_utf8(base::ByteView file, const Sink& sink) {
  const CodeUnits* encoding = encoding_of(file);
  ZKP_ASSERT(encoding != nullptr);
  file = file.subspan(encoding->mark.size());
  if (encoding->unit_bytes == 4) return convert<char32_t>(file, *encoding, sink);
  if (encoding->unit_bytes == 2) return convert<char16_t>(file, *encoding, sink);
  return convert<char>(file, *encoding, sink);
}

base::Result<base::SecretBytes> to_utf8(base::ByteView file) {
  if (!is_encoded_text(file)) return base::SecretBytes::copy_of(file);
  base::GrowingSecret<std::uint8_t> text;
  ZKP_CHECK(convert_to_utf8(file, [&](base::ByteView piece) {
    text.append(piece);
    return base::Status();
  }));
  return text.take();
}

}  // namespace zkp::files
