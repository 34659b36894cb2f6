#include "prover/systems/groth16/formats/arkworks_key.h"

#include <algorithm>
#include <bit>

#include <fmt/format.h>

#include "prover/circom/formats/generic/r1cs_header.h"
#include "prover/circom/formats/prime.h"
#include "prover/math/field/prime_name.h"
#include "prover/math/ntt/roots.h"
#include "prover/systems/groth16/key_shape.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using circom::PointChecks;

constexpr std::uint64_t kMaxListed = 1 << 28;
constexpr std::size_t kPairBytes = Fr::kBytes + 8, kCountsBytes = 6 * 8;

// Reads counts and lists. After an error, all results are 0 or empty.
class ListCursor {
 public:
  explicit ListCursor(base::ByteView bytes) : rest_(bytes) {}

  base::ByteView take(std::uint64_t size_bytes) {
    has_failed_ = has_failed_ || size_bytes > rest_.size();
    const base::ByteView taken =
        rest_.first(has_failed_ ? 0 : static_cast<std::size_t>(size_bytes));
    rest_ = rest_.subspan(taken.size());
    return taken;
  }
  std::uint32_t count() {
    const base::ByteView bytes = take(8);
    const std::uint64_t value = has_failed_ ? 0 : base::load_le<std::uint64_t>(bytes.data());
    has_failed_ = has_failed_ || value > kMaxListed;
    return has_failed_ ? 0 : static_cast<std::uint32_t>(value);
  }
  base::ByteView list(std::size_t item_bytes) { return take(std::uint64_t{count()} * item_bytes); }

  [[nodiscard]] base::ByteView rest() const { return rest_; }
  [[nodiscard]] bool has_failed() const { return has_failed_; }

 private:
  base::ByteView rest_;
  bool has_failed_ = false;
};

struct StoredMatrix {
  base::ByteView rows;
  std::uint32_t row_count = 0;
  std::uint64_t term_count = 0;
};

std::array<StoredMatrix, 3> take_matrices(ListCursor& cursor) {
  std::array<StoredMatrix, 3> matrices;
  for (StoredMatrix& matrix : matrices) {
    matrix.row_count = cursor.count();
    matrix.rows = cursor.rest();
    for (std::uint32_t row = 0; row < matrix.row_count && !cursor.has_failed(); ++row)
      matrix.term_count += cursor.list(kPairBytes).size() / kPairBytes;
    matrix.rows = matrix.rows.first(matrix.rows.size() - cursor.rest().size());
  }
  return matrices;
}

// Where the key begins in its file, and the size of its points in G1.
struct KeyStart {
  std::size_t offset, g1_bytes;

  [[nodiscard]] bool has_this_curve() const {
    return g1_bytes % math::Fq::kBytes == 0 && g1_bytes <= 2 * math::Fq::kBytes;
  }
};

base::Result<PointEncoding> encoding_of(const std::optional<KeyStart>& start) {
  if (!start) return key_was_changed();
  if (start->has_this_curve())
    return PointEncoding{PointEncoding::Program::arkworks, start->g1_bytes == math::Fq::kBytes};
  return fault_in(base::Subject::zkey, base::Reason::unsupported_curve,
                  math::mixed_curves_message(start->g1_bytes % 48 == 0 ? "BLS12-381" : "BN254",
                                             math::curve_constants::kTitle));
}

// The counts of IC and A show the size of a point, because a point hardly ever has four zero bytes.
std::optional<KeyStart> key_at(base::ByteView file, std::size_t offset) {
  for (const std::size_t g1_bytes : {32U, 64U, 48U, 96U}) {
    ListCursor cursor(file.subspan(offset));
    cursor.take(7 * g1_bytes);
    const std::size_t named = cursor.list(g1_bytes).size() / g1_bytes;
    cursor.take(2 * g1_bytes);
    if (named > 0 && cursor.count() >= named) return KeyStart{offset, g1_bytes};
  }
  return std::nullopt;
}

std::optional<KeyStart> find_key(base::ByteView file) {
  if (base::as_text(file).starts_with(circom::kZkeyFile.magic)) return std::nullopt;
  ListCursor cursor(file);
  take_matrices(cursor);
  cursor.take(kCountsBytes);
  const auto after_matrices =
      cursor.has_failed() ? std::nullopt : key_at(file, file.size() - cursor.rest().size());
  return after_matrices ? after_matrices : key_at(file, 0);
}

// A key that was converted from a .zkey keeps the domain of snarkjs. Its gamma is 1 or -1,
// which arkworks' setup draws at random.
void move_to_our_domain(ProvingKey& key) {
  if (key.h_basis == QuotientBasis::odd_coset && key.verifying.gamma2.x == math::g2_generator().x)
    return;
  const std::size_t size = key.domain_size(), step = arkworks_steps(key.domain_log2).to_ours;
  key.has_moved_rows = step != 1;
  if (!key.has_moved_rows) return;
  for (KeyTerm& term : key.terms) term.row = static_cast<std::uint32_t>(term.row * step % size);
  sort_by_rows(key.terms);
  if (key.h_basis == QuotientBasis::powers) return;
  std::vector<G1Affine> moved(size);
  for (std::size_t i = 0; i < size; ++i) moved[(2 * i + 1) * step % (2 * size) / 2] = key.h[i];
  key.h = std::move(moved);
}

class ArkworksKey final : public StoredKey {
 public:
  base::Status parse(base::ByteView bytes, const circom::ConstraintSystem* system) {
    const std::optional<KeyStart> start = find_key(bytes);
    ZKP_TRY(encoding, encoding_of(start));
    is_from_arkworks = true;
    const std::size_t g1 = encoding->g1_bytes();
    ListCursor cursor(bytes.subspan(start->offset));
    header_ = cursor.rest();
    cursor.take(7 * g1);
    sizes.public_count = cursor.list(g1).size() / g1 - 1;
    cursor.take(2 * g1);
    a = cursor.list(g1), b1 = cursor.list(g1), b2 = cursor.list(2 * g1);
    h = cursor.list(g1), c = cursor.list(g1);
    sizes.wire_count = a.size() / g1;
    const bool is_alone = start->offset == 0 && cursor.rest().empty();
    if (start->offset != 0) {
      ListCursor first(bytes);
      matrices_ = take_matrices(first);
    } else if (!is_alone) {
      cursor.take(kCountsBytes);  // They follow from the lists, and writers get them wrong.
      matrices_ = take_matrices(cursor);
    }
    if (cursor.has_failed() || !cursor.rest().empty()) {
      return file.error(
          "this key of arkworks is incomplete or has more than its lists, so download or make it "
          "again",
          base::Reason::damaged_file);
    }
    if (is_alone) ZKP_CHECK(use_constraints(system));
    return check_lists();
  }

  [[nodiscard]] base::Result<ProvingKeyHeader> read_header() const override {
    ListCursor check(header_);  // A mapped file can change.
    check.take(7 * encoding->g1_bytes());
    if (check.count() != sizes.public_count + 1) return key_was_changed();
    ProvingKeyHeader header;
    base::ByteView rest = header_;
    ZKP_TRY(header.verifying, take_arkworks_verifying_key(file, rest, *encoding));
    ZKP_TRY(header.beta1, take_encoded_point<G1Affine>(file, rest, *encoding, "beta1"));
    ZKP_TRY(header.delta1, take_encoded_point<G1Affine>(file, rest, *encoding, "delta1"));
    header.wire_count = static_cast<std::uint32_t>(sizes.wire_count);
    header.public_count = static_cast<std::uint32_t>(sizes.public_count);
    header.domain_log2 = static_cast<std::uint32_t>(std::countr_zero(sizes.domain_size));
    const bool has_powers = h.size() / encoding->g1_bytes() < sizes.domain_size;
    header.h_basis = has_powers ? QuotientBasis::powers : QuotientBasis::odd_coset;
    return header;
  }

  base::Status for_each_term(const VisitTerm& visit, const AfterPiece& after) const override {
    if (system_ != nullptr) {
      ZKP_TRY(const ProvingKey key, key_without_points(*system_));
      std::ranges::for_each(key.terms, std::cref(visit));
      return {};
    }
    std::array cursors = {ListCursor(matrices_[0].rows), ListCursor(matrices_[1].rows)};
    std::array unreported = {matrices_[0].rows, matrices_[1].rows};
    const std::uint32_t row_count = matrices_[0].row_count;
    for (std::uint32_t row = 0; row < row_count; ++row) {
      for (const std::uint32_t matrix : {0U, 1U}) {
        ZKP_CHECK(visit_row(matrix, row, cursors[matrix].list(kPairBytes), visit));
        const std::size_t read = unreported[matrix].size() - cursors[matrix].rest().size();
        if (read < kPieceBytes && row + 1 < row_count) continue;
        ZKP_CHECK(after(matrices_[matrix].rows, unreported[matrix].first(read)));
        unreported[matrix] = cursors[matrix].rest();
      }
    }
    for (std::uint32_t wire = 0; wire <= sizes.public_count; ++wire)
      visit(key_term(0, row_count + wire, {wire, Fr::one()}));
    return {};
  }

  [[nodiscard]] base::Result<ProvingKeyView> view(
      std::optional<PointChecks> checks) const override {
    const auto key = std::make_shared<ProvingKey>();
    ZKP_TRY(static_cast<ProvingKeyHeader&>(*key), read_checked_header());
    key->terms.reserve(static_cast<std::size_t>(sizes.coefficient_count));
    ZKP_CHECK(for_each_term([&](const KeyTerm& term) { key->terms.push_back(term); },
                            [](base::ByteView, base::ByteView) { return base::Status(); }));
    const PointChecks each = checks.value_or(PointChecks::none);
    ZKP_TRY(key->a, read_points<G1Affine>(a, each, "A"));
    ZKP_TRY(key->b1, read_points<G1Affine>(b1, each, "B1"));
    ZKP_TRY(key->b2, read_points<G2Affine>(b2, each, "B2"));
    ZKP_TRY(key->c, read_points<G1Affine>(c, each, "C"));
    ZKP_TRY(key->h, read_points<G1Affine>(h, each, "H"));
    key->h.reserve(key->domain_size());
    key->h.resize(key->domain_size());
    move_to_our_domain(*key);
    ProvingKeyView result(*key);
    result.copies = key;
    return result;
  }

 private:
  base::Status use_constraints(const circom::ConstraintSystem* system) {
    if (system == nullptr) {
      return file.error(
          "this key of arkworks lacks the circuit's matrices: add them with `zkp zkey import "
          "arkworks KEY OUT.zkey --r1cs FILE`, or prove in Rust with zkp_network's Groth16",
          base::Reason::wrong_file);
    }
    if (system->wire_count != sizes.wire_count || system->public_count() != sizes.public_count) {
      return file.error(
          fmt::format("has {} wires and {} public signals, the constraint system has {} and {}. {}",
                      sizes.wire_count, sizes.public_count, system->wire_count,
                      system->public_count(), circom::kOtherCompilation),
          base::Reason::mismatch);
    }
    system_ = system;
    const auto rows = static_cast<std::uint32_t>(system->constraint_count());
    matrices_[0] = {{}, rows, system->a.terms.size()};
    matrices_[1] = {{}, rows, system->b.terms.size()};
    return {};
  }

  base::Status check_lists() {
    const std::uint32_t rows = matrices_[0].row_count;
    const auto public_count = static_cast<std::uint32_t>(sizes.public_count);
    ZKP_TRY(const std::uint32_t domain_log2,
            about(base::Subject::zkey, domain_log2_of(rows, public_count)));
    sizes.domain_size = std::uint64_t{1} << domain_log2;
    sizes.coefficient_count = matrices_[0].term_count + matrices_[1].term_count + public_count + 1;
    if (sizes.coefficient_count > UINT32_MAX) return file.error("want fewer than 2^32 terms");
    const std::size_t g1 = encoding->g1_bytes();
    const bool has_powers = h.size() / g1 + 1 == sizes.domain_size;
    struct Length {
      const char* list;
      std::uint64_t got, wanted;
    };
    for (const auto& [list, got, wanted] :
         {Length{"B1", b1.size() / g1, sizes.wire_count},
          Length{"B2", b2.size() / (2 * g1), sizes.wire_count},
          Length{"C", c.size() / g1, sizes.wire_count - public_count - 1},
          Length{"the matrix B", matrices_[1].row_count, rows},
          Length{"H", h.size() / g1, sizes.domain_size - (has_powers ? 1 : 0)}}) {
      if (got != wanted)
        return file.error(fmt::format("{} has the length {}, want {}", list, got, wanted));
    }
    return {};
  }

  base::Status visit_row(std::uint32_t matrix, std::uint32_t row, base::ByteView pairs,
                         const VisitTerm& visit) const {
    for (; !pairs.empty(); pairs = pairs.subspan(kPairBytes)) {
      const auto coefficient = base::load_le<math::Uint256>(pairs.data());
      const auto wire = base::load_le<std::uint64_t>(&pairs[Fr::kBytes]);
      if (wire >= sizes.wire_count || !math::less_than(coefficient, Fr::kModulus)) {
        return file.error(fmt::format(
            "row {} of the matrix {} has an unknown wire, or a coefficient not below the prime",
            row, "AB"[matrix]));
      }
      visit(key_term(matrix, row,
                     {static_cast<std::uint32_t>(wire), Fr::from_standard(coefficient)}));
    }
    return {};
  }

  base::ByteView header_;
  std::array<StoredMatrix, 3> matrices_;
  const circom::ConstraintSystem* system_ = nullptr;  // If set, it has the matrices.
};

}  // namespace

ArkworksSteps arkworks_steps(std::uint32_t domain_log2) {
  constexpr bool kIsBls = math::curve_constants::kFamily == math::curves::Family::bls12;
  constexpr std::uint64_t kGenerator = kIsBls ? 7 : 5;
  if (kGenerator == math::curve_constants::FrParams::kGenerator) return {1, 1};
  const Fr ours = math::root_of_order(domain_log2 + 1),
           theirs = math::root_of_order(domain_log2 + 1, kGenerator);
  const std::size_t order = std::size_t{2} << domain_log2;
  return {math::logarithm(ours, theirs, order), math::logarithm(theirs, ours, order)};
}

bool is_arkworks_key(base::ByteView file) { return find_key(file).has_value(); }

bool is_arkworks_key_of_this_curve(base::ByteView file) {
  const std::optional<KeyStart> start = find_key(file);
  return start && start->has_this_curve();
}

base::Result<VerifyingKey> read_head_of_arkworks_key(base::ByteView head) {
  ZKP_TRY(const PointEncoding encoding, encoding_of(key_at(head, 0)));
  return take_arkworks_verifying_key(circom::Container::without_sections(circom::kZkeyFile), head,
                                     encoding);
}

base::Result<std::unique_ptr<const StoredKey>> open_arkworks_key(
    base::ByteView file, const circom::ConstraintSystem* system) {
  auto key = std::make_unique<ArkworksKey>();
  ZKP_CHECK(key->parse(file, system));
  return {std::move(key)};
}

base::Result<VerifyingKey> take_arkworks_verifying_key(const circom::Container& file,
                                                       base::ByteView& bytes,
                                                       PointEncoding encoding) {
  VerifyingKey key;
  ZKP_TRY(key.alpha1, take_encoded_point<G1Affine>(file, bytes, encoding, "alpha1"));
  ZKP_TRY(key.beta2, take_encoded_point<G2Affine>(file, bytes, encoding, "beta2"));
  ZKP_TRY(key.gamma2, take_encoded_point<G2Affine>(file, bytes, encoding, "gamma2"));
  ZKP_TRY(key.delta2, take_encoded_point<G2Affine>(file, bytes, encoding, "delta2"));
  ListCursor cursor(bytes);
  ZKP_TRY(key.ic, decode_points<G1Affine>(file, cursor.list(encoding.g1_bytes()), encoding,
                                          PointChecks::subgroup, "IC"));
  bytes = cursor.rest();
  return key;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
