// Reads the .zkey files of Groth16.
#include <atomic>
#include <bit>

#include "prover/circom/formats/points.h"
#include "prover/math/parallel/loops.h"
#include "prover/systems/groth16/formats/arkworks_key.h"
#include "prover/systems/groth16/formats/compact_key.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/formats/zkey_layout.h"
#include "prover/systems/groth16/key_shape.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using base::UnalignedSpan;

// Returns whether these terms pass ZkeyLayout::check_term(), and follow the order of their rows.
bool are_plain(UnalignedSpan<KeyTerm> terms, std::size_t begin, std::size_t end,
               const ProvingKeyHeader& key) {
  std::uint32_t last_row = begin == 0 ? 0 : terms[begin - 1].row;
  for (std::size_t i = begin; i < end; ++i) {
    const KeyTerm term = terms[i];
    if (term.row < last_row || term.matrix > 1 || term.wire >= key.wire_count) return false;
    if (!math::less_than(std::bit_cast<math::Uint256>(term.coefficient_r2), Fr::kModulus))
      return false;
    last_row = term.row;
  }
  return last_row < key.domain_size();
}

// Sets key.terms. snarkjs writes them in the order of their rows, and other files are sorted in
// memory. It is not inlined, because a WebAssembly engine would otherwise optimise all of its
// caller.
[[gnu::noinline]] base::Status find_terms(const ZkeyLayout& layout, ProvingKeyView& key) {
  constexpr std::size_t kTermsPerTask = 16384;
  const auto terms = UnalignedSpan<KeyTerm>::from_bytes(layout.coefficients);
  std::atomic<bool> is_plain = true;
  math::parallel::for_chunks(terms.size(), kTermsPerTask, [&](std::size_t begin, std::size_t end) {
    if (!are_plain(terms, begin, end, key)) is_plain = false;
  });
  key.terms = terms;
  if (is_plain) return {};
  for (std::size_t i = 0; i < terms.size(); ++i) ZKP_CHECK(layout.check_term(layout.term(i), i));
  const auto sorted = std::make_shared<ProvingKey>();
  sorted->terms = key.terms.copy();
  sort_by_rows(sorted->terms);
  key.terms = sorted->terms;
  key.copies = sorted;
  return {};
}

class StoredZkey final : public StoredKey {
 public:
  explicit StoredZkey(ZkeyLayout layout)
      : layout_(std::move(layout)), row_step_(layout_.row_step()) {
    sizes = {layout_.wire_count, layout_.public_count, std::uint64_t{1} << layout_.domain_log2,
             layout_.coefficient_count};
    a = layout_.a, b1 = layout_.b1, b2 = layout_.b2, c = layout_.c, h = layout_.h;
    contributions = layout_.contributions;
    is_from_arkworks = has_mark_of_arkworks(contributions);
  }

  [[nodiscard]] base::Result<ProvingKeyHeader> read_header() const override {
    ZKP_TRY(ProvingKeyHeader header, layout_.read_header(circom::PointChecks::subgroup));
    header.has_moved_rows = row_step_ != 1;
    return header;
  }

  base::Status for_each_term(const VisitTerm& visit, const AfterPiece& after) const override {
    constexpr std::size_t kAtOnce = kPieceBytes / kZkeyTermBytes;
    for (std::size_t begin = 0; begin < layout_.coefficient_count; begin += kAtOnce) {
      const std::size_t end = std::min<std::size_t>(begin + kAtOnce, layout_.coefficient_count);
      for (std::size_t i = begin; i < end; ++i) {
        const ZkeyTerm term = layout_.term(i);
        ZKP_CHECK(layout_.check_term(term, i));
        const auto row = static_cast<std::uint32_t>(term.row * row_step_ & (sizes.domain_size - 1));
        visit({term.matrix, row, term.wire,
               base::load_le<decltype(KeyTerm::coefficient_r2)>(term.coefficient)});
      }
      ZKP_CHECK(after(
          layout_.coefficients,
          layout_.coefficients.subspan(begin * kZkeyTermBytes, (end - begin) * kZkeyTermBytes)));
    }
    return {};
  }

  [[nodiscard]] base::Result<ProvingKeyView> view(
      std::optional<circom::PointChecks> checks) const override {
    ProvingKeyView key;
    ZKP_TRY(static_cast<ProvingKeyHeader&>(key), read_finite_header());
    base::Status lists, multiples;
    math::parallel::invoke([&] { lists = find_lists(checks, key); },
                           [&] { multiples = check_multiples(key); });
    ZKP_CHECK(lists);
    ZKP_CHECK(multiples);
    return key;
  }

 private:
  base::Status find_lists(std::optional<circom::PointChecks> checks, ProvingKeyView& key) const {
    ZKP_CHECK(find_terms(layout_, key));
    const auto find_points = [&]<class Point>(base::ByteView section, std::string_view name,
                                              UnalignedSpan<Point>& list) {
      list = UnalignedSpan<Point>::from_bytes(section);
      return checks ? circom::check_points(file, list, *checks, name) : base::Status();
    };
    ZKP_CHECK(find_points(a, "A", key.a));
    ZKP_CHECK(find_points(b1, "B1", key.b1));
    ZKP_CHECK(find_points(b2, "B2", key.b2));
    ZKP_CHECK(find_points(c, "C", key.c));
    return find_points(h, "H", key.h);
  }

  ZkeyLayout layout_;
  std::size_t row_step_;
};

}  // namespace

base::Result<std::unique_ptr<const StoredKey>> open_zkey(base::ByteView bytes) {
  ZKP_TRY(ZkeyLayout layout, ZkeyLayout::parse(bytes));
  return {std::make_unique<StoredZkey>(std::move(layout))};
}

base::Result<std::unique_ptr<const StoredKey>> open_stored_key(base::ByteView file) {
  if (is_compact_key(file)) return open_compact_key(file);
  return is_arkworks_key(file) ? open_arkworks_key(file) : open_zkey(file);
}

base::Result<ProvingKeyView> view_zkey(base::ByteView bytes,
                                       std::optional<circom::PointChecks> checks) {
  ZKP_TRY(const auto key, open_stored_key(bytes));
  return key->view(checks);
}

base::Result<ProvingKey> read_zkey(base::ByteView bytes, circom::PointChecks checks) {
  ZKP_TRY(const auto stored, open_zkey(bytes));
  ZKP_TRY(const ProvingKeyView view, stored->view(checks));
  ProvingKey key;
  static_cast<ProvingKeyHeader&>(key) = view;
  key.terms = view.terms.copy();
  key.a = view.a.copy();
  key.b1 = view.b1.copy();
  key.b2 = view.b2.copy();
  key.c = view.c.copy();
  key.h = view.h.copy();
  key.contributions.assign(stored->contributions.begin(), stored->contributions.end());
  return key;
}

base::Result<VerifyingKey> read_zkey_verifying_key(base::ByteView bytes) {
  ZKP_TRY(const auto key, open_stored_key(bytes));
  ZKP_TRY(ProvingKeyHeader header, key->read_checked_header());
  return std::move(header.verifying);
}

base::Result<KeySizes> read_zkey_sizes(base::ByteView bytes) {
  ZKP_TRY(const auto key, open_stored_key(bytes));
  return key->sizes;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
