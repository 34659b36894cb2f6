#include "prover/team/team.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "prover/curve/msm_scalars.h"
#include "prover/team/request.h"

namespace zkp::prover::team {
namespace {

using field::Uint256;

// Of an addition, measured.
template <class Params>
constexpr double kAdditionCost = kGroup<Params> == Group::g1 ? 1 : 2.3;

}  // namespace

// An MSM in either group.
class Team::Sum {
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
class Team::SumIn final : public Sum {
 public:
  using Point = curve::JacobianPoint<Params>;

  explicit SumIn(Point& total) : total_(total) {}

  [[nodiscard]] base::SecretBytes request(const Piece& piece, std::size_t slot,
                                          bool with_points) const override {
    constexpr std::size_t kPointBytes = sizeof(curve::AffinePoint<Params>);
    const std::size_t count = piece.end - piece.begin;
    const std::size_t rows = !with_points ? 0 : is_table() ? curve::table_rows(window_bits) : 1;
    base::SecretBytes bytes(sizeof(RequestHead) + count * (rows * kPointBytes + sizeof(Uint256)));
    std::uint8_t* next = bytes.reveal_mutable().data();
    const auto write = [&next](const void* from, std::size_t size_bytes) {
      std::memcpy(next, from, size_bytes);
      next += size_bytes;
    };
    const auto index_of = [this](std::size_t term) -> std::size_t {
      return chosen ? chosen->terms()[term] & ~curve::kNegative : term;
    };
    const RequestHead head{.group = kGroup<Params>,
                           .term_count = static_cast<std::uint32_t>(count),
                           .window_bits = static_cast<std::uint32_t>(window_bits),
                           .slot = static_cast<std::uint32_t>(slot)};
    write(&head, sizeof head);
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

Team::Team(std::size_t helper_count, Send send)
    : send_(std::move(send)),
      members_(helper_count),
      loads_(helper_count),
      table_loads_(helper_count) {
  ZKP_ASSERT(helper_count > 0);
}

Team::~Team() = default;

template <class Params>
void Team::add(curve::JacobianPoint<Params>& total,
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
void Team::add(curve::JacobianPoint<Params>& total, const curve::PointTable<Params>& table,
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

void Team::use_tables_of(const std::shared_ptr<const void>& owner) {
  if (owner_of_tables_.lock() == owner) return;
  owner_of_tables_ = owner;
  for (Member& member : members_) member.tables.clear();
}

void Team::start(Following following) {
  std::vector<Sum*> tables, others;
  for (; started_count_ < sums_.size(); ++started_count_) {
    Sum& sum = *sums_[started_count_];
    if (sum.terms.count() == 0) sum.on_finished(1);
    (sum.is_table() ? tables : others).push_back(&sum);
  }
  const std::vector<double> before = table_loads_;
  share(tables, following, table_loads_);
  for (std::size_t i = 0; i < loads_.size(); ++i) loads_[i] += table_loads_[i] - before[i];
  share(others, following, loads_);
  employ_idle_helpers();
}

// The most expensive MSM first, so that the cheap ones fill the gaps.
void Team::share(std::span<Sum*> sums, Following following, std::span<double> loads) {
  constexpr double kUneven = 1.3;
  const auto cost_of = [](const Sum* sum) { return sum->terms.cost(); };
  std::ranges::sort(sums, std::greater{}, cost_of);
  double total = std::accumulate(loads.begin(), loads.end(), 0.0);
  for (const Sum* sum : sums) total += cost_of(sum);
  const double level =
      total / static_cast<double>(loads.size()) * (following == Following::more ? kUneven : 1);
  for (Sum* sum : sums) {
    for (const auto [helper, begin, end] : share_out(sum->terms, level, loads)) {
      members_[helper].waiting.push_back({sum, begin, end});
    }
  }
}

// A helper that has done its own pieces takes those of others, but not their tables.
std::optional<Team::Piece> Team::next_piece(Member& member) {
  if (!member.waiting.empty()) {
    const Piece piece = member.waiting.front();
    member.waiting.pop_front();
    return piece;
  }
  for (Member& other : members_) {
    if (!other.current || other.waiting.empty() || other.waiting.back().sum->is_table()) continue;
    const Piece piece = other.waiting.back();
    other.waiting.pop_back();
    return piece;
  }
  return std::nullopt;
}

void Team::employ_idle_helpers() {
  for (std::size_t helper = 0; helper < members_.size(); ++helper) {
    Member& member = members_[helper];
    if (member.current) continue;
    member.current = next_piece(member);
    if (!member.current) continue;
    const Piece& piece = *member.current;
    const KeptTable table{piece.sum->points.data(), piece.begin, piece.end};
    const auto kept = std::ranges::find(member.tables, table);
    const auto slot = static_cast<std::size_t>(kept - member.tables.begin());
    const bool with_points = !piece.sum->is_table() || kept == member.tables.end();
    send_(helper, piece.sum->request(piece, slot, with_points).reveal());
    if (piece.sum->is_table() && with_points) member.tables.push_back(table);
  }
  if (is_idle()) abandon();
}

base::Status Team::take_answer(std::size_t helper, base::ByteView answer) {
  if (helper >= members_.size() || !members_[helper].current ||
      !members_[helper].current->sum->add_answer(answer)) {
    return base::Error{base::ErrorCode::internal, "a helper's answer fits no request"};
  }
  const auto [sum, begin, end] = *std::exchange(members_[helper].current, std::nullopt);
  const Terms& terms = sum->terms;
  sum->on_finished((terms.cost_of_first(end) - terms.cost_of_first(begin)) / terms.cost());
  employ_idle_helpers();
  return {};
}

bool Team::is_idle() const {
  return std::ranges::none_of(members_,
                              [](const Member& member) { return member.current.has_value(); });
}

void Team::abandon() {
  for (Member& member : members_) {
    // It may not have got its table.
    if (std::exchange(member.current, std::nullopt)) member.tables.clear();
    member.waiting.clear();
  }
  sums_.clear();
  started_count_ = 0;
  std::ranges::fill(loads_, 0);
  std::ranges::fill(table_loads_, 0);
}

template void Team::add(curve::G1&, base::UnalignedSpan<curve::G1Affine>, std::span<const Uint256>,
                        OnFinished);
template void Team::add(curve::G2&, base::UnalignedSpan<curve::G2Affine>, std::span<const Uint256>,
                        OnFinished);
template void Team::add(curve::G1&, const curve::PointTable<curve::G1Params>&,
                        std::span<const Uint256>, OnFinished);
template void Team::add(curve::G2&, const curve::PointTable<curve::G2Params>&,
                        std::span<const Uint256>, OnFinished);

}  // namespace zkp::prover::team
