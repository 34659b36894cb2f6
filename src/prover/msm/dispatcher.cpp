#include "prover/msm/dispatcher.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "prover/curve/msm_scalars.h"
#include "prover/msm/request.h"
#include "prover/msm/slices.h"

namespace zkp::prover::msm::inline ZKP_CURVE {
namespace {

using field::Uint256;

// The measured cost of one point addition, relative to one in G1.
template <class Params>
constexpr double kAdditionCost = kGroup<Params> == Group::g1 ? 1 : 2.3;

}  // namespace

// An MSM in either group, with its points as bytes.
struct MsmDispatcher::PendingMsm {
  Group group = Group::g1;
  base::ByteView points;
  std::size_t point_bytes = 0;
  // The window size is 0 unless the points are a table.
  std::size_t window_bits = 0;
  std::span<const Uint256> scalars;
  std::shared_ptr<const void> scalars_owner;
  // Without a table, only the terms that are not zero are sent.
  std::optional<curve::MsmScalars> nonzero;
  Terms terms;
  // Adds an executor's point to the sum, or returns false if the bytes are not a point.
  std::function<bool(base::ByteView answer)> add_answer;
  std::function<void(double fraction)> on_progress;

  [[nodiscard]] bool is_table() const { return window_bits != 0; }

  // Serializes the request for a piece, in the format of request.h.
  [[nodiscard]] base::SecretBytes request(const Piece& piece, std::size_t slot,
                                          bool with_points) const {
    const std::size_t count = piece.end - piece.begin;
    const std::size_t rows = !with_points ? 0 : is_table() ? curve::table_rows(window_bits) : 1;
    base::SecretBytes bytes(sizeof(RequestHeader) + count * (rows * point_bytes + sizeof(Uint256)));
    std::uint8_t* next = bytes.reveal_mutable().data();
    const auto write = [&next](const void* from, std::size_t size_bytes) {
      std::memcpy(next, from, size_bytes);
      next += size_bytes;
    };
    // A copy of a constant size is much faster in WebAssembly.
    const auto write_point = [&](const std::uint8_t* point) {
      if (group == Group::g1) return write(point, sizeof(curve::G1Affine));
      write(point, sizeof(curve::G2Affine));
    };
    const auto index_of = [this](std::size_t term) -> std::size_t {
      return nonzero ? nonzero->terms()[term] & ~curve::kNegative : term;
    };
    const RequestHeader header{.group = group,
                               .term_count = static_cast<std::uint32_t>(count),
                               .window_bits = static_cast<std::uint32_t>(window_bits),
                               .slot = static_cast<std::uint32_t>(slot)};
    write(&header, sizeof header);
    for (std::size_t row = 0; row < rows; ++row) {
      for (std::size_t term = piece.begin; term < piece.end; ++term) {
        write_point(&points[(row * scalars.size() + index_of(term)) * point_bytes]);
      }
    }
    for (std::size_t term = piece.begin; term < piece.end; ++term) {
      write(&scalars[index_of(term)], sizeof(Uint256));
    }
    return bytes;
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
  pending.point_bytes = sizeof(curve::AffinePoint<Params>);
  pending.scalars = msm.scalars;
  pending.scalars_owner = msm.scalars_owner;
  pending.on_progress = msm.on_progress;
  pending.add_answer = [&sum = msm.sum](base::ByteView answer) {
    if (answer.size() != sizeof sum) return false;
    sum = sum + base::load_le<curve::JacobianPoint<Params>>(answer.data());
    return true;
  };

  if (const auto* const table = std::get_if<curve::PointTable<Params>>(&msm.points)) {
    const std::size_t rows = curve::table_rows(table->window_bits);
    ZKP_ASSERT(table->points.size() == rows * msm.scalars.size());
    pending.points = typename Msm<Params>::Points(table->points).bytes();
    pending.window_bits = table->window_bits;
    pending.terms = {.long_count = msm.scalars.size(),
                     .long_cost = kAdditionCost<Params> * static_cast<double>(rows)};
    return {};
  }
  const auto& points = std::get<0>(msm.points);
  ZKP_ASSERT(points.size() == msm.scalars.size());
  pending.points = points.bytes();
  const curve::MsmScalars& nonzero = pending.nonzero.emplace(
      msm.scalars, [&points](std::size_t i) { return points[i].is_infinity(); });
  const std::size_t long_count = nonzero.long_term_count();
  const double additions = nonzero.cost().total / static_cast<double>(long_count + 1);
  pending.terms = {.long_count = long_count,
                   .unit_count = nonzero.terms().size() - long_count,
                   .long_cost = kAdditionCost<Params> * additions,
                   .unit_cost = kAdditionCost<Params>};
  return {};
}

base::Status MsmDispatcher::add(const Msm<curve::G1Params>& msm) { return enqueue(msm); }
base::Status MsmDispatcher::add(const Msm<curve::G2Params>& msm) { return enqueue(msm); }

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
    (msm.is_table() ? tables : others).push_back(&msm);
  }
  const std::vector<double> before = table_loads_;
  assign(tables, imbalance, table_loads_);
  for (std::size_t i = 0; i < loads_.size(); ++i) loads_[i] += table_loads_[i] - before[i];
  assign(others, imbalance, loads_);
  send_to_idle_executors();
}

// The most expensive MSM is assigned first, so that the cheap ones fill the gaps.
void MsmDispatcher::assign(std::span<PendingMsm*> msms, double imbalance, std::span<double> loads) {
  const auto cost_of = [](const PendingMsm* msm) { return msm->terms.cost(); };
  std::ranges::sort(msms, std::greater{}, cost_of);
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
    const SentTable table{piece.msm->points.data(), piece.begin, piece.end};
    const auto sent = std::ranges::find(executor.tables, table);
    const auto slot = static_cast<std::size_t>(sent - executor.tables.begin());
    const bool with_points = !piece.msm->is_table() || sent == executor.tables.end();
    send_(index, piece.msm->request(piece, slot, with_points).reveal());
    if (piece.msm->is_table() && with_points) executor.tables.push_back(table);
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

}  // namespace zkp::prover::msm::inline ZKP_CURVE
