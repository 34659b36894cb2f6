#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "base/random.h"

namespace zkp::cluster::simulation {

using namespace std::chrono_literals;  // NOLINT: durations are written 500ms throughout
using std::chrono::microseconds;

// Runs the tasks (callbacks) of a simulation in virtual time. They run on one thread, and time
// passes only between them. All random decisions come from one seed, so runs are repeatable.
class Schedule {
 public:
  using Task = std::function<void()>;
  using Moment = std::chrono::steady_clock::time_point;

  explicit Schedule(std::uint64_t seed) : random_(seed) {}

  [[nodiscard]] Moment now() const { return now_; }
  [[nodiscard]] std::chrono::duration<double> elapsed() const { return now_ - kStart; }
  // Tasks with equal times run in the order of these calls.
  void after(microseconds delay, Task task) {
    tasks_.emplace(std::pair(now_ + delay, ++count_), std::move(task));
  }
  void run_for(microseconds duration) {
    const Moment until = now_ + duration;
    while (!tasks_.empty() && tasks_.begin()->first.first <= until) {
      auto next = tasks_.extract(tasks_.begin());
      now_ = next.key().first;
      next.mapped()();
    }
    now_ = until;
  }

  // Returns a random number that is less than `bound`. REQUIRES: bound > 0.
  std::size_t draw(std::size_t bound) {
    return static_cast<std::size_t>(random_.next_u64() % bound);
  }
  microseconds draw(microseconds min, microseconds max) {
    return min + microseconds(draw(static_cast<std::size_t>((max - min).count()) + 1));
  }
  bool chance(double probability) {
    return static_cast<double>(random_.next_u64() >> 11U) * 0x1p-53 < probability;
  }

  // Adds one line to the trace. Equal runs have equal traces.
  template <class... Args>
  void note(fmt::format_string<Args...> format, Args&&... args) {
    trace << fmt::format("{:10.6f} ", elapsed().count())
          << fmt::format(format, std::forward<Args>(args)...) << '\n';
  }
  std::ostringstream trace;

 private:
  static constexpr Moment kStart{1000h};  // A steady clock does not begin at zero.

  base::SeededRandom random_;
  Moment now_ = kStart;
  std::uint64_t count_ = 0;
  std::map<std::pair<Moment, std::uint64_t>, Task> tasks_;
};

// The probability of each kind of fault, from 0 to 1. By default, nothing goes wrong.
struct Faults {
  double slow_call = 0;          // A call of the store takes seconds.
  double call_not_sent = 0;      // The store does not get a call.
  double answer_lost = 0;        // The store carries out a call, but the caller gets an error.
  double late_claim = 0;         // The store carries out a claim after the caller has given up.
  double notification_lost = 0;  // A notification from the store is lost.
  double process_failure = 0;    // A worker's attempt fails with an internal error.
  double declined = 0;           // A worker declines an attempt, as if its disk were full.
  double wrong_proof = 0;        // A dishonest worker sends a wrong proof.
};

}  // namespace zkp::cluster::simulation
