#include "prover/tools/trusted_setup/groth16/column_sums.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdlib>
#include <numeric>

#include "prover/math/msm/bucket_adder.h"
#include "prover/math/parallel/loops.h"
#include "prover/math/points/endomorphism.h"

// Circuits repeat their coefficients, so the points of a column whose coefficients differ at most
// in sign are added first. What remains is multiplied by Straus' method, in which a column's terms
// share their doublings. All columns take their steps together, so that the steps are batches of
// affine additions.
namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using math::Entry;
using math::kNegative;

// Sums of products factor * point. A factor of full size takes about 50 additions, and each sum 127
// doublings: the factor is split by the endomorphism, and its halves are in width-5 NAF.
template <class Params>
class StrausSums {
 public:
  using Affine = math::AffinePoint<Params>;
  static constexpr std::size_t kMaxProducts = 2048;

  StrausSums(math::AffineAdder<Params>& adder, math::BucketAdder<Params>& buckets)
      : adder_(adder), buckets_(buckets) {}

  [[nodiscard]] bool is_full() const { return tables_.size() == kMaxProducts; }

  // REQUIRES: !is_full(), and 0 < factor < r. `sum` is below kMaxProducts, and not less than in the
  // previous call.
  void add(std::uint32_t sum, const math::Uint256& factor, const Affine& point) {
    const bool is_short = factor[3] == 0 && factor[2] == 0 && factor[1] >> 63 == 0;
    const math::HalfScalars halves =
        is_short ? math::HalfScalars{{math::Wide{factor[1]} << 64 | factor[0], false}, {0, false}}
                 : math::split(factor);
    Table table{.first = static_cast<Entry>(multiples_.size())};
    table.size = add_digits(sum, halves.first, table.first);
    if (halves.second.magnitude != 0) {
      table.has_lambda = true;
      table.size = kTableSize;
      add_digits(sum, halves.second, table.first + kTableSize);
    }
    multiples_.resize(table.first + table.size * (table.has_lambda ? 2 : 1));
    multiples_[table.first] = point;
    tables_.push_back(table);
  }

  // Returns the first `count` sums, and clears all products.
  std::vector<Affine> take(std::size_t count) {
    fill_tables();
    std::vector<Affine> sums(count);
    std::vector<std::uint32_t> start(count + 1);
    for (; length_ > 0; --length_) {
      for (Affine& sum : sums) {
        if (!sum.is_infinity()) adder_.add(&sum, sum, sum);
      }
      adder_.flush();
      Position& digits = positions_[length_ - 1];
      std::ranges::fill(start, 0);
      for (const std::uint32_t sum : digits.sums) ++start[sum + 1];
      std::partial_sum(start.begin(), start.end(), start.begin());
      buckets_.add_entries(start, digits.entries, multiples_, sums, false);
      digits.sums.clear();
      digits.entries.clear();
    }
    tables_.clear();
    multiples_.clear();
    return sums;
  }

 private:
  static constexpr int kPeriod = 32;                        // Digits are odd, from -15 to 15.
  static constexpr std::uint32_t kTableSize = kPeriod / 4;  // A table has P, 3 P, ..., 15 P.

  // The odd multiples of a point in multiples_. Lambda times these may follow.
  struct Table {
    Entry first = 0;
    std::uint32_t size = 0;
    bool has_lambda = false;
  };
  // The digits of one weight: each adds an entry of multiples_ to a sum.
  struct Position {
    std::vector<std::uint32_t> sums;
    std::vector<Entry> entries;
  };

  // Returns how many multiples the digits need.
  std::uint32_t add_digits(std::uint32_t sum, const math::HalfScalar& half, Entry table) {
    std::uint32_t needed = 0;
    std::size_t position = 0;
    for (math::Wide rest = half.magnitude; rest != 0;) {
      const int zeros = std::countr_zero(static_cast<std::uint64_t>(rest));
      rest >>= zeros;
      position += static_cast<std::size_t>(zeros);
      if ((rest & 1) == 0) continue;
      const int residue = static_cast<int>(rest % kPeriod);
      const int digit = residue < kPeriod / 2 ? residue : residue - kPeriod;
      rest -= static_cast<math::Wide>(digit);
      const auto multiple = static_cast<std::uint32_t>(std::abs(digit) / 2);
      const Entry sign = (digit < 0) != half.negative ? kNegative : 0;
      positions_[position].sums.push_back(sum);
      positions_[position].entries.push_back((table + multiple) | sign);
      needed = std::max(needed, multiple + 1);
    }
    length_ = std::max(length_, position + 1);
    return needed;
  }

  void fill_tables() {
    std::vector<Affine> twice(tables_.size());
    for (std::uint32_t k = 0; k < kTableSize; ++k) {
      for (std::size_t i = 0; i < tables_.size(); ++i) {
        Affine* const table = &multiples_[tables_[i].first];
        if (k == 0 && tables_[i].size > 1) adder_.add(&twice[i], table[0], table[0]);
        if (k > 0 && tables_[i].size > k) adder_.add(&table[k], table[k - 1], twice[i]);
      }
      adder_.flush();
    }
    for (const Table& table : tables_) {
      if (!table.has_lambda) continue;
      Affine* const first = &multiples_[table.first];
      std::transform(first, first + kTableSize, first + kTableSize,
                     [](const Affine& point) { return math::times_lambda(point); });
    }
  }

  math::AffineAdder<Params>& adder_;
  math::BucketAdder<Params>& buckets_;
  std::vector<Table> tables_;
  std::vector<Affine> multiples_;
  std::array<Position, 128> positions_;
  std::size_t length_ = 0;  // No digit is at this position or above.
};

// Hashes the absolute value of a coefficient. The result is 0 only for the value 1.
std::uint32_t fingerprint_of(const math::Uint256& magnitude) {
  if (magnitude == math::Uint256{1, 0, 0, 0}) return 0;
  std::uint64_t mixed = 0;
  for (const std::uint64_t limb : magnitude) mixed = (mixed ^ limb) * 0x9e37'79b9'7f4a'7c15;
  return static_cast<std::uint32_t>(mixed >> 32) | 1;
}

}  // namespace

// Collects terms, and then adds them to the sums on one thread.
template <class Params>
class ColumnSums<Params>::Task {
 public:
  explicit Task(ColumnSums& owner)
      : owner_(owner), adder_(owner.kernels_), buckets_(owner.kernels_) {
    terms_.reserve(owner.limits_.terms);
    magnitudes_.reserve(owner.limits_.terms);
    points_.reserve(owner.limits_.terms);
  }

  [[nodiscard]] bool is_full() const { return terms_.size() == owner_.limits_.terms; }

  void add(std::uint32_t column, const math::SignedScalar& coefficient, const Affine& point) {
    const auto index = static_cast<Entry>(terms_.size());
    terms_.push_back({std::uint64_t{column} << 32 | fingerprint_of(coefficient.magnitude),
                      coefficient.negative ? index | kNegative : index});
    magnitudes_.push_back(coefficient.magnitude);
    points_.push_back(point);
  }

  void run() {
    merge_terms();
    add_units();
    add_products();
    terms_.clear();
    magnitudes_.clear();
    points_.clear();
  }

 private:
  struct Term {
    std::uint64_t key;  // The key combines the column and the fingerprint of the magnitude.
    Entry entry;        // An index into magnitudes_ and points_.

    [[nodiscard]] std::uint32_t column() const { return static_cast<std::uint32_t>(key >> 32); }
    [[nodiscard]] bool is_unit() const { return static_cast<std::uint32_t>(key) == 0; }
  };
  [[nodiscard]] const math::Uint256& magnitude_of(const Term& term) const {
    return magnitudes_[term.entry & ~kNegative];
  }

  // Keeps one of the terms with the same column and magnitude. merged_ gets their signed sums.
  void merge_terms() {
    std::ranges::sort(terms_, {}, &Term::key);
    std::vector<Entry> entries(terms_.size());
    std::vector<std::uint32_t> start;
    for (std::uint32_t i = 0; i < entries.size(); ++i) {
      const Term term = terms_[i];
      entries[i] = term.entry;
      const Term* const last = start.empty() ? nullptr : &terms_[start.size() - 1];
      if (last && last->key == term.key && magnitude_of(*last) == magnitude_of(term)) continue;
      terms_[start.size()] = term;
      start.push_back(i);
    }
    terms_.resize(start.size());
    start.push_back(static_cast<std::uint32_t>(entries.size()));
    merged_.assign(terms_.size(), Affine::infinity());
    buckets_.add_entries(start, entries, points_, merged_, true);
  }

  // Adds the terms with the coefficient 1 or -1. Each column has at most one, so they form a batch.
  void add_units() {
    const std::scoped_lock lock(owner_.mutex_);
    for (std::size_t i = 0; i < terms_.size(); ++i) {
      if (terms_[i].is_unit()) add_to_column(terms_[i].column(), merged_[i]);
    }
    adder_.flush();
  }

  void add_products() {
    for (std::size_t i = 0; i < terms_.size() && !owner_.stop_.stop_requested();) {
      std::vector<std::uint32_t> columns;
      for (; i < terms_.size() && !straus_.is_full(); ++i) {
        const Term& term = terms_[i];
        if (term.is_unit()) continue;
        if (columns.empty() || columns.back() != term.column()) columns.push_back(term.column());
        straus_.add(static_cast<std::uint32_t>(columns.size() - 1), magnitude_of(term), merged_[i]);
      }
      const std::vector<Affine> sums = straus_.take(columns.size());
      const std::scoped_lock lock(owner_.mutex_);
      for (std::size_t k = 0; k < sums.size(); ++k) add_to_column(columns[k], sums[k]);
      adder_.flush();
    }
  }

  void add_to_column(std::uint32_t column, const Affine& point) {
    Affine& sum = owner_.sums_[column];
    if (sum.is_infinity()) {
      sum = point;
    } else {
      adder_.add(&sum, sum, point);
    }
  }

  ColumnSums& owner_;
  math::AffineAdder<Params> adder_;
  math::BucketAdder<Params> buckets_;
  StrausSums<Params> straus_{adder_, buckets_};
  std::vector<Term> terms_;
  std::vector<math::Uint256> magnitudes_;
  std::vector<Affine> points_, merged_;
};

template <class Params>
ColumnSums<Params>::ColumnSums(std::size_t column_count, const SumTasks& tasks,
                               const math::Kernels& kernels, std::stop_token stop)
    : limits_(tasks), kernels_(kernels), stop_(std::move(stop)), sums_(column_count) {}

template <class Params>
ColumnSums<Params>::~ColumnSums() = default;

template <class Params>
void ColumnSums<Params>::add(std::uint32_t column, const math::Uint256& coefficient,
                             const Affine& point) {
  if (coefficient == math::Uint256{}) return;
  if (full_tasks_ == tasks_.size()) tasks_.push_back(std::make_unique<Task>(*this));
  Task& task = *tasks_[full_tasks_];
  task.add(column, math::signed_of(coefficient), point);
  if (task.is_full() && ++full_tasks_ == limits_.count) run_tasks();
}

template <class Params>
void ColumnSums<Params>::run_tasks() {
  math::parallel::for_each(tasks_.size(), [this](std::size_t i) { tasks_[i]->run(); });
  full_tasks_ = 0;
}

template <class Params>
std::vector<math::AffinePoint<Params>> ColumnSums<Params>::finish() {
  run_tasks();
  tasks_.clear();
  return std::move(sums_);
}

template class ColumnSums<math::G1Params>;
template class ColumnSums<math::G2Params>;

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
