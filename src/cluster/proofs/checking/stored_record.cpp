#include "cluster/proofs/checking/stored_record.h"

#include <cstring>

#include "prover/circom/formats/generic/container.h"

namespace zkp::cluster::proofs {

base::Result<std::optional<base::Bytes>> read_ceremony_record(const ReadAt& read) {
  // The file and each of its sections have a head of the same size.
  constexpr std::size_t kHeadBytes = 12, kMaxSections = 1024, kPieceBytes = 1 << 20;
  constexpr std::uint32_t kRecordSection = 10;
  ZKP_TRY(const base::Bytes start, read(0, kHeadBytes));
  if (!base::as_text(start).starts_with(prover::circom::kZkeyFile.magic)) return {std::nullopt};
  std::uint64_t offset = kHeadBytes;
  for (std::size_t count = 0; count < kMaxSections; ++count) {
    ZKP_TRY(const base::Bytes head, read(offset, kHeadBytes));
    if (head.size() < kHeadBytes) break;
    std::uint32_t id = 0;
    std::uint64_t size_bytes = 0;
    std::memcpy(&id, head.data(), sizeof(id));
    std::memcpy(&size_bytes, head.data() + sizeof(id), sizeof(size_bytes));
    offset += kHeadBytes;
    if (id != kRecordSection) {
      offset += size_bytes;
      continue;
    }
    base::Bytes record;
    while (record.size() < size_bytes) {
      const auto wanted = std::min<std::uint64_t>(size_bytes - record.size(), kPieceBytes);
      ZKP_TRY(const base::Bytes piece, read(offset + record.size(), wanted));
      if (piece.empty())
        return base::Error{base::ErrorCode::invalid_argument, "zkey: section 10 is incomplete"};
      record.insert(record.end(), piece.begin(), piece.end());
    }
    return {std::move(record)};
  }
  return {std::nullopt};
}

}  // namespace zkp::cluster::proofs
