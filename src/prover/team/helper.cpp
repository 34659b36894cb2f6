#include "prover/team/helper.h"

#include "prover/curve/table_msm.h"
#include "prover/team/request.h"

namespace zkp::prover::team {
namespace {

using field::Uint256;

base::Error unexpected_request() {
  return {base::ErrorCode::internal, "a helper has got a request that is not its leader's"};
}

template <class Point>
base::Result<base::SecretBytes> bytes_of(base::Result<Point> sum) {
  if (!sum.ok()) return std::move(sum).error();
  base::SecretBytes bytes(sizeof(Point));
  base::store_le(bytes.reveal_mutable().data(), *sum);
  return bytes;
}

}  // namespace

base::Result<base::SecretBytes> Helper::answer(base::ByteView request) {
  if (request.size() < sizeof(RequestHead)) return unexpected_request();
  if (base::load_le<RequestHead>(request.data()).group == Group::g1) {
    return bytes_of(sum_of<curve::G1Params>(request));
  }
  return bytes_of(sum_of<curve::G2Params>(request));
}

template <class Params>
base::Result<curve::JacobianPoint<Params>> Helper::sum_of(base::ByteView request) {
  using Affine = curve::AffinePoint<Params>;
  const auto head = base::load_le<RequestHead>(request.data());
  const base::ByteView body = request.subspan(sizeof head);
  if (head.term_count > body.size() / sizeof(Uint256)) return unexpected_request();
  const base::ByteView of_scalars = body.last(head.term_count * sizeof(Uint256));
  const base::ByteView of_points = body.first(body.size() - of_scalars.size());
  if (of_points.size() % sizeof(Affine) != 0) return unexpected_request();
  const auto points = base::UnalignedSpan<Affine>::of_bytes(of_points);
  const base::SecretVector<Uint256> scalars(
      base::UnalignedSpan<Uint256>::of_bytes(of_scalars).copy());

  if (head.window_bits == 0) {
    if (points.size() != scalars.size()) return unexpected_request();
    return curve::msm(points, scalars.reveal(), kernels_);
  }
  if (points.size() > 0 && head.slot <= tables_.size()) {
    tables_.resize(head.slot);
    tables_.emplace_back(points.copy());
  }
  const auto* const table =
      head.slot < tables_.size() ? std::get_if<std::vector<Affine>>(&tables_[head.slot]) : nullptr;
  if (table == nullptr || table->size() != scalars.size() * curve::table_rows(head.window_bits)) {
    return unexpected_request();
  }
  return curve::table_msm<Params>({*table, head.window_bits}, scalars.reveal(), kernels_);
}

}  // namespace zkp::prover::team
