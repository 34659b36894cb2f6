#include "cluster/gateway/requests/plain_content.h"

#include <algorithm>

#include "cluster/gateway/requests/witness_upload.h"

namespace zkp::cluster::gateway {

// A long string is copied a few times on its way to the database. Each value also costs a node of
// the parsed document, and follows one of the characters below.
std::size_t memory_to_parse(base::ByteView json) {
  constexpr std::size_t kPerByte = 12, kPerValue = 128;
  const auto values = static_cast<std::size_t>(std::ranges::count_if(
      json, [](std::uint8_t c) { return c == ',' || c == ':' || c == '[' || c == '{'; }));
  return std::min(kPerByte * json.size() + kPerValue * values,
                  (kMemoryPerJsonByte - 1) * json.size());
}

base::Status unpack_in_memory(base::GrowingSecret<std::uint8_t>& content,
                              const files::Wanted& wanted, io::http::BodySource& body) {
  const bool is_json = wanted.kind == files::Kind::json;
  std::size_t counted_bytes = content.size();
  const auto keep = [&](const files::Producer& produce) -> base::Result<base::ByteView> {
    base::GrowingSecret<std::uint8_t> plain;
    ZKP_CHECK(produce([&](base::ByteView piece) -> base::Status {
      plain.append(piece);
      if (plain.size() <= counted_bytes) return {};
      const std::size_t more_bytes = plain.size() - std::exchange(counted_bytes, plain.size());
      return body.keep(more_bytes * (is_json ? 1 : kMemoryPerWitnessByte));
    }));
    content = std::move(plain);
    return content.reveal();
  };
  ZKP_CHECK(files::unpack(content.reveal(), wanted, keep));
  return is_json ? body.keep(memory_to_parse(content.reveal())) : base::Status();
}

Lane lane_for(base::ByteView content, files::Kind kind) {
  const bool is_quick = content.size() <= kMaxQuickBodyBytes && files::kind_of(content) == kind;
  return is_quick ? Lane::quick : Lane::heavy;
}

}  // namespace zkp::cluster::gateway
