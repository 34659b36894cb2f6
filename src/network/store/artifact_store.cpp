#include "network/store/artifact_store.h"

namespace zkp::network::store {

base::Result<base::Bytes> read_whole(ArtifactStore& artifacts, const std::string& digest) {
  constexpr std::size_t kPieceBytes = 1 << 20;
  ZKP_TRY(const std::uint64_t size, artifacts.size_bytes(digest));
  base::Bytes file;
  file.reserve(size);
  while (file.size() < size) {
    ZKP_TRY(const base::Bytes piece, artifacts.read(digest, file.size(), kPieceBytes));
    if (piece.empty()) {
      return base::Error{base::ErrorCode::data_loss, "the file is shorter than its size"};
    }
    file.insert(file.end(), piece.begin(), piece.end());
  }
  return file;
}

}  // namespace zkp::network::store
