#include "prover/tools/trusted_setup/groth16/bellman_layout.h"

#include <algorithm>
#include <bit>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "base/size.h"
#include "prover/circom/formats/points.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using base::ByteView;

base::Error invalid_parameters(std::string_view message) {
  return fault_in(base::Subject::mpcparams, base::Reason::malformed, message);
}

// Returns nothing for a point that is not on its curve. bellman marks infinity with a flag, snarkjs
// with zeros.
template <class Point>
std::optional<Point> decode_bellman_point(ByteView bytes) {
  constexpr std::uint8_t kInfinityFlag = 0x40;
  const auto is_zero = [](std::uint8_t byte) { return byte == 0; };
  if (bytes[0] == kInfinityFlag &&
      std::ranges::all_of(bytes.subspan(1, sizeof(Point) - 1), is_zero)) {
    return Point::infinity();
  }
  Point point;
  const bool is_valid = read_coordinate(bytes.data(), point.x) &&
                        read_coordinate(&bytes[sizeof point.x], point.y) && point.is_on_curve();
  return is_valid ? std::optional(point) : std::nullopt;
}

// Reads the file from front to back. `name` is for errors.
class BellmanReader {
 public:
  explicit BellmanReader(ByteView bytes) : rest_(bytes) {}

  [[nodiscard]] std::size_t left_bytes() const { return rest_.size(); }

  base::Result<ByteView> take(std::uint64_t size, std::string_view name) {
    if (size <= rest_.size()) {
      return std::exchange(rest_, rest_.subspan(base::to_size(size))).first(base::to_size(size));
    }
    return invalid_parameters(fmt::format(
        "file has {} bytes left for {}, want {}: it is incomplete, for another curve than {}, or "
        "not in the format of bellman",
        rest_.size(), name, size, math::curve_constants::kTitle));
  }

  base::Result<std::uint32_t> take_length(std::string_view name) {
    ZKP_TRY(const ByteView bytes, take(4, name));
    return std::byteswap(base::load_le<std::uint32_t>(bytes.data()));
  }

  template <class Point>
  base::Result<ByteView> take_list(std::string_view name) {
    ZKP_TRY(const std::uint64_t count, take_length(name));
    return take(count * sizeof(Point), name);
  }

  template <class Point>
  base::Status take_point(Point& point, std::string_view name) {
    ZKP_TRY(const ByteView bytes, take(sizeof(Point), name));
    const auto decoded = decode_bellman_point<Point>(bytes);
    if (!decoded || !math::is_in_subgroup(*decoded))
      return invalid_parameters(fmt::format("{} is not a point of its group", name));
    point = *decoded;
    return {};
  }

  base::Status take_hash(TranscriptHash& hash, std::string_view name) {
    ZKP_TRY(const ByteView bytes, take(hash.size(), name));
    std::ranges::copy(bytes, hash.begin());
    return {};
  }

 private:
  ByteView rest_;
};

base::Result<KeyContributions> take_bellman_contributions(BellmanReader& file) {
  KeyContributions read;
  ZKP_CHECK(file.take_hash(read.circuit_hash, "the circuit hash"));
  ZKP_TRY(const std::uint32_t count, file.take_length("the contributions"));
  if (count > BellmanLayout::kMaxContributions) {
    return invalid_parameters(fmt::format("file has {} contributions, want at most {}", count,
                                          BellmanLayout::kMaxContributions));
  }
  for (std::uint32_t i = 0; i < count; ++i) {
    const std::string name = fmt::format("a part of contribution {}", i + 1);
    KeyContribution& contribution = read.list.emplace_back();
    ZKP_CHECK(file.take_point(contribution.delta_after, name));
    ZKP_CHECK(file.take_point(contribution.proof_g1.from, name));
    ZKP_CHECK(file.take_point(contribution.proof_g1.to, name));
    ZKP_CHECK(file.take_point(contribution.proof_g2, name));
    ZKP_CHECK(file.take_hash(contribution.transcript, name));
  }
  return read;
}

}  // namespace

base::Result<BellmanLayout> BellmanLayout::parse(ByteView bytes) {
  BellmanLayout layout;
  BellmanReader file(bytes);
  ZKP_TRY(layout.constants, file.take(2 * sizeof(G1Affine) + 2 * sizeof(G2Affine), "the header"));
  // The lists are checked first, because their errors say more about a file of another kind.
  ZKP_TRY(const ByteView delta_bytes, file.take(sizeof(G1Affine) + sizeof(G2Affine), "the header"));
  ZKP_TRY(layout.ic, file.take_list<G1Affine>("IC"));
  ZKP_TRY(layout.h, file.take_list<G1Affine>("H"));
  ZKP_TRY(layout.l, file.take_list<G1Affine>("L"));
  ZKP_TRY(layout.a, file.take_list<G1Affine>("A"));
  ZKP_TRY(layout.b1, file.take_list<G1Affine>("B1"));
  ZKP_TRY(layout.b2, file.take_list<G2Affine>("B2"));
  ZKP_TRY(layout.contributions, take_bellman_contributions(file));
  if (file.left_bytes() > 0) {
    return invalid_parameters(
        fmt::format("file has {} bytes after its last contribution", file.left_bytes()));
  }
  BellmanReader delta(delta_bytes);
  ZKP_CHECK(delta.take_point(layout.delta.g1, "delta1"));
  ZKP_CHECK(delta.take_point(layout.delta.g2, "delta2"));
  return layout;
}

base::Result<systems::groth16::VerifyingKey> read_bellman_key(const BellmanLayout& layout) {
  systems::groth16::VerifyingKey key;
  BellmanReader constants(layout.constants);
  ZKP_CHECK(constants.take_point(key.alpha1, "alpha1"));
  ZKP_CHECK(constants.take(sizeof(G1Affine), "beta1"));
  ZKP_CHECK(constants.take_point(key.beta2, "beta2"));
  ZKP_CHECK(constants.take_point(key.gamma2, "gamma2"));
  key.delta2 = layout.delta.g2;
  ZKP_TRY(key.ic, read_bellman_points(layout.ic, 0, layout.ic.size() / sizeof(G1Affine), "IC"));
  return key;
}

base::Result<std::vector<G1Affine>> read_bellman_points(ByteView list, std::size_t first,
                                                        std::size_t count, std::string_view name) {
  std::vector<G1Affine> points;
  points.reserve(count + 1);  // The caller adds a point to H.
  for (std::size_t i = first; i < first + count; ++i) {
    const auto point =
        decode_bellman_point<G1Affine>(list.subspan(i * sizeof(G1Affine), sizeof(G1Affine)));
    if (!point) return invalid_parameters(fmt::format("{}[{}] is not on its curve", name, i));
    points.push_back(*point);
  }
  if (const auto index = circom::find_outside_subgroup<G1Affine>(points)) {
    return invalid_parameters(fmt::format("{}[{}] is not in its subgroup", name, first + *index));
  }
  return points;
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
