#include "services/gateway/requests/plain_content.h"

#include "services/gateway/requests/witness_upload.h"

namespace zkp::services::gateway {

base::Status make_plain(base::GrowingSecret<std::uint8_t>& content, const files::Wanted& wanted,
                        network::http::BodySource& body) {
  const std::size_t memory_per_byte =
      wanted.kind == files::Kind::json ? network::http::kMemoryPerJsonByte : kMemoryPerWitnessByte;
  std::size_t counted_bytes = content.size();
  const auto keep = [&](const files::Producer& produce) -> base::Result<base::ByteView> {
    base::GrowingSecret<std::uint8_t> plain;
    ZKP_CHECK(produce([&](base::ByteView piece) -> base::Status {
      plain.append(piece);
      if (plain.size() <= counted_bytes) return {};
      const std::size_t more_bytes = plain.size() - std::exchange(counted_bytes, plain.size());
      return body.keep(more_bytes * memory_per_byte);
    }));
    content = std::move(plain);
    return content.reveal();
  };
  return files::unpack(content.reveal(), wanted, keep);
}

}  // namespace zkp::services::gateway
