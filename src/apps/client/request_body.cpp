#include "apps/client/request_body.h"

#include <array>

#include <fmt/format.h>

#include "base/hex.h"

namespace zkp::apps {
namespace {

constexpr std::size_t kPieceBytes = 256 << 10;

}  // namespace

RequestBody RequestBody::of_text(std::string text) {
  RequestBody body;
  body.add({std::move(text), {}});
  return body;
}

RequestBody RequestBody::of_parts(const std::vector<Part>& parts, base::Random& random) {
  // A random boundary of 128 bits does not occur in any file.
  std::array<std::uint8_t, 16> bytes{};
  random.fill(bytes);
  const std::string boundary = base::to_hex(bytes);

  RequestBody body;
  body.content_type_ = "multipart/form-data; boundary=" + boundary;
  for (const Part& part : parts) {
    body.add({fmt::format("--{}\r\nContent-Disposition: form-data; name=\"{}\"\r\n"
                          "Content-Type: {}\r\n\r\n",
                          boundary, part.name, part.content_type),
              part.content});
    body.add({"\r\n", {}});
  }
  body.add({fmt::format("--{}--\r\n", boundary), {}});
  return body;
}

std::string_view RequestBody::next() {
  for (; at_ < sections_.size(); ++at_, sent_ = 0) {
    const auto& [text, content] = sections_[at_];
    const std::string_view piece = sent_ < text.size()
                                       ? std::string_view(text)
                                       : content.substr(sent_ - text.size(), kPieceBytes);
    sent_ += piece.size();
    if (!piece.empty()) return piece;
  }
  return {};
}

void RequestBody::add(Section section) {
  size_ += section.text.size() + section.content.size();
  sections_.push_back(std::move(section));
}

}  // namespace zkp::apps
