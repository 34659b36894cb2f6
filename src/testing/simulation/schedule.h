#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "base/random.h"

namespace zkp::services::simulation {

using namespace std::chrono_literals;  // NOLINT: durations are written 500ms throughout
using std::chrono::microseconds;

// The tasks of a simulation, in the order of their times. They run on one thread, and time passes
// only between them. All random decisions come from one seed, so the same seed gives the same run.
class Schedule {
 public:
  using Task = std::function<void()>;
  using Moment = std::chrono::steady_clock::time_point;

  explicit Schedule(std::uint64_t seed) : random_(seed) {}

  [[nodiscard]] Moment now() const { return now_; }
  [[nodiscard]] std::chrono::duration<double> elapsed() const { return now_ - kStart; }
  // Tasks of the same time run in the order of these calls.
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

  // Less than `bound`, which is positive.
  std::size_t draw(std::size_t bound) {
    return static_cast<std::size_t>(random_.next_u64() % bound);
  }
  microseconds draw(microseconds min, microseconds max) {
    return min + microseconds(draw(static_cast<std::size_t>((max - min).count()) + 1));
  }
  bool chance(double probability) {
    return static_cast<double>(random_.next_u64() >> 11U) * 0x1p-53 < probability;
  }

  // What has happened, one event per line. Equal runs have equal traces.
  template <class... Args>
  void note(fmt::format_string<Args...> format, Args&&... args) {
    trace << fmt::format("{:10.6f} ", elapsed().count())
          << fmt::format(format, std::forward<Args>(args)...) << '\n';
  }
  std::ostringstream trace;

 private:
  static constexpr Moment kStart{1000h};  // a steady clock does not begin at zero

  base::SeededRandom random_;
  Moment now_ = kStart;
  std::uint64_t count_ = 0;
  std::map<std::pair<Moment, std::uint64_t>, Task> tasks_;
};

// What goes wrong, and how often: probabilities from 0 to 1. All zero: nothing does.
struct Faults {
  double slow_call = 0;          // a call of the store takes seconds
  double call_not_sent = 0;      // the store does not get it
  double answer_lost = 0;        // the store carries it out, and the caller gets an error
  double late_claim = 0;         // the store carries it out after the caller has given up
  double notification_lost = 0;  // of the store
  double process_failure = 0;    // an attempt ends without a proof
  double declined = 0;           // a worker lacks a key, or its disk is full
  double wrong_proof = 0;        // a dishonest worker sends one
};

}  // namespace zkp::services::simulation
