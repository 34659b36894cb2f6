#include "prover/tools/trusted_setup/pieces.h"

#include <algorithm>

#include "base/os/file.h"
#include "prover/math/parallel/loops.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

std::size_t PieceReader::piece_points(std::size_t point_bytes) const {
  constexpr std::size_t kPointsPerThread = 1 << 14;
  return std::clamp<std::size_t>(pieces_.max_bytes / point_bytes, 1,
                                 kPointsPerThread * math::parallel::thread_count());
}

base::Status PieceReader::read_items(base::ByteView part, std::size_t item_bytes, std::size_t items,
                                     const VisitBytes& visit) const {
  for (std::size_t first = 0; !part.empty(); first += items) {
    if (job_.stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "interrupted"};
    const base::ByteView piece = part.first(std::min(part.size(), items * item_bytes));
    ZKP_CHECK(visit(piece, first));
    release();
    part = part.subspan(piece.size());
  }
  return {};
}

base::Status PieceReader::read_bytes(
    base::ByteView part, const std::function<base::Status(base::ByteView)>& visit) const {
  constexpr std::size_t kEnoughBytes = 1 << 20;
  return read_items(part, 1, std::min(pieces_.max_bytes, kEnoughBytes),
                    [&](base::ByteView piece, std::size_t) { return visit(piece); });
}

// Releases the whole file, not only the last piece, as the system also maps neighbouring pages.
void PieceReader::release() const {
  if (pieces_.inputs_are_mapped) base::MappedFile::evict(file_);
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
