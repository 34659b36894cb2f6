#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "prover/curve/table_msm.h"
#include "prover/msm/slices.h"

namespace zkp::prover::msm {

// Gets the fraction of an MSM that was just finished. The fractions add up to 1.
using OnFinished = std::function<void(double fraction)>;

// Gives the MSMs of a proof to helpers that share no memory with it, such as the workers of a web page.
// Nothing here waits: a page without cross-origin isolation cannot. The caller adds MSMs, starts
// them, and passes on answers until the team is idle. Each helper has one request at a time.
// For one thread, and one proof at a time.
class MsmDispatcher {
 public:
  // Copies the request, and delivers it to a Helper.
  using Send = std::function<void(std::size_t executor, base::ByteView request)>;

  // REQUIRES: executor_count > 0.
  MsmDispatcher(std::size_t executor_count, Send send);
  ~MsmDispatcher();
  MsmDispatcher(const MsmDispatcher&) = delete;
  MsmDispatcher& operator=(const MsmDispatcher&) = delete;

  [[nodiscard]] std::size_t executor_count() const { return executors_.size(); }

  // total += the MSM, as curve::msm() and curve::table_msm() compute it.
  // REQUIRES: what the arguments refer to stays until the team is idle.
  template <class Params>
  void add(curve::JacobianPoint<Params>& total,
           base::UnalignedSpan<curve::AffinePoint<Params>> points,
           std::span<const field::Uint256> scalars, OnFinished on_finished);
  template <class Params>
  void add(curve::JacobianPoint<Params>& total, const curve::PointTable<Params>& table,
           std::span<const field::Uint256> scalars, OnFinished on_finished);

  // Helpers keep their parts of tables for as long as the tables have the same owner.
  void use_tables_of(const std::shared_ptr<const void>& owner);

  // Shares out what was added. If `more` MSMs follow before the caller waits, they will even out
  // the loads.
  enum class Following : std::uint8_t { nothing, more };
  void start(Following following = Following::nothing);

  // Error: internal, if the helper has no request or this is no answer.
  base::Status take_answer(std::size_t executor, base::ByteView answer);
  [[nodiscard]] bool is_idle() const;

  // Drops all MSMs. Answers that are under way must not be passed on.
  void abandon();

 private:
  class Sum;
  template <class Params>
  class SumIn;
  struct Piece {
    Sum* sum;
    std::size_t begin, end;
  };
  struct KeptTable {
    const std::uint8_t* points;
    std::size_t begin, end;
    friend bool operator==(const KeptTable&, const KeptTable&) = default;
  };
  struct Executor {
    std::optional<Piece> current;
    std::deque<Piece> waiting;
    std::vector<KeptTable> tables;  // by slot
  };

  void assign(std::span<Sum*> sums, Following following, std::span<double> loads);
  std::optional<Piece> next_piece(Executor& executor);
  void send_to_idle_executors();

  Send send_;
  std::vector<Executor> executors_;
  std::weak_ptr<const void> owner_of_tables_;
  std::vector<std::unique_ptr<Sum>> sums_;
  std::size_t started_count_ = 0;
  // Since the team was last idle. Tables are shared out without regard to other MSMs, whose cost
  // depends on the witness. So each proof of a key finds them where they are.
  std::vector<double> loads_, table_loads_;
};

}  // namespace zkp::prover::msm
