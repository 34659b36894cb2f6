#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>

#include "cluster/store/clock_store.h"

namespace zkp::cluster::store {

// The network's time, which is in all stored times, deadlines and bills. It equals the database's
// clock, but does not jump with it (decision 69 in docs/decisions):
//
//  - A fresh mark of the leader decides.
//  - Otherwise the time advances with this process's monotonic clock. It follows small corrections
//    of the database's clock, or of this machine's if the database's has jumped.
//  - A process that starts without a fresh mark takes the earliest clock that is not behind the
//    last mark.
//  - If both clocks have agreed on another time for five minutes, the leader sets the network's
//    time to it, as soon as no task depends on the time.
//
// Thread-safe.
class NetworkClock final : public base::Clock {
 public:
  using Moment = std::chrono::steady_clock::time_point;
  // The clocks of this machine, which a simulation replaces.
  struct Machine {
    std::function<Moment()> monotonic = [] { return std::chrono::steady_clock::now(); };
    std::function<base::Time()> system = [] { return base::SystemClock().now(); };
  };
  // REQUIRES: the store outlives this object.
  NetworkClock(ClockStore& store, Machine machine) : store_(store), machine_(std::move(machine)) {}

  // Compares the time with the store's, and blocks. Call it about once a second.
  base::Status read();
  // Writes the leader's mark if one is due, and blocks. Only one thread at a time may call it.
  // REQUIRES: read() has succeeded once.
  base::Status mark(task::Term term);
  // REQUIRES: read() has succeeded once.
  [[nodiscard]] base::Time now() const override { return at_zero_.load() + elapsed(); }

 private:
  // The values of the other clocks at the monotonic clock's zero, which only a jump changes.
  struct Others {
    base::Time database, system;
  };
  [[nodiscard]] base::Duration elapsed() const;
  [[nodiscard]] base::Time choose(const std::optional<ClockMark>& mark, const Others& others,
                                  base::Duration at, base::Duration uncertainty) const;
  void note_disagreement(const Others& others, base::Duration at, base::Duration uncertainty);
  [[nodiscard]] ClockMark mark_of(base::Time at_zero, base::Duration at) const;
  base::Status set_if_due(task::Term term);

  ClockStore& store_;
  const Machine machine_;
  std::atomic<base::Time> at_zero_{};  // The network's time at the monotonic clock's zero.

  std::mutex mutex_;  // It guards the members below, and changes of at_zero_.
  std::optional<Others> others_;
  std::optional<ClockMark> last_read_, last_sent_;
  base::Duration last_half_delay_{};  // The previous reading may have been wrong by this much.
  bool database_differs_ = false;
  // The elapsed() time since which the other clocks agree with each other, but not with now().
  std::optional<base::Duration> outvoted_since_;
  task::Term marked_term_;
  base::Duration marked_at_{};
};

// A NetworkClock with a thread that reads it, for programs other than coordinators.
class FollowedClock final : public base::Clock {
 public:
  // Fails if the first reading does. REQUIRES: the store outlives the result.
  static base::Result<std::unique_ptr<FollowedClock>> start(ClockStore& store);
  [[nodiscard]] base::Time now() const override { return clock_.now(); }

 private:
  explicit FollowedClock(ClockStore& store) : clock_(store, {}) {}

  NetworkClock clock_;
  std::jthread thread_;  // The thread uses clock_, so it comes last.
};

// Reads the network's time once, for a short command.
base::Result<base::Time> read_network_time(ClockStore& store);

}  // namespace zkp::cluster::store
