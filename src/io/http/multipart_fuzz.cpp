#include <cstdint>
#include <string>

#include "base/bytes.h"
#include "io/http/multipart.h"

// Fuzzes MultipartParser. However a body is split, it must give the same parts or the same error.
namespace zkp::io::http::multipart_fuzz {
namespace {

void describe(const MultipartParser::PartBegin& begin, std::string& transcript) {
  transcript += "<" + begin.name + "|" + begin.filename.value_or("") + ">";
}
void describe(const MultipartParser::Data& data, std::string& transcript) {
  ZKP_ASSERT(!data.bytes.empty());
  transcript += data.bytes;
}
void describe(const MultipartParser::PartEnd&, std::string& transcript) { transcript += "</>"; }
void describe(const MultipartParser::NeedMore&, std::string&) {}

// Describes the parser's events. The piece sizes cycle through `cut`; if empty, there is one piece.
std::string transcript_of(std::string_view body, base::ByteView cut) {
  auto parser = MultipartParser::from_content_type("multipart/form-data; boundary=B");
  std::string transcript;
  for (std::size_t i = 0; !body.empty(); ++i) {
    const auto size = cut.empty() ? body.size() : std::size_t{1} + cut[i % cut.size()] % 16;
    parser->feed(body.substr(0, size));
    body.remove_prefix(std::min(size, body.size()));
    while (true) {
      const auto event = parser->next();
      if (!event.ok()) return transcript + event.error().message;
      std::visit([&](const auto& known) { describe(known, transcript); }, *event);
      if (std::holds_alternative<MultipartParser::NeedMore>(*event)) break;
    }
  }
  const auto finished = parser->finish();
  return finished.ok() ? transcript : transcript + finished.error().message;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (size == 0) return 0;
  const base::ByteView input(data, size);
  const std::size_t cuts = std::min<std::size_t>(input[0] % 8, size - 1);
  const auto cut = input.subspan(1, cuts);
  const std::string_view body = base::as_text(input.subspan(1 + cuts));
  (void)MultipartParser::from_content_type(body);
  ZKP_ASSERT(transcript_of(body, cut) == transcript_of(body, {}));
  return 0;
}

}  // namespace zkp::io::http::multipart_fuzz
