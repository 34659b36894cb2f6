#include "prover/tools/trusted_setup/transcript.h"

#include <algorithm>
#include <array>

#include "prover/circom/formats/prime.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using math::AffinePoint;
using math::Fq;
using math::Fq2;
using math::G1Params;
using math::G2Params;

constexpr std::size_t kPointsAtOnce = std::size_t{1} << 14;

void append(base::Bytes& out, const Fq& value) {
  const Fq::Integer standard = value.to_standard();
  const base::ByteView bytes = circom::bytes_of(standard);
  out.insert(out.end(), bytes.rbegin(), bytes.rend());
}
void append(base::Bytes& out, const Fq2& value) {
  append(out, value.c1);
  append(out, value.c0);
}

}  // namespace

template <class Params>
void append_uncompressed(base::Bytes& out, const AffinePoint<Params>& point) {
  append(out, point.x);
  append(out, point.y);
}

void Transcript::add_u32(std::uint32_t value) {
  const std::array bytes = {
      static_cast<std::uint8_t>(value >> 24), static_cast<std::uint8_t>(value >> 16),
      static_cast<std::uint8_t>(value >> 8), static_cast<std::uint8_t>(value)};
  add(bytes);
}

template <class Params>
void Transcript::add_points(std::span<const AffinePoint<Params>> points) {
  base::Bytes bytes;
  bytes.reserve(std::min(points.size(), kPointsAtOnce) * sizeof(AffinePoint<Params>));
  while (!points.empty()) {
    const auto chunk = points.first(std::min(points.size(), kPointsAtOnce));
    bytes.clear();
    for (const AffinePoint<Params>& point : chunk) append_uncompressed(bytes, point);
    add(bytes);
    points = points.subspan(chunk.size());
  }
}

template void append_uncompressed(base::Bytes&, const AffinePoint<G1Params>&);
template void append_uncompressed(base::Bytes&, const AffinePoint<G2Params>&);
template void Transcript::add_points(std::span<const AffinePoint<G1Params>>);
template void Transcript::add_points(std::span<const AffinePoint<G2Params>>);

bool read_coordinate(const std::uint8_t* bytes, math::Fq& value) {
  Fq::Integer standard{};
  std::reverse_copy(bytes, bytes + sizeof standard,
                    reinterpret_cast<std::uint8_t*>(standard.data()));
  if (!math::less_than(standard, math::Fq::kModulus)) return false;
  value = math::Fq::from_standard(standard);
  return true;
}

bool read_coordinate(const std::uint8_t* bytes, math::Fq2& value) {
  return read_coordinate(bytes, value.c1) && read_coordinate(bytes + sizeof value.c1, value.c0);
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
