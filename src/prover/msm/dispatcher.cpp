#include "prover/msm/dispatcher.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "prover/curve/msm_scalars.h"
#include "prover/msm/request.h"

namespace zkp::prover::msm {
namespace {

using field::Uint256;

// Of an addition, measured.
template <class Params>
constexpr double kAdditionCost = kGroup<Params> == Group::g1 ? 1 : 2.3;

}  // namespace

// An MSM in either group.
class MsmDispatcher::Sum {
 public:
  virtual ~Sum() = default;

  // The slot and `with_points` matter for tables.
  [[nodiscard]] virtual base::SecretBytes request(const Piece& piece, std::size_t slot,
                                                  bool with_points) const = 0;
  // False if this is no answer.
  [[nodiscard]] virtual bool add_answer(base::ByteView answer) = 0;

  [[nodiscard]] bool is_table() const { return window_bits != 0; }

  base::ByteView points;
  std::span<const Uint256> scalars;
  std::size_t window_bits = 0;
  std::optional<curve::MsmScalars> chosen;  // without a table: the terms that add something
  Terms terms;
  OnFinished on_finished;
};

template <class Params>
class MsmDispatcher::SumIn final : public Sum {
 public:
  using Point = curve::JacobianPoint<Params>;

  explicit SumIn(Point& total) : total_(total) {}

  [[nodiscard]] base::SecretBytes request(const Piece& piece, std::size_t slot,
                                          bool with_points) const override {
    constexpr std::size_t kPointBytes = sizeof(curve::AffinePoint<Params>);
    const std::size_t count = piece.end - piece.begin;
    const std::size_t rows = !with_points ? 0 : is_table() ? curve::table_rows(window_bits) : 1;
    base::SecretBytes bytes(sizeof(RequestHeader) + count * (rows * kPointBytes + sizeof(Uint256)));
    std::uint8_t* next = bytes.reveal_mutable().data();
    const auto write = [&next](const void* from, std::size_t size_bytes) {
      std::memcpy(next, from, size_bytes);
      next += size_bytes;
    };
    const auto index_of = [this](std::size_t term) -> std::size_t {
      return chosen ? chosen->terms()[term] & ~curve::kNegative : term;
    };
    const RequestHeader header{.group = kGroup<Params>,
                               .term_count = static_cast<std::uint32_t>(count),
                               .window_bits = static_cast<std::uint32_t>(window_bits),
                               .slot = static_cast<std::uint32_t>(slot)};
    write(&header, sizeof header);
    for (std::size_t row = 0; row < rows; ++row) {
      for (std::size_t term = piece.begin; term < piece.end; ++term) {
        write(&points[(row * scalars.size() + index_of(term)) * kPointBytes], kPointBytes);
      }
    }
    for (std::size_t term = piece.begin; term < piece.end; ++term) {
      write(&scalars[index_of(term)], sizeof(Uint256));
    }
    return bytes;
  }

  [[nodiscard]] bool add_answer(base::ByteView answer) override {
    if (answer.size() != sizeof(Point)) return false;
    total_ = total_ + base::load_le<Point>(answer.data());
    return true;
  }

 private:
  Point& total_;
};

MsmDispatcher::MsmDispatcher(std::size_t executor_count, Send send)
    : send_(std::move(send)),
      executors_(executor_count),
      loads_(executor_count),
      table_loads_(executor_count) {
  ZKP_ASSERT(executor_count > 0);
}

MsmDispatcher::~MsmDispatcher() = default;

template <class Params>
void MsmDispatcher::add(curve::JacobianPoint<Params>& total,
                        base::UnalignedSpan<curve::AffinePoint<Params>> points,
                        std::span<const Uint256> scalars, OnFinished on_finished) {
  ZKP_ASSERT(points.size() == scalars.size());
  Sum& sum = *sums_.emplace_back(std::make_unique<SumIn<Params>>(total));
  sum.points = points.bytes();
  sum.scalars = scalars;
  sum.on_finished = std::move(on_finished);
  const curve::MsmScalars& chosen =
      sum.chosen.emplace(scalars, [&points](std::size_t i) { return points[i].is_infinity(); });
  const std::size_t longs = chosen.long_term_count();
  const double additions = chosen.cost().total / static_cast<double>(longs + 1);
  sum.terms = {.long_count = longs,
               .unit_count = chosen.terms().size() - longs,
               .long_cost = kAdditionCost<Params> * additions,
               .unit_cost = kAdditionCost<Params>};
}

template <class Params>
void MsmDispatcher::add(curve::JacobianPoint<Params>& total, const curve::PointTable<Params>& table,
                        std::span<const Uint256> scalars, OnFinished on_finished) {
  const std::size_t rows = curve::table_rows(table.window_bits);
  ZKP_ASSERT(table.points.size() == rows * scalars.size());
  Sum& sum = *sums_.emplace_back(std::make_unique<SumIn<Params>>(total));
  sum.points = base::UnalignedSpan<curve::AffinePoint<Params>>(table.points).bytes();
  sum.scalars = scalars;
  sum.window_bits = table.window_bits;
  sum.on_finished = std::move(on_finished);
  sum.terms = {.long_count = scalars.size(),
               .long_cost = kAdditionCost<Params> * static_cast<double>(rows)};
}

void MsmDispatcher::use_tables_of(const std::shared_ptr<const void>& owner) {
  if (owner_of_tables_.lock() == owner) return;
  owner_of_tables_ = owner;
  for (Executor& executor : executors_) executor.tables.clear();
}

void MsmDispatcher::start(Following following) {
  std::vector<Sum*> tables, others;
  for (; started_count_ < sums_.size(); ++started_count_) {
    Sum& sum = *sums_[started_count_];
    if (sum.terms.count() == 0) sum.on_finished(1);
    (sum.is_table() ? tables : others).push_back(&sum);
  }
  const std::vector<double> before = table_loads_;
  assign(tables, following, table_loads_);
  for (std::size_t i = 0; i < loads_.size(); ++i) loads_[i] += table_loads_[i] - before[i];
  assign(others, following, loads_);
  send_to_idle_executors();
}

// The most expensive MSM first, so that the cheap ones fill the gaps.
void MsmDispatcher::assign(std::span<Sum*> sums, Following following, std::span<double> loads) {
  constexpr double kUneven = 1.3;
  const auto cost_of = [](const Sum* sum) { return sum->terms.cost(); };
  std::ranges::sort(sums, std::greater{}, cost_of);
  double total = std::accumulate(loads.begin(), loads.end(), 0.0);
  for (const Sum* sum : sums) total += cost_of(sum);
  const double level =
      total / static_cast<double>(loads.size()) * (following == Following::more ? kUneven : 1);
  for (Sum* sum : sums) {
    for (const auto [executor, begin, end] : assign_slices(sum->terms, level, loads)) {
      executors_[executor].waiting.push_back({sum, begin, end});
    }
  }
}

// A helper that has done its own pieces takes those of others, but not their tables.
std::optional<MsmDispatcher::Piece> MsmDispatcher::next_piece(Executor& executor) {
  if (!executor.waiting.empty()) {
    const Piece piece = executor.waiting.front();
    executor.waiting.pop_front();
    return piece;
  }
  for (Executor& other : executors_) {
    if (!other.current || other.waiting.empty() || other.waiting.back().sum->is_table()) continue;
    const Piece piece = other.waiting.back();
    other.waiting.pop_back();
    return piece;
  }
  return std::nullopt;
}

void MsmDispatcher::send_to_idle_executors() {
  for (std::size_t index = 0; index < executors_.size(); ++index) {
    Executor& executor = executors_[index];
    if (executor.current) continue;
    executor.current = next_piece(executor);
    if (!executor.current) continue;
    const Piece& piece = *executor.current;
    const KeptTable table{piece.sum->points.data(), piece.begin, piece.end};
    const auto kept = std::ranges::find(executor.tables, table);
    const auto slot = static_cast<std::size_t>(kept - executor.tables.begin());
    const bool with_points = !piece.sum->is_table() || kept == executor.tables.end();
    send_(index, piece.sum->request(piece, slot, with_points).reveal());
    if (piece.sum->is_table() && with_points) executor.tables.push_back(table);
  }
  if (is_idle()) abandon();
}

base::Status MsmDispatcher::take_answer(std::size_t executor, base::ByteView answer) {
  if (executor >= executors_.size() || !executors_[executor].current ||
      !executors_[executor].current->sum->add_answer(answer)) {
    return base::Error{base::ErrorCode::internal, "a helper's answer fits no request"};
  }
  const auto [sum, begin, end] = *std::exchange(executors_[executor].current, std::nullopt);
  const Terms& terms = sum->terms;
  sum->on_finished((terms.cost_of_first(end) - terms.cost_of_first(begin)) / terms.cost());
  send_to_idle_executors();
  return {};
}

bool MsmDispatcher::is_idle() const {
  return std::ranges::none_of(
      executors_, [](const Executor& executor) { return executor.current.has_value(); });
}

void MsmDispatcher::abandon() {
  for (Executor& executor : executors_) {
    // It may not have got its table.
    if (std::exchange(executor.current, std::nullopt)) executor.tables.clear();
    executor.waiting.clear();
  }
  sums_.clear();
  started_count_ = 0;
  std::ranges::fill(loads_, 0);
  std::ranges::fill(table_loads_, 0);
}

template void MsmDispatcher::add(curve::G1&, base::UnalignedSpan<curve::G1Affine>,
                                 std::span<const Uint256>, OnFinished);
template void MsmDispatcher::add(curve::G2&, base::UnalignedSpan<curve::G2Affine>,
                                 std::span<const Uint256>, OnFinished);
template void MsmDispatcher::add(curve::G1&, const curve::PointTable<curve::G1Params>&,
                                 std::span<const Uint256>, OnFinished);
template void MsmDispatcher::add(curve::G2&, const curve::PointTable<curve::G2Params>&,
                                 std::span<const Uint256>, OnFinished);

}  // namespace zkp::prover::msm
