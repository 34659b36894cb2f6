#include "prover/math/msm/runners/dispatcher.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "base/heap_sort.h"
#include "prover/math/msm/msm_scalars.h"
#include "prover/math/msm/runners/executor.h"
#include "prover/math/msm/runners/slices.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

// The measured cost of one point addition, relative to one in G1.
template <class Params>
constexpr double kAdditionCost = kGroup<Params> == Group::g1 ? 1 : 2.3;

// A rarely used table is sent only for a proof that uses more than one in this many columns.
constexpr std::size_t kRareColumns = 4;

struct RequestWriter {
  RequestWriter(const RequestHeader& header, std::size_t body_bytes)
      : bytes(sizeof header + body_bytes), next(bytes.reveal_mutable().data()) {
    write(&header, sizeof header);
  }
  void write(const void* from, std::size_t size_bytes) {
    std::memcpy(next, from, size_bytes);
    next += size_bytes;
  }

  base::SecretBytes bytes;
  std::uint8_t* next;
};

}  // namespace

// An MSM in either group, with its points as bytes.
struct MsmDispatcher::PendingMsm {
  Group group = Group::g1;
  base::ByteView points;
  std::size_t point_bytes = 0;
  std::span<const Uint256> scalars;
  std::span<const std::uint32_t> columns;  // If this is empty, scalar i belongs to point i.
  std::shared_ptr<const void> scalars_owner;
  // If the executors get a table, row_bits is not 0, and the terms are all of its columns.
  std::size_t row_bits = 0;
  bool is_rarely_used = false;
  // Otherwise, the terms are the scalars that are not zero, which are sent with their points.
  std::optional<MsmScalars> nonzero;
  Terms terms;
  // Adds an executor's point to the sum, or returns false if the bytes are not a point.
  std::function<bool(base::ByteView answer)> add_answer;
  std::function<void(double fraction)> on_progress;

  [[nodiscard]] bool is_table() const { return row_bits != 0; }
  [[nodiscard]] std::size_t point_of(std::size_t scalar) const {
    return columns.empty() ? scalar : columns[scalar];
  }

  // These functions serialize the request for a piece, in the format of request.h.
  [[nodiscard]] base::SecretBytes plain_request(const Piece& piece) const {
    const auto its_terms = nonzero->terms().subspan(piece.begin, piece.end - piece.begin);
    RequestWriter out({group, static_cast<std::uint32_t>(its_terms.size()), 0, 0},
                      its_terms.size() * (point_bytes + sizeof(Uint256)));
    for (const Entry term : its_terms) {
      const std::uint8_t* const point = &points[point_of(term & ~kNegative) * point_bytes];
      // A copy of a constant size is much faster in WebAssembly.
      if (group == Group::g1) {
        out.write(point, sizeof(G1Affine));
      } else {
        out.write(point, sizeof(G2Affine));
      }
    }
    for (const Entry term : its_terms) {
      out.write(&scalars[term & ~kNegative], sizeof(Uint256));
    }
    return std::move(out.bytes);
  }
  [[nodiscard]] base::SecretBytes table_request(const Piece& piece, std::size_t slot,
                                                bool with_points) const {
    const auto scalars_before = [this](std::size_t column) {
      return static_cast<std::size_t>(std::ranges::lower_bound(columns, column) - columns.begin());
    };
    const std::size_t first = scalars_before(piece.begin),
                      count = scalars_before(piece.end) - first;
    const std::size_t rows = with_points ? table_rows(row_bits) : 0;
    const std::size_t row_bytes = (piece.end - piece.begin) * point_bytes;
    RequestWriter out({.group = group,
                       .term_count = static_cast<std::uint32_t>(count),
                       .row_bits = static_cast<std::uint32_t>(row_bits),
                       .slot = static_cast<std::uint32_t>(slot)},
                      rows * row_bytes + count * (sizeof(std::uint32_t) + sizeof(Uint256)));
    for (std::size_t row = 0; row < rows; ++row) {
      out.write(&points[(row * terms.count() + piece.begin) * point_bytes], row_bytes);
    }
    for (const std::uint32_t column : columns.subspan(first, count)) {
      const auto within_piece = static_cast<std::uint32_t>(column - piece.begin);
      out.write(&within_piece, sizeof within_piece);
    }
    if (count != 0) out.write(&scalars[first], count * sizeof(Uint256));
    return std::move(out.bytes);
  }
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
base::Status MsmDispatcher::enqueue(const Msm<Params>& msm) {
  PendingMsm& pending = *pending_.emplace_back(std::make_unique<PendingMsm>());
  pending.group = kGroup<Params>;
  pending.point_bytes = sizeof(AffinePoint<Params>);
  pending.scalars = msm.scalars;
  pending.columns = msm.columns;
  pending.scalars_owner = msm.scalars_owner;
  pending.on_progress = msm.on_progress;
  pending.add_answer = [&sum = msm.sum](base::ByteView answer) {
    if (answer.size() != sizeof sum) return false;
    sum = sum + base::load_le<JacobianPoint<Params>>(answer.data());
    return true;
  };

  using Points = typename Msm<Params>::Points;
  const auto* const table = std::get_if<PointTable<Params>>(&msm.points);
  const Points points = table != nullptr ? Points(table->points) : std::get<Points>(msm.points);
  ZKP_ASSERT(msm.scalars.size() ==
             (table != nullptr || !msm.columns.empty() ? msm.columns.size() : points.size()));
  pending.points = points.bytes();
  const std::size_t rows = table != nullptr ? table_rows(table->row_bits) : 1;
  if (rows > 1 &&
      (!msm.is_rarely_used || msm.columns.size() > table->column_count() / kRareColumns)) {
    pending.row_bits = table->row_bits;
    pending.is_rarely_used = msm.is_rarely_used;
    const std::size_t count = table->column_count();
    const double additions = table_msm_cost(table->row_bits, count + 1) / double(count + 1);
    pending.terms = {.long_count = count, .long_cost = kAdditionCost<Params> * additions};
    return {};
  }
  const MsmScalars& nonzero = pending.nonzero.emplace(
      msm.scalars, [&](std::size_t i) { return points[pending.point_of(i)].is_infinity(); });
  const std::size_t long_count = nonzero.long_term_count();
  const double additions = nonzero.cost().total / static_cast<double>(long_count + 1);
  pending.terms = {.long_count = long_count,
                   .unit_count = nonzero.terms().size() - long_count,
                   .long_cost = kAdditionCost<Params> * additions,
                   .unit_cost = kAdditionCost<Params>};
  return {};
}

base::Status MsmDispatcher::add(const Msm<G1Params>& msm) { return enqueue(msm); }
base::Status MsmDispatcher::add(const Msm<G2Params>& msm) { return enqueue(msm); }

base::Status MsmDispatcher::run_parts(std::span<const Part> parts, bool /*may_overlap*/) {
  for (const Part& part : parts) ZKP_CHECK(part());
  return {};
}

void MsmDispatcher::use_tables_of(const std::shared_ptr<const void>& owner) {
  if (owner_of_tables_.lock() == owner) return;
  owner_of_tables_ = owner;
  for (Executor& executor : executors_) executor.tables.clear();
}

// Allows loads of 30 % above the average, which needs fewer slices. Later MSMs even them out.
void MsmDispatcher::start_early() { distribute(1.3); }
void MsmDispatcher::start() { distribute(1); }

void MsmDispatcher::distribute(double imbalance) {
  std::vector<PendingMsm*> tables, others;
  for (; distributed_count_ < pending_.size(); ++distributed_count_) {
    PendingMsm& msm = *pending_[distributed_count_];
    if (msm.terms.count() == 0) msm.on_progress(1);
    if (msm.is_rarely_used) {
      share_evenly(msm);
    } else {
      (msm.is_table() ? tables : others).push_back(&msm);
    }
  }
  const std::vector<double> before = table_loads_;
  assign(tables, imbalance, table_loads_);
  for (std::size_t i = 0; i < loads_.size(); ++i) loads_[i] += table_loads_[i] - before[i];
  assign(others, imbalance, loads_);
  send_to_idle_executors();
}

// The slices do not depend on other MSMs, so they are the same whenever the table is used.
void MsmDispatcher::share_evenly(PendingMsm& msm) {
  std::vector<double> loads(executors_.size());
  PendingMsm* alone = &msm;
  assign({&alone, 1}, 1, loads);
  for (std::size_t i = 0; i < loads.size(); ++i) loads_[i] += loads[i];
}

// The most expensive MSM is assigned first, so that the cheap ones fill the gaps.
void MsmDispatcher::assign(std::span<PendingMsm*> msms, double imbalance, std::span<double> loads) {
  const auto cost_of = [](const PendingMsm* msm) { return msm->terms.cost(); };
  base::heap_sort(msms, std::greater{}, cost_of);
  double total = std::accumulate(loads.begin(), loads.end(), 0.0);
  for (const PendingMsm* msm : msms) total += cost_of(msm);
  const double target_load = total / static_cast<double>(loads.size()) * imbalance;
  for (PendingMsm* msm : msms) {
    for (const auto [executor, begin, end] : assign_slices(msm->terms, target_load, loads)) {
      executors_[executor].waiting.push_back({msm, begin, end});
    }
  }
}

// An executor that has finished its own pieces steals from the others, except pieces of tables.
std::optional<MsmDispatcher::Piece> MsmDispatcher::next_piece(Executor& executor) {
  if (!executor.waiting.empty()) {
    const Piece piece = executor.waiting.front();
    executor.waiting.pop_front();
    return piece;
  }
  for (Executor& other : executors_) {
    if (!other.current || other.waiting.empty() || other.waiting.back().msm->is_table()) continue;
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
    if (!piece.msm->is_table()) {
      send_(index, piece.msm->plain_request(piece).reveal());
      continue;
    }
    const SentTable table{piece.msm->points.data(), piece.begin, piece.end};
    const auto sent = std::ranges::find(executor.tables, table);
    const auto slot = static_cast<std::size_t>(sent - executor.tables.begin());
    const bool with_points = sent == executor.tables.end();
    send_(index, piece.msm->table_request(piece, slot, with_points).reveal());
    if (with_points) executor.tables.push_back(table);
  }
  const auto is_busy = [](const Executor& executor) { return executor.current.has_value(); };
  if (std::ranges::none_of(executors_, is_busy)) abandon();  // All MSMs are done.
}

base::Status MsmDispatcher::take_answer(std::size_t executor, base::ByteView answer) {
  if (executor >= executors_.size() || !executors_[executor].current ||
      !executors_[executor].current->msm->add_answer(answer)) {
    return base::Error{base::ErrorCode::internal, "a web worker's answer fits no request"};
  }
  const auto [msm, begin, end] = *std::exchange(executors_[executor].current, std::nullopt);
  const Terms& terms = msm->terms;
  msm->on_progress((terms.cost_of_first(end) - terms.cost_of_first(begin)) / terms.cost());
  send_to_idle_executors();
  return {};
}

void MsmDispatcher::abandon() {
  for (Executor& executor : executors_) {
    // An open request may never arrive, and it may be the one that carries a table.
    if (std::exchange(executor.current, std::nullopt)) executor.tables.clear();
    executor.waiting.clear();
  }
  pending_.clear();
  distributed_count_ = 0;
  std::ranges::fill(loads_, 0);
  std::ranges::fill(table_loads_, 0);
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
