// Reads compact keys.
#include <bit>
#include <numeric>

#include <fmt/format.h>

#include "prover/circom/formats/generic/digest.h"
#include "prover/systems/groth16/formats/compact_key.h"
#include "prover/systems/groth16/formats/zkey_layout.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using circom::PointChecks;
using Coefficient = decltype(KeyTerm::coefficient_r2);

std::optional<std::uint64_t> take_leb128(base::ByteView& rest) {
  constexpr unsigned kMaxBits = 35;
  std::uint64_t value = 0;
  for (unsigned shift = 0; shift < kMaxBits && !rest.empty(); shift += 7) {
    const std::uint8_t byte = rest.front();
    rest = rest.subspan(1);
    value |= std::uint64_t{byte & 0x7fU} << shift;
    if (byte < 0x80) return value;
  }
  return std::nullopt;
}

bool has_bit(base::ByteView bits, std::size_t index) {
  return (bits[index / 8] >> index % 8 & 1) != 0;
}

std::uint64_t count_bits(base::ByteView bits) {
  return std::transform_reduce(bits.begin(), bits.end(), std::uint64_t{0}, std::plus(),
                               std::popcount<std::uint8_t>);
}

// Decompresses the whole points of `section` that `points` lacks.
template <class Point>
base::Status decode_rest(base::ByteView section, std::vector<Point>& points) {
  const std::size_t size = kCompressed.bytes_of<Point>();
  const base::ByteView rest =
      section.first(section.size() / size * size).subspan(points.size() * size);
  ZKP_TRY(const auto more,
          decode_points<Point>(circom::Container::without_sections(circom::kZkeyFile), rest,
                               kCompressed, PointChecks::none, "points", points.size()));
  points.insert(points.end(), more.begin(), more.end());
  return {};
}

template <class Point>
base::Result<std::vector<Point>> spread(std::span<const Point> stored, base::ByteView bits,
                                        std::size_t count) {
  std::vector<Point> points(count);
  auto next = stored.begin();
  for (std::size_t i = 0; i < count; ++i) {
    if (!has_bit(bits, i)) continue;
    if (next == stored.end()) return key_was_changed();
    points[i] = *next++;
  }
  return points;
}

class CompactKey final : public StoredKey {
 public:
  CompactKey(ZkeyLayout layout, PointsAhead ahead)
      : layout_(std::move(layout)), ahead_(std::move(ahead)) {
    sizes = {layout_.wire_count, layout_.public_count, std::uint64_t{1} << layout_.domain_log2, 0};
    encoding = kCompressed;
    contributions = layout_.contributions;
    is_from_arkworks = has_mark_of_arkworks(contributions);
  }

  base::Status find_terms() {
    ZKP_TRY(const base::ByteView dictionary, layout_.file.section(zkey_section::kDictionary));
    dictionary_ = base::UnalignedSpan<Coefficient>::from_bytes(
        dictionary.first(dictionary.size() / sizeof(Coefficient) * sizeof(Coefficient)));
    ZKP_TRY(terms_, layout_.file.section(zkey_section::kPackedTerms));
    if (terms_.size() < 4) return wrong_terms();
    sizes.coefficient_count = base::load_le<std::uint32_t>(terms_.data());
    terms_ = terms_.subspan(4);
    return 2 * sizes.coefficient_count <= terms_.size() ? base::Status() : wrong_terms();
  }

  base::Status find_points() {
    const auto bit_bytes = static_cast<std::size_t>((sizes.wire_count + 7) / 8);
    ZKP_TRY(const base::ByteView bits,
            layout_.file.section(zkey_section::kStoredWires, 2 * bit_bytes));
    bits_of_a_ = bits.first(bit_bytes), bits_of_b_ = bits.last(bit_bytes);
    for (std::size_t wire = 0; wire <= sizes.public_count; ++wire) {
      if (!has_bit(bits_of_a_, wire)) return file.error("it lacks the point of a public signal");
    }
    const std::uint64_t size = kCompressed.g1_bytes(), a_bytes = count_bits(bits_of_a_) * size,
                        h_bytes = sizes.domain_size * size,
                        c_bytes = (sizes.wire_count - sizes.public_count - 1) * size;
    ZKP_TRY(b2, layout_.file.section(zkey_section::kPackedG2, count_bits(bits_of_b_) * 2 * size));
    ZKP_TRY(g1_, layout_.file.section(zkey_section::kPackedG1, a_bytes + c_bytes + h_bytes));
    a = g1_.first(static_cast<std::size_t>(a_bytes));
    c = g1_.subspan(a.size(), static_cast<std::size_t>(c_bytes));
    h = g1_.last(static_cast<std::size_t>(h_bytes));
    return {};
  }

  [[nodiscard]] base::Result<ProvingKeyHeader> read_header() const override {
    ZKP_TRY(ProvingKeyHeader header, layout_.read_header(PointChecks::subgroup));
    header.has_moved_rows = layout_.row_step() != 1;
    return header;
  }

  base::Status for_each_term(const VisitTerm& visit, const AfterPiece& after) const override {
    ZKP_CHECK(read_terms(layout_.row_step(), visit));
    return after(terms_, terms_);
  }

  [[nodiscard]] base::Result<ProvingKeyView> view(
      std::optional<PointChecks> checks) const override {
    const auto key = std::make_shared<ProvingKey>();
    ZKP_TRY(static_cast<ProvingKeyHeader&>(*key), read_checked_header());
    key->terms.reserve(static_cast<std::size_t>(sizes.coefficient_count));
    ZKP_CHECK(read_terms(1, [&](const KeyTerm& term) { key->terms.push_back(term); }));

    PointsAhead points = std::exchange(ahead_, {});
    ZKP_CHECK(decode_rest(b2, points.g2));
    ZKP_CHECK(decode_rest(g1_, points.g1));
    // Without B1, a proof cannot be moved into the subgroups afterwards.
    if (checks == PointChecks::subgroup || (checks && math::G1Params::kHasCofactor)) {
      ZKP_CHECK(circom::check_points<G2Affine>(file, points.g2, PointChecks::subgroup, "points"));
      ZKP_CHECK(circom::check_points<G1Affine>(file, points.g1, PointChecks::subgroup, "points"));
    }
    const std::span<const G1Affine> g1 = points.g1;
    const std::size_t a_count = a.size() / point_bytes<G1Affine>();
    ZKP_TRY(key->a, spread(g1.first(a_count), bits_of_a_, key->wire_count));
    ZKP_TRY(key->b2, spread<G2Affine>(points.g2, bits_of_b_, key->wire_count));
    const auto h_begins = g1.last(key->domain_size()).begin();
    key->c.assign(g1.subspan(a_count).begin(), h_begins);
    key->h.assign(h_begins, g1.end());
    ProvingKeyView result(*key);
    result.copies = key;
    return result;
  }

 private:
  [[nodiscard]] base::Error wrong_terms() const {
    return file.error("section 12 does not have the terms of matrices of this size");
  }

  base::Status read_terms(std::size_t row_step, const VisitTerm& visit) const {
    base::ByteView rest = terms_;
    std::uint64_t left = sizes.coefficient_count, last_wire = 0;
    for (std::uint64_t row = 0; left > 0; ++row) {
      const auto count = take_leb128(rest);
      if (!count || *count > left || row == sizes.domain_size) return wrong_terms();
      for (const std::uint64_t end = left - *count; left > end; --left) {
        const auto step = take_leb128(rest), place = take_leb128(rest);
        if (!step || !place || *place / 2 >= dictionary_.size()) return wrong_terms();
        if (*step != 0) last_wire += *step % 2 == 1 ? *step / 2 : -(*step / 2);
        const Coefficient coefficient = dictionary_[static_cast<std::size_t>(*place / 2)];
        if (last_wire >= sizes.wire_count ||
            !math::less_than(std::bit_cast<math::Uint256>(coefficient), Fr::kModulus))
          return wrong_terms();
        visit({.matrix = static_cast<std::uint32_t>(*place % 2),
               .row = static_cast<std::uint32_t>(row * row_step & (sizes.domain_size - 1)),
               .wire = static_cast<std::uint32_t>(*step == 0 ? 0 : last_wire),
               .coefficient_r2 = coefficient});
      }
    }
    return rest.empty() ? base::Status() : wrong_terms();
  }

  ZkeyLayout layout_;
  mutable PointsAhead ahead_;  // The first view takes them.
  base::UnalignedSpan<Coefficient> dictionary_;
  base::ByteView terms_, bits_of_a_, bits_of_b_, g1_;
};

}  // namespace

bool is_compact_key(base::ByteView file) {
  const auto has = [&](std::uint32_t id) { return !circom::section_so_far(file, id).empty(); };
  return base::as_text(file).starts_with(circom::kZkeyFile.magic) &&
         base::as_text(circom::section_so_far(file, zkey_section::kProtocol)) ==
             std::string_view("\1\0\0\0", 4) &&
         has(zkey_section::kPackedTerms) && !has(zkey_section::kCoefficients);
}

void PointsAhead::extend(base::ByteView beginning) {
  if (has_failed || !is_compact_key(beginning)) return;
  has_failed = !decode_rest(circom::section_so_far(beginning, zkey_section::kPackedG2), g2).ok() ||
               !decode_rest(circom::section_so_far(beginning, zkey_section::kPackedG1), g1).ok();
}

base::Result<std::unique_ptr<const StoredKey>> open_compact_key(base::ByteView file,
                                                                PointsAhead ahead) {
  ZKP_TRY(circom::Container container, circom::Container::parse(file, circom::kZkeyFile));
  ZKP_TRY(const base::ByteView checksum,
          container.section(zkey_section::kChecksum, sizeof(circom::Digest)));
  if (!std::ranges::equal(checksum, circom::digest_of(file.first(file.size() - checksum.size())))) {
    return container.error("its checksum is wrong, so download or export it again",
                           base::Reason::damaged_file);
  }
  ZKP_TRY(ZkeyLayout layout, ZkeyLayout::parse_without_lists(std::move(container)));
  auto key = std::make_unique<CompactKey>(std::move(layout), std::move(ahead));
  ZKP_CHECK(key->find_terms());
  ZKP_CHECK(key->find_points());
  return {std::move(key)};
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
