#include "cluster/input_seal/sealed_parts.h"

#include <algorithm>

#include <fmt/format.h>

namespace zkp::cluster {
namespace {

constexpr std::string_view kPartsFormat = "zkpseal\3";
constexpr std::size_t kReferenceBytes = kPartsFormat.size() + 16;
// The largest input size that a reference may state. --max-witness-mib allows at most 4 GiB.
constexpr std::uint64_t kMaxPartedBytes = std::uint64_t{8} << 30;

}  // namespace

base::Bytes write_parts_reference(const task::Parts& parts) {
  base::Bytes reference = base::to_bytes(kPartsFormat);
  reference.resize(kReferenceBytes);
  base::store_le(&reference[kPartsFormat.size()], parts.size_bytes);
  base::store_le(&reference[kPartsFormat.size() + 8], parts.part_bytes);
  return reference;
}

std::optional<task::Parts> read_parts_reference(base::ByteView sealed) {
  if (sealed.size() != kReferenceBytes || !base::as_text(sealed).starts_with(kPartsFormat)) {
    return std::nullopt;
  }
  const task::Parts parts{base::load_le<std::uint64_t>(&sealed[kPartsFormat.size()]),
                          base::load_le<std::uint64_t>(&sealed[kPartsFormat.size() + 8])};
  if (parts.size_bytes == 0 || parts.size_bytes > kMaxPartedBytes || parts.part_bytes == 0) {
    return std::nullopt;
  }
  return parts;
}

base::Result<base::SecretBytes> open_parts(const InputKeys& keys, InputOwner owner,
                                           const task::Parts& parts, const FetchPart& fetch) {
  base::SecretBytes inputs(parts.size_bytes);
  for (std::size_t number = 0; number < parts.count(); ++number) {
    owner.part = InputOwner::Part{.number = number, .is_last = number + 1 == parts.count()};
    ZKP_TRY(const base::Bytes sealed, fetch(number));
    ZKP_TRY(const base::SecretBytes part, keys.open(owner, sealed));
    if (part.size() != parts.bytes_of(number)) {
      return base::Error{base::ErrorCode::data_loss,
                         fmt::format("part {} of the inputs has {} bytes, want {}", number,
                                     part.size(), parts.bytes_of(number))};
    }
    std::ranges::copy(part.reveal(),
                      inputs.reveal_mutable().subspan(number * parts.part_bytes).begin());
  }
  return inputs;
}

}  // namespace zkp::cluster
