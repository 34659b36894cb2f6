#pragma once

#include <deque>
#include <optional>
#include <vector>

#include "prover/math/msm/runners/runner.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// Cuts MSMs into slices, and sends those to executors (see executor.h) that share no memory with
// it, such as the web workers of a page. Each executor has one request at a time.
//
// No method blocks. After each step of a proof, the owner calls start(), and then passes answers to
// take_answer() until is_idle(). The class is not thread-safe.
class MsmDispatcher final : public MsmRunner {
 public:
  // Copies the request, and has it delivered to MsmExecutor::answer() of that executor.
  using Send = std::function<void(std::size_t executor, base::ByteView request)>;

  // REQUIRES: there is at least one executor.
  MsmDispatcher(std::size_t executor_count, Send send);
  ~MsmDispatcher() override;

  [[nodiscard]] std::size_t executor_count() const { return executors_.size(); }

  base::Status add(const Msm<G1Params>& msm) override;
  base::Status add(const Msm<G2Params>& msm) override;
  base::Status run_parts(std::span<const Part> parts, bool may_overlap) override;
  void start_early() override;
  void use_tables_of(const std::shared_ptr<const void>& owner) override;

  // Distributes the MSMs that were added, and sends the first requests.
  void start() override;
  // Returns `internal` if this executor has no open request, or the answer does not fit it.
  base::Status take_answer(std::size_t executor, base::ByteView answer);
  // Returns whether all MSMs that were added are done.
  [[nodiscard]] bool is_idle() const { return pending_.empty(); }
  // Drops all MSMs. The owner must drop the answers that are still on their way.
  void abandon();

 private:
  struct PendingMsm;
  // The terms [begin, end) of one MSM.
  struct Piece {
    PendingMsm* msm;
    std::size_t begin, end;
  };
  // Identifies the terms [begin, end) of a precomputed PointTable that an executor has received.
  struct SentTable {
    const std::uint8_t* points;
    std::size_t begin, end;
    friend bool operator==(const SentTable&, const SentTable&) = default;
  };
  struct Executor {
    std::optional<Piece> current;
    std::deque<Piece> waiting;
    // The index in this list is the slot in which the executor keeps the table.
    std::vector<SentTable> tables;
  };

  template <class Params>
  base::Status enqueue(const Msm<Params>& msm);
  // Distributes the new MSMs so that an executor gets up to `imbalance` times the average load.
  void distribute(double imbalance);
  void share_evenly(PendingMsm& msm);
  void assign(std::span<PendingMsm*> msms, double imbalance, std::span<double> loads);
  std::optional<Piece> next_piece(Executor& executor);
  void send_to_idle_executors();

  Send send_;
  std::vector<Executor> executors_;
  std::weak_ptr<const void> owner_of_tables_;
  std::vector<std::unique_ptr<PendingMsm>> pending_;
  std::size_t distributed_count_ = 0;
  // The cost of the work that each executor has got since the dispatcher was last idle: of all
  // MSMs, and of those with tables. The latter are distributed without regard to the others, whose
  // cost depends on the witness, so each proof finds the tables where the previous proof left them.
  std::vector<double> loads_, table_loads_;
};

}  // namespace zkp::prover::math::inline ZKP_CURVE
