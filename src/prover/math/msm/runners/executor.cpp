#include "prover/math/msm/runners/executor.h"

#include "prover/math/msm/table_msm.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

base::Error unexpected_request() {
  return {base::ErrorCode::internal, "a web worker has got a malformed request"};
}

template <class Point>
base::Result<base::SecretBytes> bytes_of(base::Result<Point> sum) {
  if (!sum.ok()) return std::move(sum).error();
  base::SecretBytes bytes(sizeof(Point));
  base::store_le(bytes.reveal_mutable().data(), *sum);
  return bytes;
}

}  // namespace

base::Result<base::SecretBytes> MsmExecutor::answer(base::ByteView request) {
  if (request.size() < sizeof(RequestHeader)) return unexpected_request();
  if (base::load_le<RequestHeader>(request.data()).group == Group::g1) {
    return bytes_of(sum_of<G1Params>(request));
  }
  return bytes_of(sum_of<G2Params>(request));
}

template <class Params>
base::Result<JacobianPoint<Params>> MsmExecutor::sum_of(base::ByteView request) {
  using Affine = AffinePoint<Params>;
  const auto header = base::load_le<RequestHeader>(request.data());
  const base::ByteView body = request.subspan(sizeof header);
  const bool has_table = header.row_bits != 0;
  const std::size_t term_bytes = sizeof(Uint256) + (has_table ? sizeof(std::uint32_t) : 0);
  if (header.term_count > body.size() / term_bytes) return unexpected_request();
  const base::ByteView scalar_bytes = body.last(header.term_count * sizeof(Uint256));
  const base::ByteView point_bytes = body.first(body.size() - header.term_count * term_bytes);
  if (point_bytes.size() % sizeof(Affine) != 0) return unexpected_request();
  const auto points = base::UnalignedSpan<Affine>::from_bytes(point_bytes);
  const base::SecretVector<Uint256> scalars(
      base::UnalignedSpan<Uint256>::from_bytes(scalar_bytes).copy());

  if (!has_table) {
    if (points.size() != scalars.size()) return unexpected_request();
    return msm(points, scalars.reveal(), kernels_);
  }
  if (points.size() > 0 && header.slot <= tables_.size()) {
    tables_.resize(header.slot);
    tables_.emplace_back(points.copy());
  }
  const auto* const table = header.slot < tables_.size()
                                ? std::get_if<std::vector<Affine>>(&tables_[header.slot])
                                : nullptr;
  if (table == nullptr) return unexpected_request();
  const PointTable<Params> kept{*table, header.row_bits};
  const base::SecretVector<std::uint32_t> columns(
      base::UnalignedSpan<std::uint32_t>::from_bytes(
          body.subspan(point_bytes.size(), header.term_count * sizeof(std::uint32_t)))
          .copy());
  const auto is_missing = [&kept](std::uint32_t column) { return column >= kept.column_count(); };
  if (std::ranges::any_of(columns.reveal(), is_missing)) return unexpected_request();
  return table_msm(kept, columns.reveal(), scalars.reveal(), kernels_);
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
